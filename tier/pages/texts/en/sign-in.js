// The sign-in page.

export const staff = {
  sign_in_forgot: "Forgot your password?",
  sign_in_ask_administrator: "This server sends no mail. Ask an administrator for a link to a new password.",
  sign_in_reset: "A new password",
  sign_in_reset_text: "We mail you a link for choosing one.",
  sign_in_send_link: "Send the link",
  sign_in_link_sent: "If {email} has a password here, a link is on its way. It works for an hour.",
  sign_in_welcome: "Welcome, {name}",
  sign_in_welcome_text: "Choose a password to begin.",
  sign_in_choose_text: "Choosing it signs you out everywhere else.",
  sign_in_choose: "Save and sign in",
};
