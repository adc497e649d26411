// The editor of e-mails, signatures and formatted templates.

/** @type {Translation<typeof import("../../en/messages/mail-editor.js").staff>} */
export const staff = {
  // Formats
  strike: "Tachado",
  superscript: "Superíndice",
  subscript: "Subíndice",
  quote: "Cita",
  indent: "Aumentar la sangría",
  outdent: "Reducir la sangría",

  // Images
  picture_size: "Tamaño de la imagen",
  picture_small: "Pequeña",
  picture_medium: "Mediana",
  picture_large: "Grande",
  picture_original: "Tamaño original",
  images_not_kept: "Este texto no admite imágenes ni archivos, así que se han omitido.",
  pasted_images_lost: "Se han omitido las imágenes del texto pegado. Copia y pega cada una por separado.",

  // Recipients
  suggested_addresses: "Direcciones sugeridas",
  in_conversation: "En esta conversación",

  // The window, and sending
  enlarge_editor: "Ampliar el editor",
  shrink_editor: "Reducir el editor",
  sending_in: "Se envía en {seconds} s",
  send_now: "Enviar ahora",
  keys_mail: "Al escribir un correo",
};
