// Administration: the set-up of each kind of touchpoint.

/** Mailboxes and e-mail connections share these. */
const remedies = {
  credentials:
    "Check the user name and the password or client secret, or sign in again. A Microsoft shared mailbox must send as one of its members. SES needs its SMTP credentials, not an access key.",
  not_allowed:
    "If OAuth is refused, check the scope, have an administrator approve the app, and sign in. At Microsoft, check the mailbox’s address, give the person who signs in Full Access, and enable IMAP. At a relay, allow this user or IP address to send.",
  unverified_sender:
    "Check the address. At Microsoft, give the sending user the Send As permission. At SES or Google’s relay, verify or register its domain.",
  unverified_recipient: "The SES account is in the sandbox. Request production access for this region.",
  quota_used:
    "E-mails wait until the daily limit allows more. Automatic e-mails count too. For more, send through a relay or raise its quota.",
  provider_busy:
    "Work resumes automatically after a pause. If it happens often, lower the rate, and disconnect other programs from the mailbox.",
  provider_down: "Check the server’s name, port and encryption, the firewall, and the provider’s status page.",
  payment_required: "Give the user who sends a licence that includes Exchange Online.",
};

export const staff = {
  chat_widget: "Widget",
  chat_preview: "Preview of the widget",
  "chat_scene.start": "Start",
  "chat_scene.waiting": "Waiting",
  "chat_scene.end": "End",
  chat_without_sites: "This chat has no allowed sites yet. Add yours under “Widget”.",
  shows_hours: "Show whether you are open, and when you open",
  shows_wait: "What waiting visitors see",
  shows_wait_nothing: "Nothing",
  shows_wait_place: "Position in queue",
  shows_wait_time: "Estimated wait, or position if unknown",
  answer_sound: "Play a sound for unseen replies",
  answer_title: "Show unread replies in the tab title",
  switch_on: "Yes",
  switch_off: "No",
  mail_minutes: "E-mail unread replies after (minutes)",
  mail_minutes_hint: "Leave empty to send no e-mails. Your operator must configure the server’s “smtp” setting.",
  asks_rating: "Ask for a rating when the conversation ends",
  rating_days: "Days between rating requests",
  rating_days_hint: "This applies to each customer. Enter 0 to ask after every conversation in which an agent replied.",
  rating_question: "Rating question",
  rating_reply_hint:
    "Ask the customer to reply with a number from 1 to 5. Leave empty for the default question in English.",
  rating_thanks: "Thank-you message",
  rating_thanks_hint: "Leave empty for no message.",
  policy_customer_text: "Text for the customer",
  policy_customer_text_hint: "Explain what the customer can do next. The customer never sees the reason.",
  needs_provider: "This touchpoint cannot send or receive until you connect its provider. Save, then press “{button}”.",
  carries_nothing: "No provider connected",

  // Mailboxes
  "about_connector.email":
    "Centralita reads this mailbox, starting with today’s e-mails, and sends replies from its address. After saving, use “Test” under “Health”.",
  "mail.provider": "E-mail provider",
  "mail.other": "Other",
  "mail.google": "Google",
  "mail.microsoft": "Microsoft 365",
  "mail.address": "E-mail address",
  "mail.name": "Sender name",
  "mail.name_hint": "Customers see it as the sender.",
  "mail.imap_host": "IMAP server",
  "mail.imap_port": "IMAP port",
  "mail.imap_security": "IMAP encryption",
  "mail.smtp_host": "SMTP server",
  "mail.smtp_port": "SMTP port",
  "mail.smtp_security": "SMTP encryption",
  "mail.tls": "TLS",
  "mail.starttls": "STARTTLS",
  "mail.plain": "None (unencrypted)",
  "mail.user": "User name",
  "mail.user_hint": "Leave empty to use the e-mail address.",
  "mail.sign_in": "Sign-in method",
  "mail.by_password": "Password",
  "mail.by_oauth": "OAuth 2",
  "mail.password": "Password",
  "mail.client_id": "Client ID",
  "mail.client_id_hint":
    "Register an OAuth web client with the provider. Its redirect URL is this site’s /api/oauth/callback.",
  "mail.client_secret": "Client secret",
  "mail.authorize_url": "Authorisation URL",
  "mail.token_url": "Token URL",
  "mail.scope": "Scope",
  "mail.refresh_token": "Refresh token",
  "mail.refresh_token_hint": "Leave empty. It is filled in when you sign in after saving.",
  "mail.authority": "Certificate authority",
  "mail.authority_hint":
    "If the server uses a private certificate authority, paste that authority’s certificate in PEM format.",
  "mail.aliases": "Aliases",
  "mail.aliases_hint":
    "Enter this mailbox’s other addresses, one per line. Replies are sent from the address that the customer wrote to.",
  "mail.trust": "Trust the sender’s address",
  "mail.trust_hint": "Flows, rules and CRM look-ups use a contact’s data only for a trusted sender.",
  "mail.trust_none": "Never",
  "mail.trust_header": "When the receiving server has verified it",
  "mail.trust_all": "Always: the server already rejects forged senders",
  "mail.checker": "Verifying server",
  "mail.checker_hint":
    "Enter its name as it appears in the Authentication-Results header. Leave empty for Microsoft 365.",
  "mail.signature": "Signature",
  "mail.auto_reply": "Automatic reply",
  "mail.auto_reply_hint":
    "It is sent once per case. {case.number} becomes the case’s number. Leave empty to send none.",
  "mail.blocked": "Blocked senders",
  "mail.blocked_hint": "One per line: an address, or a domain such as @example.com.",
  "mail.inbox_user_hint":
    "This user’s inbox is routed to agents. Leave empty to use the address, also for a shared mailbox.",
  "mail.smtp_sign_in": "Sign-in for sending",
  "mail.smtp_same": "The same as for reading",
  "mail.smtp_other_user": "Shared mailbox: as a member",
  "mail.smtp_own_password": "Relay with its own password",
  "mail.smtp_no_sign_in": "Relay without a sign-in",
  "mail.smtp_user": "SMTP user",
  "mail.smtp_user_hint": "The address of the member who signs in, or the user that the relay gave you.",
  "mail.smtp_password": "SMTP password",
  "mail.sent_copy": "Copy to the Sent folder",
  "mail.copy_where_missing": "If the server does not save one",
  "mail.copy_never": "Never",

  "check.mail.inbox": "The IMAP server accepts the sign-in and opens the inbox",
  "check.mail.own_inbox": "The inbox belongs to this address",
  "unverified.mail.own_inbox":
    "The user name is not an address. Make sure that it is not a personal account, because agents get all of its new e-mail.",
  "check.mail.sent_folder": "The mailbox has a Sent folder",
  "unverified.mail.sent_folder": "None was found. Create a folder named Sent, or turn the copies off under “Settings”.",
  "check.mail.smtp": "The SMTP server opens a session",
  "check.mail.smtp_sign_in": "The SMTP server accepts the sign-in",
  "unverified.mail.smtp_sign_in": "No sign-in took place, so the server must allow the IP address of every instance.",
  "check.mail.sender": "The SMTP server accepts this sender address",
  "check.mail.delivery": "E-mails are accepted and delivered",
  "unverified.mail.delivery":
    "The test sends no e-mail. Providers check Send As rights, verified senders and daily limits only on a real one, so send one to an outside address.",
  "check.mail.aliases": "The account may send from its aliases",
  "unverified.mail.aliases": "Write to each alias, and reply at the desk.",
  "check.mail.google_client": "The Google sign-in does not expire",
  "unverified.mail.google_client":
    "It ends after seven days if the OAuth client is External and in Testing. Make the client Internal, or publish it.",
  "check.mail.simulated": "A mail server responds",
  "unverified.mail.simulated": "This mailbox is simulated, and has no server.",

  "remedy.email.credentials": remedies.credentials,
  "remedy.email.not_allowed": remedies.not_allowed,
  "remedy.email.unverified_sender": remedies.unverified_sender,
  "remedy.email.unverified_recipient": remedies.unverified_recipient,
  "remedy.email.quota_used": remedies.quota_used,
  "remedy.email.provider_busy": remedies.provider_busy,
  "remedy.email.provider_down": remedies.provider_down,
  "remedy.email.payment_required": remedies.payment_required,
  "remedy.mail.credentials": remedies.credentials,
  "remedy.mail.not_allowed": remedies.not_allowed,
  "remedy.mail.unverified_sender": remedies.unverified_sender,
  "remedy.mail.unverified_recipient": remedies.unverified_recipient,
  "remedy.mail.quota_used": remedies.quota_used,
  "remedy.mail.provider_busy": remedies.provider_busy,
  "remedy.mail.provider_down": remedies.provider_down,
  "remedy.mail.payment_required": remedies.payment_required,

  // SMS, WhatsApp and Messenger
  "about_connector.twilio": "Step 1 of 2. These values are on the first page of Twilio’s console.",
  "about_connector.whatsapp":
    "Step 1 of 2. These values are in your app at Meta for Developers, under WhatsApp → API Setup.",
  "about_connector.messenger": "Step 1 of 2. You need an app at Meta for Developers with the product Messenger.",
  "steps.twilio":
    "In Twilio’s console, open the number. If it is in a Messaging Service, open that service’s Integration.\nUnder “A message comes in”, choose Webhook and HTTP POST, and paste the whole URL below.\nSend an SMS to the number.",
  "steps.whatsapp":
    "In your app at Meta, open WhatsApp → Configuration.\nPaste the URL and the verify token below. All numbers of the app share them.\nSubscribe to the webhook fields “messages” and “account_update”.\nPublish the app, so that it is in live mode.\nRun the test, and subscribe the app to the account if the test asks for it.\nSend a WhatsApp message to the number.",
  "steps.messenger":
    "In your app at Meta, open Messenger → Settings → Webhooks.\nPaste the URL and the verify token below. All Pages of the app share them.\nSubscribe to “messages”, the “message_…” fields, “messaging_postbacks”, “messaging_referrals” and “messaging_policy_enforcement”.\nAllow the redirect URL below under Facebook Login, and connect the Page.\nRun the test, and subscribe the app to the Page if the test asks for it.\nSend a message to the Page as a person with a role in the app.\nTo serve customers, pass App Review for “pages_messaging”, and switch the app to live mode.",
  "line.number": "Number",
  "line.rate": "Messages per second",
  "line.rate_hint": "Enter the rate that your provider allows. Messages above it are queued.",
  "line.silence": "Warn after this many hours without a webhook",
  "line.silence_hint": "Enter 0 to turn the warning off.",
  "line.server": "Provider’s server",
  "line.version": "API version",
  "sms.number_hint": "Include the country code, as in +1 202 555 0100, or enter a short code.",
  "sms.languages": "Keywords",
  "sms.languages_hint":
    "Separate keywords with commas. A keyword applies only when it is the whole message. The standard English keywords always apply.",
  "sms.stop": "Opt out",
  "sms.start": "Opt in",
  "sms.help": "Help",
  "sms.stop_reply": "Reply to an opt-out",
  "sms.start_reply": "Reply to an opt-in",
  "sms.help_reply": "Reply to a request for help",
  "sms.provider_answers": "The provider replies to the standard English keywords itself",
  "sms.provider_answers_hint":
    "Twilio does so by default. Clear this if customers get no reply to STOP, START or HELP.",
  "sms.countries": "Allowed countries",
  "sms.countries_hint":
    "Codes such as ES or US. No SMS is sent to other countries, which guards against toll fraud. If empty, all are allowed.",
  "sms.mms": "Countries with MMS",
  "sms.mms_hint": "Enter codes such as US or CA. Files can be sent only if both numbers are in these countries.",
  "twilio.account_sid": "Account SID",
  "twilio.token": "Auth token",
  "twilio.token_hint": "An API key will not work, because Twilio signs its webhooks with the auth token.",
  "twilio.service_sid": "Messaging Service SID",
  "twilio.service_sid_hint": "This is needed only if the number is in a Messaging Service.",
  "twilio.shared_key": "Shared key for webhooks",
  "twilio.shared_key_hint": "The key’s secret. Only needed if a Webhooks Rule at Twilio signs with a shared key.",
  "meta.app_id": "App ID",
  "meta.app_secret": "App secret",
  "meta.app_secret_hint": "Under App settings → Basic. It signs the webhooks.",
  "whatsapp.number_id": "Phone number ID",
  "whatsapp.number_id_hint": "Meta’s ID, not the number.",
  "whatsapp.account_id": "WhatsApp Business account ID",
  "whatsapp.messaging_account_id": "Messaging account ID",
  "whatsapp.messaging_account_id_hint":
    "The account to bill. Only needed if the number has several messaging accounts.",
  "whatsapp.token": "Access token",
  "whatsapp.token_hint": "Use a system user’s token. A temporary token expires within a day.",
  "whatsapp.blocked": "Blocked countries",
  "whatsapp.blocked_hint": "Enter one prefix per line. No messages are sent to numbers with these prefixes.",
  "messenger.page_id": "Page ID",
  "messenger.page_id_hint": "On the Page, under About → Page transparency.",
  "messenger.token": "Page token",
  "messenger.token_hint": "Leave empty to connect with Facebook in the next step.",
  "messenger.human_agent": "Agents can reply for seven days",
  "messenger.human_agent_hint": "Turn this on only if Meta has approved Human Agent for your app.",
  "messenger.sign_in_server": "Sign-in server",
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
  "check.twilio.retries": "Twilio retries failed webhooks",
  "unverified.twilio.retries": "Paste the whole URL from “Install”, including the part after #.",
  "check.twilio.carriers": "Carriers deliver the number’s messages",
  "unverified.twilio.carriers":
    "Only a real message shows this. Enable your customers’ countries under Geo permissions. For the US, the number needs A2P 10DLC registration or toll-free verification.",
  "check.meta.app": "Meta accepts the app’s ID and secret",
  "check.meta.token": "The token is valid, and belongs to this app",
  "check.meta.permissions": "The token has the required permissions",
  "check.meta.permanent_token": "The token does not expire",
  "unverified.meta.permanent_token": "This token expires at the time shown. Replace it with a permanent one.",
  "check.meta.webhook": "Meta’s webhook for messages is set to our URL",
  "check.whatsapp.number": "The number and its ID belong to the account",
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
    "In Twilio’s console, paste the URL from “Install” under the number’s “A message comes in”, with HTTP POST. If a Messaging Service receives its messages, enter that service’s SID under “Settings”.",
  "remedy.twilio.bad_address":
    "Check the provider’s server under “Settings”, and that the URL under “Install” is a public one.",
  "remedy.twilio.quota_used":
    "Messages wait until Twilio’s daily limit allows them. Upgrade a trial account, or ask Twilio for a higher limit.",
  "remedy.twilio.signature":
    "Under “Settings”, enter the primary auth token, or the shared key if a Webhooks Rule applies. Twilio must call exactly the URL under “Install”.",
  "remedy.whatsapp.credentials":
    "Under “Settings”, enter the app’s ID and secret, and a system user’s permanent token for the same app.",
  "remedy.whatsapp.not_allowed":
    "Assign the WhatsApp account to the system user, and generate a token with whatsapp_business_messaging and whatsapp_business_management.",
  "remedy.whatsapp.unknown_account":
    "Copy the IDs from WhatsApp → API Setup into “Settings”, and check that the account is assigned to the token’s system user.",
  "remedy.whatsapp.unverified_sender":
    "Verify the number in WhatsApp Manager, register it for the Cloud API, and check that its display name is approved.",
  "remedy.whatsapp.unverified_recipient":
    "Add the recipient under WhatsApp → API Setup, or use your own number instead of Meta’s test number.",
  "remedy.whatsapp.wrong_webhook":
    "Under WhatsApp → Configuration, enter the URL from “Install” and subscribe to “messages”. An override on the account or the number takes precedence.",
  "remedy.whatsapp.restricted":
    "In WhatsApp Manager, check the account’s alerts, payment method and messaging limit. Then press “Mark as resolved”.",
  "remedy.whatsapp.provider_busy":
    "Requests resume when Meta’s limit allows. If this happens often, lower “Messages per second”, and check which other programs use the account.",
  "remedy.messenger.credentials":
    "Check the app’s ID and secret under “Settings”, then connect with Facebook again as an administrator of the Page.",
  "remedy.messenger.not_allowed":
    "Connect with Facebook again, and grant pages_messaging and pages_manage_metadata for this Page.",
  "remedy.messenger.app_not_reviewed":
    "Request advanced access to pages_messaging in App Review, and switch the app to live mode. Until then, test with people who have a role in the app.",
  "remedy.messenger.wrong_webhook":
    "Under Messenger → Settings → Webhooks, enter the URL from “Install” and subscribe to “messages”.",
  "remedy.messenger.provider_busy":
    "Requests resume when Meta’s limit allows. If this happens often, lower “Messages per second”, and check which other programs use the Page.",

  // Phone lines
  "connector.sip": "SIP PBX or trunk",
  "connector.simulated_phone": "Simulated phone",
  "about_connector.sip":
    "Step 1 of 2. Create an account for Centralita on your PBX or SIP trunk, as you would for a desk phone, and enter it here.",
  "about_connector.simulated_phone":
    "No real phone rings. Numbers ending in 486 are busy, those ending in 408 do not answer, and those ending in 404 do not exist. All others answer.",
  "sip.server": "Server",
  "sip.server_hint":
    "For example, pbx.example.com, with a port if it is not the usual one. A whole sip: address works too.",
  "sip.transport": "Transport",
  "sip.udp": "UDP",
  "sip.tcp": "TCP",
  "sip.tls": "TLS",
  "sip.user": "User",
  "sip.user_hint": "The account’s name or extension.",
  "sip.password": "Password",
  "sip.password_hint":
    "Enter it again if you change the server. A trunk that authenticates by IP address needs no password.",
  "sip.password_dropped": "The stored password is deleted when the server or its port changes. Type it again.",
  "sip.without_password": "Save without a password",
  "sip.number": "Your number",
  "sip.number_hint": "Shown to the customers that you call, such as +34 900 123 456.",
  "sip.music": "Hold music extension",
  "sip.music_hint": "Optional. Without it, callers hear ringing in the queue and nothing on hold.",
  "sip.prefixes": "Allowed prefixes",
  "sip.prefixes_hint":
    "Only numbers with these prefixes can be dialled, so include your agents’ extensions. For example, +346 allows Spanish mobiles, and 2 allows 201 and 202. A whole country, such as +34, includes its premium numbers. Leave empty to allow only short extensions.",
  "sip.enabled": "Make and take calls",
  "sip.enabled_hint":
    "No port is opened until you turn this on. If the workspace has no “Time to connect”, it is set to 30 s, unless another service also handles calls there.",
  "sip.format": "Dialling format",
  "sip.format_plus": "+34600111222",
  "sip.format_zeros": "0034600111222",
  "sip.format_digits": "34600111222",
  "sip.format_national": "National format of your number’s country",
  "sip.ring": "Ring time, in seconds",
  "sip.ring_hint": "After this time, an outbound call counts as not answered.",
  "sip.domain": "SIP domain",
  "sip.domain_hint": "The part after the @. Leave empty for the server’s name.",
  "sip.auth_user": "Authentication user",
  "sip.auth_user_hint": "This is needed only if it differs from the user.",
  "sip.registers": "Register with the PBX",
  "sip.registers_hint": "A trunk that sends calls to a fixed address and port needs no registration.",
  "sip.port": "Local port",
  "sip.port_hint": "Leave empty to use any free port. A firewall may need a fixed one, such as 5060.",
  "sip.other_peers": "Other PBX addresses",
  "sip.other_peers_hint": "Calls are accepted only from the server and from these addresses, such as 192.0.2.0/24.",
  "sip.authority": "Certificate authority",
  "sip.authority_hint":
    "If the server uses a private certificate authority, paste that authority’s certificate in PEM format.",
  "sip.needs_account":
    "Save, then press “{button}” to connect your PBX. Without a PBX, Centralita only routes calls that another telephony service handles.",
  "sip.is_external": "No PBX",
  "sip.is_simulated": "Simulated",
  "sip.is_disabled": "Disabled",
  "sip.is_connecting": "Connecting…",
  "sip.is_registered": "Registered",
  "sip.is_unregistered": "Not registered",
  "sip.is_reached": "Connected",
  "sip.is_unreached": "Not connected",
  "sip.enable_first": "Tick “Make and take calls” under “Settings”.",
  "sip.second_step": "Step 2 of 2. Make the first call.",
  "sip.step_route":
    "At the PBX, send your number’s calls to this account, and let it dial your agents and outside numbers.",
  "sip.step_phones": "Give each agent an extension or a number. Agents can also enter their own.",
  "sip.step_call": "Call your number. An available agent’s desk and phone ring.",
  "sip.registration": "Registration",
  "sip.extensions_only": "None: no customer can be called, only short extensions.",
  "sip.connect_is": "An agent who answers at the desk has {time} to pick up the phone.",
  "sip.connect_is_none":
    "Not set. A call that is accepted at the desk stays with the agent even if the phone is never picked up. It is not set automatically while a voice touchpoint has no PBX, because another telephony service may not report that a call has connected.",
  "sip.change_connect": "Change it",
  "sip.agent_phone": "Phone",
  "sip.agent_phone_hint": "The extension or number that rings for this agent’s calls, such as 201 or +34 600 111 222.",
  "sip.phone_forbidden":
    "No line may dial {phone}, so it will not ring. Add it to the allowed prefixes of a voice touchpoint.",
  "sip.call_rate": "Calls per second",
  "sip.call_rate_hint":
    "This includes calls to agents’ phones and to the hold music. The default is 7. A new Twilio trunk allows 1.",
  "sip.concurrent_calls": "Concurrent calls",
  "sip.concurrent_calls_hint":
    "Further callers hear a busy tone. A call takes two of a trunk’s channels, and briefly three with music or in a transfer. The default is 1,000.",
  "sip.test_call": "Test call",
  "sip.test_call_text":
    "The line rings this phone for up to 25 s, and hangs up when you answer. Your carrier may bill the call.",
  "sip.test_number": "Number or extension",
  "sip.test_dial": "Call now",
  "sip.test_calling": "Calling… Pick up the phone.",
  "check.sip.address": "The server has an address that may be contacted",
  "check.sip.responds": "The PBX responds",
  "check.sip.account": "The PBX accepts the user and the password",
  "unverified.sip.account": "Without registration, only a real call verifies the password. Press “Test call”.",
  "check.sip.last_calls": "The last real calls were put through (after a fix, make a test call)",
  "check.sip.outgoing": "The PBX puts our calls through",
  "unverified.sip.outgoing": "This test makes no call. Press “Test call”, and enter your mobile number.",
  "check.sip.answered": "The phone was picked up",
  "unverified.sip.answered": "It was busy, switched off or not answered in time. Call again.",
  "check.sip.incoming": "Calls to your number arrive here",
  "unverified.sip.incoming": "Call your number. The call then appears in the log under “Health”.",
  "check.sip.sound": "Both sides hear each other",
  "unverified.sip.sound":
    "Audio does not pass through Centralita, so only a real call verifies it. Call your number, and talk to an agent.",
  "cause.sip.credentials": "The PBX rejected the user or the password",
  "remedy.sip.credentials":
    "Enter the password again under “Settings”, and check the user, the authentication user and the SIP domain.",
  "cause.sip.not_allowed": "The trunk does not allow calls from our address",
  "remedy.sip.not_allowed":
    "Add the public address of every instance to the trunk’s access list. In Kubernetes, those are the addresses of the nodes or of their NAT gateway.",
  "cause.sip.unverified_sender": "The carrier does not accept our number as the caller ID",
  "remedy.sip.unverified_sender": "Under “Settings”, enter a number that you have bought or verified at this carrier.",
  "cause.sip.blocked_country": "The carrier does not allow calls to this country",
  "remedy.sip.blocked_country": "Enable the country in the carrier’s geographic permissions.",
  "remedy.sip.call_limit":
    "Set the calls per second and the concurrent calls under “Settings” to your carrier’s limits, or ask it for higher ones.",
  "remedy.sip.encryption":
    "Check the transport, the port and the server’s certificate. The trunk must allow unencrypted audio, because SRTP is not supported.",
  "request_kind.register": "Registration",
  "request_kind.ring": "Agent’s phone",
  calls_settings: "Calls",
  connect_time: "Time to connect",
  connect_time_hint:
    "The time that an agent has to pick up the phone after answering at the desk, up to 5 min. The call then goes to the next agent. Leave empty if another telephony service does not report that a call has connected.",
  callbacks_settings: "Callbacks",
  has_callbacks: "Call customers back",
  has_callbacks_hint: "A flow can then book a callback, which keeps the caller’s place in the queue.",
  callback_attempts: "Attempts",
  callback_retry: "Time between attempts",
  callback_dial: "Timeout for each attempt",
  callback_dial_hint: "The agent and then the customer must answer within it. Up to 5 min.",
  callback_expiry: "Give up after",

  // Rate limits
  "rate_limit.actions": "Actions per minute",
  "rate_limit.mails": "E-mails per minute",
  "rate_limit.mails_hint":
    "Further e-mails wait. The default is 24 at Microsoft 365, 20 at Gmail, 120 at Google’s relay, 50 at Amazon SES, and 1,200 elsewhere.",
  "rate_limit.connections": "Concurrent connections",
  "rate_limit.connections_hint":
    "This is the total for all instances. Leave empty for a default that suits the provider.",
  "rate_limit.zendesk":
    "The default is 50. Zendesk allows 100 ticket updates per minute, including those of its own agents.",
  "rate_limit.salesforce": "The default is 20. Your other programs share Salesforce’s daily API limit.",
  "rate_limit.slack": "The default is 50. Slack allows one message per second in each channel.",
  "rate_limit.http": "The default is 6,000. Further actions wait.",
};
