/** @type {typeof import("./report-mails-en.js").staff} */
export const staff = {
  "mail_state.sent": "Enviado",
  "mail_state.sending": "Enviándose",
  "mail_state.waiting": "En espera",
  "mail_state.unclear": "Puede haberse enviado",
  "mail_state.failed": "No enviado",
  "mail_failure.no_mail_server":
    "No hay servidor de correo. Pide al operador que inicie Centralita con --smtp smtps://USUARIO:CONTRASEÑA@SERVIDOR?from=DIRECCIÓN.",
  "mail_failure.mail_server": "El servidor de correo no responde o rechaza el correo. Si sigue así, avisa al operador.",
  "mail_failure.address": "El servidor de correo rechaza esta dirección. Corrígela o quítala.",
  "mail_failure.behind": "Las cifras del periodo aún no están completas. Si sigue así, avisa al operador.",
  "mail_failure.owner":
    "Su responsable está desactivado o no tiene acceso a este dominio. Un administrador asume el envío al guardarlo.",
  "mail_failure.report": "El informe no se puede generar con los permisos de su responsable. Ábrelo para ver por qué.",
  "mail_failure.recipient": "Este destinatario está desactivado o ya no puede recibir el correo. Quítalo del envío.",
  "mail_failure.missed": "Centralita no estaba en marcha a esa hora. Abre el informe de este periodo.",
  "mail_failure.interrupted": "Centralita se detuvo mientras enviaba el correo. Si no llegó, envíalo de nuevo.",
  "mail_failure.restored": "Se restauró una copia de seguridad anterior. Si el correo no llegó, envíalo de nuevo.",
};

export const refusals = {
  foreign_report: "Este informe es de {owner}: guarda una copia y cambia esa.",
  report_changed: "Este informe ha cambiado mientras tanto: cárgalo de nuevo o guarda el tuyo como copia.",
  report_name_taken: "Ya hay un informe llamado «{name}»: elige otro nombre.",
  report_not_shareable: "Solo los supervisores y los administradores comparten informes: guárdalo para ti.",
  empty_dashboard: "Un panel necesita al menos un gráfico: añade uno.",
  chart_needs_grouping: "Este gráfico necesita una o dos agrupaciones: cámbialas o elige la tabla.",
  heat_map_needs_two: "Un mapa de calor necesita dos agrupaciones: cámbialas o elige la tabla.",
  ranking_needs_measure: "El orden necesita una de las medidas del informe: elige otra.",
  no_report_recipient: "Elige quién recibe el correo.",
  report_schedule_changed: "Este envío ha cambiado mientras tanto: cárgalo de nuevo.",
  report_mail_under_way: "Hay un correo de este envío en camino: espera a su resultado.",
  no_mail_server:
    "No hay servidor de correo: pide al operador que inicie Centralita con --smtp smtps://USUARIO:CONTRASEÑA@SERVIDOR?from=DIRECCIÓN.",
  addresses_need_administrator: "Solo un administrador envía informes a otras direcciones: elige usuarios.",
  report_only_to_self: "Los agentes solo se envían informes a sí mismos: quita a los demás destinatarios.",
  recipient_without_access: "{name} no tiene acceso a este dominio: quita a este destinatario.",
};

export const nouns = {
  "saved report": "Informe guardado",
  "saved reports": "Informes guardados",
  "shared reports": "Informes compartidos",
  "bytes in the report": "Bytes del informe",
  "mail schedule": "Envío programado",
  "mail schedules": "Envíos programados",
  tiles: "Gráficos",
  "tile's title": "Título del gráfico",
};
