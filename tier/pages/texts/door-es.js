/** @type {typeof import("./door-en.js").staff} */
export const staff = {
  door_forgot: "¿Has olvidado tu contraseña?",
  door_ask_administrator:
    "Este servidor no envía correos. Pide a un administrador un enlace para una contraseña nueva.",
  door_reset: "Una contraseña nueva",
  door_reset_text: "Te enviamos por correo un enlace para elegirla.",
  door_send_link: "Enviar el enlace",
  door_link_sent: "Si {email} tiene contraseña aquí, el enlace está en camino. Sirve durante una hora.",
  door_welcome: "Te damos la bienvenida, {name}",
  door_welcome_text: "Elige una contraseña para empezar.",
  door_choose_text: "Al elegirla se cierran tus demás sesiones.",
  door_choose: "Guardar e iniciar sesión",
};

export const refusals = {
  password_link_spent: "Este enlace ya se usó o ha caducado. Inicia sesión o pide uno nuevo.",
};
