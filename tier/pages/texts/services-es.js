/** @type {typeof import("./services-en.js").staff} */
export const staff = {
  "crm.shown_fields": "Campos que se muestran en el puesto",

  "zendesk.address": "Dirección de Zendesk",
  "zendesk.address_hint": "Por ejemplo, acme.zendesk.com. También sirve la dirección de cualquiera de sus páginas.",
  "zendesk.client_id": "Identificador del cliente",
  "zendesk.client_id_hint": "En el Centro de administración, en Aplicaciones e integraciones › API › Clientes OAuth.",
  "zendesk.client_secret": "Secreto del cliente",
  "zendesk.shown_fields_hint":
    "Uno por línea, hasta 12: phone, notes, details, tags o la clave de un campo de usuario.",

  "salesforce.address": "Mi dominio",
  "salesforce.address_hint":
    "Por ejemplo, acme.my.salesforce.com, no login.salesforce.com. También sirve la dirección de cualquier página de tu organización.",
  "salesforce.client_id": "Clave de consumidor",
  "salesforce.client_id_hint": "En la aplicación cliente externa, en Configuración › Configuración de OAuth.",
  "salesforce.client_secret": "Secreto de consumidor",
  "salesforce.external_id_field": "Campo de Id. externo del caso",
  "salesforce.external_id_field_hint":
    "El nombre de API del campo que recibe el id de la conversación. Vacío: Centralita_Id__c.",
  "salesforce.shown_fields_hint":
    "Nombres de API de campos del contacto, uno por línea, hasta 12: Title, Account.Name, Tier__c.",
  "salesforce.contact_id_field": "Campo del contacto con tu id de cliente",
  "salesforce.contact_id_field_hint":
    "El nombre de API de un campo de texto. Sin él, el contacto se busca por correo o teléfono.",
  "salesforce.version": "Versión de la API",
  "salesforce.version_hint": "Vacío: 68.0.",

  "slack.way": "Publicar mediante",
  "slack.way_hint": "Solo un bot reúne en un hilo las publicaciones de una conversación.",
  "slack.by_bot": "Token de bot",
  "slack.by_webhook": "Webhook entrante",
  "slack.webhook": "Dirección del webhook",
  "slack.webhook_hint": "Empieza por https://hooks.slack.com/. Es un secreto y no se vuelve a mostrar.",
  "slack.token": "Token del bot",
  "slack.token_hint": "Empieza por xoxb- y está en OAuth & Permissions, en la aplicación de Slack.",
  "slack.channel": "Canal habitual",
  "slack.channel_hint": "Por ejemplo, #soporte, para las acciones que no indican ninguno. Invita al bot a él.",
  "slack.address": "Dirección de Slack",
  "slack.address_hint": "Vacío: https://slack.com.",

  "http.address": "Dirección",
  "http.address_hint": "Por ejemplo, https://api.example.com/v1. Una acción puede añadir una ruta.",
  "http.auth": "Autenticación",
  "http.auth_hint": "Las llamadas de las reglas se firman en todos los casos.",
  "http.by_none": "Ninguna",
  "http.by_bearer": "Token de portador (Bearer)",
  "http.by_header": "Clave en una cabecera",
  "http.by_basic": "Usuario y contraseña",
  "http.by_oauth": "Credenciales de cliente OAuth",
  "http.header": "Cabecera",
  "http.header_hint": "Por ejemplo, X-Api-Key. Vacío: Authorization.",
  "http.user": "Usuario",
  "http.secret": "Token, clave o contraseña",
  "http.token_url": "Dirección de los tokens",
  "http.client_id": "Id del cliente",
  "http.client_secret": "Secreto del cliente",
  "http.scope": "Ámbito",
  "http.scope_hint": "Solo si el servidor lo pide.",
  "http.client_auth": "Enviar el secreto del cliente",
  "http.client_auth_hint": "«Automáticamente» prueba primero el cuerpo de la petición y después HTTP Basic.",
  "http.client_auth_automatic": "Automáticamente",
  "http.client_auth_basic": "Mediante HTTP Basic",
  "http.client_auth_body": "En el cuerpo de la petición",

  "check.zendesk.credentials": "Zendesk acepta el cliente OAuth",
  "check.zendesk.agent": "El usuario del cliente es un agente",
  "check.zendesk.tickets": "Se pueden leer los tickets",
  "check.zendesk.users": "Se pueden buscar usuarios",
  "check.zendesk.role": "El rol del usuario abarca todos los tickets",
  "unverified.zendesk.role":
    "El usuario es un agente light o solo ve algunos tickets, así que pueden rechazarse cambios. Crea el cliente como administrador.",
  "check.zendesk.write": "Se pueden crear y resolver tickets",
  "unverified.zendesk.write":
    "La prueba no escribe nada. Ejecuta una regla en una conversación de prueba y mira el registro de automatizaciones.",
  "check.salesforce.credentials": "Salesforce acepta la clave y el secreto de la aplicación",
  "check.salesforce.cases": "El usuario de la aplicación puede crear y editar casos",
  "check.salesforce.external_id": "Los casos tienen un campo de Id. externo único",
  "check.salesforce.contacts": "Se pueden leer los contactos y los campos elegidos",
  "check.salesforce.quota": "Salesforce indica las peticiones a la API usadas en 24 horas",
  "check.salesforce.write": "Los casos cumplen tus reglas de validación",
  "unverified.salesforce.write":
    "La prueba no escribe nada. Ejecuta una regla en una conversación de prueba y mira el registro de automatizaciones.",
  "check.slack.reachable": "La dirección responde",
  "check.slack.token": "Slack acepta el token",
  "check.slack.scope": "El token tiene el ámbito chat:write",
  "unverified.slack.scope":
    "La respuesta no indica los ámbitos. Mira en OAuth & Permissions, en la aplicación de Slack.",
  "check.slack.webhook": "Slack conoce el webhook",
  "unverified.slack.webhook":
    "La dirección aceptó una publicación vacía, que Slack rechazaría. Comprueba que es la del webhook.",
  "check.slack.channel": "Las publicaciones llegan al canal",
  "unverified.slack.channel":
    "La prueba no publica nada. Invita al bot a sus canales con /invite y ejecuta una regla en una conversación de prueba.",
  "check.http.token": "El servidor de tokens emite un token",
  "check.http.reachable": "El servidor responde",
  "check.http.accepted": "La dirección acepta una petición GET",
  "unverified.http.accepted":
    "Es normal si solo admite POST o necesita la ruta de una acción. Si no, comprueba la dirección y las credenciales.",
  "check.http.calls": "El servidor acepta las llamadas de las reglas",
  "unverified.http.calls":
    "La prueba solo envía una petición GET. Ejecuta una regla en una conversación de prueba y mira el registro de automatizaciones.",

  "remedy.zendesk.credentials":
    "Indica el identificador del cliente OAuth y su secreto completo. Zendesk solo lo muestra una vez, así que quizá tengas que regenerarlo.",
  "remedy.zendesk.not_allowed": "Pide a un administrador de Zendesk que cree el cliente OAuth, de tipo «Confidencial».",
  "remedy.zendesk.bad_address": "Indica la dirección en la que entran tus agentes, como acme.zendesk.com.",
  "remedy.zendesk.payment_required": "Activa o renueva Support en el Centro de administración de Zendesk.",
  "remedy.zendesk.provider_busy":
    "Las acciones siguen tras la pausa. Si ocurre a menudo, reduce el ritmo de la conexión: tus agentes y otras aplicaciones comparten el límite de Zendesk.",
  "remedy.zendesk.status_refused":
    "Indica en la acción un agente asignado y los campos que exige este estado, y reintenta. El mismo comentario no se añade de nuevo.",
  "remedy.salesforce.credentials":
    "Vuelve a copiar la clave y el secreto de consumidor, y comprueba que la aplicación tiene el ámbito «api». Una aplicación nueva puede tardar unos minutos.",
  "remedy.salesforce.not_allowed":
    "Da al usuario de «Ejecutar como» el permiso «API habilitada», y permítele leer contactos, y crear y editar casos.",
  "remedy.salesforce.bad_address": "Comprueba Mi dominio y la versión de la API en la conexión.",
  "remedy.salesforce.payment_required": "Libera almacenamiento de datos de la organización o compra más.",
  "remedy.salesforce.quota_used":
    "Las acciones siguen a medida que se libera el límite de 24 horas. Tus otros programas lo comparten, así que reduce el ritmo de la conexión o compra más peticiones a la API.",
  "remedy.slack.credentials":
    "Vuelve a copiar el token del bot o la dirección del webhook de la aplicación de Slack, y comprueba que sigue instalada.",
  "remedy.slack.not_allowed":
    "Añade el ámbito de bot chat:write en OAuth & Permissions y reinstala la aplicación. Puede que deba aprobarla un propietario del espacio de trabajo.",
  "remedy.slack.bad_address": "Deja vacía la dirección de Slack para un bot, o vuelve a copiar la del webhook.",
  "remedy.slack.provider_busy":
    "Las publicaciones siguen tras la pausa. Si ocurre a menudo, reduce el ritmo de la conexión: un canal admite una por segundo.",
  "remedy.http.credentials": "Comprueba el tipo de autenticación y vuelve a indicar el secreto.",
  "remedy.http.not_allowed": "Comprueba el ámbito y los permisos que el servidor da a estas credenciales.",
  "remedy.http.provider_busy":
    "Las llamadas siguen tras la pausa. Si ocurre a menudo, reduce el ritmo de la conexión o amplía el límite del servidor.",

  "connection_remedy.bad_address": "Corrige la dirección de la conexión. Debe empezar por https:// y no redirigir.",
  "connection_remedy.too_large": "Acorta el texto o amplía el límite del servidor de correo.",
};

export const refusals = {
  secret_of_lines: "Un secreto tiene una sola línea. Pégalo de nuevo.",
  no_header_name: "«{name}» no sirve como nombre de la cabecera. Un ejemplo: X-Api-Key.",
  no_api_name: "«{name}» no es el nombre de API de un campo. Un ejemplo: {example}.",
  not_my_domain:
    "{host} no da tokens a las aplicaciones. Indica tu dominio, como acme.my.salesforce.com (Configuración, Mi dominio).",
  no_api_version: "«{given}» no es una versión de la API. Un ejemplo: 68.0.",
  no_slack_webhook: "El webhook no es una dirección. Un ejemplo: https://hooks.slack.com/services/T000/B000/XXXX.",
  no_slack_token:
    "Esto no es un token de bot. Empieza por xoxb- y está en OAuth & Permissions, en la aplicación de Slack.",
};

export const nouns = { channel: "Canal" };
