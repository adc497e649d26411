// The texts of the flow editor for lines that carry audio.

/** @type {typeof import("../../en/flows/speech.js").flows} */
export const flows = {
  "kind.voicemail": "Buzón de voz",
  "about_kind.voicemail": "Graba el mensaje de quien llama y lo deja como caso en una cola.",
  "begin.phone_menu": "Un menú hablado con buzón de voz (llamadas)",
  "about_begin.phone_menu":
    "Quien llama pulsa una tecla para elegir una cola. Fuera del horario, deja un mensaje. Necesitas un servidor de voz, o una locución para cada uno de sus dos textos.",
  "starter.phone_menu_text": "Gracias por llamar.",
  "starter.closed_voicemail_text": "Ahora estamos cerrados. Deje su mensaje después de la señal.",
  "starter.voicemail_text": "Deje su mensaje después de la señal. Cuando termine, cuelgue.",
  voicemail_text_hint: "Quien llama lo oye antes de la señal.",
  voicemail_queue_hint: "Sus agentes pueden escuchar el mensaje y devolver la llamada.",
  max_s: "Duración máxima del mensaje",
  max_s_hint: "Hasta 5 minutos. Quien llama puede terminar antes pulsando # o colgando.",
  needs_audio: "Este paso necesita un punto de contacto de voz con audio propio:",
  prompt: "Audio en las llamadas",
  no_prompt: "Leer el texto",
  farewell: "Locución antes de colgar",
  no_farewell: "Ninguna",
  keys: "Teclas en las llamadas",
  choice_keys_hint:
    "Una por opción, como 1 2 0. Déjalo vacío para contar desde el 1. Las opciones se leen salvo que el texto explique las teclas.",
  digits: "Número de dígitos en las llamadas",
  digits_hint: "Déjalo vacío para admitir cualquier longitud. Quien llama termina entonces con # o una pausa.",
  key_wait_s: "Segundos de espera de una tecla",
  key_wait_hint:
    "Se cuentan desde el final del audio y desde cada tecla. En las llamadas sustituyen al tiempo de espera.",
  is_secret: "Mantener la respuesta en secreto",
  is_secret_hint:
    "Para un PIN o un número de tarjeta. Solo pueden usarla las cabeceras y el cuerpo de una consulta. Los canales escritos toman la salida «Error».",
  has_audio: "La línea tiene audio propio",
  caller_hears: "Quien llama oye",
  plays_prompt: "Quien llama oye la locución",
  press_as_caller: "Escribe las teclas pulsadas",
  press_nothing: "No pulsar nada",
  "input.keys": "Pulsa {keys}",
  "awaited.keys": "esperando teclas",
  "run_ending.voicemail": "Mensaje de voz recibido",
  silent_steps:
    "Quien llame no oirá estos pasos, o parte de ellos: {steps}. Los motivos están en la pestaña «Problemas» del flujo.",
  open_silent_flow: "Abrir el flujo",
  "on_call.needs_words":
    "Las llamadas toman aquí la salida «Error». Con las teclas solo se puede indicar una opción, un número, un código o un teléfono.",
  "on_call.has_placeholder":
    "Quien llame no oirá este paso, porque las variables no se pueden leer. Da un valor por defecto a cada variable o elige una locución.",
  "on_call.lacks_audio":
    "Un texto de este paso no tiene audio, así que quien llame no lo oirá. Elige una locución, o conecta un servidor de voz y vuelve a publicar. El mensaje tras una respuesta no válida necesita su propia locución con las mismas palabras, o puede quedar vacío.",
  "fault.unknown_prompt": "No existe la locución «{name}». Añádela o elige otra.",
  "fault.bad_keys": "Asigna a cada opción su propia tecla. Usa dígitos, * o #, como en 1 2 0.",
  "fault.secret_needs_code": "Solo un código puede ser secreto. Cambia el tipo de respuesta.",
  "fault.secret_variable": "La variable «{name}» es secreta. Úsala solo en las cabeceras o el cuerpo de una consulta.",
};
