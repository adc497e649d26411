/** @type {typeof import("./settings-en.js").staff} */
export const staff = {
  unsaved_settings: "Ajustes sin guardar",
  unsaved_settings_text: "Si sales ahora, tus cambios se pierden.",
  leave_settings: "Salir sin guardar",
  own_history_setting: "Los agentes ven sus conversaciones terminadas en el historial",
  tags_setting: "Etiquetas para las conversaciones",
  tags_setting_hint: "Una por línea. Una etiqueta eliminada sigue en las conversaciones que la tienen.",
  sounds_hint: "Para todos los puestos. Cada agente puede silenciar un evento en Cuenta.",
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
  priority_signs_hint: "Un icono vale desde su nivel hasta el siguiente. La prioridad 0 no lleva marca.",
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
  priority_preview: "Marcas en los puestos",
  replies_and_endings: "Respuestas y cierres",
  reply_target_minutes: "Objetivo de respuesta, en minutos",
  reply_target_minutes_hint:
    "Un cliente que espera más queda marcado en el puesto y en la vista en directo. Vacío: sin objetivo.",
  silence_minutes: "Terminar tras un silencio, en minutos",
  silence_minutes_hint:
    "La conversación termina si el cliente no contesta al agente en este tiempo, o ha dejado un chat en espera. Vacío: nunca.",
  silence_warning: "Aviso antes de terminar",
  silence_warning_hint: "Vacío: el chat avisa con su propio texto, y los demás canales no reciben aviso.",
  farewell_seconds: "Margen para «gracias, adiós», en segundos",
  farewell_seconds_hint:
    "Durante este tiempo tras el final, un simple agradecimiento no abre otra conversación. 0 lo desactiva.",
  stored_data: "Datos guardados",
  message_search: "Búsqueda en los mensajes",
  message_search_text:
    "El personal encuentra conversaciones por palabras completas de mensajes y notas. Vale para todos los dominios de la cuenta.",
  message_search_reveals:
    "Los textos siguen cifrados. A quien lea la base de datos, el índice le revela qué palabras son iguales y con qué frecuencia aparecen, pero no las palabras. Las frecuentes se pueden adivinar.",
  message_search_removal:
    "Se eliminará el índice de todos los dominios. Se podrá seguir buscando por contacto y asunto.",
  message_search_enable: "Activar",
  message_search_disable: "Desactivar",
  message_search_is_on: "Activada",
  message_search_is_off: "Desactivada",
  message_search_indexing: "Se están indexando los mensajes anteriores…",
  message_search_removing: "Se está eliminando el índice…",
};

/** @type {Fields} */
export const refusals = {};
