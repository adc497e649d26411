// One case: its thread, its side panel, its dialogs and its page.

export const staff = {
  // Waiting
  hold_title: "Poner en espera",
  hold_without_time: "Hasta que alguien responda",
  hold_hint: "O escribe una duración, como 45 min o 2 d. El caso vuelve antes si llega una respuesta.",
  "case_is.pending": "El caso n.º {number} queda pendiente.",
  "case_is.on_hold": "El caso n.º {number} queda en espera.",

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
};
