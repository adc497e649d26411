// Administration: teams, roles, statuses, sign-in and API keys.

export const staff = {
  // Teams
  new_team: "Nuevo equipo",
  no_teams: "Aún no hay equipos.",
  team_leads: "Responsables",
  team_leads_hint:
    "Un responsable ve y gestiona el trabajo de los miembros de este equipo, y no tiene que ser miembro.",
  no_team_lead: "Sin responsable",
  one_team_each: "Cada persona está en un equipo como máximo, así que quienes añadas dejan su equipo actual.",
  delete_team_text:
    "¿Eliminar el equipo «{name}»? Sus miembros conservan sus colas y quedan sin equipo. Sus responsables y los roles que se aplican a este equipo dejan de ver su trabajo. Los informes pasados conservan el equipo.",
  teams_need_lead_rights:
    "Para cambiar equipos necesitas también los permisos de un responsable de equipo en todo el espacio de trabajo. Pídelos a un administrador.",

  // Roles
  new_role: "Nuevo rol",
  built_in_role: "Predefinido",
  role_copy_name: "{name} (copia)",
  role_holders: "Lo tienen",
  show_role_holders: "Ver personas",
  role_change_text: "Un cambio se aplica de inmediato a todas las personas y claves de API que tienen este rol.",

  // Statuses
  add_status: "Añadir un estado",
  status_colour: "Color",
  "status_colour.grey": "Gris",
  "status_colour.amber": "Ámbar",
  "status_colour.red": "Rojo",
  "status_colour.blue": "Azul",
  "status_colour.purple": "Morado",
  "status_colour.teal": "Turquesa",
  status_minutes: "Minutos previstos",
  status_paid: "Pagado",
  status_productive: "Productivo",
  status_up: "Subir",
  status_down: "Bajar",
  statuses_hint:
    "La vista en directo marca al agente que supera el tiempo previsto. Los informes suman el tiempo pagado, el productivo y el exceso. Un estado conserva su pasado aunque cambie de nombre.",
  default_statuses: "Volver a los predeterminados",
  default_statuses_text:
    "Tus estados se sustituyen por Pausa, Comida, Reunión y Ausente. Los informes conservan el tiempo pasado en ellos.",

  // Sign-in
  "sign_in_rule.any": "Contraseña",
  "sign_in_rule.second_factor": "Contraseña con segundo factor",
  "sign_in_rule.single_sign_on": "Solo inicio de sesión único",
  "about_sign_in_rule.any": "Basta una contraseña. Cada persona puede añadir un segundo factor.",
  "about_sign_in_rule.second_factor":
    "La contraseña necesita además un código de una aplicación de autenticación. El inicio de sesión único no lo necesita.",
  "about_sign_in_rule.single_sign_on":
    "Las contraseñas se rechazan. Un administrador con segundo factor puede seguir usando la suya, por si falla el proveedor de identidad.",
  people_without_second_factor: {
    one: "{count} persona de {total} aún no tiene segundo factor, y lo configuraría en su próximo acceso con contraseña.",
    other:
      "{count} personas de {total} aún no tienen segundo factor, y lo configurarían en su próximo acceso con contraseña.",
  },
  people_without_single_sign_on: {
    one: "{count} persona de {total} aún no ha usado el inicio de sesión único.",
    other: "{count} personas de {total} aún no han usado el inicio de sesión único.",
  },
  single_sign_on_missing:
    "El inicio de sesión único no está configurado. Pide a tu operador que conecte tu proveedor de identidad.",
  sign_in_limits: "Límites de tiempo y redes",
  save_limits: "Aplicar los límites",
  idle_minutes: "Tiempo de inactividad (minutos)",
  idle_minutes_hint:
    "Una sesión sin teclado, ratón ni llamada termina tras este tiempo. Déjalo vacío para no limitarlo.",
  longest_hours: "Duración máxima (horas)",
  longest_hours_hint: "Después hay que volver a iniciar sesión. Se avisa antes, y nunca se corta una llamada.",
  staff_networks_hint:
    "Una dirección IP o red por línea, como 203.0.113.0/24. Si está vacío, se puede trabajar desde cualquier lugar. Tu dirección es {address}. Cada clave de API tiene su propia lista.",
  unlisted_proxy:
    "{address} es un proxy que el operador no ha declarado, así que todos parecen venir de ahí. Pide al operador que lo añada a web_proxies antes de limitar las redes.",
  sign_in_rule_hint: "La regla se aplica desde el próximo acceso de cada persona. No cierra ninguna sesión.",

  // API keys
  new_api_key: "Nueva clave",
  api_key_days: "Días hasta que caduque",
  api_key_days_hint: "Como máximo {count}. Una clave no se puede prorrogar: crea la siguiente antes de que caduque.",
  api_key_expiry: "Caduca",
  api_key_expired: "Caducada",
  api_key_expires_soon: "Caduca pronto",
  rest_api_address: "URL de la API REST",
  rest_api_guide: "Guía de la API REST",
  scim_api_address: "URL para SCIM",
  scim_api_guide: "Guía de aprovisionamiento",
};
