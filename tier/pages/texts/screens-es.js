/** @type {typeof import("./screens-en.js").staff} */
export const staff = {
  // History
  own_history: "Mis conversaciones terminadas",
  search_history: "Buscar en contactos, asuntos y mensajes",
  search_history_without_messages: "Buscar en contactos y asuntos",
  message_search_off: "No se ha buscado en los mensajes: esa búsqueda está desactivada.",
  message_search_settings: "Actívala en los ajustes.",
  message_search_ask: "Un administrador puede activarla.",
  clear_filters: "Quitar filtros",
  history_total: "Conversaciones: {count}",
  history_total_above: "Conversaciones: más de {count}",
  edit_tags: "Editar etiquetas",

  // Live
  close_customer_text: "Texto para el cliente",
  close_customer_text_hint:
    "Opcional; por ejemplo, cuándo volver a escribir. También queda en el registro de enrutamiento.",
  note_mentions_hint: "El cliente no la ve. @ menciona a un compañero.",
  select_one: "Seleccionar {name}",
  selection_actions: "Conversaciones seleccionadas",
  close_selected: "Cerrar las seleccionadas ({count})",
  not_routed_yet: "Aún está llegando o en un flujo. Espera, o pásala antes a una persona.",
  priority_range: "De 0 a 255. La más alta se atiende antes. Solo se aplica a una conversación que aún espera.",
  snoozed: "Pospuesta",

  // Contacts
  blocked_contacts: "Contactos bloqueados",
  nobody_blocked: "No hay nadie bloqueado.",
  blocker: "Bloqueado por",
  no_end: "Hasta que se levante",
  unblocked_name: "{name} puede volver a escribir.",
  contacts_import_export: "Importar y exportar",
};

/** @type {Fields} */
export const refusals = {};
