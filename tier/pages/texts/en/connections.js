// Administration: connections.

export const staff = {
  connection_new: "New connection",
  connection_none: "No connections yet",
  connection_none_text:
    "Connect Zendesk, Salesforce, Slack, a mail account or your own system. Rules and flows can then use it.",
  connection_name_advice: "Rules and flows show it under this name.",
  connection_shows_records: "Show the contact’s record at the desk",
  connection_saved: "Saved.",
  connection_account: "Signed in as {account}.",
  connection_saved_but: "Saved, but the test has failed",
  connection_done: "Done",
  connection_secret_use:
    "Each call is signed with it, as Standard Webhooks describes. A receiver that checks no signature does not need it.",
  connection_renew: "New signing secret",
  connection_renew_text:
    "The present secret of “{name}” ends at once. A receiver that checks signatures refuses calls until it has the new one.",
  connection_sign_in_text:
    "Saved. Now sign in with the account that sends the mails. The OAuth client must list this redirect address.",
  connection_signed_in: "The connection is signed in.",
  connection_paused: "Paused until {time}",
  connection_paused_text: "The service has asked for fewer requests. Its runs wait, and none is lost.",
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
  "connection_remedy.unreachable": "Check the connection’s address, and that the service runs.",
  "connection_cause.app_failed": "The service has an error",
  "connection_remedy.app_failed": "Look for the error in its log or on its status page.",
  "connection_cause.provider_down": "The service is not available",
  "connection_remedy.provider_down": "Check the connection’s address, and the service’s status page.",
  "connection_cause.throttled": "The service asks for fewer requests",
  "connection_remedy.throttled": "Wait, or raise its limit.",
  "connection_cause.provider_busy": "The service asks for fewer requests",
  "connection_remedy.provider_busy": "Wait, or ask it for a higher rate.",
  "connection_cause.credentials": "The service refuses the credentials",
  "connection_remedy.credentials": "Enter valid ones in the connection, or sign in again.",
  "connection_cause.refused": "The service refuses the call",
  "connection_remedy.refused": "Check the address, and the signing secret at the receiver.",
  "connection_cause.gone": "The address no longer exists",
  "connection_remedy.gone": "Correct the connection’s address.",
  "connection_cause.redirected": "The address redirects",
  "connection_remedy.redirected": "Give the address that the redirect leads to.",
  "connection_cause.no_answer": "The service did not answer",
  "connection_remedy.no_answer": "Look there whether the request arrived.",
  "connection_cause.rejected": "The service refuses this message",
  "connection_remedy.rejected": "Read its answer in the log, and correct the action.",
  "connection_cause.no_recipient": "A recipient cannot be reached",
  "connection_remedy.no_recipient": "Check the action’s recipients.",

  "service.zendesk": "Zendesk",
  "service.salesforce": "Salesforce",
  "service.slack": "Slack",
  "service.mail": "Mail",
  "service.http": "HTTP address",
  "service_use.zendesk": "Writes tickets, and shows the contact’s record at the desk.",
  "service_use.salesforce": "Writes cases, and shows the contact’s record at the desk.",
  "service_use.slack": "Posts to a channel.",
  "service_use.mail": "Sends mails through Gmail, Microsoft 365 or any SMTP server.",
  "service_use.http": "Calls a webhook or your own system. Flows look things up there.",
  "service_set_up.zendesk":
    "In Zendesk’s Admin Center, add an OAuth client of the kind “Confidential”, and copy its identifier and secret. Tickets are written as the user who made it.",
  "service_set_up.salesforce":
    "In Salesforce’s Setup, create an external client app with the client credentials flow and a “Run as” user. Give Case a text field that is marked External ID and Unique.",
  "service_set_up.slack":
    "Create a Slack app. An incoming webhook posts to one channel. A bot token with chat:write posts to each channel that the bot is invited to, with one thread for a conversation.",
  "service_set_up.mail":
    "Enter the SMTP account that sends. For Google or Microsoft 365, register an OAuth web client there first; you sign in after saving.",
  "service_set_up.http":
    "Enter the beginning that all calls share; each rule or flow adds the rest. You get the signing secret after saving.",

  // The settings and checks of each service
  "crm.shown_fields": "Fields to show at the desk",

  "zendesk.address": "Zendesk address",
  "zendesk.address_hint": "Such as acme.zendesk.com. The address of any of its pages works too.",
  "zendesk.client_id": "Client’s identifier",
  "zendesk.client_id_hint": "In the Admin Center, under Apps and integrations › APIs › OAuth clients.",
  "zendesk.client_secret": "Client’s secret",
  "zendesk.shown_fields_hint": "One a line, up to 12: phone, notes, details, tags, or the key of a user field.",

  "salesforce.address": "My Domain",
  "salesforce.address_hint":
    "Such as acme.my.salesforce.com, not login.salesforce.com. The address of any page of your org works too.",
  "salesforce.client_id": "Consumer key",
  "salesforce.client_id_hint": "In the external client app, under Settings › OAuth Settings.",
  "salesforce.client_secret": "Consumer secret",
  "salesforce.external_id_field": "Case’s External ID field",
  "salesforce.external_id_field_hint":
    "The API name of the field that gets the conversation’s id. Empty: Centralita_Id__c.",
  "salesforce.shown_fields_hint":
    "API names of a contact’s fields, one a line, up to 12: Title, Account.Name, Tier__c.",
  "salesforce.contact_id_field": "Contact’s field with your customer id",
  "salesforce.contact_id_field_hint":
    "A text field’s API name. Without it, a contact is found by e-mail address or phone number.",
  "salesforce.version": "API version",
  "salesforce.version_hint": "Empty: 68.0.",

  "slack.way": "Post by",
  "slack.way_hint": "Only a bot keeps a conversation’s posts in one thread.",
  "slack.by_bot": "Bot token",
  "slack.by_webhook": "Incoming webhook",
  "slack.webhook": "Webhook’s address",
  "slack.webhook_hint": "It begins with https://hooks.slack.com/. It is a secret, and is not shown again.",
  "slack.token": "Bot’s token",
  "slack.token_hint": "It begins with xoxb-, and is under OAuth & Permissions in the Slack app.",
  "slack.channel": "Usual channel",
  "slack.channel_hint": "Such as #support, for actions that name none. Invite the bot to it.",
  "slack.address": "Slack’s address",
  "slack.address_hint": "Empty: https://slack.com.",

  "http.address": "Address",
  "http.address_hint": "Such as https://api.example.com/v1. An action may add a path.",
  "http.auth": "Authentication",
  "http.auth_hint": "A rule’s calls are signed in any case.",
  "http.by_none": "None",
  "http.by_bearer": "Bearer token",
  "http.by_header": "Key in a header",
  "http.by_basic": "User and password",
  "http.by_oauth": "OAuth client credentials",
  "http.header": "Header",
  "http.header_hint": "Such as X-Api-Key. Empty: Authorization.",
  "http.user": "User",
  "http.secret": "Token, key or password",
  "http.token_url": "Address for tokens",
  "http.client_id": "Client’s id",
  "http.client_secret": "Client’s secret",
  "http.scope": "Scope",
  "http.scope_hint": "Only if the server asks for one.",
  "http.client_auth": "Send the client’s secret",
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
  "check.slack.reachable": "The address answers",
  "check.slack.token": "Slack accepts the token",
  "check.slack.scope": "The token has the scope chat:write",
  "unverified.slack.scope": "The answer lists no scopes. Look under OAuth & Permissions in the Slack app.",
  "check.slack.webhook": "Slack knows the webhook",
  "unverified.slack.webhook":
    "The address accepted an empty post, which Slack would refuse. Check that it is the webhook’s address.",
  "check.slack.channel": "Posts reach the channel",
  "unverified.slack.channel":
    "The test posts nothing. Invite a bot to its channels with /invite, and run a rule on a test conversation.",
  "check.http.token": "The token server issues a token",
  "check.http.reachable": "The server answers",
  "check.http.accepted": "The address accepts a GET request",
  "unverified.http.accepted":
    "That is normal if it takes only POST, or needs an action’s path. Otherwise check the address and the credentials.",
  "check.http.calls": "The server accepts the calls of rules",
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
    "Copy the bot token or the webhook’s address from the Slack app again, and check that the app is still installed.",
  "remedy.slack.not_allowed":
    "Add the bot scope chat:write under OAuth & Permissions, and reinstall the app. A workspace owner may have to approve it.",
  "remedy.slack.bad_address": "Leave Slack’s address empty for a bot, or copy the webhook’s address again.",
  "remedy.slack.provider_busy":
    "Posts continue after the pause. If it happens often, lower the connection’s rate: a channel takes one post a second.",
  "remedy.http.credentials": "Check the kind of authentication, and enter the secret again.",
  "remedy.http.not_allowed": "Check the scope, and the permissions that the server gives these credentials.",
  "remedy.http.provider_busy":
    "Calls continue after the pause. If it happens often, lower the connection’s rate, or raise the server’s limit.",

  "connection_remedy.bad_address":
    "Correct the connection’s address. It must begin with https://, and must not redirect.",
  "connection_remedy.too_large": "Shorten the text, or raise the mail server’s limit.",

  // Failing connections
  failing_actions: "Actions of rules and flows in the last 24 hours",
  failing_connection: "Connection",
  failing_failed: "Failed",
  failing_unclear: "Unclear",
  failing_runs: "See the runs",
};
