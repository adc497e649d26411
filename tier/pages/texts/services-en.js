/** The settings of connections, and the causes for which a service fails. */
export const staff = {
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
};
