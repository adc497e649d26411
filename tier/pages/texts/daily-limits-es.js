/** @type {typeof import("./daily-limits-en.js").staff} */
export const staff = {
  "about.daily-limits":
    "Límites para lo que cuesta dinero. Fija cada total en el doble de tu día de más actividad. Los clientes pueden seguir contactando aunque se alcance un límite.",
  daily_limit_counts: "Qué se cuenta",
  daily_limit_used: "Uso de hoy",
  "daily_limit_scope.total": "Total por día",
  "daily_limit_scope.per_customer": "Por cliente",
  daily_limit_none: "Sin límite",
  daily_limit_default: "Si se deja vacío: {limit}.",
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
    "Al llegar al límite, la acción falla y se puede reintentar desde el registro. El límite por cliente se aplica a los destinatarios que vienen de un marcador.",
  "daily_limit_kind.requests": "Acciones, consultas y búsquedas",
  "daily_limit_effect.requests":
    "Al llegar al límite, una acción falla y se puede reintentar desde el registro, una consulta sigue por su salida de error y los puestos no muestran fichas.",
  "daily_limit_kind.look_ups": "Consultas sin conexión",
  "daily_limit_effect.look_ups":
    "Al llegar al límite, estas consultas siguen por su salida de error en todos los flujos del dominio.",
};

export const refusals = {
  daily_limit_range: "Un límite diario debe estar entre 1 y 1.000.000.000, o quedar vacío para usar el predeterminado.",
};

export const nouns = {
  limit: "Límite",
};
