/** @type {typeof import("./load-en.js").staff} */
export const staff = {
  load_full: "Al completo",
  load_room: "Sitio para {count}",
  load_has: "tiene {count}",
  load_spare_capacity: "plazas libres: {count}",
};
