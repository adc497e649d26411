// Administration: settings, daily limits and SLA policies.

/** @type {Translation<typeof import("../en/settings.js").staff>} */
export const staff = {
  own_history_setting: "Los agentes ven sus conversaciones terminadas en el historial",
  tags_setting: "Etiquetas para las conversaciones",
  tags_setting_hint: "Una por línea. Una etiqueta eliminada sigue en las conversaciones que la tienen.",
  sounds_hint: "Estos sonidos se aplican a todos los puestos. Los agentes pueden silenciar cada uno en Cuenta.",
  listen: "Escuchar",
  "tune.ring": "Timbre",
  "tune.rise": "Ascenso",
  "tune.swing": "Vaivén",
  "tune.ping": "Toque",
  "tune.bell": "Campana",
  "tune.knock": "Golpes",
  "tune.harp": "Arpa",
  "tune.alarm": "Alarma",
  "tune.silent": "Sin sonido",
  priorities: "Prioridades",
  priority_signs: "Iconos por nivel",
  priority_signs_hint:
    "Cada icono se usa desde su nivel hasta el siguiente de la lista. La prioridad 0 no lleva icono.",
  from_level: "Desde el nivel",
  priority_icon: "Icono",
  "priority_icon.flag": "Bandera",
  "priority_icon.number": "El número",
  "priority_icon.arrow": "Flecha",
  "priority_icon.arrows": "Dos flechas",
  "priority_icon.star": "Estrella",
  "priority_icon.crown": "Corona",
  "priority_icon.bolt": "Rayo",
  "priority_icon.flame": "Llama",
  priority_preview: "Lo que ven los agentes",
  replies_and_endings: "Objetivos de respuesta e inactividad",
  reply_target_minutes: "Objetivo de respuesta, en minutos",
  reply_target_minutes_hint:
    "Los clientes que esperan más se resaltan en el puesto y en «En vivo». Déjalo vacío si no hay objetivo.",
  silence_minutes: "Tiempo de inactividad, en minutos",
  silence_minutes_hint:
    "La conversación termina si el cliente lleva este tiempo sin responder o fuera de un chat en espera. Déjalo vacío para que no termine.",
  silence_warning: "Aviso de inactividad",
  silence_warning_hint:
    "Si lo dejas vacío, el chat muestra su aviso predeterminado y los demás canales no envían ninguno.",
  farewell_seconds: "Margen para mensajes de agradecimiento, en segundos",
  farewell_seconds_hint:
    "Durante este tiempo tras el final, un simple agradecimiento no abre otra conversación. 0 lo desactiva.",
  stored_data: "Datos guardados",
  message_search: "Búsqueda en los mensajes",
  message_search_text:
    "El personal encuentra conversaciones por palabras de mensajes y notas. Vale para todos los espacios de trabajo de la cuenta.",
  message_search_reveals:
    "Los textos siguen cifrados. A quien lea la base de datos, el índice le revela qué palabras son iguales y con qué frecuencia aparecen, pero no las palabras. Las frecuentes se pueden adivinar.",
  message_search_removal:
    "Se eliminará el índice de todos los espacios de trabajo. Se podrá seguir buscando por contacto y asunto.",
  message_search_enable: "Activar",
  message_search_disable: "Desactivar",
  message_search_is_on: "Activada",
  message_search_is_off: "Desactivada",
  message_search_indexing: "Se están indexando los mensajes anteriores…",
  message_search_removing: "Se está eliminando el índice…",

  // Daily limits
  "about.daily-limits":
    "Límites para lo que cuesta dinero. Fija cada total en el doble de tu día de más actividad. Los clientes pueden seguir contactando aunque se alcance un límite.",
  daily_limit_counts: "Qué se cuenta",
  daily_limit_used: "Uso de hoy",
  "daily_limit_scope.total": "Total por día",
  "daily_limit_scope.per_customer": "Por cliente",
  daily_limit_none: "Sin límite",
  daily_limit_default: "Valor predeterminado: {limit}.",
  daily_limit_reached: "{used} · límite alcanzado",
  daily_limit_near: "{used} · cerca del límite",
  daily_limit_reset: "Los contadores se reinician el {time} (medianoche UTC).",
  "daily_limit_kind.automatic_sms": "SMS automáticos",
  "daily_limit_effect.automatic_sms":
    "Al llegar al límite, los flujos pasan sus conversaciones a los agentes y no se envía nada automático. Los agentes pueden seguir respondiendo.",
  "daily_limit_kind.automatic_messages": "Mensajes automáticos",
  "daily_limit_effect.automatic_messages":
    "Al llegar al límite, los flujos pasan sus conversaciones a los agentes y no se envía nada automático. Los agentes pueden seguir respondiendo.",
  "daily_limit_kind.agent_messages": "Mensajes de agentes",
  "daily_limit_effect.agent_messages":
    "Al llegar al límite, los agentes no pueden responder por este punto de contacto. Sus mensajes solo se cuentan mientras haya un límite.",
  "daily_limit_kind.calls": "Llamadas salientes",
  "daily_limit_effect.calls":
    "Al llegar al límite, los agentes no pueden llamar y no se programan devoluciones de llamada. Las llamadas entrantes se siguen atendiendo.",
  "daily_limit_kind.call_minutes": "Minutos de llamadas salientes",
  "daily_limit_effect.call_minutes":
    "Al llegar al límite, los agentes no pueden llamar y no se programan devoluciones de llamada. Una llamada cuenta al terminar y nunca se corta.",
  "daily_limit_kind.uploads": "Archivos de visitantes (MB)",
  "daily_limit_effect.uploads":
    "Al llegar al límite, los visitantes pueden escribir, pero no adjuntar archivos. Quienes comparten una dirección de red cuentan como un solo cliente.",
  "daily_limit_kind.bot_turns": "Turnos del bot",
  "daily_limit_effect.bot_turns":
    "Al llegar al límite, no se consulta al bot. El flujo sigue por la salida de error del paso o, si no la hay, por su cola de reserva. Las pruebas también cuentan.",
  "daily_limit_kind.embeddings": "Embeddings de ejemplos",
  "daily_limit_effect.embeddings":
    "Al llegar al límite, el bot no puede aprender sus ejemplos y sus turnos fallan hasta que lo haga. Cada instancia los pide de nuevo tras reiniciarse.",
  "daily_limit_kind.mails": "Correos de reglas y flujos",
  "daily_limit_effect.mails":
    "Al llegar al límite, la acción falla y se puede reintentar desde el registro. El límite por cliente se aplica a los destinatarios que vienen de una variable.",
  "daily_limit_kind.requests": "Acciones, consultas y búsquedas",
  "daily_limit_effect.requests":
    "Al llegar al límite, una acción falla y se puede reintentar desde el registro, una consulta sigue por su salida de error y los puestos no muestran fichas.",
  "daily_limit_kind.model_answers": "Respuestas redactadas para bots",
  "daily_limit_effect.model_answers": "Al llegar al límite, los bots siguen sin el modelo de lenguaje.",
  "daily_limit_kind.drafts": "Borradores de respuestas",
  "daily_limit_effect.drafts": "Al llegar al límite, los agentes no reciben borradores.",
  "daily_limit_kind.tone_changes": "Cambios de tono",
  "daily_limit_effect.tone_changes": "Al llegar al límite, los agentes no pueden pedir un cambio de tono.",
  "daily_limit_kind.summaries": "Resúmenes",
  "daily_limit_effect.summaries": "Al llegar al límite, los agentes no reciben resúmenes.",
  "daily_limit_kind.translations": "Traducciones",
  "daily_limit_effect.translations": "Al llegar al límite, los agentes no reciben nuevas traducciones.",
  "daily_limit_kind.spoken_characters": "Caracteres convertidos en voz",
  "daily_limit_effect.spoken_characters": "En el límite, no se genera audio nuevo. El existente sigue sonando.",
  "daily_limit_kind.transcription_minutes": "Minutos de transcripción",
  "daily_limit_effect.transcription_minutes": "En el límite, se sigue grabando, pero se detiene la transcripción.",
  "daily_limit_kind.passage_embeddings": "Embeddings de pasajes de artículos",
  "daily_limit_effect.passage_embeddings":
    "Al llegar al límite, los pasajes nuevos solo se encuentran por sus palabras.",
  "daily_limit_kind.look_ups": "Consultas sin conexión",
  "daily_limit_effect.look_ups":
    "Al llegar al límite, estas consultas siguen por su salida de error en todos los flujos del espacio de trabajo.",

  // Channel weights
  idle_weight: "{channel}, mientras espera al cliente",
  idle_weight_none: "Conserva su peso",
  idle_weight_hint:
    "Una conversación espera al cliente cuando está pospuesta, o un minuto después de la respuesta del agente. Con un peso de 0 durante ese tiempo, el agente puede atender otras hasta que el cliente vuelva a escribir.",

  // Case settings
  reopening_title: "Cuando un caso vuelve",
  reopen_days: "Días en los que una respuesta reabre un caso resuelto",
  reopen_days_hint: "Después, el caso queda cerrado y una respuesta crea otro. El máximo es 30.",
  owner_wait_minutes: "Minutos de espera al responsable del caso",
  owner_wait_minutes_hint:
    "Un caso que vuelve va primero a su responsable, y a su cola pasado este tiempo. Va a la cola de inmediato si el responsable está desconectado o si escribes 0.",
  case_numbers_title: "Números de caso",
  number_in_subject: "Añadir el número de caso al asunto de los correos",
  number_in_subject_hint:
    "Gmail muestra un correo con el asunto cambiado como un hilo nuevo. También puedes poner {case.number} en la respuesta automática de un buzón.",
  idle_title: "Capacidad de los agentes",
  idle_text:
    "Un caso pendiente o en pausa no ocupa capacidad. El peso de una conversación abierta que espera al cliente se elige aquí:",
  leases_title: "Cuando un agente se desconecta",
  leases_hint:
    "Elige qué ocurre con las conversaciones abiertas de un agente cuando cierra su puesto o pierde la conexión. Los casos pendientes o en pausa conservan su responsable. Una llamada sigue con su agente mientras el teléfono esté conectado.",
  lease_ending: "Conversaciones abiertas",
  "lease_ending.LEASE_LOSS_REQUEUE": "Vuelven a la cola",
  "lease_ending.LEASE_LOSS_KEEP": "Siguen con el agente",
  "lease_ending.LEASE_LOSS_CLOSE": "Se terminan",
  lease_grace: "Después de",

  // Fields
  field_new: "Nuevo campo",
  field_none_yet:
    "Aún no hay campos. Añade uno para lo que deban anotar los agentes, como un producto o un número de pedido.",
  field_entity: "Pertenece a",
  "field_entity.case": "Casos",
  "field_entity.contact": "Contactos",
  "field_entity.company": "Empresas",
  field_type: "Tipo",
  field_type_hint:
    "El tipo no se puede cambiar después. Los campos de opciones y de sí/no también sirven en filtros, políticas de SLA e informes. Quedan sin cifrar en los informes, incluso tras borrar un contacto, así que usa un campo de texto para los datos sensibles.",
  "field_type.text": "Texto",
  "field_type.number": "Número",
  "field_type.date": "Fecha",
  "field_type.choice": "Opciones",
  "field_type.yes_no": "Sí o no",
  field_choices: "Opciones",
  field_choices_changed_hint:
    "Una por línea. Si renombras o quitas una opción, los valores guardados, las reglas y las políticas de SLA conservan la anterior.",
  field_variable: "Variable",
  field_delete_text: "¿Eliminar «{name}»? Sus valores dejan de mostrarse, pero siguen guardados.",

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
  "sla_pause.both": "Si está pendiente o en pausa",
  "sla_pause.pending": "Si está pendiente",
  "sla_pause.on_hold": "Si está en pausa",
  "sla_pause.never": "Nunca",
  "sla_pauses.both": "se detiene si está pendiente o en pausa",
  "sla_pauses.pending": "se detiene si está pendiente",
  "sla_pauses.on_hold": "se detiene si está en pausa",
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
  owner_away_hours: "Horas que un responsable sin sesión conserva sus casos abiertos",
  owner_away_hours_hint: "Después, los demás agentes de la cola pueden tomarlos.",
  case_staff_title: "Acceso y avisos",
  queue_reads_solved: "Los agentes leen los casos resueltos de sus colas",
  queue_reads_solved_hint: "Si no, solo encuentran los suyos.",
  sends_notices: "Avisar al personal por correo de asignaciones, menciones y plazos",
  sends_notices_hint: "Cada persona puede desactivar sus propios avisos.",
  notices_have_subjects: "Incluir el asunto de los casos en esos correos",
  notices_have_subjects_hint: "Si no, solo llevan un número y un enlace, sin ningún texto del cliente.",
  field_required: "Obligatorio para resolver un caso",
  field_required_hint: "El personal debe rellenarlo antes. Las reglas pueden resolver un caso sin él.",
};
