// The sign-in page.

/** @type {Translation<typeof import("../../en/organisation/sign-in.js").staff>} */
export const staff = {
  sign_in_forgot: "¿Has olvidado tu contraseña?",
  sign_in_ask_administrator:
    "Este servidor no puede enviar correos. Pide a un administrador un enlace para restablecer tu contraseña.",
  sign_in_reset: "Restablece tu contraseña",
  sign_in_reset_text: "Te enviaremos por correo un enlace para elegir una nueva.",
  sign_in_send_link: "Enviar el enlace",
  sign_in_link_sent: "Si {email} tiene contraseña aquí, el enlace está en camino. Sirve durante una hora.",
  signed_in_again: "Has vuelto a iniciar sesión. Cierra esta pestaña y sigue con tu trabajo.",
  sso_network:
    "Tu cuenta no permite el acceso desde {address}. Conéctate a la red de la empresa o consulta a un administrador.",
  sign_in_welcome: "Te damos la bienvenida, {name}",
  sign_in_welcome_text: "Elige una contraseña para empezar.",
  sign_in_choose_text: "Al cambiar la contraseña se cierran tus demás sesiones.",
  sign_in_choose: "Guardar e iniciar sesión",
};
