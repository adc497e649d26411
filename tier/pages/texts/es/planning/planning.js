// The texts that the tabs of Planning share.

/** @type {Translation<typeof import("../../en/planning/planning.js").staff>} */
export const staff = {
  "planning_tab.forecasts": "Previsión",
  "planning_tab.staffing": "Personal",
  "planning_tab.schedules": "Turnos",
  "planning_tab.contracts": "Contratos",
  "planning_tab.requests": "Solicitudes",
  "planning_tab.what-if": "Simulaciones",
  planning_job_queued: "Esperando su turno…",
  planning_job_continues: "Continúa aunque recargues o cierres esta página.",
  planning_job_cancelled: "Se ha cancelado el cálculo.",
  planning_job_gone: "Este cálculo ha caducado o es de otro usuario. Inicia uno nuevo.",
};

/** @type {Fields} */
export const refusals = {
  what_if_days: "Elige de 1 a {limit} días que ya hayan empezado.",
  what_if_times: "La hora de fin debe ser posterior a la de inicio, en el mismo día.",
  what_if_refused: "No se puede reproducir: {reason}",
  what_if_too_large: "Es demasiado para reproducirlo de una vez. Elige menos días u horas.",
  what_if_without_conversations: "No hubo conversaciones en ese periodo, así que no hay nada que reproducir.",
  what_if_without_queues:
    "Una reproducción da cifras por cola, y tu rol solo tiene equipos. Pide colas a un administrador.",
  calculation_too_slow: "El cálculo duró más de {seconds} s y se detuvo. Elige menos días o colas.",
  calculation_too_large: "El cálculo es demasiado grande para guardarlo. Elige menos días o colas.",
  calculation_internal_error:
    "El cálculo tuvo un error interno. Pide a tu operador que revise el registro del servidor.",
  calculation_interrupted:
    "El servidor se detuvo varias veces durante el cálculo. Elige menos días o colas, y avisa a tu operador.",
  calculation_without_worker:
    "No hubo ningún servidor libre. Reinténtalo o pide a tu operador que aumente planning_workers.",
  calculation_outdated: "Este cálculo es de otra versión de Centralita. Inícialo de nuevo.",
  calculation_without_result: "Este cálculo no tiene resultado. Espera a que termine o inícialo de nuevo.",
  calculation_beyond_rights: "Este cálculo incluye colas o equipos que ya no puedes ver. Inícialo de nuevo.",
  calculations_of_user: "Ya tienes {count} cálculos en curso. Espera a que termine uno o cancélalo.",
  calculations_of_account: "Tus compañeros tienen demasiados cálculos en curso. Reinténtalo en unos minutos.",
};
