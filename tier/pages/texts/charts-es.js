/** @type {typeof import("./charts-en.js").staff} */
export const staff = {
  chart_previous: "Periodo anterior",
  chart_total: "Total",
  chart_as_table: "Ver como tabla",
  chart_as_chart: "Ver como gráfico",
  chart_keys: "{title}: gráfico. Las flechas recorren sus valores.",
  chart_open: "Un clic o Intro muestra lo que hay detrás.",
};

/** @type {Fields} */
export const refusals = {};
