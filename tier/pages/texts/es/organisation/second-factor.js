// The second factor, on the sign-in page and in the account’s dialog.

/** @type {Translation<typeof import("../../en/organisation/second-factor.js").staff>} */
export const staff = {
  second_factor_title: "Segundo factor",
  second_factor_off: "Protege tu contraseña con un código de una aplicación de autenticación en tu teléfono.",
  second_factor_off_required: "Tu empresa lo exige. Configúralo ahora o la próxima vez que entres con tu contraseña.",
  second_factor_on: "Para entrar con tu contraseña también necesitas un código de tu aplicación.",
  second_factor_required: "Tu empresa exige un segundo factor.",
  second_factor_set_up: "Configurar un segundo factor",
  second_factor_password_text:
    "Escribe primero tu contraseña. Al terminar se cerrarán tus sesiones en los demás dispositivos.",
  second_factor_continue: "Continuar",
  second_factor_scan: "Escanea este código QR con una aplicación de autenticación en tu teléfono.",
  second_factor_qr_code: "Código QR para tu aplicación de autenticación",
  second_factor_secret: "O escribe esta clave en la aplicación:",
  second_factor_copy_secret: "Copiar la clave",
  second_factor_enter: "Escribe tu código",
  second_factor_code: "Código",
  second_factor_code_hint: "Las seis cifras de tu aplicación de autenticación, o uno de tus códigos de recuperación.",
  second_factor_first_code_hint: "Las seis cifras que muestra ahora la aplicación.",
  second_factor_lost: "Si has perdido ambos, pide a un administrador que restablezca tu segundo factor.",
  second_factor_remove: "Quitar el segundo factor",
  second_factor_remove_text: "Bastará tu contraseña para entrar, y tus códigos de recuperación dejarán de servir.",
  second_factor_remove_required:
    "Tu empresa exige un segundo factor, así que configurarás otro la próxima vez que entres. Tus códigos de recuperación dejarán de servir.",
  recovery_codes: "Códigos de recuperación",
  recovery_codes_text:
    "Si pierdes el teléfono, cada uno de estos códigos te permite entrar una vez. Guárdalos en un lugar seguro: no se volverán a mostrar.",
  recovery_codes_of: "Códigos de recuperación de {email} para Centralita en {host}",
  recovery_codes_saved: "Ya los he guardado",
  recovery_codes_left: {
    one: "Te queda {count} código de recuperación.",
    other: "Te quedan {count} códigos de recuperación.",
  },
  recovery_codes_renew: "Obtener otros códigos de recuperación",
  recovery_codes_renew_text: "Tus códigos de recuperación actuales dejarán de servir.",
  "problem.WRONG_CODE":
    "Este código no es correcto o ya se ha usado. Espera al siguiente y comprueba la hora de tu teléfono.",
  "problem.SINGLE_SIGN_ON_NEEDED": "Tu empresa no permite usar contraseñas aquí. Usa el inicio de sesión único.",
};
