/** @type {typeof import("./obstacles-en.js").staff} */
export const staff = {
  "cause.condition": "No se ha podido comprobar la condición de la regla",
  "remedy.condition": "Corrige la condición. «Probar», en la regla, muestra si funciona.",
  "cause.daily_limit": "Se ha alcanzado un límite diario de la conexión o de un destinatario",
  "remedy.daily_limit": "Si el tráfico es legítimo, súbelo en «Límites diarios» y reintenta.",
  "cause.too_often": "La regla se ha ejecutado demasiadas veces para esta conversación o este cliente",
  "remedy.too_often": "Comprueba si sus acciones la desencadenan de nuevo, o restringe su condición.",
  "cause.rule_off": "La regla se desactivó o se eliminó antes de hacer esto",
  "remedy.rule_off": "Si aún hace falta, activa la regla y reinténtalo.",
  "cause.connection_gone": "La conexión ya no existe",
  "remedy.connection_gone": "Elige otra en la regla y reinténtalo.",
  "cause.unknown_tag": "La etiqueta ya no está en la lista",
  "remedy.unknown_tag": "Añádela en «Ajustes» o elige otra en la regla, y reinténtalo.",
  "cause.too_many_tags": "La conversación tiene demasiadas etiquetas",
  "remedy.too_many_tags": "Quita algunas y reinténtalo.",
  "cause.conversation_over": "La conversación ya había terminado",
  "remedy.conversation_over": "Fija la prioridad en una regla con un desencadenante anterior.",
};
