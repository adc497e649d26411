/** The set-up of SMS, WhatsApp and Messenger. */
export const staff = {
  "about_connector.twilio": "Step 1 of 2. These values are on the first page of Twilio’s console.",
  "about_connector.whatsapp":
    "Step 1 of 2. These values are in your app at Meta for Developers, under WhatsApp → API Setup.",
  "about_connector.messenger": "Step 1 of 2. You need an app at Meta for Developers with the product Messenger.",
  "steps.twilio":
    "In Twilio’s console, open the number. If it is in a Messaging Service, open that service’s Integration.\nUnder “A message comes in”, choose Webhook and HTTP POST, and paste the whole address below.\nSend an SMS to the number.",
  "steps.whatsapp":
    "In your app at Meta, open WhatsApp → Configuration.\nPaste the address and the verify token below. All numbers of the app share them.\nSubscribe to the webhook fields “messages” and “account_update”.\nPublish the app, so that it is in live mode.\nRun the test, and subscribe the app to the account if the test asks for it.\nSend a WhatsApp message to the number.",
  "steps.messenger":
    "In your app at Meta, open Messenger → Settings → Webhooks.\nPaste the address and the verify token below. All Pages of the app share them.\nSubscribe to “messages”, the “message_…” fields, “messaging_postbacks”, “messaging_referrals” and “messaging_policy_enforcement”.\nAllow the redirect address below under Facebook Login, and connect the Page.\nRun the test, and subscribe the app to the Page if the test asks for it.\nSend a message to the Page as a person with a role in the app.\nTo serve customers, pass App Review for “pages_messaging”, and switch the app to live mode.",
  "line.number": "Number",
  "line.rate": "Messages a second",
  "line.rate_hint": "The rate that the provider grants. Further messages wait.",
  "line.silence": "Hours without a webhook until a warning",
  "line.silence_hint": "0 for never.",
  "line.server": "Provider’s server",
  "line.version": "API version",
  "sms.number_hint": "With its country’s prefix, such as +1 202 555 0100; or a short code.",
  "sms.languages": "Keywords",
  "sms.languages_hint":
    "Each counts alone in a message. Divide words by commas. The standard English ones always hold.",
  "sms.stop": "Opt out",
  "sms.start": "Opt in",
  "sms.help": "Help",
  "sms.stop_reply": "Answer to an opt-out",
  "sms.start_reply": "Answer to an opt-in",
  "sms.help_reply": "Answer to a request for help",
  "sms.provider_answers": "The provider answers the standard English words itself",
  "sms.provider_answers_hint":
    "Twilio does so by default. Clear this if customers get no answer to STOP, START or HELP.",
  "sms.countries": "Allowed countries",
  "sms.countries_hint":
    "Codes such as ES or US. No SMS is sent to other countries, which guards against toll fraud. If empty, all are allowed.",
  "sms.mms": "Countries with MMS",
  "sms.mms_hint": "Files are sent if both numbers are in these, such as US or CA.",
  "twilio.account_sid": "Account SID",
  "twilio.token": "Auth token",
  "twilio.token_hint": "Not an API key: the auth token also signs the webhooks.",
  "twilio.service_sid": "Messaging Service SID",
  "twilio.service_sid_hint": "Only if the number is in a Messaging Service.",
  "twilio.shared_key": "Shared key for webhooks",
  "twilio.shared_key_hint": "The key’s secret. Only needed if a Webhooks Rule at Twilio signs with a shared key.",
  "meta.app_id": "App id",
  "meta.app_secret": "App secret",
  "meta.app_secret_hint": "Under App settings → Basic. It signs the webhooks.",
  "whatsapp.number_id": "Phone number id",
  "whatsapp.number_id_hint": "Meta’s id, not the number.",
  "whatsapp.account_id": "WhatsApp Business account id",
  "whatsapp.messaging_account_id": "Messaging account id",
  "whatsapp.messaging_account_id_hint":
    "The account to bill. Only needed if the number has several messaging accounts.",
  "whatsapp.token": "Access token",
  "whatsapp.token_hint": "That of a system user. A temporary one ends within a day.",
  "whatsapp.blocked": "Blocked countries",
  "whatsapp.blocked_hint": "Beginnings of numbers that get no messages, one per line.",
  "messenger.page_id": "Page id",
  "messenger.page_id_hint": "On the Page, under About → Page transparency.",
  "messenger.token": "Page token",
  "messenger.token_hint": "Leave it empty to connect with Facebook in the next step.",
  "messenger.human_agent": "Agents may answer for seven days",
  "messenger.human_agent_hint": "Only if Meta has approved Human Agent for your app.",
  "messenger.sign_in_server": "Server for signing in",
  "name_state.approved": "Approved",
  "name_state.available_without_review": "Needs no review",
  "name_state.pending_review": "In review",
  "name_state.declined": "Declined",
  "name_state.expired": "Expired",
  "name_state.none": "None",
  "quality.green": "High",
  "quality.yellow": "Medium",
  "quality.red": "Low",

  "check.twilio.credentials": "Twilio accepts the credentials",
  "check.twilio.account": "The account is active, and is not a trial",
  "unverified.twilio.account":
    "The provider does not report a paid account. A trial account can send only to numbers that are verified in the console.",
  "check.twilio.number": "The number belongs to the account, and can send SMS",
  "unverified.twilio.number":
    "This server lists neither the account’s numbers nor their webhooks. Send a test message, and reply to it.",
  "check.twilio.webhook": "The number’s webhook is set to this touchpoint",
  "unverified.twilio.webhook":
    "The number uses a Messaging Service, a TwiML app or another touchpoint’s address. Send an SMS to it, and check that it arrives.",
  "check.twilio.retries": "Twilio repeats a webhook that fails",
  "unverified.twilio.retries": "Paste the whole address from “Install”, including the part after #.",
  "check.twilio.carriers": "Carriers deliver the number’s messages",
  "unverified.twilio.carriers":
    "Only a real message shows this. Enable your customers’ countries under Geo permissions. For the US, the number needs A2P 10DLC registration or toll-free verification.",
  "check.meta.app": "Meta accepts the app’s id and secret",
  "check.meta.token": "The token is valid, and belongs to this app",
  "check.meta.permissions": "The token has the required permissions",
  "check.meta.permanent_token": "The token does not expire",
  "unverified.meta.permanent_token": "This token expires at the time shown. Replace it with a permanent one.",
  "check.meta.webhook": "Meta’s webhook for messages is set to our address",
  "check.whatsapp.number": "The number and its id belong to the account",
  "check.whatsapp.registered": "The number is registered and connected",
  "unverified.whatsapp.registered": "Meta does not report it as connected. Check its status in WhatsApp Manager.",
  "check.whatsapp.subscription": "The app is subscribed to the account",
  "check.whatsapp.sending": "Meta reports no restriction on sending",
  "unverified.whatsapp.sending": "Sending may be limited. WhatsApp Manager shows the limit and how to raise it.",
  "check.whatsapp.messaging_account": "The messaging account can be billed for this number",
  "unverified.whatsapp.messaging_account": "Only a real message shows this.",
  "check.whatsapp.live": "The app is live, and can reach any customer",
  "unverified.whatsapp.live":
    "Check in the app’s dashboard that it is published. Meta’s test number reaches only its list of recipients.",
  "check.messenger.page": "The token belongs to this Page",
  "check.messenger.subscription": "The app is subscribed to the Page",
  "check.messenger.review": "The app has passed App Review, and is live",
  "unverified.messenger.review":
    "Until then it works only for people with a role in the app. Have a person without a role write to the Page, and answer them.",
  "check.messenger.human_agent": "Meta has approved Human Agent for the app",
  "unverified.messenger.human_agent": "Look under App Review → Permissions and Features.",

  "remedy.twilio.credentials":
    "Copy the live account SID and auth token from Twilio’s console into “Settings”. API keys and test credentials do not work.",
  "remedy.twilio.unverified_sender":
    "Enter a number that can send SMS and is listed under Phone Numbers in this Twilio account or subaccount.",
  "remedy.twilio.unverified_recipient": "Upgrade the Twilio account, or add the recipient under Verified Caller IDs.",
  "remedy.twilio.wrong_webhook":
    "In Twilio’s console, paste the address from “Install” under the number’s “A message comes in”, with HTTP POST. If a Messaging Service receives its messages, enter that service’s SID under “Settings”.",
  "remedy.twilio.bad_address":
    "Check the provider’s server under “Settings”, and that the address under “Install” is a public one.",
  "remedy.twilio.quota_used":
    "Messages wait until Twilio’s daily limit allows them. Upgrade a trial account, or ask Twilio for a higher limit.",
  "remedy.twilio.signature":
    "Under “Settings”, enter the primary auth token, or the shared key if a Webhooks Rule applies. Twilio must call exactly the address under “Install”.",
  "remedy.whatsapp.credentials":
    "Under “Settings”, enter the app’s id and secret, and a system user’s permanent token for the same app.",
  "remedy.whatsapp.not_allowed":
    "Assign the WhatsApp account to the system user, and generate a token with whatsapp_business_messaging and whatsapp_business_management.",
  "remedy.whatsapp.unknown_account":
    "Copy the ids from WhatsApp → API Setup into “Settings”, and check that the account is assigned to the token’s system user.",
  "remedy.whatsapp.unverified_sender":
    "Verify the number in WhatsApp Manager, register it for the Cloud API, and check that its display name is approved.",
  "remedy.whatsapp.unverified_recipient":
    "Add the recipient under WhatsApp → API Setup, or use your own number instead of Meta’s test number.",
  "remedy.whatsapp.wrong_webhook":
    "Under WhatsApp → Configuration, enter the address from “Install” and subscribe to “messages”. An override on the account or the number takes precedence.",
  "remedy.whatsapp.restricted":
    "In WhatsApp Manager, check the account’s alerts, payment method and messaging limit. Then press “Settled”.",
  "remedy.whatsapp.provider_busy":
    "Requests resume when Meta’s limit allows. If this happens often, lower “Messages a second”, and check which other programs use the account.",
  "remedy.messenger.credentials":
    "Check the app’s id and secret under “Settings”, then connect with Facebook again as an administrator of the Page.",
  "remedy.messenger.not_allowed":
    "Connect with Facebook again, and grant pages_messaging and pages_manage_metadata for this Page.",
  "remedy.messenger.app_not_reviewed":
    "Request advanced access to pages_messaging in App Review, and switch the app to live mode. Until then, test with people who have a role in the app.",
  "remedy.messenger.wrong_webhook":
    "Under Messenger → Settings → Webhooks, enter the address from “Install” and subscribe to “messages”.",
  "remedy.messenger.provider_busy":
    "Requests resume when Meta’s limit allows. If this happens often, lower “Messages a second”, and check which other programs use the Page.",
};
