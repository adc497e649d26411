// The sign-in page.

export const staff = {
  sign_in_forgot: "Forgot your password?",
  sign_in_ask_administrator: "This server cannot send e-mail. Ask an administrator for a password reset link.",
  sign_in_reset: "Reset your password",
  sign_in_reset_text: "We will e-mail you a link to choose a new password.",
  sign_in_send_link: "Send the link",
  sign_in_link_sent: "If {email} has a password here, a link is on its way. It works for an hour.",
  signed_in_again: "You are signed in again. Close this tab, and go on with your work.",
  sso_network:
    "Your account does not allow access from {address}. Connect to the company’s network, or ask an administrator.",
  sign_in_welcome: "Welcome, {name}",
  sign_in_welcome_text: "Choose a password to get started.",
  sign_in_choose_text: "Changing your password signs you out on all other devices.",
  sign_in_choose: "Save and sign in",
};
