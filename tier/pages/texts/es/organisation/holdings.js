// The page of what a person still holds.

export const staff = {
  held_title: "Lo que {name} aún tiene",
  held_nothing: "Nada que traspasar",
  held_none: "Nada de esto: {kinds}",
  held_restricted: "Puede que tus permisos no muestren todo esto: {kinds}",
  held_unknown_keys: {
    one: "De {count} clave antigua no consta quién la creó, así que esta persona podría conocerla. Las listas de claves la señalan.",
    other:
      "De {count} claves antiguas no consta quién las creó, así que esta persona podría conocerlas. Las listas de claves las señalan.",
  },
  held_show_count: "Ver todo ({count})",
  held_show_all: "Ver todo",
  held_password_link: "Enlace para elegir contraseña",
  held_sign_in_link: "Enlace para iniciar sesión",
  held_calendar_link: "Enlace a sus turnos",
  held_review: "Trabajo de {name}",

  "held.api_key": "Claves de API",
  "held.report_key": "Claves de informes",
  "held.wallboard_link": "Enlaces de wallboard",
  "held.password_link": "Invitaciones y enlaces de contraseña",
  "held.sign_in_link": "Enlaces de inicio de sesión",
  "held.calendar_link": "Enlace de calendario",
  "held.mailed_report": "Informes por correo",
  "held.case": "Casos sin resolver",
  "held.review": "Evaluaciones pendientes",
  "held.calibration": "Calibraciones pendientes",
  "held.shift": "Turnos futuros",

  "held_advice.api_key": "Siguen funcionando, y esta persona las ha visto. Sustituye cada una y después revócala.",
  "held_advice.report_key": "Siguen funcionando, y esta persona las ha visto. Sustituye cada una y después revócala.",
  "held_advice.wallboard_link":
    "No funcionan mientras la persona está desactivada. Da un enlace nuevo a cada pantalla y revoca estos.",
  "held_advice.password_link": "Se anulan al desactivar a la persona.",
  "held_advice.sign_in_link": "No funcionan mientras la persona está desactivada.",
  "held_advice.calendar_link": "No funciona mientras la persona está desactivada.",
  "held_advice.mailed_report":
    "No se envían mientras la persona está desactivada. Guarda un envío para asumirlo, o elimínalo.",
  "held_advice.case": "Vuelven a sus colas al desactivar a la persona. Asígnalos antes para elegir quién los recibe.",
  "held_advice.review":
    "Nadie más puede terminarlas. Elimínalas para que las conversaciones puedan evaluarse de nuevo.",
  "held_advice.calibration": "Cierra cada calibración sin la evaluación de esta persona.",
  "held_advice.shift":
    "Salen del horario y de su cobertura mientras la persona está desactivada. Planifica quién la sustituye.",

  "held_time.api_key": "Último uso: {time}",
  "held_time.report_key": "Último uso: {time}",
  "held_time.wallboard_link": "Último uso: {time}",
  "held_time.password_link": "Caduca: {time}",
  "held_time.sign_in_link": "Caduca: {time}",
  "held_time.calendar_link": "Creado: {time}",
  "held_time.mailed_report": "Próximo envío: {time}",
  "held_time.case": "Creado: {time}",
  "held_time.review": "Asignada: {time}",
  "held_time.calibration": "Asignada: {time}",
  "held_time.shift": "Empieza: {time}",
  "held_no_time.api_key": "Nunca usada",
  "held_no_time.report_key": "Nunca usada",
  "held_no_time.wallboard_link": "Nunca usado",
  "held_no_time.mailed_report": "En pausa",
};
