/** The texts that only the sign-in page loads. */
export const staff = {
  door_forgot: "Forgot your password?",
  door_ask_administrator: "This server sends no mail. Ask an administrator for a link to a new password.",
  door_reset: "A new password",
  door_reset_text: "We mail you a link for choosing one.",
  door_send_link: "Send the link",
  door_link_sent: "If {email} has a password here, a link is on its way. It works for an hour.",
  door_welcome: "Welcome, {name}",
  door_welcome_text: "Choose a password to begin.",
  door_choose_text: "Choosing it signs you out everywhere else.",
  door_choose: "Save and sign in",
};
