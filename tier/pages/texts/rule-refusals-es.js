export const refusals = {
  rule_changed: "Otra persona ha cambiado esta regla mientras tanto. Vuelve a cargarla.",
  rule_name_taken: "Ya hay otra regla llamada «{name}».",
  rule_not_manual: "Esta regla no se puede ejecutar a mano ahora. Consulta a un administrador.",
  rule_is_off: "La regla está desactivada o se ha eliminado. Un administrador puede activarla.",
  condition_not_met: "La condición de la regla no se cumple en esta conversación, así que no se hizo nada.",
  fired_too_often:
    "Una regla se ejecuta como máximo {per_conversation} veces por conversación, y {per_hour} veces por hora y contacto.",
  action_is_gone: "La regla ya no tiene esta acción, así que no se puede reintentar.",
};

export const nouns = {
  rule: "Regla",
  rules: "Reglas",
  run: "Ejecución",
};
