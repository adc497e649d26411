// The second factor, on the sign-in page and in the account’s dialog.

export const staff = {
  second_factor_title: "Second factor",
  second_factor_off: "Protect your password with a code from an authenticator app on your phone.",
  second_factor_off_required: "Your company requires one. Set it up now, or when you next sign in with your password.",
  second_factor_on: "Signing in with your password also needs a code from your app.",
  second_factor_required: "Your company requires a second factor.",
  second_factor_set_up: "Set up a second factor",
  second_factor_password_text: "Enter your password first. Afterwards you will be signed out on all other devices.",
  second_factor_continue: "Continue",
  second_factor_scan: "Scan this QR code with an authenticator app on your phone.",
  second_factor_qr_code: "QR code for your authenticator app",
  second_factor_secret: "Or type this key into the app:",
  second_factor_copy_secret: "Copy the key",
  second_factor_enter: "Enter your code",
  second_factor_code: "Code",
  second_factor_code_hint: "The six digits in your authenticator app, or one of your recovery codes.",
  second_factor_first_code_hint: "The six digits that the app now shows.",
  second_factor_lost: "If you have lost both, ask an administrator to reset your second factor.",
  second_factor_remove: "Remove the second factor",
  second_factor_remove_text: "Your password alone will sign you in, and your recovery codes will stop working.",
  second_factor_remove_required:
    "Your company requires a second factor, so you will set up a new one when you next sign in. Your recovery codes will stop working.",
  recovery_codes: "Recovery codes",
  recovery_codes_text:
    "If you lose your phone, each of these codes signs you in once. Keep them in a safe place: they are not shown again.",
  recovery_codes_of: "Recovery codes of {email} for Centralita at {host}",
  recovery_codes_saved: "I have saved them",
  recovery_codes_left: { one: "You have {count} recovery code left.", other: "You have {count} recovery codes left." },
  recovery_codes_renew: "Get new recovery codes",
  recovery_codes_renew_text: "Your current recovery codes will stop working.",
  "problem.WRONG_CODE":
    "This code is wrong or has been used already. Wait for the next one, and check that your phone’s clock is right.",
  "problem.SINGLE_SIGN_ON_NEEDED": "Your company does not allow passwords here. Use single sign-on instead.",
};
