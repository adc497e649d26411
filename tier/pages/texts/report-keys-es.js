/** @type {typeof import("./report-keys-en.js").staff} */
export const staff = {
  "report-keys": "API de informes",
  "about.report-keys":
    "Otros sistemas, como una herramienta de BI, leen los informes de este dominio con una clave. Ninguna clave cambia nada.",
  new_report_key: "Nueva clave",
  report_key_name_hint: "El sistema que la recibe. El registro de auditoría muestra este nombre.",
  report_key_access: "Acceso",
  "report_key_access.figures": "Solo cifras",
  "report_key_access.customers": "Cifras y datos de clientes",
  report_key_access_hint: "Las cifras incluyen los nombres de los agentes, y nada de los clientes.",
  report_key_customers: "Esta clave lee nombres y direcciones de clientes, notas y los mensajes de las conversaciones.",
  report_key_queues_hint: "Si no eliges ninguna, todas las colas.",
  report_key_all_queues: "Todas",
  report_key_ending: "Clave",
  report_key_made: "Creada",
  report_key_used: "Último uso",
  report_key_unused: "Nunca",
  report_key_example: "Una primera petición",
  report_key_revoke: "Revocar",
  report_key_revoke_text: "La clave «{name}» deja de funcionar al instante. No se puede deshacer.",
  "subject.figures": "Solo cifras",
  "subject.customers": "Cifras y datos de clientes",
  report_key_openapi: "Descripción OpenAPI",
};

export const refusals = {
  report_file_cut:
    "Este informe tiene demasiadas filas para un archivo. Elige un periodo más corto, menos agrupaciones o un filtro.",
  report_file_early: "Las cifras de estos días aún se están sumando. Vuelve a intentarlo en unos minutos.",
  report_key_name: "Otra clave tiene este nombre. Elige otro.",
};

export const nouns = {
  export: "Exportación",
  keys: "Claves",
  title: "Título",
};
