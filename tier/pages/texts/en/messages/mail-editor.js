// The editor of e-mails, signatures and formatted templates.

export const staff = {
  // Formats
  strike: "Strike-through",
  superscript: "Superscript",
  subscript: "Subscript",
  quote: "Quote",
  indent: "Increase indent",
  outdent: "Decrease indent",

  // Images
  picture_size: "Image size",
  picture_small: "Small",
  picture_medium: "Medium",
  picture_large: "Large",
  picture_original: "Original size",
  images_not_kept: "This text cannot have images or files, so they were left out.",
  pasted_images_lost: "The images in the pasted text were left out. Copy and paste each one by itself.",

  // Recipients
  suggested_addresses: "Suggested addresses",
  in_conversation: "In this conversation",

  // The window, and sending
  enlarge_editor: "Enlarge the editor",
  shrink_editor: "Shrink the editor",
  sending_in: "Sending in {seconds} s",
  send_now: "Send now",
  keys_mail: "Writing an e-mail",
};
