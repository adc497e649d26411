/** @type {typeof import("./chat-en.js").staff} */
export const staff = {
  chat_widget: "Widget",
  chat_preview: "Vista previa del widget",
  "chat_scene.start": "Inicio",
  "chat_scene.waiting": "En espera",
  "chat_scene.end": "Final",
  chat_without_sites: "Ningún sitio puede mostrar este chat todavía. Añade el tuyo en «Widget».",
  shows_hours: "Mostrar si está abierto y cuándo abre",
  shows_wait: "Mostrar a quien espera",
  shows_wait_nothing: "Nada",
  shows_wait_place: "El puesto en la cola",
  shows_wait_time: "La espera prevista o, si no, el puesto",
  answer_sound: "Sonido con una respuesta que no está a la vista",
  answer_title: "Respuestas sin leer en el título de la pestaña",
  switch_on: "Sí",
  switch_off: "No",
  mail_minutes: "Enviar por correo una respuesta sin leer tras (minutos)",
  mail_minutes_hint: "Vacío para no enviar. El servidor necesita su ajuste «smtp».",
  asks_rating: "Pedir una valoración al terminar",
  rating_days: "Días entre dos peticiones",
  rating_days_hint: "Por cliente. Con 0 se pide tras cada conversación que un agente respondió.",
  rating_question: "Pregunta de la valoración",
  rating_reply_hint: "Pide una respuesta con un número del 1 al 5. Vacío para una pregunta en inglés.",
  rating_thanks: "Agradecimiento por la valoración",
  rating_thanks_hint: "Vacío para no enviar nada.",
  policy_customer_text: "Texto para el cliente",
  policy_customer_text_hint: "Indica qué hacer en su lugar. El cliente nunca ve el motivo.",
  needs_provider: "No lleva mensajes hasta que conectes su proveedor: guarda y pulsa «{button}».",
  carries_nothing: "Aún no lleva mensajes",
};

/** @type {Fields} */
export const refusals = {
  mail_minutes: "Una respuesta sin leer se envía tras 1 a {max} minutos. Déjalo vacío para no enviar.",
};

/** @type {Fields} */
export const nouns = { "days between ratings": "Días entre valoraciones" };
