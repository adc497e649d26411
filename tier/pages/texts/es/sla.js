// Administration: SLA policies.

/** @type {Translation<typeof import("../en/sla.js").staff>} */
export const staff = {
  sla_new_policy: "Nueva política",
  sla_edit_policy: "Política",
  sla_no_policies: "Aún no hay políticas de SLA. Empieza con un ejemplo:",
  sla_starters: "Ejemplos",
  sla_no_such_policy: "Esta política ya no existe.",
  sla_move_up: "Subir",
  sla_move_down: "Bajar",
  sla_delete_text:
    "¿Eliminar «{name}»? Sus casos sin resolver pasan a la siguiente política que coincida, o se quedan sin plazos.",
  sla_never_applies: "Esta política nunca se aplica, porque «{name}» va antes y coincide con todos los casos. Súbela.",
  sla_schedule_deleted: "El horario «{name}» se ha eliminado, así que cuentan todas las horas. Elige otro.",
  sla_saved: "«{name}» se ha guardado. Se están actualizando los plazos de los casos sin resolver.",

  // Conditions
  sla_applies_to: "Se aplica a",
  sla_applies_to_hint:
    "Un caso debe cumplir todas las condiciones que fijes. Si no fijas ninguna, la política coincide con todos los casos.",
  sla_every_case: "Todos los casos",
  sla_priority_min: "Prioridad mínima",
  sla_from_priority: "Prioridad {priority} o superior",
  sla_companies: "Empresas",
  sla_add_company: "Añadir una empresa",
  sla_case_fields: "Campos del caso",
  sla_company_fields: "Campos de su empresa",
  sla_any_value: "Cualquiera",
  sla_deleted: "ya no existe",

  // Targets
  sla_targets_title: "Objetivos",
  "sla_target_name.first_reply": "Primera respuesta",
  "sla_target_name.next_reply": "Siguiente respuesta",
  "sla_target_name.resolution": "Resolución",
  "sla_target_hint.first_reply":
    "Desde el primer mensaje del cliente hasta la respuesta de un agente. Las respuestas automáticas no cuentan.",
  "sla_target_hint.next_reply": "Desde cada mensaje posterior del cliente hasta la respuesta de un agente.",
  "sla_target_hint.resolution": "Desde el inicio del caso hasta que se resuelve.",
  sla_within: "Plazo",
  sla_no_time: "Ninguno",
  sla_unit: "Contado en",
  "sla_unit.open_hours": "Horas de apertura",
  "sla_unit.open_minutes": "Minutos de apertura",
  "sla_unit.working_days": "Días hábiles",
  "sla_unit.calendar_days": "Días naturales",
  "sla_unit.calendar_hours": "Horas naturales",
  "sla_unit.calendar_minutes": "Minutos naturales",
  "sla_amount.open_hours": { one: "{count} hora de apertura", other: "{count} horas de apertura" },
  "sla_amount.open_minutes": { one: "{count} minuto de apertura", other: "{count} minutos de apertura" },
  "sla_amount.working_days": { one: "{count} día hábil", other: "{count} días hábiles" },
  "sla_amount.calendar_days": { one: "{count} día natural", other: "{count} días naturales" },
  "sla_amount.calendar_hours": { one: "{count} hora natural", other: "{count} horas naturales" },
  "sla_amount.calendar_minutes": { one: "{count} minuto natural", other: "{count} minutos naturales" },
  sla_pause: "El plazo se detiene",
  "sla_pause.both": "Si está pendiente o en espera",
  "sla_pause.pending": "Si está pendiente",
  "sla_pause.on_hold": "Si está en espera",
  "sla_pause.never": "Nunca",
  "sla_pauses.both": "se detiene si está pendiente o en espera",
  "sla_pauses.pending": "se detiene si está pendiente",
  "sla_pauses.on_hold": "se detiene si está en espera",
  "sla_pauses.never": "nunca se detiene",
  sla_schedule: "Horario",
  sla_schedule_hint: "Define las horas de apertura, los días hábiles y los festivos. El tiempo natural no lo necesita.",

  // The warning
  sla_warning_title: "Aviso",
  sla_warning_percent: "Avisar en este porcentaje del plazo",
  sla_warning_percent_hint:
    "Con 80 y un plazo de 5 horas, el aviso llega a las 4 horas. Se muestra en el caso y puede desencadenar una regla.",
  sla_warning_priority: "Con el aviso, subir la prioridad a",
  sla_warning_priority_hint: "Déjalo vacío para conservar la prioridad del caso.",

  // Starters
  "sla_starter.standard": "Soporte estándar",
  "sla_starter_about.standard":
    "Primera respuesta en 4 horas de apertura, las siguientes en 8 y solución en 3 días hábiles.",
  "sla_starter.urgent": "Casos urgentes",
  "sla_starter_about.urgent":
    "Desde la prioridad 5: primera respuesta en una hora y solución en un día, a cualquier hora.",
  "sla_starter.complaints": "Reclamaciones",
  "sla_starter_about.complaints":
    "Respondidas y resueltas en 15 días hábiles. El plazo nunca se detiene, como un plazo legal.",
  "sla_starter_advice.complaints":
    "Elige la cola o el campo que identifica tus reclamaciones. La Ley 10/2025 pide en general una respuesta en 15 días hábiles y un código de seguimiento: pon {case.number} en tu respuesta automática. Comprueba qué normas se te aplican, porque este ejemplo no garantiza su cumplimiento.",
};
