export const staff = {
  chart_previous: "Former period",
  chart_total: "Total",
  chart_as_table: "Show as table",
  chart_as_chart: "Show as chart",
  chart_keys: "{title}: chart. The arrow keys move through its values.",
  chart_open: "Click or Enter shows what is behind it.",
};

/** @type {Fields} */
export const refusals = {};
