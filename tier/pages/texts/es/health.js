// Administration: the Health dialog, and how to fix each failure.

/** @type {Translation<typeof import("../en/health.js").staff>} */
export const staff = {
  "direction.in": "Recepción",
  "direction.out": "Envío",
  "request_kind.receive": "Recibido",
  "request_kind.send": "Mensaje",
  "request_kind.fetch": "Archivo",
  "request_kind.test": "Prueba",
  "direction.standing": "Estado de la cuenta en el proveedor",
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

  round_trip: "Prueba de ida y vuelta",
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

  // How to fix each failure
  "remedy.encryption":
    "Comprueba el certificado del servidor, y el puerto y el cifrado en «Ajustes». Indica ahí también una autoridad privada.",
  "remedy.blocked": "Para recibir sus próximos correos, desbloquea al remitente en «Ajustes».",
  "remedy.ignored": "Ábrelo o pásalo a los agentes en «Historial → Apartados».",
  "remedy.file_gone": "Pide al cliente que envíe el archivo de nuevo.",
  "remedy.too_large": "Envía archivos más pequeños o sube el límite del servidor de correo.",
  "remedy.filtered": "Evita los enlaces acortados y los textos que parecen spam.",
  "remedy.blocked_country": "Revisa los países en «Ajustes» y en el proveedor.",
  "remedy.no_mms": "Revisa los países con MMS en «Ajustes».",
  "remedy.unregistered":
    "1. En la consola del proveedor, solicita la verificación del número gratuito; para un número local de EE. UU., registra la marca y una campaña A2P 10DLC y añade el número. 2. Espera la aprobación, que tarda días. 3. Pulsa «Marcar como resuelto» y haz que se reenvíen los mensajes fallidos.",
  "remedy.restricted": "Lee el motivo en la consola del proveedor, resuélvelo y pulsa «Marcar como resuelto».",
  "remedy.silent": "Comprueba en el proveedor que la URL de «Instalar» está configurada, suscrita y accesible.",
  "remedy.not_routed":
    "Reduce las conversaciones en espera en las colas del punto de contacto o elige otras colas. No se pierde ningún mensaje.",
  "remedy.provider_down": "Comprueba la dirección del proveedor y su página de estado.",
  "remedy.backlog": "Si la espera sigue creciendo, sube el ritmo en sus ajustes, hasta donde permita el proveedor.",
  "remedy.provider_busy": "Pide al proveedor un límite más alto, o baja el ritmo en «Ajustes».",
  "remedy.credentials": "Introduce credenciales válidas en «Ajustes» o vuelve a iniciar sesión.",
  "remedy.signature": "Introduce en «Ajustes» el secreto con el que firma el proveedor.",
  "remedy.unreadable": "Comprueba el formato y la versión configurados en el proveedor.",
  "remedy.no_answer": "Mira en el registro del proveedor si llegó la petición.",
  "remedy.restored": "Puede que se enviara antes de restaurar la copia. Reinténtalo solo si no llegó.",
  "remedy.rejected": "Busca el motivo en el registro del proveedor.",
  "remedy.no_recipient": "Revisa las direcciones o contacta con el cliente por otra vía.",
  "remedy.opted_out": "Espera a que el cliente vuelva a permitirlos.",
  "remedy.window_closed": "Espera a que el cliente vuelva a escribir.",
  "remedy.cluster": "Avisa a tu operador. Las peticiones se reintentan automáticamente.",
  "remedy.store": "Avisa a tu operador. Los envíos se reintentan automáticamente.",
  "remedy.unreachable": "Comprueba que la app está en marcha y revisa su URL y su certificado.",
  "remedy.app_failed": "Busca el error en el registro de la app.",
  "remedy.throttled": "Aumenta el límite de webhooks de la app.",
  "remedy.refused": "Comprueba la URL del webhook y el secreto de firma.",
  "remedy.gone": "Corrige la URL del webhook o elimínala.",
  "remedy.redirected": "Indica la URL a la que redirige.",
  "remedy.private_address": "Indica una dirección pública o pide a tu operador que permita esta.",
  "remedy.bad_address": "Corrige la URL. Debe empezar por https://.",
  "remedy.not_allowed": "Da al usuario o al token de la conexión el permiso que indica la respuesta, y reinténtalo.",
  "remedy.other_service": "Comprueba la URL de la conexión.",
  "remedy.not_my_domain": "Indica tu dominio, como acme.my.salesforce.com. Está en Configuración, en «Mi dominio».",
  "remedy.no_run_as_user":
    "En las políticas de la aplicación cliente externa, activa el flujo de credenciales de cliente y elige un usuario en «Ejecutar como».",
  "remedy.no_external_id":
    "En Configuración › Gestor de objetos › Caso, añade un campo de texto de 36 caracteres o más, marcado como Id. externo y Exclusivo. Permite que lo edite el usuario de la aplicación e indica su nombre de API en la conexión.",
  "remedy.unknown_field": "Corrige su nombre de API o permite que el usuario de la conexión lo vea y lo edite.",
  "remedy.several_cases":
    "Vacía el campo de Id. externo en todos menos uno, marca el campo como Exclusivo y reinténtalo.",
  "remedy.record_busy": "Se reintenta automáticamente.",
  "remedy.quota_used":
    "Las ejecuciones esperan hasta que la cuota permita más peticiones. Si ocurre a menudo, usa la conexión en menos reglas o amplía el límite de la cuenta.",
  "remedy.no_channel": "Comprueba su nombre y que no esté archivado. Invita al bot con /invite y reinténtalo.",
  "remedy.declined": "Lee su respuesta, corrige la acción y reinténtalo.",
  "remedy.unsendable": "Corrige la acción o da un valor predeterminado a sus variables vacías, y reinténtalo.",
  "remedy.no_phone": "Da un teléfono al agente en Personas y permite su prefijo en «Ajustes».",
  "remedy.exchange_down": "Revisa el servidor, su puerto y el transporte en «Ajustes», y el cortafuegos intermedio.",
  "remedy.exchange_refuses":
    "Revisa el usuario, la contraseña y el dominio SIP en «Ajustes», y que la centralita admita tu dirección.",
  "remedy.first_trunk_down":
    "Mientras tanto, las llamadas usan el segundo troncal. Haz una prueba para ver la causa y consulta al primer operador.",
  "remedy.second_trunk_down":
    "Las llamadas funcionan, pero no tienen respaldo. Revisa el segundo troncal en «Ajustes» y consulta a su operador.",
  "remedy.missing_audio":
    "Si ocurre a menudo, pide a quien opera el servidor que revise el cortafuegos de los servidores de audio. Si el audio llega desde otra dirección, debe incluir su red en media_latch_networks.",
  "remedy.line_without_audio":
    "Varias llamadas seguidas han quedado en silencio. Pide a quien opera el servidor que abra al troncal los puertos de los servidores de audio y revise media_public_address. Un balanceador de carga delante de la línea necesita servidores de audio separados. Si el audio llega desde otra dirección, debe incluir su red en media_latch_networks.",
  "remedy.unusable_audio":
    "Activa G.711 u Opus en el troncal y elige su mismo cifrado en «Ajustes». Si indica una dirección privada para el audio, corrige sus ajustes de NAT o pide a quien opera el servidor que incluya en media_latch_networks la dirección de la que llega su audio.",
  "remedy.port_taken":
    "Indica otro puerto en «Ajustes», o ninguno. Si no basta, pide a tu operador que revise sip_listen.",
  "remedy.thread_taken":
    "Devuelve la conversación desde la bandeja de la página, o haz de esta aplicación la predeterminada para dirigir conversaciones.",
  "remedy.recipient_busy": "Espera. El mensaje se reintenta automáticamente.",
  "remedy.recipient_deferred": "Espera. El mensaje se reintenta automáticamente.",
  "remedy.unverified_recipient": "Verifica al destinatario en el proveedor, o pasa la cuenta a producción.",
  "remedy.template_refused": "Comprueba el estado, el idioma y las variables de la plantilla en el proveedor.",
  "remedy.file_not_ready": "Espera. La descarga se reintenta automáticamente.",
  "remedy.app_not_reviewed": "Envía la aplicación a revisión, y pásala al modo activo.",
  "remedy.not_subscribed": "Ejecuta la prueba, y pulsa «Suscribir».",
  "remedy.wrong_webhook": "Escribe en el proveedor nuestra URL de webhook.",
  "remedy.unknown_account":
    "Compara la dirección y los identificadores de los ajustes con los de la consola del proveedor.",
  "remedy.unverified_sender":
    "Comprueba el número o la dirección en los ajustes, y verifícalo o regístralo en el proveedor.",
  "remedy.payment_required": "Comprueba el plan, el saldo y el método de pago de la cuenta en el proveedor.",
  "remedy.protocol_disabled":
    "Pide al administrador del correo que active IMAP y SMTP autenticado, o inicia sesión con OAuth o una contraseña de aplicación.",
  "remedy.other_inbox":
    "Vacía «Nombre de usuario». Con un buzón compartido, indica la persona en «Inicio de sesión para enviar». Si el usuario es una dirección de este mismo buzón, añádela en «Alias».",
  "remedy.mailbox_full": "Borra o archiva correo antiguo, o da más espacio al buzón.",
  "remedy.no_sent_copy": "Comprueba la carpeta de enviados y el espacio libre del buzón.",
  "remedy.status_refused": "Indica en la acción un agente asignado y los campos que exige este estado.",
  "remedy.unknown_name": "Vuelve a elegir el nombre en la acción, o añádelo en Zendesk, y reintenta.",
  "remedy.call_refused": "Busca el estado y el Call-ID en el registro de la centralita o del operador.",
  "remedy.call_limit": "Reduce las llamadas por segundo en los ajustes, o pide al operador un límite mayor.",
  "remedy.no_media_server": "Pide a tu operador que inicie un servidor de medios o que añada otro.",
  "remedy.no_common_codec": "Activa en los teléfonos el códec del troncal, o deja que la centralita transcodifique.",
  "remedy.unknown_peer":
    "Si la dirección es de tu centralita u operador, añádela a las otras direcciones en los ajustes.",

  // Failures of rules
  "cause.condition": "No se ha podido evaluar la condición de la regla",
  "remedy.condition": "Corrige la condición y pulsa «Probar» en la regla para comprobarla.",
  "cause.daily_limit": "Se ha alcanzado un límite diario de la conexión o de un destinatario",
  "remedy.daily_limit": "Si el tráfico es legítimo, súbelo en «Límites diarios» y reintenta.",
  "cause.too_often":
    "La regla entraría en un bucle, o se ha ejecutado demasiadas veces para esta conversación o este cliente",
  "remedy.too_often": "Comprueba si sus acciones la desencadenan de nuevo, o restringe su condición.",
  "cause.rule_off": "La regla se desactivó o se eliminó antes de hacer esto",
  "remedy.rule_off": "Si aún hace falta, activa la regla y reinténtalo.",
  "cause.connection_gone": "La conexión ya no existe",
  "remedy.connection_gone": "Elige otra en la regla y reinténtalo.",
  "cause.unknown_tag": "La etiqueta ya no está en la lista",
  "remedy.unknown_tag": "Añádela en «Ajustes» o elige otra en la regla, y reinténtalo.",
  "cause.too_many_tags": "La conversación tiene demasiadas etiquetas",
  "remedy.too_many_tags": "Quita algunas y reinténtalo.",
  "cause.conversation_over": "La conversación ya había terminado",
  "remedy.conversation_over": "Fija la prioridad en una regla con un desencadenante anterior.",
  "cause.case_refused": "No se ha podido cambiar el caso o enviar la respuesta",
  "remedy.case_refused": "Revisa el caso, corrige la regla si hace falta y reinténtalo.",
};
