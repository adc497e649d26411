/** The rate limits of touchpoints and connections. */
export const staff = {
  "rate_limit.actions": "Actions a minute",
  "rate_limit.mails": "Mails a minute",
  "rate_limit.mails_hint":
    "Further mails wait. If empty: 24 at Microsoft 365, 20 at Gmail, 120 at Google’s relay, 50 at Amazon SES, and 1,200 elsewhere.",
  "rate_limit.connections": "Concurrent connections",
  "rate_limit.connections_hint": "For all instances together. Leave it empty for a default that suits the provider.",
  "rate_limit.zendesk": "50 if empty. Zendesk allows 100 ticket updates a minute, including those of its own agents.",
  "rate_limit.salesforce": "20 if empty. Your other programs share Salesforce’s daily API limit.",
  "rate_limit.slack": "50 if empty. Slack allows one message a second in each channel.",
  "rate_limit.http": "6,000 if empty. Further actions wait.",
};
