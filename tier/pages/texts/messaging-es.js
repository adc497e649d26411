/** @type {typeof import("./messaging-en.js").staff} */
export const staff = {
  "about_connector.twilio": "Paso 1 de 2. Estos valores están en la primera página de la consola de Twilio.",
  "about_connector.whatsapp":
    "Paso 1 de 2. Estos valores están en tu app de Meta for Developers, en WhatsApp → API Setup.",
  "about_connector.messenger": "Paso 1 de 2. Necesitas una app de Meta for Developers con el producto Messenger.",
  "steps.twilio":
    "En la consola de Twilio, abre el número. Si está en un Messaging Service, abre su Integration.\nEn «A message comes in», elige Webhook y HTTP POST, y pega entera la dirección de abajo.\nEnvía un SMS al número.",
  "steps.whatsapp":
    "En tu app de Meta, abre WhatsApp → Configuration.\nPega la dirección y el token de verificación de abajo. Todos los números de la app los comparten.\nSuscríbete a los campos «messages» y «account_update».\nPublica la app para que esté en modo activo.\nHaz la prueba y, si lo pide, suscribe la app a la cuenta.\nEnvía un mensaje de WhatsApp al número.",
  "steps.messenger":
    "En tu app de Meta, abre Messenger → Settings → Webhooks.\nPega la dirección y el token de verificación de abajo. Todas las páginas de la app los comparten.\nSuscríbete a «messages», a los campos «message_…», y a «messaging_postbacks», «messaging_referrals» y «messaging_policy_enforcement».\nPermite la dirección de redirección de abajo en Facebook Login y conecta la página.\nHaz la prueba y, si lo pide, suscribe la app a la página.\nEnvía un mensaje a la página como una persona con un rol en la app.\nPara atender a clientes, supera App Review para «pages_messaging» y publica la app.",
  "line.number": "Número",
  "line.rate": "Mensajes por segundo",
  "line.rate_hint": "El ritmo que concede el proveedor. Los demás mensajes esperan.",
  "line.silence": "Horas sin webhooks hasta un aviso",
  "line.silence_hint": "0 para nunca.",
  "line.server": "Servidor del proveedor",
  "line.version": "Versión de la API",
  "sms.number_hint": "Con el prefijo de su país, como +34 600 111 222; o un número corto.",
  "sms.languages": "Palabras clave",
  "sms.languages_hint": "Cada una cuenta sola en un mensaje. Sepáralas con comas. Las inglesas estándar valen siempre.",
  "sms.stop": "Baja",
  "sms.start": "Alta",
  "sms.help": "Ayuda",
  "sms.stop_reply": "Respuesta a una baja",
  "sms.start_reply": "Respuesta a un alta",
  "sms.help_reply": "Respuesta a una petición de ayuda",
  "sms.provider_answers": "El proveedor responde por sí mismo a las palabras inglesas estándar",
  "sms.provider_answers_hint":
    "Twilio lo hace por defecto. Desmárcalo si los clientes no reciben respuesta a STOP, START o HELP.",
  "sms.countries": "Países permitidos",
  "sms.countries_hint":
    "Códigos como ES o US. No se envían SMS a otros países, lo que protege del fraude telefónico. Si se deja vacío, se permiten todos.",
  "sms.mms": "Países con MMS",
  "sms.mms_hint": "Se envían archivos si ambos números son de estos, como US o CA.",
  "twilio.account_sid": "Account SID",
  "twilio.token": "Auth token",
  "twilio.token_hint": "No una clave de API: el auth token también firma los webhooks.",
  "twilio.service_sid": "Messaging Service SID",
  "twilio.service_sid_hint": "Solo si el número está en un Messaging Service.",
  "twilio.shared_key": "Clave compartida de los webhooks",
  "twilio.shared_key_hint":
    "El secreto de la clave. Solo hace falta si una Webhooks Rule de Twilio firma con una clave compartida.",
  "meta.app_id": "Id de la app",
  "meta.app_secret": "Clave secreta de la app",
  "meta.app_secret_hint": "En App settings → Basic. Firma los webhooks.",
  "whatsapp.number_id": "Id del número de teléfono",
  "whatsapp.number_id_hint": "El id de Meta, no el número.",
  "whatsapp.account_id": "Id de la cuenta de WhatsApp Business",
  "whatsapp.messaging_account_id": "Id de la cuenta de mensajería",
  "whatsapp.messaging_account_id_hint":
    "La cuenta a la que se factura. Solo hace falta si el número tiene varias cuentas de mensajería.",
  "whatsapp.token": "Token de acceso",
  "whatsapp.token_hint": "El de un usuario del sistema. Uno temporal caduca en un día.",
  "whatsapp.blocked": "Países bloqueados",
  "whatsapp.blocked_hint": "Comienzos de los números que no reciben mensajes, uno por línea.",
  "messenger.page_id": "Id de la página",
  "messenger.page_id_hint": "En la página, en Información → Transparencia de la página.",
  "messenger.token": "Token de la página",
  "messenger.token_hint": "Déjalo vacío para conectar con Facebook en el paso siguiente.",
  "messenger.human_agent": "Los agentes pueden responder durante siete días",
  "messenger.human_agent_hint": "Solo si Meta ha aprobado Human Agent para tu app.",
  "messenger.sign_in_server": "Servidor de inicio de sesión",
  "name_state.approved": "Aprobado",
  "name_state.available_without_review": "No necesita revisión",
  "name_state.pending_review": "En revisión",
  "name_state.declined": "Rechazado",
  "name_state.expired": "Caducado",
  "name_state.none": "Ninguna",
  "quality.green": "Alta",
  "quality.yellow": "Media",
  "quality.red": "Baja",

  "check.twilio.credentials": "Twilio acepta las credenciales",
  "check.twilio.account": "La cuenta está activa y no es de prueba",
  "unverified.twilio.account":
    "El proveedor no indica una cuenta de pago. Una cuenta de prueba solo envía a los números verificados en la consola.",
  "check.twilio.number": "El número pertenece a la cuenta y puede enviar SMS",
  "unverified.twilio.number":
    "Este servidor no muestra los números de la cuenta ni sus webhooks. Envía un mensaje de prueba y respóndelo.",
  "check.twilio.webhook": "El webhook del número apunta a este punto de contacto",
  "unverified.twilio.webhook":
    "El número usa un Messaging Service, una app de TwiML o la dirección de otro punto de contacto. Envíale un SMS y comprueba que llega.",
  "check.twilio.retries": "Twilio repite los webhooks que fallan",
  "unverified.twilio.retries": "Pega entera la dirección de «Instalar», incluida la parte que sigue a #.",
  "check.twilio.carriers": "Los operadores entregan los mensajes del número",
  "unverified.twilio.carriers":
    "Solo se ve con un mensaje real. Activa los países de tus clientes en Geo permissions. Para EE. UU., el número necesita el registro A2P 10DLC o la verificación de número gratuito.",
  "check.meta.app": "Meta acepta el id y la clave secreta de la app",
  "check.meta.token": "El token es válido y pertenece a esta app",
  "check.meta.permissions": "El token tiene los permisos necesarios",
  "check.meta.permanent_token": "El token no caduca",
  "unverified.meta.permanent_token": "Este token caduca a la hora indicada. Sustitúyelo por uno permanente.",
  "check.meta.webhook": "El webhook de mensajes de Meta apunta a nuestra dirección",
  "check.whatsapp.number": "El número y su id pertenecen a la cuenta",
  "check.whatsapp.registered": "El número está registrado y conectado",
  "unverified.whatsapp.registered": "Meta no lo muestra como conectado. Consulta su estado en WhatsApp Manager.",
  "check.whatsapp.subscription": "La app está suscrita a la cuenta",
  "check.whatsapp.sending": "Meta no indica restricciones de envío",
  "unverified.whatsapp.sending": "El envío puede estar limitado. WhatsApp Manager muestra el límite y cómo ampliarlo.",
  "check.whatsapp.messaging_account": "Se puede facturar este número a la cuenta de mensajería",
  "unverified.whatsapp.messaging_account": "Solo se ve con un mensaje real.",
  "check.whatsapp.live": "La app está publicada y puede llegar a cualquier cliente",
  "unverified.whatsapp.live":
    "Comprueba en el panel de la app que está publicada. El número de prueba de Meta solo llega a su lista de destinatarios.",
  "check.messenger.page": "El token pertenece a esta página",
  "check.messenger.subscription": "La app está suscrita a la página",
  "check.messenger.review": "La app ha superado App Review y está publicada",
  "unverified.messenger.review":
    "Hasta entonces solo funciona con personas que tengan un rol en la app. Pide a alguien sin rol que escriba a la página y respóndele.",
  "check.messenger.human_agent": "Meta ha aprobado Human Agent para la app",
  "unverified.messenger.human_agent": "Consúltalo en App Review → Permissions and Features.",

  "remedy.twilio.credentials":
    "Copia en «Ajustes» el account SID y el auth token reales de la consola de Twilio. No sirven las claves de API ni las credenciales de prueba.",
  "remedy.twilio.unverified_sender":
    "Indica un número que pueda enviar SMS y figure en Phone Numbers de esta cuenta o subcuenta de Twilio.",
  "remedy.twilio.unverified_recipient":
    "Pasa la cuenta de Twilio a una de pago, o añade al destinatario en Verified Caller IDs.",
  "remedy.twilio.wrong_webhook":
    "En la consola de Twilio, pega la dirección de «Instalar» en «A message comes in» del número, con HTTP POST. Si un Messaging Service recibe sus mensajes, indica su SID en «Ajustes».",
  "remedy.twilio.bad_address":
    "Comprueba el servidor del proveedor en «Ajustes», y que la dirección de «Instalar» es pública.",
  "remedy.twilio.quota_used":
    "Los mensajes esperan hasta que el límite diario de Twilio los admita. Pasa a una cuenta de pago o pide a Twilio un límite mayor.",
  "remedy.twilio.signature":
    "Indica en «Ajustes» el auth token principal, o la clave compartida si se aplica una Webhooks Rule. Twilio debe llamar exactamente a la dirección de «Instalar».",
  "remedy.whatsapp.credentials":
    "Indica en «Ajustes» el id y la clave secreta de la app, y un token permanente de un usuario del sistema para esa misma app.",
  "remedy.whatsapp.not_allowed":
    "Asigna la cuenta de WhatsApp al usuario del sistema y genera un token con whatsapp_business_messaging y whatsapp_business_management.",
  "remedy.whatsapp.unknown_account":
    "Copia en «Ajustes» los id de WhatsApp → API Setup y comprueba que la cuenta está asignada al usuario del sistema del token.",
  "remedy.whatsapp.unverified_sender":
    "Verifica el número en WhatsApp Manager, regístralo en la Cloud API y comprueba que su nombre visible está aprobado.",
  "remedy.whatsapp.unverified_recipient":
    "Añade al destinatario en WhatsApp → API Setup, o usa tu propio número en lugar del número de prueba de Meta.",
  "remedy.whatsapp.wrong_webhook":
    "En WhatsApp → Configuration, indica la dirección de «Instalar» y suscríbete a «messages». Una dirección alternativa de la cuenta o del número tiene prioridad.",
  "remedy.whatsapp.restricted":
    "Revisa en WhatsApp Manager las alertas, el método de pago y el límite de mensajes de la cuenta. Después pulsa «Resuelto».",
  "remedy.whatsapp.provider_busy":
    "Las peticiones se reanudan cuando el límite de Meta lo permita. Si ocurre a menudo, reduce «Mensajes por segundo» y revisa qué otros programas usan la cuenta.",
  "remedy.messenger.credentials":
    "Comprueba el id y la clave secreta de la app en «Ajustes» y vuelve a conectar con Facebook como administrador de la página.",
  "remedy.messenger.not_allowed":
    "Vuelve a conectar con Facebook y concede pages_messaging y pages_manage_metadata para esta página.",
  "remedy.messenger.app_not_reviewed":
    "Solicita acceso avanzado a pages_messaging en App Review y publica la app. Mientras tanto, prueba con personas que tengan un rol en la app.",
  "remedy.messenger.wrong_webhook":
    "En Messenger → Settings → Webhooks, indica la dirección de «Instalar» y suscríbete a «messages».",
  "remedy.messenger.provider_busy":
    "Las peticiones se reanudan cuando el límite de Meta lo permita. Si ocurre a menudo, reduce «Mensajes por segundo» y revisa qué otros programas usan la página.",
};
