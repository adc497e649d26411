/** @type {typeof import("./failing-connections-en.js").staff} */
export const staff = {
  failing_actions: "Acciones de reglas y flujos en las últimas 24 horas",
  failing_connection: "Conexión",
  failing_failed: "Fallidas",
  failing_unclear: "Inciertas",
  failing_runs: "Ver las ejecuciones",
};
