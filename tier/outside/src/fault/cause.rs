//! The causes of failures, each with its scope, its retry and its remedy.

/// The work that a failure affects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// This message, call or action alone.
    Message,
    /// All messages to this customer. Other conversations go on.
    Thread,
    /// The whole touchpoint or connection. Its work is queued, and its health shows the failure.
    Account,
}

/// When another attempt can succeed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Retry {
    /// After a pause.
    Automatic,
    /// After an administrator has fixed the cause. The work waits, and administrators are alerted at once.
    AfterFix,
    /// Never: the message fails.
    Never,
}

macro_rules! causes {
    ($($(#[$about:meta])* $name:ident = $word:literal, $scope:ident, $retry:ident, $remedy:literal;)*) => {
        words! {
            /// The cause of a failed attempt. Pages have its texts as `cause.WORD` and `remedy.WORD`.
            #[derive(ts_rs::TS)]
            pub enum Cause { $($(#[$about])* $name = $word),* }
        }

        impl Cause {
            /// The work that it affects.
            #[must_use]
            pub fn scope(self) -> Scope {
                match self { $(Self::$name => Scope::$scope),* }
            }

            /// When another attempt can succeed.
            #[must_use]
            pub fn retry(self) -> Retry {
                match self { $(Self::$name => Retry::$retry),* }
            }

            /// The remedy in English.
            #[must_use]
            pub fn remedy(self) -> &'static str {
                match self { $(Self::$name => $remedy),* }
            }
        }

        $(const _: () = assert!(
            !matches!((Scope::$scope, Retry::$retry), (Scope::Account, Retry::Never)),
            "a problem of the account must not fail a message"
        );)*
    };
}

causes! {
    // All work of the touchpoint or connection is affected.

    Cluster = "cluster", Account, Automatic,
        "check the routing cluster with `centralita doctor`";
    /// The cluster rejects a conversation, as when its queue is full.
    NotRouted = "not_routed", Account, Automatic,
        "reduce the backlog in the touchpoint's queues, or choose other queues";
    Store = "store", Account, Automatic,
        "check the message store, and the tier's log";
    /// An app cannot be reached.
    Unreachable = "unreachable", Account, Automatic,
        "check that the app is running, and check its URL and certificate";
    /// An app responds with 5xx.
    AppFailed = "app_failed", Account, Automatic,
        "look for the error in the app's log";
    /// An app responds with 429.
    Throttled = "throttled", Account, Automatic,
        "raise the app's limit for webhooks";
    /// An app responds with another 4xx.
    Refused = "refused", Account, Automatic,
        "check the webhook URL and the signing secret";
    /// An app responds with 410.
    Gone = "gone", Account, AfterFix,
        "correct the webhook URL, or remove it";
    /// An app responds with 3xx.
    Redirected = "redirected", Account, AfterFix,
        "enter the URL that it redirects to";
    PrivateAddress = "private_address", Account, AfterFix,
        "enter a public address, or list this one in --webhook-networks";
    BadAddress = "bad_address", Account, AfterFix,
        "correct the URL, which must start with https://";
    ProviderDown = "provider_down", Account, Automatic,
        "check the provider's URL and its status page";
    ProviderBusy = "provider_busy", Account, Automatic,
        "lower the rate in the settings, or ask the provider for a higher one";
    Credentials = "credentials", Account, AfterFix,
        "enter valid credentials, or sign in again";
    /// TLS cannot be set up.
    Encryption = "encryption", Account, AfterFix,
        "check the server's name, port, type of TLS and certificate";
    /// A provider's webhook has a wrong signature.
    Signature = "signature", Account, Automatic,
        "give the touchpoint the secret that the provider signs with";
    /// A provider's webhook has an unknown form.
    Unreadable = "unreadable", Account, Automatic,
        "check the format and version that the provider is set to";
    /// A request was sent, but no response arrived.
    NoAnswer = "no_answer", Account, Automatic,
        "check in the provider's log whether the request arrived";
    /// US carriers take no messages from the number until it is verified or registered.
    Unregistered = "unregistered", Account, AfterFix,
        "1. In the provider's console, submit the toll-free verification; for a local US number, register the \
         brand and an A2P 10DLC campaign, and add the number to it. 2. Wait for the approval, which takes days. \
         3. Press “Mark as resolved” under the touchpoint's Health, and have the failed messages sent again";
    /// The provider has blocked or limited the account.
    Restricted = "restricted", Account, AfterFix,
        "read the reason in the provider's console and fix it, then press “Mark as resolved” under the touchpoint's \
         Health";
    /// Expected webhooks are not arriving.
    Silent = "silent", Account, AfterFix,
        "check at the provider that the webhook URL is set, subscribed and reachable";
    /// The user or token lacks a permission.
    NotAllowed = "not_allowed", Account, AfterFix,
        "give the user or token the permission named in the provider's response";
    /// The response did not come from the connection's service.
    OtherService = "other_service", Account, AfterFix,
        "check the connection's URL";
    /// Salesforce gives tokens only at the company's own domain.
    NotMyDomain = "not_my_domain", Account, AfterFix,
        "enter the company's My Domain, such as acme.my.salesforce.com";
    /// Salesforce's app has no client credentials flow, or no user to run as.
    NoRunAsUser = "no_run_as_user", Account, AfterFix,
        "enable the app's client credentials flow, and choose a user to run as";
    /// Salesforce's cases lack the field for a conversation's id.
    NoExternalId = "no_external_id", Account, AfterFix,
        "add a text field to Case with External ID and Unique, and let the app's user edit it";
    /// The account's requests or messages for the day are used up.
    QuotaUsed = "quota_used", Account, Automatic,
        "wait until the limit resets, or ask the provider for a higher one";
    /// The PBX does not respond.
    PbxDown = "exchange_down", Account, Automatic,
        "check the PBX's address, port and transport, and any firewall in between";
    /// The PBX rejects the account for a reason other than its password.
    PbxRefuses = "exchange_refuses", Account, AfterFix,
        "check the user and the SIP domain, and that the PBX allows our address";
    /// A line's first trunk cannot be used, and its second carries the calls.
    FirstTrunkDown = "first_trunk_down", Account, Automatic,
        "calls use the second trunk meanwhile: run the touchpoint's test, and ask the first carrier";
    /// A line's second trunk cannot be used.
    SecondTrunkDown = "second_trunk_down", Account, Automatic,
        "calls work, but cannot fail over: run the touchpoint's test, and ask the second carrier";
    /// Our port for SIP cannot be opened.
    PortTaken = "port_taken", Account, Automatic,
        "give the touchpoint another port, or none, and check --sip-listen";
    /// The app has not passed the provider's review.
    AppNotReviewed = "app_not_reviewed", Account, AfterFix,
        "submit the app for App Review, and switch it to live mode";
    /// The app is not subscribed to this account's webhooks.
    NotSubscribed = "not_subscribed", Account, AfterFix,
        "run the touchpoint's test, and press Subscribe";
    /// The provider sends incoming messages to another URL.
    WrongWebhook = "wrong_webhook", Account, AfterFix,
        "at the provider, enter the touchpoint's webhook URL";
    /// The provider does not know this account or id.
    UnknownAccount = "unknown_account", Account, AfterFix,
        "compare the address and the IDs in the settings with those in the provider's console";
    /// The account may not send from our number or address.
    UnverifiedSender = "unverified_sender", Account, AfterFix,
        "check the number or address in the settings, and verify or register it at the provider";
    /// The provider asks for payment.
    PaymentRequired = "payment_required", Account, AfterFix,
        "check the account's plan, balance and payment method at the provider";
    /// IMAP, SMTP or this way to sign in is turned off for the mailbox.
    ProtocolDisabled = "protocol_disabled", Account, AfterFix,
        "ask the mail administrator to enable IMAP and authenticated SMTP, or sign in with OAuth or an app \
         password";
    /// The user name opens the inbox of another address than the touchpoint's.
    OtherInbox = "other_inbox", Account, AfterFix,
        "clear the user name, or list it under the aliases if it is an address of this mailbox";
    /// Our mailbox is full.
    MailboxFull = "mailbox_full", Account, AfterFix,
        "delete or archive old e-mail, or give the mailbox more storage";
    /// The PBX or carrier takes no more calls at the moment.
    CallLimit = "call_limit", Account, Automatic,
        "lower the calls per second in the settings, or ask the carrier for a higher limit";
    /// No media server can carry the audio of a call.
    NoMediaServer = "no_media_server", Account, Automatic,
        "ask your operator to start a media server, or to add one";
    /// Several calls in a row have had no audio from their customers.
    LineWithoutAudio = "line_without_audio", Account, AfterFix,
        "open the media servers' ports to the carrier, and list its network in media_latch_networks if its audio \
         comes from another address";
    /// The two sides of a call have no codec in common.
    NoCommonCodec = "no_common_codec", Account, Automatic,
        "enable the trunk's codec on the phones, or let the PBX transcode";

    // One conversation is affected.

    NoRecipient = "no_recipient", Thread, Never,
        "check the recipients, or reach the customer in another way";
    OptedOut = "opted_out", Thread, Never,
        "wait until the customer allows messages again";
    WindowClosed = "window_closed", Thread, Never,
        "wait until the customer writes again";
    /// The touchpoint does not send to the customer's country.
    BlockedCountry = "blocked_country", Thread, Never,
        "reach the customer on another channel";
    /// One of the two numbers is in a country without MMS.
    NoMms = "no_mms", Thread, Never,
        "send a link to the file, or use another channel";
    /// Several cases have one conversation's id.
    SeveralCases = "several_cases", Thread, Never,
        "clear the External ID field of all cases but one, and make it Unique";
    /// Another user is changing the ticket or case.
    RecordBusy = "record_busy", Thread, Automatic,
        "wait: the action is retried automatically";
    /// Another app controls this conversation.
    ThreadTaken = "thread_taken", Thread, Never,
        "pass the conversation back in the Page's inbox, or make this app the Page's default for conversation \
         routing";
    /// This customer has been sent too many messages in a short time.
    RecipientBusy = "recipient_busy", Thread, Automatic,
        "wait: the message is retried automatically";
    /// The server cannot take this message yet.
    RecipientDeferred = "recipient_deferred", Thread, Automatic,
        "wait: the message is retried automatically";
    /// A trial account can reach only verified recipients.
    UnverifiedRecipient = "unverified_recipient", Thread, Never,
        "verify the recipient at the provider, or upgrade the account for production use";

    // One message, call or action fails.

    /// The provider rejects this message.
    Rejected = "rejected", Message, Never,
        "change the message, and send it again";
    TooLarge = "too_large", Message, Never,
        "send smaller files";
    /// The provider no longer has a file.
    FileGone = "file_gone", Message, Never,
        "ask the customer to send the file again";
    /// A message from a blocked sender was set aside.
    Blocked = "blocked", Message, Never,
        "open or release the message under History, Set aside";
    /// An automatic message without a thread, or one of our own, was set aside.
    Ignored = "ignored", Message, Never,
        "open or release the message under History, Set aside";
    /// A carrier has taken the message for spam.
    Filtered = "filtered", Message, Never,
        "change the text: carriers filter shortened links and texts that look like spam";
    /// A record has no such field, or the connection's user may not use it.
    UnknownField = "unknown_field", Message, Never,
        "correct the field's name, or let the connection's user see and edit it";
    /// Slack's channel is unknown, archived, or closed to the bot.
    NoChannel = "no_channel", Message, Never,
        "check the channel's name, and invite the app to it";
    /// A service rejects an action's request.
    Declined = "declined", Message, Never,
        "read the response, correct the action, and retry";
    /// An action makes no request, as when its text is empty.
    Unsendable = "unsendable", Message, Never,
        "correct the action, or give its variables a default value";
    /// An agent has no phone, or one that the touchpoint may not dial.
    NoPhone = "no_phone", Message, Never,
        "give the agent a phone, and allow its prefix";
    /// It may have been sent before the store was restored, so only staff can send it again.
    Restored = "restored", Message, Never,
        "check whether it arrived before the restore, and dismiss it if it did";
    /// The provider rejects this template.
    TemplateRefused = "template_refused", Message, Never,
        "check the template's status, language and variables at the provider";
    /// The provider does not have the file yet.
    FileNotReady = "file_not_ready", Message, Automatic,
        "wait: the download is retried automatically";
    /// The e-mail was sent, but no copy was saved in the Sent folder.
    NoSentCopy = "no_sent_copy", Message, Never,
        "check the Sent folder and the mailbox's free space";
    /// The ticket was saved, but its new status was rejected.
    StatusRefused = "status_refused", Message, Never,
        "give the action an assignee, and the fields that this status requires";
    /// An action names an agent, group, brand or form that the service does not have, or has twice.
    UnknownName = "unknown_name", Message, Never,
        "choose the name again in the action, or add it in Zendesk, and retry";
    /// The PBX or carrier rejected this call.
    CallRefused = "call_refused", Message, Never,
        "look up the status and the Call-ID in the log of the PBX or carrier";
    /// A media server cannot use the codecs, the encryption or the address of a call's audio.
    UnusableAudio = "unusable_audio", Message, Never,
        "make the trunk's codecs and encryption match the settings, and check the address that it names for audio";
    /// The audio of one of a call's phones does not arrive.
    MissingAudio = "missing_audio", Message, Never,
        "check the firewall and NAT between that phone or trunk and the media servers";
    /// A request from an unknown address was dropped.
    UnknownPeer = "unknown_peer", Message, Never,
        "if the address belongs to your PBX or carrier, add it to “Other PBX addresses” in the settings";
}

impl Cause {
    /// Whether health stays red until an administrator confirms the fix. Providers accept such an account's messages
    /// and drop them later, so a successful request does not show that it is fixed.
    #[must_use]
    pub fn needs_confirmation(self) -> bool {
        matches!(self, Self::Unregistered | Self::Restricted)
    }

    /// Whether it turns health red at once, rather than after five minutes of failures.
    #[must_use]
    pub fn alerts_at_once(self) -> bool {
        self.retry() == Retry::AfterFix || self == Self::QuotaUsed
    }

    /// Whether its details are always our own words, and never quote an outside party.
    pub(super) fn has_internal_detail(self) -> bool {
        let is_internal = matches!(self, Self::Cluster | Self::NotRouted | Self::Store);
        let is_of_connection = matches!(self, Self::Unreachable | Self::PrivateAddress | Self::Encryption);
        let is_of_app =
            matches!(self, Self::AppFailed | Self::Throttled | Self::Refused | Self::Gone | Self::Redirected);
        is_internal || is_of_connection || is_of_app
    }
}
