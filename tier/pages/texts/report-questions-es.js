// The server's refusals of a report's question.

export const staff = {};

export const refusals = {
  report_zone: "«{zone}» no es una zona horaria: indica un nombre como Europe/Madrid o UTC.",
  report_day: "«{day}» no es un día: escríbelo como 2026-10-25.",
  report_period: "Elige días entre {first} y {last}; el primero no puede ser posterior al último.",
  report_no_measure: "Elige al menos una medida.",
  report_not_in_data_set: "El conjunto de datos «{data_set}» no tiene «{name}»: quítalo o elige otro conjunto.",
  report_repeated: "Elige «{name}» una sola vez.",
  report_time_key: "«{id}» no es un valor de «{dimension}»: indica el id de una fila de esa agrupación.",
  report_not_in_list: "Estas filas no tienen «{name}»: quítalo.",
  report_cursor: "Este cursor no es de esta lista: empieza de nuevo sin él.",
};

export const nouns = {
  days: "Días",
  filters: "Filtros",
  groupings: "Agrupaciones",
  rows: "Filas",
  "time zone": "Zona horaria",
  "value of a filter": "Valor de un filtro",
  "values of a filter": "Valores de un filtro",
};
