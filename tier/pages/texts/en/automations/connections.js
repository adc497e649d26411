// Administration: connections.

export const staff = {
  connection_new: "New connection",
  connection_none: "No connections yet",
  connection_none_text:
    "Connect Zendesk, Salesforce, Slack, an e-mail account or your own system. Rules and flows can then use it.",
  connection_name_advice: "Rules and flows show it under this name.",
  connection_shows_records: "Show the contact’s record at the desk",
  connection_saved: "Saved.",
  connection_account: "Signed in as {account}.",
  connection_saved_but: "Saved, but the test has failed",
  connection_done: "Done",
  connection_secret_use:
    "Each webhook is signed with this secret, following Standard Webhooks. You need it only if your server verifies signatures.",
  connection_renew: "New signing secret",
  connection_renew_text:
    "The current secret of “{name}” stops working immediately. A server that verifies signatures will reject webhooks until it has the new one.",
  connection_sign_in_text:
    "Saved. Now sign in with the account that sends the e-mails. The OAuth client must list this redirect URL.",
  connection_signed_in: "The connection is signed in.",
  connection_paused: "Paused until {time}",
  connection_paused_text: "The service’s rate limit was reached. Its runs are waiting and will not be lost.",
  connection_at_desk: "Records at the desk",
  connection_flow: "Flow: {name}",
  connection_failing: "The connection “{name}” is failing: {cause}.",
  connections_failing: { one: "{count} connection is failing.", other: "{count} connections are failing." },
  connection_rule_failing: "The rule “{name}” is failing: {cause}.",
  connection_rules_failing: { one: "{count} rule is failing.", other: "{count} rules are failing." },
  connection_look: "See what to do",
  connection_log: "Log",
  connection_runs: "Runs",

  "connection_cause.unreachable": "The service cannot be reached",
  "connection_remedy.unreachable": "Check the connection’s URL, and that the service is running.",
  "connection_cause.app_failed": "The service returned an error",
  "connection_remedy.app_failed": "Look for the error in its log or on its status page.",
  "connection_cause.provider_down": "The service is not available",
  "connection_remedy.provider_down": "Check the connection’s URL, and the service’s status page.",
  "connection_cause.throttled": "The service’s rate limit was reached",
  "connection_remedy.throttled": "Wait, or raise its limit.",
  "connection_cause.provider_busy": "The service’s rate limit was reached",
  "connection_remedy.provider_busy": "Wait, or ask the service for a higher rate limit.",
  "connection_cause.credentials": "The service rejected the credentials",
  "connection_remedy.credentials": "Enter valid credentials in the connection, or sign in again.",
  "connection_cause.refused": "The service rejected the webhook",
  "connection_remedy.refused": "Check the URL, and the signing secret on the receiving server.",
  "connection_cause.gone": "The URL no longer exists",
  "connection_remedy.gone": "Correct the connection’s URL.",
  "connection_cause.redirected": "The URL redirects",
  "connection_remedy.redirected": "Enter the URL that it redirects to.",
  "connection_cause.no_answer": "The service did not respond",
  "connection_remedy.no_answer": "Check in the service whether the request arrived.",
  "connection_cause.rejected": "The service rejected this message",
  "connection_remedy.rejected": "Read the response in the log, and correct the action.",
  "connection_cause.no_recipient": "A recipient cannot be reached",
  "connection_remedy.no_recipient": "Check the action’s recipients.",

  "service.zendesk": "Zendesk",
  "service.salesforce": "Salesforce",
  "service.slack": "Slack",
  "service.mail": "E-mail",
  "service.http": "HTTP endpoint",
  "service_use.zendesk": "Creates and updates tickets, and shows the contact’s record at the desk.",
  "service_use.salesforce": "Creates and updates cases, and shows the contact’s record at the desk.",
  "service_use.slack": "Posts to a channel.",
  "service_use.mail": "Sends e-mails through Gmail, Microsoft 365 or any SMTP server.",
  "service_use.http": "Sends webhooks to your own system, and lets flows look up data in it.",
  "service_set_up.zendesk":
    "In Zendesk’s Admin Center, add an OAuth client of the kind “Confidential”, and copy its identifier and secret. Tickets are written as the user who made it.",
  "service_set_up.salesforce":
    "In Salesforce’s Setup, create an external client app with the client credentials flow and a “Run as” user. Give Case a text field that is marked External ID and Unique.",
  "service_set_up.slack":
    "Create a Slack app. An incoming webhook posts to one channel. A bot token with chat:write posts to each channel that the bot is invited to, with one thread for a conversation.",
  "service_set_up.mail":
    "Enter the SMTP account that sends. For Google or Microsoft 365, register an OAuth web client there first; you sign in after saving.",
  "service_set_up.http":
    "Enter the base URL. Each rule or flow can add a path to it. The signing secret is shown after you save.",

  // The settings and checks of each service
  "crm.shown_fields": "Fields to show at the desk",

  "zendesk.address": "Zendesk URL",
  "zendesk.address_hint": "For example, acme.zendesk.com. You can paste the URL of any of its pages.",
  "zendesk.client_id": "Client identifier",
  "zendesk.client_id_hint": "In the Admin Center, under Apps and integrations › APIs › OAuth clients.",
  "zendesk.client_secret": "Client secret",
  "zendesk.shown_fields_hint": "One per line, up to 12: phone, notes, details, tags, or the key of a user field.",

  "salesforce.address": "My Domain",
  "salesforce.address_hint":
    "For example, acme.my.salesforce.com, not login.salesforce.com. The address of any page of your org works too.",
  "salesforce.client_id": "Consumer key",
  "salesforce.client_id_hint": "In the external client app, under Settings › OAuth Settings.",
  "salesforce.client_secret": "Consumer secret",
  "salesforce.external_id_field": "External ID field on Case",
  "salesforce.external_id_field_hint":
    "The API name of the field that gets the conversation’s ID. The default is Centralita_Id__c.",
  "salesforce.shown_fields_hint":
    "API names of a contact’s fields, one per line, up to 12: Title, Account.Name, Tier__c.",
  "salesforce.contact_id_field": "Customer ID field on Contact",
  "salesforce.contact_id_field_hint":
    "A text field’s API name. Without it, a contact is found by e-mail address or phone number.",
  "salesforce.version": "API version",
  "salesforce.version_hint": "The default is 68.0.",

  "slack.way": "Post with",
  "slack.way_hint": "Only a bot keeps a conversation’s posts in one thread.",
  "slack.by_bot": "Bot token",
  "slack.by_webhook": "Incoming webhook",
  "slack.webhook": "Webhook URL",
  "slack.webhook_hint": "It starts with https://hooks.slack.com/. It is a secret, and is not shown again.",
  "slack.token": "Bot user OAuth token",
  "slack.token_hint": "It starts with xoxb-, and is under OAuth & Permissions in the Slack app.",
  "slack.channel": "Default channel",
  "slack.channel_hint":
    "For example, #support. It is used when an action does not name a channel. Invite the bot to it.",
  "slack.address": "Slack URL",
  "slack.address_hint": "The default is https://slack.com.",

  "http.address": "URL",
  "http.address_hint": "For example, https://api.example.com/v1. An action may add a path.",
  "http.auth": "Authentication",
  "http.auth_hint": "Webhooks from rules are always signed as well.",
  "http.by_none": "None",
  "http.by_bearer": "Bearer token",
  "http.by_header": "Key in a header",
  "http.by_basic": "User and password",
  "http.by_oauth": "OAuth client credentials",
  "http.header": "Header",
  "http.header_hint": "For example, X-Api-Key. The default is Authorization.",
  "http.user": "User",
  "http.secret": "Token, key or password",
  "http.token_url": "Token URL",
  "http.client_id": "Client ID",
  "http.client_secret": "Client secret",
  "http.scope": "Scope",
  "http.scope_hint": "This is needed only if the server asks for one.",
  "http.client_auth": "Send the client secret",
  "http.client_auth_hint": "“Automatically” tries the request body first, and then HTTP Basic.",
  "http.client_auth_automatic": "Automatically",
  "http.client_auth_basic": "By HTTP Basic",
  "http.client_auth_body": "In the request body",

  "check.zendesk.credentials": "Zendesk accepts the OAuth client",
  "check.zendesk.agent": "The client’s user is an agent",
  "check.zendesk.tickets": "Tickets can be read",
  "check.zendesk.users": "Users can be searched",
  "check.zendesk.role": "The user’s role covers all tickets",
  "unverified.zendesk.role":
    "The user is a light agent, or sees only some tickets, so updates may be refused. Create the client as an administrator.",
  "check.zendesk.write": "Tickets can be created and solved",
  "unverified.zendesk.write":
    "The test writes nothing. Run a rule on a test conversation, and look at the automation log.",
  "check.salesforce.credentials": "Salesforce accepts the app’s key and secret",
  "check.salesforce.cases": "The app’s user may create and edit cases",
  "check.salesforce.external_id": "Cases have a unique External ID field",
  "check.salesforce.contacts": "Contacts and their chosen fields can be read",
  "check.salesforce.quota": "Salesforce reports the API requests used in 24 hours",
  "check.salesforce.write": "Cases pass your validation rules",
  "unverified.salesforce.write":
    "The test writes nothing. Run a rule on a test conversation, and look at the automation log.",
  "check.slack.reachable": "The server responds",
  "check.slack.token": "Slack accepts the token",
  "check.slack.scope": "The token has the scope chat:write",
  "unverified.slack.scope": "The response lists no scopes. Look under OAuth & Permissions in the Slack app.",
  "check.slack.webhook": "Slack knows the webhook",
  "unverified.slack.webhook":
    "The address accepted an empty post, which Slack would refuse. Check that it is the webhook URL.",
  "check.slack.channel": "Posts reach the channel",
  "unverified.slack.channel":
    "The test posts nothing. Invite a bot to its channels with /invite, and run a rule on a test conversation.",
  "check.http.token": "The token server issues a token",
  "check.http.reachable": "The server responds",
  "check.http.accepted": "The URL accepts a GET request",
  "unverified.http.accepted":
    "That is normal if it takes only POST, or needs an action’s path. Otherwise check the address and the credentials.",
  "check.http.calls": "The server accepts webhooks from rules",
  "unverified.http.calls":
    "The test sends only a GET request. Run a rule on a test conversation, and look at the automation log.",

  "remedy.zendesk.credentials":
    "Enter the OAuth client’s identifier and its whole secret. Zendesk shows that only once, so you may have to regenerate it.",
  "remedy.zendesk.not_allowed": "Have a Zendesk administrator create the OAuth client, of the kind “Confidential”.",
  "remedy.zendesk.bad_address": "Enter the address at which your agents sign in, such as acme.zendesk.com.",
  "remedy.zendesk.payment_required": "Activate or renew Support in Zendesk’s Admin Center.",
  "remedy.zendesk.provider_busy":
    "Actions continue after the pause. If it happens often, lower the connection’s rate: your agents and other apps share Zendesk’s limit.",
  "remedy.zendesk.status_refused":
    "Give the action an assignee and the fields that this status requires, and retry. The same comment is not added again.",
  "remedy.salesforce.credentials":
    "Copy the consumer key and secret again, and check that the app has the scope “api”. A new app may need some minutes.",
  "remedy.salesforce.not_allowed":
    "Give the “Run as” user the permission “API Enabled”, and let that user read contacts, and create and edit cases.",
  "remedy.salesforce.bad_address": "Check the My Domain and the API version in the connection.",
  "remedy.salesforce.payment_required": "Free some of the org’s data storage, or buy more.",
  "remedy.salesforce.quota_used":
    "Actions continue as the 24-hour limit frees up. Your other programs share it, so lower the connection’s rate, or buy more API requests.",
  "remedy.slack.credentials":
    "Copy the bot token or the webhook URL from the Slack app again, and check that the app is still installed.",
  "remedy.slack.not_allowed":
    "Add the bot scope chat:write under OAuth & Permissions, and reinstall the app. A workspace owner may have to approve it.",
  "remedy.slack.bad_address": "For a bot, leave the Slack URL empty. For a webhook, copy its URL again.",
  "remedy.slack.provider_busy":
    "Posts continue after the pause. If it happens often, lower the connection’s rate: a channel takes one post per second.",
  "remedy.http.credentials": "Check the type of authentication, and enter the secret again.",
  "remedy.http.not_allowed": "Check the scope, and the permissions that the server gives these credentials.",
  "remedy.http.provider_busy":
    "Requests continue after the pause. If it happens often, lower the connection’s rate, or raise the server’s limit.",

  "connection_remedy.bad_address": "Correct the connection’s URL. It must start with https://, and must not redirect.",
  "connection_remedy.too_large": "Shorten the text, or raise the mail server’s limit.",

  // Failing connections
  failing_actions: "Actions of rules and flows in the last 24 hours",
  failing_connection: "Connection",
  failing_failed: "Failed",
  failing_unclear: "Unconfirmed",
  failing_runs: "See the runs",
};
