//! The forms of a mailbox and of an account that only sends, and the values of known providers.

use outside::form::{Choice, Control, Field};
use outside::rate_limits;

/// A field's name and value.
type Fill = (&'static str, &'static str);

const GOOGLE_SMTP: Fill = ("smtp_host", "smtp.gmail.com");
const GOOGLE_PAGE: Fill = ("authorize_url", "https://accounts.google.com/o/oauth2/v2/auth");
const GOOGLE_TOKENS: Fill = ("token_url", "https://oauth2.googleapis.com/token");
const GOOGLE_SCOPE: Fill = ("scope", "https://mail.google.com/");
const MICROSOFT_SMTP: Fill = ("smtp_host", "smtp.office365.com");
const MICROSOFT_PAGE: Fill =
    ("authorize_url", "https://login.microsoftonline.com/organizations/oauth2/v2.0/authorize");
const MICROSOFT_TOKENS: Fill =
    ("token_url", "https://login.microsoftonline.com/organizations/oauth2/v2.0/token");

const PROVIDERS: &[Choice] = &[
    Choice::new("other", "mail.other"),
    Choice {
        value: "google",
        label: "mail.google",
        fills: &[
            ("imap_host", "imap.gmail.com"),
            ("imap_port", "993"),
            ("imap_security", "tls"),
            GOOGLE_SMTP,
            ("smtp_port", "465"),
            ("smtp_security", "tls"),
            ("sign_in", "oauth"),
            GOOGLE_PAGE,
            GOOGLE_TOKENS,
            GOOGLE_SCOPE,
            ("trust", "header"),
            ("checker", "mx.google.com"),
        ],
    },
    Choice {
        value: "microsoft",
        label: "mail.microsoft",
        fills: &[
            ("imap_host", "outlook.office365.com"),
            ("imap_port", "993"),
            ("imap_security", "tls"),
            MICROSOFT_SMTP,
            ("smtp_port", "587"),
            ("smtp_security", "starttls"),
            ("sign_in", "oauth"),
            MICROSOFT_PAGE,
            MICROSOFT_TOKENS,
            (
                "scope",
                "offline_access https://outlook.office.com/IMAP.AccessAsUser.All https://outlook.office.com/SMTP.Send",
            ),
            ("trust", "header"),
            ("checker", ""),
        ],
    },
];

const SENDING_PROVIDERS: &[Choice] = &[
    Choice::new("other", "mail.other"),
    Choice {
        value: "google",
        label: "mail.google",
        fills: &[
            GOOGLE_SMTP,
            ("smtp_port", "465"),
            ("smtp_security", "tls"),
            ("sign_in", "oauth"),
            GOOGLE_PAGE,
            GOOGLE_TOKENS,
            GOOGLE_SCOPE,
        ],
    },
    Choice {
        value: "microsoft",
        label: "mail.microsoft",
        fills: &[
            MICROSOFT_SMTP,
            ("smtp_port", "587"),
            ("smtp_security", "starttls"),
            ("sign_in", "oauth"),
            MICROSOFT_PAGE,
            MICROSOFT_TOKENS,
            ("scope", "offline_access https://outlook.office.com/SMTP.Send"),
        ],
    },
];

const SECURITY: Control = Control::Select {
    options: &[
        Choice::new("tls", "mail.tls"),
        Choice::new("starttls", "mail.starttls"),
        Choice::new("plain", "mail.plain"),
    ],
};
const SIGN_IN: Control = Control::Select {
    options: &[Choice::new("password", "mail.by_password"), Choice::new("oauth", "mail.by_oauth")],
};
const SMTP_SIGN_IN: Control = Control::Select {
    options: &[
        Choice::new("same", "mail.smtp_same"),
        Choice::new("other_user", "mail.smtp_other_user"),
        Choice::new("password", "mail.smtp_own_password"),
        Choice::new("none", "mail.smtp_no_sign_in"),
    ],
};
const SENT_COPY: Control = Control::Select {
    options: &[
        Choice::new("where_missing", "mail.copy_where_missing"),
        Choice::new("never", "mail.copy_never"),
    ],
};
const TRUST: Control = Control::Select {
    options: &[
        Choice::new("none", "mail.trust_none"),
        Choice::new("header", "mail.trust_header"),
        Choice::new("all", "mail.trust_all"),
    ],
};

const fn for_oauth(name: &'static str, label: &'static str, control: Control) -> Field {
    Field::new(name, label, control).when("sign_in", &["oauth"])
}

const NAME: Field = Field::new("name", "mail.name", Control::Text).hint("mail.name_hint");
const USER: Field = Field::new("user", "mail.user", Control::Text).hint("mail.user_hint");
const SMTP_HOST: Field = Field::new("smtp_host", "mail.smtp_host", Control::Server).required();
const SMTP_PORT: Field =
    Field::new("smtp_port", "mail.smtp_port", Control::Number { min: 1, preset: Some(465) });
const SMTP_SECURITY: Field = Field::new("smtp_security", "mail.smtp_security", SECURITY);
const WAY_TO_SIGN_IN: Field = Field::new("sign_in", "mail.sign_in", SIGN_IN);
const PASSWORD: Field =
    Field::new("password", "mail.password", Control::Secret).when("sign_in", &["password"]).required();
const CLIENT_ID: Field =
    for_oauth("client_id", "mail.client_id", Control::Text).hint("mail.client_id_hint").required();
const CLIENT_SECRET: Field = for_oauth("client_secret", "mail.client_secret", Control::Secret).required();
const AUTHORIZE_URL: Field = for_oauth("authorize_url", "mail.authorize_url", Control::Text);
const TOKEN_URL: Field = for_oauth("token_url", "mail.token_url", Control::Server).required();
const SCOPE: Field = for_oauth("scope", "mail.scope", Control::Text);
const REFRESH_TOKEN: Field =
    for_oauth("refresh_token", "mail.refresh_token", Control::Secret).hint("mail.refresh_token_hint");
const AUTHORITY: Field = Field::new("authority", "mail.authority", Control::Textarea)
    .hint("mail.authority_hint")
    .when("provider", &["other"]);

pub(super) const FORM: &[Field] = &[
    Field::new("provider", "mail.provider", Control::Select { options: PROVIDERS }),
    Field::new("address", "mail.address", Control::Text).required(),
    NAME,
    USER.hint("mail.inbox_user_hint"),
    Field::new("imap_host", "mail.imap_host", Control::Server).required(),
    SMTP_HOST,
    Field::new("imap_port", "mail.imap_port", Control::Number { min: 1, preset: Some(993) }),
    SMTP_PORT,
    Field::new("imap_security", "mail.imap_security", SECURITY),
    SMTP_SECURITY,
    WAY_TO_SIGN_IN,
    PASSWORD,
    CLIENT_ID,
    CLIENT_SECRET,
    AUTHORIZE_URL,
    TOKEN_URL,
    SCOPE,
    REFRESH_TOKEN,
    Field::new("smtp_sign_in", "mail.smtp_sign_in", SMTP_SIGN_IN),
    Field::new("smtp_user", "mail.smtp_user", Control::Text)
        .hint("mail.smtp_user_hint")
        .when("smtp_sign_in", &["other_user", "password"])
        .required(),
    Field::new("smtp_password", "mail.smtp_password", Control::Secret)
        .when("smtp_sign_in", &["password"])
        .required(),
    Field::new("sent_copy", "mail.sent_copy", SENT_COPY),
    AUTHORITY,
    Field::new("aliases", "mail.aliases", Control::Lines).hint("mail.aliases_hint"),
    Field::new("trust", "mail.trust", TRUST).hint("mail.trust_hint"),
    Field::new("checker", "mail.checker", Control::Text).hint("mail.checker_hint").when("trust", &["header"]),
    Field::new("signature", "mail.signature", Control::Rich),
    Field::new("auto_reply", "mail.auto_reply", Control::Rich).hint("mail.auto_reply_hint"),
    Field::new("blocked", "mail.blocked", Control::Lines).hint("mail.blocked_hint"),
    rate_limits::MAILS_FIELD,
    rate_limits::CONNECTIONS_FIELD,
];

/// The form of an account that only sends.
pub const SENDER_FORM: &[Field] = &[
    Field::new("provider", "mail.provider", Control::Select { options: SENDING_PROVIDERS }),
    Field::new("from", "mail.address", Control::Text).required(),
    NAME,
    USER,
    SMTP_HOST,
    SMTP_PORT,
    SMTP_SECURITY,
    WAY_TO_SIGN_IN,
    PASSWORD,
    CLIENT_ID,
    CLIENT_SECRET,
    AUTHORIZE_URL,
    TOKEN_URL,
    SCOPE,
    REFRESH_TOKEN,
    AUTHORITY,
];
