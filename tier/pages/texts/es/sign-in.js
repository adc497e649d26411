// The sign-in page.

/** @type {Translation<typeof import("../en/sign-in.js").staff>} */
export const staff = {
  sign_in_forgot: "¿Has olvidado tu contraseña?",
  sign_in_ask_administrator:
    "Este servidor no envía correos. Pide a un administrador un enlace para una contraseña nueva.",
  sign_in_reset: "Una contraseña nueva",
  sign_in_reset_text: "Te enviamos por correo un enlace para elegirla.",
  sign_in_send_link: "Enviar el enlace",
  sign_in_link_sent: "Si {email} tiene contraseña aquí, el enlace está en camino. Sirve durante una hora.",
  sign_in_welcome: "Te damos la bienvenida, {name}",
  sign_in_welcome_text: "Elige una contraseña para empezar.",
  sign_in_choose_text: "Al elegirla se cierran tus demás sesiones.",
  sign_in_choose: "Guardar e iniciar sesión",
};
