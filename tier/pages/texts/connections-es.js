/** @type {typeof import("./connections-en.js").staff} */
export const staff = {
  connection_new: "Nueva conexión",
  connection_none: "Aún no hay conexiones",
  connection_none_text:
    "Conecta Zendesk, Salesforce, Slack, una cuenta de correo o tu propio sistema. Después podrán usarlo las reglas y los flujos.",
  connection_name_advice: "Las reglas y los flujos la muestran con este nombre.",
  connection_shows_records: "Mostrar la ficha del contacto en el puesto",
  connection_saved: "Guardada.",
  connection_account: "Sesión iniciada como {account}.",
  connection_saved_but: "Guardada, pero la prueba ha fallado",
  connection_done: "Listo",
  connection_secret_use:
    "Cada llamada se firma con él, según Standard Webhooks. Un receptor que no comprueba firmas no lo necesita.",
  connection_renew: "Nuevo secreto de firma",
  connection_renew_text:
    "El secreto actual de «{name}» deja de valer al momento. Un receptor que comprueba firmas rechazará las llamadas hasta que tenga el nuevo.",
  connection_sign_in_text:
    "Guardada. Ahora inicia sesión con la cuenta que envía los correos. El cliente OAuth debe tener esta dirección de redirección.",
  connection_signed_in: "La conexión ha iniciado sesión.",
  connection_paused: "En pausa hasta {time}",
  connection_paused_text: "El servicio ha pedido menos peticiones. Sus ejecuciones esperan y no se pierde ninguna.",
  connection_at_desk: "Fichas en el puesto",
  connection_flow: "Flujo: {name}",
  connection_failing: "La conexión «{name}» está fallando: {cause}.",
  connections_failing: "{count} conexiones están fallando.",
  connection_rule_failing: "La regla «{name}» está fallando: {cause}.",
  connection_rules_failing: "{count} reglas están fallando.",
  connection_look: "Ver qué hacer",
  connection_log: "Registro",
  connection_runs: "Ejecuciones",

  "connection_cause.unreachable": "No se puede llegar al servicio",
  "connection_remedy.unreachable": "Comprueba la dirección de la conexión y que el servicio funciona.",
  "connection_cause.app_failed": "El servicio tiene un error",
  "connection_remedy.app_failed": "Busca el error en su registro o en su página de estado.",
  "connection_cause.provider_down": "El servicio no está disponible",
  "connection_remedy.provider_down": "Comprueba la dirección de la conexión y la página de estado del servicio.",
  "connection_cause.throttled": "El servicio pide menos peticiones",
  "connection_remedy.throttled": "Espera o sube su límite.",
  "connection_cause.provider_busy": "El servicio pide menos peticiones",
  "connection_remedy.provider_busy": "Espera o pídele un límite mayor.",
  "connection_cause.credentials": "El servicio rechaza las credenciales",
  "connection_remedy.credentials": "Indica unas válidas en la conexión o vuelve a iniciar sesión.",
  "connection_cause.refused": "El servicio rechaza la llamada",
  "connection_remedy.refused": "Comprueba la dirección y el secreto de firma en el receptor.",
  "connection_cause.gone": "La dirección ya no existe",
  "connection_remedy.gone": "Corrige la dirección de la conexión.",
  "connection_cause.redirected": "La dirección redirige",
  "connection_remedy.redirected": "Indica la dirección a la que lleva la redirección.",
  "connection_cause.no_answer": "El servicio no respondió",
  "connection_remedy.no_answer": "Comprueba allí si llegó la petición.",
  "connection_cause.rejected": "El servicio rechaza este mensaje",
  "connection_remedy.rejected": "Lee su respuesta en el registro y corrige la acción.",
  "connection_cause.no_recipient": "No se puede llegar a un destinatario",
  "connection_remedy.no_recipient": "Comprueba los destinatarios de la acción.",

  "service.zendesk": "Zendesk",
  "service.salesforce": "Salesforce",
  "service.slack": "Slack",
  "service.mail": "Correo",
  "service.http": "Dirección HTTP",
  "service_use.zendesk": "Escribe tickets y muestra la ficha del contacto en el puesto.",
  "service_use.salesforce": "Escribe casos y muestra la ficha del contacto en el puesto.",
  "service_use.slack": "Publica en un canal.",
  "service_use.mail": "Envía correos por Gmail, Microsoft 365 o cualquier servidor SMTP.",
  "service_use.http": "Llama a un webhook o a tu propio sistema. Los flujos hacen ahí sus consultas.",
  "service_set_up.zendesk":
    "En el Centro de administración de Zendesk, añade un cliente OAuth de tipo «Confidencial» y copia su identificador y su secreto. Los tickets se escriben en nombre de quien lo creó.",
  "service_set_up.salesforce":
    "En la Configuración de Salesforce, crea una aplicación cliente externa con el flujo de credenciales de cliente y un usuario «Ejecutar como». Añade a Caso un campo de texto marcado como Id. externo y Exclusivo.",
  "service_set_up.slack":
    "Crea una aplicación de Slack. Un webhook entrante publica en un solo canal. Un token de bot con chat:write publica en cada canal al que se invite al bot, con un hilo por conversación.",
  "service_set_up.mail":
    "Indica la cuenta SMTP que envía. Para Google o Microsoft 365, registra allí antes un cliente web OAuth; inicias sesión después de guardar.",
  "service_set_up.http":
    "Indica el principio que comparten todas las llamadas; cada regla o flujo añade el resto. Recibes el secreto de firma al guardar.",
};

export const refusals = {
  no_signing_secret: "Solo una conexión con una dirección HTTP tiene secreto de firma.",
  used_by_rule: "La regla «{name}» usa esto. Cambia primero esa regla.",
};
