/** The outcomes of a scheduled report’s mails. */
export const staff = {
  "mail_state.sent": "Sent",
  "mail_state.sending": "Being sent",
  "mail_state.waiting": "Waiting",
  "mail_state.unclear": "May have been sent",
  "mail_state.failed": "Not sent",
  "mail_obstacle.no_mail_server":
    "No mail server is set up. Ask the operator to start Centralita with --smtp smtps://USER:PASSWORD@HOST?from=ADDRESS.",
  "mail_obstacle.mail_server":
    "The mail server does not answer, or refuses the mail. If this lasts, tell the operator.",
  "mail_obstacle.address": "The mail server refuses this address. Correct or remove it.",
  "mail_obstacle.behind": "The period’s figures are not complete yet. If this lasts, tell the operator.",
  "mail_obstacle.owner":
    "The owner is disabled, or has no access to this domain. An administrator takes the schedule over by saving it.",
  "mail_obstacle.report": "The report cannot be made with the owner’s rights. Open it to see why.",
  "mail_obstacle.recipient":
    "This recipient is disabled, or may no longer get the mail. Remove them from the schedule.",
  "mail_obstacle.missed": "Centralita did not run at that time. Open the report for this period.",
  "mail_obstacle.interrupted": "Centralita stopped while it sent the mail. Send it again if it did not arrive.",
  "mail_obstacle.restored": "The store was restored from an earlier backup. Send the mail again if it did not arrive.",
};
