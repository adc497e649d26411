/** @type {typeof import("./remedies-en.js").staff} */
export const staff = {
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
    "1. En la consola del proveedor, solicita la verificación del número gratuito; para un número local de EE. UU., registra la marca y una campaña A2P 10DLC y añade el número. 2. Espera la aprobación, que tarda días. 3. Pulsa «Resuelto» y haz que se reenvíen los mensajes fallidos.",
  "remedy.restricted": "Lee el motivo en la consola del proveedor, resuélvelo y pulsa «Resuelto».",
  "remedy.silent": "Comprueba en el proveedor que la dirección de «Instalar» está configurada, suscrita y accesible.",
  "remedy.not_routed": "Haz sitio en las colas del punto de contacto o asígnale otras. No se pierde ningún mensaje.",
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
  "remedy.cluster": "Avisa a tu operador. Las llamadas continúan solas.",
  "remedy.store": "Avisa a tu operador. Los envíos continúan solos.",
  "remedy.unreachable": "Comprueba que la app funciona, y su dirección y certificado.",
  "remedy.app_failed": "Busca el error en el registro de la app.",
  "remedy.throttled": "Aumenta el límite de webhooks de la app.",
  "remedy.refused": "Comprueba la dirección del webhook y el secreto de firma.",
  "remedy.gone": "Corrige la dirección del webhook o elimínala.",
  "remedy.redirected": "Indica la dirección a la que lleva la redirección.",
  "remedy.private_address": "Indica una dirección pública o pide a tu operador que permita esta.",
  "remedy.bad_address": "Corrige la dirección. Debe empezar por https://.",
  "remedy.not_allowed": "Da al usuario o al token de la conexión el permiso que indica la respuesta, y reinténtalo.",
  "remedy.other_service": "Comprueba la dirección de la conexión.",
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
    "Las ejecuciones esperan a que vuelva a haber. Si ocurre a menudo, escribe desde menos reglas o amplía el límite de la cuenta.",
  "remedy.no_channel": "Comprueba su nombre y que no esté archivado. Invita al bot con /invite y reinténtalo.",
  "remedy.declined": "Lee su respuesta, corrige la acción y reinténtalo.",
  "remedy.unsendable": "Corrige la acción o da un valor por defecto a sus huecos vacíos, y reinténtalo.",
  "remedy.no_phone": "Da un teléfono al agente en Personas y permite su prefijo en «Ajustes».",
  "remedy.exchange_down": "Revisa el servidor, su puerto y el transporte en «Ajustes», y el cortafuegos intermedio.",
  "remedy.exchange_refuses":
    "Revisa el usuario, la contraseña y el dominio SIP en «Ajustes», y que la centralita admita tu dirección.",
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
  "remedy.wrong_webhook": "Escribe en el proveedor nuestra dirección de webhook.",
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
  "remedy.no_common_codec": "Activa en los teléfonos el códec de la troncal, o deja que la centralita transcodifique.",
  "remedy.unknown_peer":
    "Si la dirección es de tu centralita u operador, añádela a las otras direcciones en los ajustes.",
};
