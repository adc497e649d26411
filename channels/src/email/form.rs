//! The form of a mailbox, and the values of known providers.

use crate::form::{Choice, Control, Field};

const PROVIDERS: &[Choice] = &[
    Choice::new("other", "mail.other"),
    Choice {
        value: "google",
        label: "mail.google",
        fills: &[
            ("imap_host", "imap.gmail.com"),
            ("imap_port", "993"),
            ("imap_security", "tls"),
            ("smtp_host", "smtp.gmail.com"),
            ("smtp_port", "465"),
            ("smtp_security", "tls"),
            ("sign_in", "oauth"),
            ("authorize_url", "https://accounts.google.com/o/oauth2/v2/auth"),
            ("token_url", "https://oauth2.googleapis.com/token"),
            ("scope", "https://mail.google.com/"),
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
            ("smtp_host", "smtp.office365.com"),
            ("smtp_port", "587"),
            ("smtp_security", "starttls"),
            ("sign_in", "oauth"),
            ("authorize_url", "https://login.microsoftonline.com/organizations/oauth2/v2.0/authorize"),
            ("token_url", "https://login.microsoftonline.com/organizations/oauth2/v2.0/token"),
            (
                "scope",
                "offline_access https://outlook.office.com/IMAP.AccessAsUser.All https://outlook.office.com/SMTP.Send",
            ),
            ("trust", "header"),
            ("checker", ""),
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

pub(super) const FORM: &[Field] = &[
    Field::new("provider", "mail.provider", Control::Select { options: PROVIDERS }),
    Field::new("address", "mail.address", Control::Text).required(),
    Field::new("name", "mail.name", Control::Text).hint("mail.name_hint"),
    Field::new("user", "mail.user", Control::Text).hint("mail.user_hint"),
    Field::new("imap_host", "mail.imap_host", Control::Server).required(),
    Field::new("smtp_host", "mail.smtp_host", Control::Server).required(),
    Field::new("imap_port", "mail.imap_port", Control::Number { min: 1, preset: Some(993) }),
    Field::new("smtp_port", "mail.smtp_port", Control::Number { min: 1, preset: Some(465) }),
    Field::new("imap_security", "mail.imap_security", SECURITY),
    Field::new("smtp_security", "mail.smtp_security", SECURITY),
    Field::new("sign_in", "mail.sign_in", SIGN_IN),
    Field::new("password", "mail.password", Control::Secret).when("sign_in", &["password"]).required(),
    for_oauth("client_id", "mail.client_id", Control::Text).hint("mail.client_id_hint").required(),
    for_oauth("client_secret", "mail.client_secret", Control::Secret).required(),
    for_oauth("authorize_url", "mail.authorize_url", Control::Text),
    for_oauth("token_url", "mail.token_url", Control::Server).required(),
    for_oauth("scope", "mail.scope", Control::Text),
    for_oauth("refresh_token", "mail.refresh_token", Control::Secret).hint("mail.refresh_token_hint"),
    Field::new("authority", "mail.authority", Control::Textarea)
        .hint("mail.authority_hint")
        .when("provider", &["other"]),
    Field::new("trust", "mail.trust", TRUST).hint("mail.trust_hint"),
    Field::new("checker", "mail.checker", Control::Text).hint("mail.checker_hint").when("trust", &["header"]),
    Field::new("signature", "mail.signature", Control::Rich),
    Field::new("auto_reply", "mail.auto_reply", Control::Rich).hint("mail.auto_reply_hint"),
    Field::new("blocked", "mail.blocked", Control::Lines).hint("mail.blocked_hint"),
];
