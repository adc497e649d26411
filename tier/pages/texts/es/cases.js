// One case at the desk and on its page, and the Cases screen.

export const staff = {
  // Waiting
  hold_title: "Poner en espera",
  hold_without_time: "Hasta que alguien responda",
  hold_hint: "O escribe una duración, como 45 min o 2 d. El caso vuelve antes si llega una respuesta.",
  "case_is.pending": "El caso n.º {number} queda pendiente.",
  "case_is.on_hold": "El caso n.º {number} queda en espera.",
  unsent_reply: "Tu respuesta no se ha enviado",
  unsent_reply_text: "Si continúas, el cliente no la recibirá. Para enviarla antes, pulsa Cancelar.",
  unsent_reply_leave: "Continuar sin enviar",

  // The thread
  case_part_loading: "Cargando…",
  case_parts_earlier: {
    one: "Mostrar {count} conversación anterior",
    other: "Mostrar conversaciones anteriores ({count})",
  },
  case_parts_withheld: {
    one: "Este caso tiene {count} conversación que no puedes leer.",
    other: "Este caso tiene {count} conversaciones que no puedes leer.",
  },
  side_conversation: "Conversación paralela: el cliente no la ve",
  continue_side_conversation: "Volver a escribir",
  ask_third_party: "Consultar a un tercero",
  ask_third_party_text: "El cliente no ve este correo ni sus respuestas. Una respuesta hace que el caso vuelva.",
  ask_third_party_to: "Separa varias direcciones con comas.",
  hold_until_reply: "Poner el caso en espera hasta que respondan",

  // The side panel
  case_field_section: "Campos del caso",
  related_cases: "Casos relacionados",
  merged_cases: "Fusionados con este caso: {numbers}",
  macro_buttons: "Macros",
  all_macros: "Todas las macros",
  edit_case: "Editar el caso",
  case_subject_hint: "Solo el personal ve este asunto. No cambia el asunto de los correos.",
  case_priority_hint: "Un número más alto se atiende antes.",

  // Merging, splitting and linking
  case_search_hint: "Escribe el número de un caso, un cliente o palabras de un asunto.",
  case_suggestions:
    "Estos son los otros casos sin resolver de este cliente. Para encontrar otro, escribe su número o busca.",
  merge_case: "Fusionar con otro caso",
  merge_case_text:
    "Las conversaciones del caso n.º {number} pasan al caso n.º {into}. El caso n.º {number} se cierra, y su número llevará al n.º {into}.",
  merge_case_warning:
    "Estos casos son de clientes distintos: {one} y {other}. Ninguno verá los mensajes del otro, así que comprueba a quién respondes.",
  merge_case_anyway: "Fusionar de todos modos",
  merge_case_done: "El caso n.º {number} se ha fusionado con el caso n.º {into}.",
  split_case: "Separar desde aquí",
  split_case_text:
    "La conversación del {time} pasa a ser un caso propio, junto con las posteriores que la continúan. El resto se queda en este caso.",
  link_case: "Vincular un caso",
  unlink_case: "Quitar el vínculo con el caso n.º {number}",

  // The case's page
  case_details: "Datos del caso",
  case_unknown: "No hay ningún caso n.º {number} en este espacio de trabajo",
  case_take: "Tomar",
  case_reopen: "Reabrir",
  case_close: "Cerrar el caso",
  case_close_text:
    "Un caso cerrado no se puede cambiar ni reabrir. Si el cliente vuelve a escribir, se abre un caso nuevo.",
  case_state_fact: "Estado",
  case_state_since: "{state} desde el {time}",
  case_returns: "Vuelve",
  case_closes: "Se cierra",
  case_owner_fact: "Responsable",
  case_no_owner: "Sin responsable",
  case_change_owner: "Cambiar el responsable",
  case_change_queue: "Cambiar la cola",
  case_outside_id: "ID externo",
  case_deadlines: "Plazos",
  case_policy: "Política de SLA",

  // Views
  backlog_views: "Vistas",
  "backlog_views.shared": "Vistas compartidas",
  "backlog_views.own": "Mis vistas",
  "backlog_view.waiting": "Esperan a un agente",
  "backlog_view.mine": "Mis casos",
  "backlog_view.due_soon": "Vencen en 1 h",
  "backlog_view.overdue": "Vencidos",
  "backlog_view.pending": "Pendientes",
  "backlog_view.on_hold": "En espera",
  "backlog_view.unsolved": "Todos sin resolver",
  "backlog_view.solved": "Resueltos hace poco",
  "backlog_view.all": "Todos los casos",
  backlog_view_options: "Opciones de la vista",
  backlog_view_broken: "Revisar filtro",
  backlog_save_as: "Guardar como vista nueva",
  backlog_save_changes: "Guardar esta vista",
  backlog_save_text: "Una vista guarda sus filtros, su orden y sus columnas. No guarda la búsqueda.",
  backlog_share: "Compartir con todo el espacio de trabajo",
  backlog_share_hint: "Cada persona ve solo los casos a los que tiene acceso.",
  backlog_reset: "Descartar los cambios",
  backlog_delete_view: "Eliminar esta vista",
  backlog_delete_own_text: "¿Eliminar la vista «{name}»? Sus casos no cambian.",
  backlog_delete_shared_text: "¿Eliminar la vista «{name}» para todos? Sus casos no cambian.",
  backlog_refresh: "Actualizar",

  // The table
  backlog_empty: "No hay casos en esta vista.",
  backlog_range: "{range} de {total}",
  backlog_columns: "Columnas",
  backlog_columns_shown: "Columnas después del asunto",
  backlog_columns_hint: "Aparecen en el orden en que las selecciones.",
  backlog_columns_too_many: "Selecciona como máximo {count} columnas.",
  backlog_number: "Número",
  backlog_state: "Estado",
  backlog_owner: "Responsable",
  backlog_due: "Plazo",
  backlog_policy: "Política de SLA",
  backlog_in_state: "Tiempo en el estado",
  backlog_reminder: "Recordatorio",
  backlog_external_id: "ID externo",
  "backlog_order.priority": "Mayor prioridad primero",
  "backlog_order.due": "Plazo más cercano primero",
  "backlog_order.oldest": "Más antiguos primero",
  "backlog_order.newest": "Más recientes primero",
  "backlog_order.longest_in_state": "Más tiempo en su estado",
  "backlog_order.latest_change": "Último cambio de estado",

  // Filters and search
  backlog_search: "Número, cliente o palabras",
  backlog_search_all: "Buscar en todos los casos",
  backlog_filter: "Filtrar",
  backlog_filter_by: "Filtrar por",
  backlog_priority_min: "Prioridad mínima",
  backlog_due_within: "En menos de {time}",
  backlog_only_waiting: "Esperan a un agente",
  backlog_only_mine: "Solo mis casos",

  // Taking
  backlog_take: "Tomar",
  backlog_take_next: "Tomar el siguiente",
  backlog_filtered_view: "{name}, con tus filtros",
  backlog_none_to_take: "No te espera ningún caso en tus colas.",
  backlog_none_to_take_in: "No te espera ningún caso en «{name}». Elige otra vista en Casos.",

  // Actions on many cases
  backlog_apply: "Aplicar",
  backlog_priority_hint: "Un número de 0 a {count}. Las prioridades más altas van primero.",
  backlog_set_state: { one: "Pasar {count} caso a «{state}»", other: "Pasar {count} casos a «{state}»" },
  "backlog_state_effect.open": "Cada caso vuelve a su responsable o a su cola.",
  "backlog_state_effect.pending": "Las conversaciones en curso terminan. Un caso se reabre cuando su cliente responde.",
  "backlog_state_effect.on_hold": "Las conversaciones en curso terminan. Un caso se reabre cuando llega una respuesta.",
  "backlog_state_effect.solved":
    "Las conversaciones en curso terminan. Un caso se reabre si su cliente responde pronto.",
  "backlog_state_effect.closed": "Un caso cerrado no se puede cambiar ni reabrir. Una respuesta inicia un caso nuevo.",
  backlog_reminder_hint: "Opcional. Los casos se reabren ese día a las 9:00.",
  backlog_run_macro: "Ejecutar una macro",
  backlog_macro_text: {
    one: "¿Ejecutar «{name}» en {count} caso? Las respuestas que envíe no se pueden deshacer.",
    other: "¿Ejecutar «{name}» en {count} casos? Las respuestas que envíe no se pueden deshacer.",
  },
  backlog_no_macros: "No puedes ejecutar una macro en estos casos. Toma primero un caso o consulta a un supervisor.",
};
