/** Mailboxes and mail connections share these. */
const remedies = {
  credentials:
    "Comprueba el usuario y la contraseña o el secreto de cliente, o vuelve a iniciar sesión. Un buzón compartido de Microsoft debe enviar como uno de sus miembros. SES necesita sus credenciales SMTP, no una clave de acceso.",
  not_allowed:
    "Si se rechaza OAuth, comprueba el ámbito, pide a un administrador que apruebe la aplicación e inicia sesión. En Microsoft, comprueba la dirección del buzón, da acceso total a quien inicia sesión y activa IMAP. En un relay, permite enviar a este usuario o dirección IP.",
  unverified_sender:
    "Comprueba la dirección. En Microsoft, da el permiso «Enviar como» al usuario que envía. En SES o en el relay de Google, verifica o registra su dominio.",
  unverified_recipient:
    "La cuenta de SES está en el entorno de pruebas. Solicita el acceso de producción para esta región.",
  quota_used:
    "Los correos esperan hasta que el límite diario permita más. Los automáticos también cuentan. Para enviar más, usa un relay o amplía su cuota.",
  provider_busy:
    "El trabajo se reanuda solo tras una pausa. Si ocurre a menudo, baja el ritmo y desconecta otros programas del buzón.",
  provider_down:
    "Comprueba el nombre, el puerto y el cifrado del servidor, el cortafuegos y la página de estado del proveedor.",
  payment_required: "Asigna al usuario que envía una licencia que incluya Exchange Online.",
};

/** @type {typeof import("./mailbox-en.js").staff} */
export const staff = {
  "about_connector.email":
    "El correo se lee de este buzón, empezando por el de hoy, y las respuestas salen de su dirección. Tras guardar, usa «Probar» en «Estado».",
  "mail.provider": "Proveedor de correo",
  "mail.other": "Otro",
  "mail.google": "Google",
  "mail.microsoft": "Microsoft 365",
  "mail.address": "Dirección de correo",
  "mail.name": "Nombre del remitente",
  "mail.name_hint": "Los clientes lo ven como remitente.",
  "mail.imap_host": "Servidor IMAP",
  "mail.imap_port": "Puerto IMAP",
  "mail.imap_security": "Cifrado IMAP",
  "mail.smtp_host": "Servidor SMTP",
  "mail.smtp_port": "Puerto SMTP",
  "mail.smtp_security": "Cifrado SMTP",
  "mail.tls": "TLS",
  "mail.starttls": "STARTTLS",
  "mail.plain": "Ninguno (sin cifrar)",
  "mail.user": "Nombre de usuario",
  "mail.user_hint": "Vacío para usar la dirección.",
  "mail.sign_in": "Iniciar sesión con",
  "mail.by_password": "Contraseña",
  "mail.by_oauth": "OAuth 2",
  "mail.password": "Contraseña",
  "mail.client_id": "Id de cliente OAuth",
  "mail.client_id_hint":
    "Registra un cliente web OAuth en el proveedor. Su dirección de redirección es /api/oauth/callback de este sitio.",
  "mail.client_secret": "Secreto de cliente OAuth",
  "mail.authorize_url": "Dirección de autorización",
  "mail.token_url": "Dirección de tokens",
  "mail.scope": "Ámbito",
  "mail.refresh_token": "Token de renovación",
  "mail.refresh_token_hint": "Déjalo vacío: se rellena al iniciar sesión, después de guardar.",
  "mail.authority": "Autoridad de certificación",
  "mail.authority_hint": "Solo para servidores con una autoridad privada: su certificado, en PEM.",
  "mail.aliases": "Alias",
  "mail.aliases_hint":
    "Otras direcciones de este buzón, una por línea. Las respuestas salen de la dirección a la que escribió el cliente.",
  "mail.trust": "Confiar en la dirección del remitente",
  "mail.trust_hint":
    "Los flujos, las reglas y las búsquedas en el CRM solo usan los datos del contacto si el remitente es de confianza.",
  "mail.trust_none": "Nunca",
  "mail.trust_header": "Cuando el servidor receptor la avala",
  "mail.trust_all": "Siempre: el servidor ya rechaza remitentes falsos",
  "mail.checker": "Servidor que avala",
  "mail.checker_hint": "Su nombre en la cabecera Authentication-Results. Vacío para Microsoft 365.",
  "mail.signature": "Firma",
  "mail.auto_reply": "Respuesta automática",
  "mail.auto_reply_hint": "Se envía una vez por conversación. Vacía para no enviarla.",
  "mail.blocked": "Remitentes bloqueados",
  "mail.blocked_hint": "Uno por línea: una dirección, o un dominio como @example.com.",
  "mail.inbox_user_hint":
    "La bandeja de entrada de este usuario se reparte a los agentes. Déjalo vacío para usar la dirección, también con un buzón compartido.",
  "mail.smtp_sign_in": "Inicio de sesión para enviar",
  "mail.smtp_same": "El mismo que para leer",
  "mail.smtp_other_user": "Buzón compartido: como miembro",
  "mail.smtp_own_password": "Relay con su propia contraseña",
  "mail.smtp_no_sign_in": "Relay sin inicio de sesión",
  "mail.smtp_user": "Usuario SMTP",
  "mail.smtp_user_hint": "La dirección del miembro que inicia sesión, o el usuario que te dio el relay.",
  "mail.smtp_password": "Contraseña SMTP",
  "mail.sent_copy": "Copia en la carpeta Enviados",
  "mail.copy_where_missing": "Si el servidor no la hace",
  "mail.copy_never": "Nunca",

  "check.mail.inbox": "El servidor IMAP acepta el inicio de sesión y abre la bandeja de entrada",
  "check.mail.own_inbox": "La bandeja de entrada es la de esta dirección",
  "unverified.mail.own_inbox":
    "El nombre de usuario no es una dirección. Asegúrate de que no sea una cuenta personal, porque los agentes reciben todo su correo nuevo.",
  "check.mail.sent_folder": "El buzón tiene una carpeta de enviados",
  "unverified.mail.sent_folder":
    "No se encontró ninguna. Crea una carpeta llamada Enviados, o desactiva las copias en «Ajustes».",
  "check.mail.smtp": "El servidor SMTP abre una sesión",
  "check.mail.smtp_sign_in": "El servidor SMTP acepta el inicio de sesión",
  "unverified.mail.smtp_sign_in":
    "No se inició sesión, así que el servidor debe permitir la dirección IP de cada instancia.",
  "check.mail.sender": "El servidor SMTP permite empezar un correo desde esta dirección",
  "check.mail.delivery": "Los correos se aceptan y se entregan",
  "unverified.mail.delivery":
    "La prueba no envía correo. Los proveedores solo comprueban el permiso «Enviar como», los remitentes verificados y los límites diarios con uno real, así que envía uno a una dirección externa.",
  "check.mail.aliases": "La cuenta puede enviar desde sus alias",
  "unverified.mail.aliases": "Escribe a cada alias y responde desde el puesto.",
  "check.mail.google_client": "El inicio de sesión en Google no caduca",
  "unverified.mail.google_client":
    "Caduca a los siete días si el cliente OAuth es externo y está en pruebas. Hazlo interno o publícalo.",
  "check.mail.simulated": "Un servidor de correo responde",
  "unverified.mail.simulated": "Este buzón es simulado y no tiene servidor.",

  "remedy.email.credentials": remedies.credentials,
  "remedy.email.not_allowed": remedies.not_allowed,
  "remedy.email.unverified_sender": remedies.unverified_sender,
  "remedy.email.unverified_recipient": remedies.unverified_recipient,
  "remedy.email.quota_used": remedies.quota_used,
  "remedy.email.provider_busy": remedies.provider_busy,
  "remedy.email.provider_down": remedies.provider_down,
  "remedy.email.payment_required": remedies.payment_required,
  "remedy.mail.credentials": remedies.credentials,
  "remedy.mail.not_allowed": remedies.not_allowed,
  "remedy.mail.unverified_sender": remedies.unverified_sender,
  "remedy.mail.unverified_recipient": remedies.unverified_recipient,
  "remedy.mail.quota_used": remedies.quota_used,
  "remedy.mail.provider_busy": remedies.provider_busy,
  "remedy.mail.provider_down": remedies.provider_down,
  "remedy.mail.payment_required": remedies.payment_required,
};
