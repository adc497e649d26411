/** @type {typeof import("./bots-en.js").staff} */
export const staff = {
  "bot_kind.built_in": "Integrado",
  "bot_kind.openai": "Modelo de lenguaje (compatible con OpenAI)",
  "bot_kind.webhook": "Webhook",
  "bot_kind.rasa": "Rasa",
  "bot_about.built_in": "Elige entre tus respuestas por sus preguntas de ejemplo. No necesita otro servidor.",
  "bot_about.openai":
    "Redacta sus respuestas a partir de tus instrucciones y respuestas. Su servidor recibe los mensajes de los clientes.",
  "bot_about.webhook": "Tu propio programa recibe cada turno, firmado, y responde al momento o más tarde.",
  "bot_about.rasa": "Un servidor de Rasa responde por su canal REST.",
  "bot_field.name": "Nombre",
  "bot_field.kind": "Tipo",
  "bot_field.has_embeddings": "Comparar significados, con embeddings de un servidor externo",
  "bot_field.address": "Dirección",
  "bot_field.model": "Modelo",
  "bot_field.key": "Clave de API",
  "bot_field.drops_key": "Quitar la clave guardada",
  "bot_field.instructions": "Instrucciones",
  "bot_field.queues": "Colas a las que puede derivar",
  "bot_field.strictness": "Exigencia",
  "bot_field.shows_more": "Mostrar frases y límites",
  "bot_field.time_limit_s": "Tiempo para responder, en segundos",
  "bot_field.unsure": "Texto sobre las opciones",
  "bot_field.none_of_these": "Opción que deriva a una persona",
  "bot_field.hand_over": "Palabras antes de derivar",
  "bot_field.knowledge_max": "Caracteres de respuestas en una petición",
  "bot_field.tokens_max": "Tokens de una respuesta",
  "bot_field.length_field": "Nombre de ese límite",
  "bot_field.temperature": "Temperatura",
  "bot_field.extra_fields": "Campos adicionales de cada petición",
  "bot_hint.extra_fields": "Un objeto JSON con lo que necesite tu modelo. No se guarda como secreto.",
  bot_bad_extra_fields: "Los campos adicionales deben ser un objeto JSON, como {example}.",
  "bot_field.turns_per_minute": "Turnos por minuto",
  "bot_hint.turns_per_minute":
    "Los demás turnos esperan un poco y después toman la salida de error del flujo. Si se deja vacío: 400 para un modelo de lenguaje y sin límite para otros bots.",
  "bot_field.text": "Texto",
  "bot_field.examples": "Preguntas de ejemplo",
  "bot_field.then": "Después",
  "bot_field.out_of_scope": "Preguntas para una persona",
  "bot_field.file": "Archivo CSV",
  "bot_hint.has_embeddings": "Mejor con pocos ejemplos. Ese servidor recibe las preguntas de los clientes.",
  "bot_hint.model": "Como lo llama su servidor. La dirección de arriba suele acabar en /v1.",
  "bot_hint.instructions": "En nombre de quién habla, su tono y qué debe dejar a las personas.",
  "bot_hint.strictness": "Un bot más exigente se equivoca menos y deriva más.",
  "bot_hint.knowledge_max": "Si las respuestas ocupan más, recibe las que mejor encajan con la pregunta.",
  "bot_hint.length_field": "Ollama solo lee max_tokens.",
  "bot_hint.temperature": "Vacío la deja en manos del servidor.",
  "bot_hint.examples": "Una por línea, con palabras de clientes. De cinco a diez distintas son un buen comienzo.",
  "bot_hint.out_of_scope": "Una por línea. El bot aprende a derivar preguntas como estas.",
  "bot_hint.file":
    "Dos columnas: una pregunta y el nombre de su respuesta. Con la cabecera pregunta, nombre, respuesta, la tercera lleva el texto de la respuesta. El nombre oos marca una pregunta para una persona.",
  "bot_strictness.loosest": "Mínima",
  "bot_strictness.loose": "Baja",
  "bot_strictness.normal": "Normal",
  "bot_strictness.strict": "Alta",
  "bot_strictness.strictest": "Máxima",
  "bot_field.confirmation": "Confirmar antes de responder",
  "bot_confirmation.while_small": "Mientras el bot tenga pocos ejemplos",
  "bot_confirmation.always": "Siempre",
  "bot_confirmation.when_unsure": "Solo cuando dude",
  "bot_field.hand_over_words": "Palabras que derivan de inmediato",
  "bot_hint.hand_over_words":
    "Una palabra o frase por línea, como emergencia o huele a gas. Reclam* también encuentra reclamación.",
  "bot_field.confirm": "Pregunta antes de una respuesta",
  "bot_hint.confirm": "Por ejemplo: ¿Tu pregunta es sobre «{answer}»?",
  "bot_field.yes": "Opción para el sí",
  "bot_field.no": "Opción para el no",
  "bot_field.greeting": "Respuesta a un saludo",
  "bot_field.thanks": "Respuesta a un agradecimiento",
  "bot_phrase.unsure": "¿Te refieres a alguna de estas?",
  "bot_phrase.none_of_these": "Ninguna de estas",
  "bot_phrase.hand_over": "Te paso con una persona.",
  "bot_next.continue": "Esperar otra pregunta",
  "bot_next.close": "Terminar como resuelta",
  "bot_next.hand_over": "Derivar a una persona",
  "bot_ended.close": "El bot termina la conversación como resuelta.",
  "bot_ended.hand_over": "El bot deriva a una persona.",
  "bot_cause.late": "El bot no respondió dentro de su tiempo límite.",
  "bot_cause.unreachable": "No se llega al bot: comprueba que funciona, y su dirección y certificado.",
  "bot_cause.private_address": "El bot tiene una dirección privada: pide a tu operador que la permita.",
  "bot_cause.bad_address":
    "La dirección del bot no sirve: corrígela. La de un modelo suele acabar en /v1, y en Azure en /openai/v1.",
  "bot_cause.wrong_key": "El servidor del bot rechaza la clave o la firma: pon la correcta.",
  "bot_cause.no_quota": "La cuenta en el proveedor del bot no tiene saldo: recárgala allí.",
  "bot_cause.busy": "El servidor del bot está ocupado o falla.",
  "bot_cause.too_long":
    "La petición es demasiado larga para el modelo: acorta las instrucciones o envía menos caracteres de respuestas.",
  "bot_cause.refused": "El servidor del bot rechazó la petición: busca el código en su manual o en su registro.",
  "bot_cause.broken": "La respuesta del bot no se puede usar.",
  "bot_cause.invented": "El bot nombró algo que no existe.",
  "bot_cause.empty": "El bot no dijo nada.",
  "bot_cause.cut_off": "La respuesta del modelo quedó cortada: permite más tokens.",
  "bot_cause.daily_limit": "El bot ha alcanzado un límite diario: súbelo en Límites diarios.",
  "bot_cause.no_permission":
    "La clave no puede usar este modelo: revisa sus permisos, su proyecto y las redes permitidas en el proveedor.",
  "bot_cause.unverified":
    "El proveedor solo ofrece este modelo a organizaciones verificadas: verifica allí la tuya o elige otro modelo.",
  "bot_cause.unknown_model":
    "El servidor no tiene un modelo con este nombre: corrígelo. En Azure usa el nombre de la implementación y con Ollama descarga antes el modelo.",
  "bot_cause.no_tools":
    "El modelo no puede usar herramientas: elige otro o actívalas en su servidor. vLLM necesita --enable-auto-tool-choice y --tool-call-parser.",
  "bot_cause.bad_parameter":
    "El modelo no acepta un campo de la petición: cámbialo o quítalo en los ajustes del bot, en «Mostrar frases y límites».",
  "bot_cause.filtered":
    "El modelo o su filtro de contenido rechazó este mensaje. Si ocurre con preguntas inofensivas, revisa las instrucciones y el filtro del proveedor.",
  "bot_cause.rate_limited":
    "Se alcanzó el límite de peticiones del proveedor: súbelo allí o baja los turnos por minuto del bot.",
  "bot_cause.too_many_turns":
    "El bot agotó sus turnos por minuto: súbelos en sus ajustes, en «Mostrar frases y límites».",
  "bot_cause.interrupted": "El turno se interrumpió, y a Rasa no se le puede preguntar dos veces.",
};

export const refusals = {
  bot_reserved_field:
    "«{name}» no puede ser un campo adicional, porque lo deciden el bot y sus otros ajustes: quítalo.",
};

export const nouns = { "extra fields": "Campos adicionales", "turns per minute": "Turnos por minuto" };
