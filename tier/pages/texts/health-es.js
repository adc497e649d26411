/** @type {typeof import("./health-en.js").staff} */
export const staff = {
  "direction.in": "Recepción",
  "direction.out": "Envío",
  "request_kind.receive": "Recibido",
  "request_kind.send": "Mensaje",
  "request_kind.fetch": "Archivo",
  "request_kind.test": "Prueba",
  "direction.standing": "Situación ante el proveedor",
  "request_kind.check": "Prueba horaria",
  "request_kind.alert": "Aviso del proveedor",

  "request_kind.call": "Llamada",
  line_calls: "Llamadas y pruebas",
  provider_code: "Código del proveedor",
  test_checks: "Comprobaciones",
  "check_result.verified": "Verificado",
  "check_result.not_verified": "Sin verificar",
  "check_result.failed": "Ha fallado",
  "check_result.warning": "Aviso",
  test_warnings: "Los ajustes son válidos, pero resuelve los avisos antes de atender a clientes.",
  test_inconclusive: "Esta prueba no ha podido verificar nada.",
  only_tested: "Aún sin envíos",
  last_passed_test: "Última prueba superada",
  webhook_setup: "Configuración del webhook",
  test_incomplete: "La prueba ha salido bien, pero ha dejado sin verificar {count} de sus {total} comprobaciones.",
  test_see_health: "Para ver el informe completo, pulsa «Probar» en «Estado».",
  subscribe_webhooks: "Suscribir",

  test_unresolved:
    "Los ajustes son válidos, pero el tráfico real ha fallado por una causa que esta prueba no puede comprobar.",
  test_unresolved_until:
    "Si ya has corregido la causa, confírmalo con un mensaje, una llamada o una acción real. El trabajo en espera se está reintentando ahora.",
  "check.test.token": "El servicio acepta el token",
  "check.test.webhook": "Sus webhooks nos llegan",
  "unverified.test.webhook": "Solo un mensaje lo demuestra. Haz una prueba de ida y vuelta.",
  "request_kind.round_trip": "Mensaje de prueba",
  "request_kind.action": "Acción",
  "request_kind.look_up": "Consulta",
  request_duration: "Duración",
  download_diagnostics: "Descargar diagnóstico",

  round_trip: "Ida y vuelta",
  test_mail: "Correo de prueba",
  "round_trip_about.send_first":
    "Te enviamos un mensaje real con una clave y esperamos tu respuesta. Tu proveedor puede cobrar los dos.",
  "round_trip_about.receive_first":
    "En este canal escribe primero el cliente. Envíanos una clave desde tu propia cuenta y responderemos con un mensaje de prueba.",
  "round_trip_about.send_only": "Te enviamos un correo real a través de esta conexión.",
  round_trip_email: "Tu dirección de correo",
  round_trip_phone: "Tu número de móvil",
  round_trip_send: "Enviar el mensaje de prueba",
  round_trip_get_code: "Obtener una clave",
  round_trip_of: "Inicio: {time}",
  "round_trip_step.accepted_at": "El proveedor acepta el mensaje de prueba",
  "round_trip_step.delivered_at": "El mensaje de prueba se entrega",
  "round_trip_step.received_at": "Tu mensaje nos llega",
  round_trip_waiting: "En espera",
  round_trip_no_receipts:
    "Los servidores de correo no confirman la entrega. Mira en tu bandeja de entrada y en la de spam.",
  round_trip_sending: "Enviando el mensaje de prueba…",
  round_trip_reply: "Ahora responde con la clave del mensaje de prueba. Hora límite: {time}.",
  round_trip_write: "Envía esta clave al punto de contacto. Hora límite: {time}.",
  round_trip_look: "El mensaje de prueba se ha enviado. Comprueba que ha llegado.",
  round_trip_complete: "La ida y vuelta se ha completado: el envío y la recepción funcionan.",
  round_trip_expired: "La prueba no se ha completado a tiempo.",
  round_trip_check_mailbox:
    "Si has respondido, comprueba que la respuesta está en la bandeja que lee este punto de contacto y mira «Recepción» en «Estado».",
  round_trip_check_webhook:
    "Si has enviado la clave, revisa en el proveedor la dirección y las suscripciones del webhook y mira «Recepción» en «Estado».",
  "cause.own_daily_limit": "Se ha alcanzado uno de tus límites diarios",
  "remedy.own_daily_limit": "Auméntalo en «Límites diarios» o vuelve a intentarlo mañana.",

  "check.app.webhook": "La aplicación acepta un evento de prueba firmado",
  round_trip_simulated: "Escribir como el cliente simulado",
};

export const refusals = {
  round_trip_to_itself: "Es la dirección del propio punto de contacto: escribe una desde la que puedas responder.",
  round_trip_limit: "El límite es de {max} mensajes de prueba por hora: vuelve a intentarlo más tarde.",
};
