/** @type {typeof import("./rate-limits-en.js").staff} */
export const staff = {
  "rate_limit.actions": "Acciones por minuto",
  "rate_limit.mails": "Correos por minuto",
  "rate_limit.mails_hint":
    "Los demás correos esperan. Si se deja vacío: 24 en Microsoft 365, 20 en Gmail, 120 en el relé de Google, 50 en Amazon SES y 1200 en los demás.",
  "rate_limit.connections": "Conexiones simultáneas",
  "rate_limit.connections_hint": "Entre todas las instancias. Déjalo vacío para usar un valor adecuado al proveedor.",
  "rate_limit.zendesk":
    "50 si se deja vacío. Zendesk permite 100 actualizaciones de tickets por minuto, incluidas las de sus propios agentes.",
  "rate_limit.salesforce":
    "20 si se deja vacío. Tus otros programas comparten el límite diario de la API de Salesforce.",
  "rate_limit.slack": "50 si se deja vacío. Slack permite un mensaje por segundo en cada canal.",
  "rate_limit.http": "6000 si se deja vacío. Las demás acciones esperan.",
};

export const refusals = {
  bad_rate_limit:
    "{value} no puede ser el límite: escribe un número de 1 a {max}, o déjalo vacío para usar el predeterminado",
};
