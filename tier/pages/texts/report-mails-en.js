/** The outcomes of a scheduled report’s mails. */
export const staff = {
  "mail_state.sent": "Sent",
  "mail_state.sending": "Being sent",
  "mail_state.waiting": "Waiting",
  "mail_state.unclear": "May have been sent",
  "mail_state.failed": "Not sent",
  "mail_failure.no_mail_server":
    "No mail server is set up. Ask the operator to start Centralita with --smtp smtps://USER:PASSWORD@HOST?from=ADDRESS.",
  "mail_failure.mail_server": "The mail server does not answer, or refuses the mail. If this lasts, tell the operator.",
  "mail_failure.address": "The mail server refuses this address. Correct or remove it.",
  "mail_failure.behind": "The period’s figures are not complete yet. If this lasts, tell the operator.",
  "mail_failure.owner":
    "The owner is disabled, or has no access to this domain. An administrator takes the schedule over by saving it.",
  "mail_failure.report": "The report cannot be made with the owner’s rights. Open it to see why.",
  "mail_failure.recipient": "This recipient is disabled, or may no longer get the mail. Remove them from the schedule.",
  "mail_failure.missed": "Centralita did not run at that time. Open the report for this period.",
  "mail_failure.interrupted": "Centralita stopped while it sent the mail. Send it again if it did not arrive.",
  "mail_failure.restored": "The store was restored from an earlier backup. Send the mail again if it did not arrive.",
};
