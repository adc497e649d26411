// Administration: connections.

/** @type {Translation<typeof import("../../en/automations/connections.js").staff>} */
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
    "Cada webhook se firma con este secreto, según Standard Webhooks. Solo lo necesitas si tu servidor verifica las firmas.",
  connection_renew: "Nuevo secreto de firma",
  connection_renew_text:
    "El secreto actual de «{name}» dejará de funcionar de inmediato. Un servidor que verifique las firmas rechazará los webhooks hasta que tenga el nuevo.",
  connection_sign_in_text:
    "Guardada. Ahora inicia sesión con la cuenta que envía los correos. El cliente OAuth debe tener esta URL de redirección.",
  connection_signed_in: "La conexión ha iniciado sesión.",
  connection_paused: "En pausa hasta {time}",
  connection_paused_text:
    "Se ha alcanzado el límite de peticiones del servicio. Sus ejecuciones están en espera y no se perderán.",
  connection_at_desk: "Fichas en el puesto",
  connection_flow: "Flujo: {name}",
  connection_failing: "La conexión «{name}» está fallando: {cause}.",
  connections_failing: { one: "{count} conexión está fallando.", other: "{count} conexiones están fallando." },
  connection_rule_failing: "La regla «{name}» está fallando: {cause}.",
  connection_rules_failing: { one: "{count} regla está fallando.", other: "{count} reglas están fallando." },
  connection_look: "Ver qué hacer",
  connection_log: "Registro",
  connection_runs: "Ejecuciones",

  "connection_cause.unreachable": "No se puede llegar al servicio",
  "connection_remedy.unreachable": "Comprueba la URL de la conexión y que el servicio funciona.",
  "connection_cause.app_failed": "El servicio ha devuelto un error",
  "connection_remedy.app_failed": "Busca el error en su registro o en su página de estado.",
  "connection_cause.provider_down": "El servicio no está disponible",
  "connection_remedy.provider_down": "Comprueba la URL de la conexión y la página de estado del servicio.",
  "connection_cause.throttled": "Se ha alcanzado el límite de peticiones del servicio",
  "connection_remedy.throttled": "Espera o sube su límite.",
  "connection_cause.provider_busy": "Se ha alcanzado el límite de peticiones del servicio",
  "connection_remedy.provider_busy": "Espera o pídele un límite mayor.",
  "connection_cause.credentials": "El servicio rechaza las credenciales",
  "connection_remedy.credentials": "Introduce credenciales válidas en la conexión o vuelve a iniciar sesión.",
  "connection_cause.refused": "El servicio rechaza el webhook",
  "connection_remedy.refused": "Comprueba la URL y el secreto de firma del servidor receptor.",
  "connection_cause.gone": "La URL ya no existe",
  "connection_remedy.gone": "Corrige la URL de la conexión.",
  "connection_cause.redirected": "La URL redirige",
  "connection_remedy.redirected": "Indica la URL a la que redirige.",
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
  "service.http": "Endpoint HTTP",
  "service_use.zendesk": "Crea y actualiza tickets, y muestra la ficha del contacto en el puesto.",
  "service_use.salesforce": "Crea y actualiza casos, y muestra la ficha del contacto en el puesto.",
  "service_use.slack": "Publica en un canal.",
  "service_use.mail": "Envía correos por Gmail, Microsoft 365 o cualquier servidor SMTP.",
  "service_use.http": "Envía webhooks a tu sistema y permite que los flujos consulten sus datos.",
  "service_set_up.zendesk":
    "En el Centro de administración de Zendesk, añade un cliente OAuth de tipo «Confidencial» y copia su identificador y su secreto. Los tickets se escriben en nombre de quien lo creó.",
  "service_set_up.salesforce":
    "En la Configuración de Salesforce, crea una aplicación cliente externa con el flujo de credenciales de cliente y un usuario «Ejecutar como». Añade a Caso un campo de texto marcado como Id. externo y Exclusivo.",
  "service_set_up.slack":
    "Crea una aplicación de Slack. Un webhook entrante publica en un solo canal. Un token de bot con chat:write publica en cada canal al que se invite al bot, con un hilo por conversación.",
  "service_set_up.mail":
    "Indica la cuenta SMTP que envía. Para Google o Microsoft 365, registra allí antes un cliente web OAuth; inicias sesión después de guardar.",
  "service_set_up.http":
    "Indica la URL base. Cada regla o flujo puede añadirle una ruta. El secreto de firma se muestra al guardar.",

  // The settings and checks of each service
  "crm.shown_fields": "Campos que se muestran en el puesto",

  "zendesk.address": "URL de Zendesk",
  "zendesk.address_hint": "Por ejemplo, acme.zendesk.com. Puedes pegar la URL de cualquiera de sus páginas.",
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
    "El nombre de API del campo que recibe el ID de la conversación. El valor predeterminado es Centralita_Id__c.",
  "salesforce.shown_fields_hint":
    "Nombres de API de campos del contacto, uno por línea, hasta 12: Title, Account.Name, Tier__c.",
  "salesforce.contact_id_field": "Campo del contacto con tu ID de cliente",
  "salesforce.contact_id_field_hint":
    "El nombre de API de un campo de texto. Sin él, el contacto se busca por correo o teléfono.",
  "salesforce.version": "Versión de la API",
  "salesforce.version_hint": "El valor predeterminado es 68.0.",

  "slack.way": "Publicar mediante",
  "slack.way_hint": "Solo un bot reúne en un hilo las publicaciones de una conversación.",
  "slack.by_bot": "Token de bot",
  "slack.by_webhook": "Webhook entrante",
  "slack.webhook": "URL del webhook",
  "slack.webhook_hint": "Empieza por https://hooks.slack.com/. Es un secreto y no se vuelve a mostrar.",
  "slack.token": "Token del bot",
  "slack.token_hint": "Empieza por xoxb- y está en OAuth & Permissions, en la aplicación de Slack.",
  "slack.channel": "Canal predeterminado",
  "slack.channel_hint": "Por ejemplo, #soporte, para las acciones que no indican ninguno. Invita al bot a él.",
  "slack.address": "URL de Slack",
  "slack.address_hint": "El valor predeterminado es https://slack.com.",

  "http.address": "URL",
  "http.address_hint": "Por ejemplo, https://api.example.com/v1. Una acción puede añadir una ruta.",
  "http.auth": "Autenticación",
  "http.auth_hint": "Además, los webhooks de las reglas siempre se firman.",
  "http.by_none": "Ninguna",
  "http.by_bearer": "Token de portador (Bearer)",
  "http.by_header": "Clave en una cabecera",
  "http.by_basic": "Usuario y contraseña",
  "http.by_oauth": "Credenciales de cliente OAuth",
  "http.header": "Cabecera",
  "http.header_hint": "Por ejemplo, X-Api-Key. El valor predeterminado es Authorization.",
  "http.user": "Usuario",
  "http.secret": "Token, clave o contraseña",
  "http.token_url": "URL del token",
  "http.client_id": "ID del cliente",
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
    "La prueba no escribe nada. Ejecuta una regla en una conversación de prueba y mira el registro de ejecuciones.",
  "check.salesforce.credentials": "Salesforce acepta la clave y el secreto de la aplicación",
  "check.salesforce.cases": "El usuario de la aplicación puede crear y editar casos",
  "check.salesforce.external_id": "Los casos tienen un campo de Id. externo único",
  "check.salesforce.contacts": "Se pueden leer los contactos y los campos elegidos",
  "check.salesforce.quota": "Salesforce indica las peticiones a la API usadas en 24 horas",
  "check.salesforce.write": "Los casos cumplen tus reglas de validación",
  "unverified.salesforce.write":
    "La prueba no escribe nada. Ejecuta una regla en una conversación de prueba y mira el registro de ejecuciones.",
  "check.slack.reachable": "El servidor responde",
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
  "check.http.accepted": "La URL acepta una petición GET",
  "unverified.http.accepted":
    "Es normal si solo admite POST o necesita la ruta de una acción. Si no, comprueba la dirección y las credenciales.",
  "check.http.calls": "El servidor acepta los webhooks de las reglas",
  "unverified.http.calls":
    "La prueba solo envía una petición GET. Ejecuta una regla en una conversación de prueba y mira el registro de ejecuciones.",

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
    "Vuelve a copiar el token del bot o la URL del webhook de la aplicación de Slack, y comprueba que sigue instalada.",
  "remedy.slack.not_allowed":
    "Añade el ámbito de bot chat:write en OAuth & Permissions y reinstala la aplicación. Puede que deba aprobarla un propietario del espacio de trabajo.",
  "remedy.slack.bad_address": "Con un bot, deja vacía la URL de Slack. Con un webhook, vuelve a copiar su URL.",
  "remedy.slack.provider_busy":
    "Las publicaciones siguen tras la pausa. Si ocurre a menudo, reduce el ritmo de la conexión: un canal admite una por segundo.",
  "remedy.http.credentials": "Comprueba el tipo de autenticación y vuelve a indicar el secreto.",
  "remedy.http.not_allowed": "Comprueba el ámbito y los permisos que el servidor da a estas credenciales.",
  "remedy.http.provider_busy":
    "Las peticiones siguen tras la pausa. Si ocurre a menudo, reduce el ritmo de la conexión o amplía el límite del servidor.",

  "connection_remedy.bad_address": "Corrige la URL de la conexión. Debe empezar por https:// y no redirigir.",
  "connection_remedy.too_large": "Acorta el texto o amplía el límite del servidor de correo.",

  // Failing connections
  failing_actions: "Acciones de reglas y flujos en las últimas 24 horas",
  failing_connection: "Conexión",
  failing_failed: "Fallidas",
  failing_unclear: "Sin confirmar",
  failing_runs: "Ver las ejecuciones",
};
