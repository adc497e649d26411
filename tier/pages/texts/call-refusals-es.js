// The server's sentences about telephone calls, by their codes.

/** @type {Fields} */
export const refusals = {
  call_unanswered: "El cliente aún no ha contestado. Espera o cuelga.",
  exchange_away: "No hay conexión con la centralita telefónica. Vuelve a intentarlo o avisa a un administrador.",
  forbidden_number: "Esta línea no puede marcar el {number}. Pide a un administrador que permita su prefijo.",
  forbidden_phone:
    "Esta línea no puede marcar tu teléfono, {typed}. Cámbialo o pide a un administrador que permita su prefijo.",
  no_line: "Esta línea telefónica está desactivada o no es tuya. Pregunta a un administrador.",
  no_number: "Elige o escribe el número al que llamar.",
  no_own_phone: "Aún no tienes teléfono. Indica tu extensión o tu número.",
  no_room_for_call:
    "Una llamada necesita {needed} puntos y tienes {free} libres. Termina o transfiere antes una conversación.",
  on_a_call: "Estás en una llamada. Cuelga antes de hacer otra.",
  takes_no_calls: "Las llamadas no están entre tus canales. Pregunta a un administrador.",
};
