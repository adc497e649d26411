//! The settings of a mailbox.

use super::form::{FORM, SENDER_FORM};
use super::server::{Security, Server};
use crate::SenderIdentity;
use outside::form::{self, Credentials, Values};
use outside::oauth;
use serde::{Deserialize, Serialize};
use store::validation::{self as limits, VALUE_MAX};
use store::{Error, Result};

const BLOCKED_MAX: usize = 1_000;
const ALIASES_MAX: usize = 50;
/// These save each e-mail in the Sent folder of the user who has signed in.
const SERVERS_THAT_COPY: [&str; 5] = [
    "smtp.gmail.com",
    "smtp.googlemail.com",
    "smtp.office365.com",
    "outlook.office365.com",
    "smtp-mail.outlook.com",
];

words! {
    /// The company that runs the mailbox.
    pub enum Host { Other = "other", Google = "google", Microsoft = "microsoft" }
}

words! {
    /// The sign-in method.
    pub enum SignIn { Password = "password", OAuth = "oauth" }
}

words! {
    /// The sign-in method for sending.
    pub enum SmtpSignIn {
        /// As for reading.
        Same = "same",
        /// With the same password or token, under the name of the person who has access to a shared mailbox.
        OtherUser = "other_user",
        /// With a relay's own user name and password.
        Password = "password",
        /// Not at all: the relay knows our IP address.
        Anonymous = "none",
    }
}

words! {
    /// When sent e-mails are copied to the Sent folder.
    pub enum SentCopy { WhereMissing = "where_missing", Never = "never" }
}

words! {
    /// When `From` counts as verified.
    pub enum Trust {
        Never = "none",
        /// When the receiving server's `Authentication-Results` verifies it.
        Header = "header",
        Always = "all",
    }
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    provider: Host,
    /// An account that only sends calls it `from`.
    #[serde(alias = "from")]
    pub(super) address: String,
    /// Other addresses that are delivered to this mailbox, and that it may send from.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) aliases: Vec<String>,
    pub(super) name: String,
    user: String,
    imap_host: String,
    imap_port: Option<u16>,
    imap_security: Security,
    smtp_host: String,
    smtp_port: Option<u16>,
    smtp_security: Security,
    pub(super) smtp_sign_in: SmtpSignIn,
    smtp_user: String,
    sent_copy: SentCopy,
    /// Additional certificate authorities, as PEM.
    authority: String,
    sign_in: SignIn,
    client_id: String,
    authorize_url: String,
    token_url: String,
    scope: String,
    pub(super) trust: Trust,
    /// The receiving server's name in `Authentication-Results`.
    pub(super) checker: String,
    signature: String,
    pub(super) auto_reply: String,
    /// Addresses, and domains with their `@`.
    blocked: Vec<String>,
}

impl Settings {
    pub(super) fn user(&self) -> &str {
        if self.user.is_empty() { &self.address } else { &self.user }
    }

    pub(super) fn sending_user(&self) -> &str {
        if self.smtp_user.is_empty() { self.user() } else { &self.smtp_user }
    }

    /// The person who signs in at the provider's page. A shared mailbox cannot sign in itself.
    fn oauth_user(&self) -> &str {
        if self.smtp_sign_in == SmtpSignIn::OtherUser { self.sending_user() } else { self.user() }
    }

    pub(super) fn uses_google_oauth(&self) -> bool {
        self.provider == Host::Google && self.sign_in == SignIn::OAuth
    }

    /// Whether a copy is wanted, and the server is not known to make one.
    pub(super) fn needs_sent_copy(&self) -> bool {
        let server_copies = SERVERS_THAT_COPY.contains(&self.smtp_host.as_str())
            && self.sending_user().eq_ignore_ascii_case(self.user());
        self.sent_copy == SentCopy::WhereMissing && !server_copies
    }

    /// Whether an address is the mailbox's own, or one of its aliases.
    pub(super) fn is_own(&self, address: &str) -> bool {
        self.aliases.iter().chain([&self.address]).any(|own| own.eq_ignore_ascii_case(address))
    }

    /// The `From` of a reply: the wanted address while that is still an alias, or else the mailbox's own.
    pub(super) fn sending_address(&self, wanted: &str) -> String {
        self.aliases.iter().find(|alias| *alias == wanted).unwrap_or(&self.address).clone()
    }

    pub(super) fn imap(&self) -> Server {
        let usual = if self.imap_security == Security::Tls { 993 } else { 143 };
        self.server("IMAP", &self.imap_host, self.imap_port.unwrap_or(usual), self.imap_security)
    }

    pub(super) fn smtp(&self) -> Server {
        let usual = if self.smtp_security == Security::Tls { 465 } else { 587 };
        self.server("SMTP", &self.smtp_host, self.smtp_port.unwrap_or(usual), self.smtp_security)
    }

    fn server(&self, protocol: &'static str, host: &str, port: u16, security: Security) -> Server {
        Server { protocol, host: host.to_owned(), port, security, authority: self.authority.clone() }
    }

    /// The OAuth client, unless the mailbox signs in by password.
    pub(super) fn oauth(&self, credentials: &Credentials) -> Option<oauth::Client> {
        let credential = |name| credentials.get(name).cloned().unwrap_or_default();
        (self.sign_in == SignIn::OAuth).then(|| oauth::Client {
            authorize_url: self.authorize_url.clone(),
            token_url: self.token_url.clone(),
            id: self.client_id.clone(),
            secret: credential("client_secret"),
            scope: self.scope.clone(),
            user: self.oauth_user().to_owned(),
            refresh_token: credential(oauth::REFRESH_TOKEN),
        })
    }

    /// The OAuth client, if it has a page at which an administrator signs in.
    pub(super) fn sign_in_page(&self, credentials: &Credentials) -> Option<oauth::Client> {
        self.oauth(credentials).filter(|client| !client.authorize_url.is_empty())
    }

    /// A domain's block covers its subdomains.
    pub(super) fn blocks(&self, address: &str) -> bool {
        let address = address.to_lowercase();
        self.blocked.iter().any(|entry| match entry.strip_prefix('@') {
            Some(domain) => address.ends_with(entry) || address.ends_with(&format!(".{domain}")),
            None => address == *entry,
        })
    }

    /// Validates the settings that do not concern a server, such as the signature.
    pub(super) fn checked_message_settings(mut self) -> Result<Self> {
        self.address = address(&self.address)?;
        self.aliases = entries(&self.aliases).map(address).collect::<Result<_>>()?;
        limits::count("addresses", self.aliases.len(), ALIASES_MAX)?;
        self.name = limits::name("name", &self.name)?;
        self.checker = limits::name("name", &self.checker)?.to_lowercase();
        self.signature = crate::html::rich_text("signature", &self.signature)?;
        self.auto_reply = crate::html::rich_text("automatic reply", &self.auto_reply)?;
        self.blocked = entries(&self.blocked).map(blocked).collect::<Result<_>>()?;
        limits::count("blocked senders", self.blocked.len(), BLOCKED_MAX)?;
        Ok(self)
    }
}

/// The entries of a list. A line may hold several.
fn entries(lines: &[String]) -> impl Iterator<Item = &str> {
    lines.iter().flat_map(|line| line.split([',', ';'])).filter(|one| !one.trim().is_empty())
}

pub(super) fn sender_identity(values: &Values) -> SenderIdentity {
    let Settings { address, aliases, signature, .. } = form::read(values).unwrap_or_default();
    SenderIdentity { address, aliases, signature }
}

pub(super) fn check(values: &Values) -> Result<Values> {
    let mut settings = form::read::<Settings>(&form::filled(FORM, values))?.checked_message_settings()?;
    settings.imap_host = host(&settings.imap_host)?;
    settings.smtp_user = match settings.smtp_sign_in {
        SmtpSignIn::OtherUser | SmtpSignIn::Password => limits::required("user", &settings.smtp_user)?,
        SmtpSignIn::Same | SmtpSignIn::Anonymous => String::new(),
    };
    Ok(form::write(&checked_account(settings)?))
}

/// Validates the settings of an account that only sends.
pub(super) fn check_sender(values: &Values) -> Result<Values> {
    let settings = form::read::<Settings>(&form::filled(SENDER_FORM, values))?.checked_message_settings()?;
    let settings = checked_account(settings)?;
    let mut values = form::write(&settings);
    values.insert("from".to_owned(), settings.address.into());
    values.retain(|name, _| SENDER_FORM.iter().any(|field| field.name == name));
    Ok(values)
}

/// Validates the SMTP server and the sign-in method.
fn checked_account(mut settings: Settings) -> Result<Settings> {
    settings.user = limits::name("user", &settings.user)?;
    settings.smtp_host = host(&settings.smtp_host)?;
    settings.client_id = limits::name("client ID", &settings.client_id)?;
    settings.authorize_url = form::request_address("address", &settings.authorize_url)?;
    settings.token_url = form::request_address("address", &settings.token_url)?;
    limits::length("scope", &settings.scope, VALUE_MAX)?;
    if settings.sign_in == SignIn::OAuth {
        limits::required("client ID", &settings.client_id)?;
        limits::required("token URL", &settings.token_url)?;
    }
    settings.authority = outside::tls::authority(&settings.authority)?;
    Ok(settings)
}

/// An address, also from `Name <address>` or a `mailto:` link.
pub(super) fn address(typed: &str) -> Result<String> {
    let typed = limits::required("address", typed)?;
    let bare = typed.rsplit('<').next().unwrap_or_default().trim_end_matches('>').trim().to_lowercase();
    let bare = bare.trim_start_matches("mailto:");
    bare.parse::<lettre::Address>().map(|_| bare.to_owned()).map_err(|_| {
        Error::invalid(wording!(
            "no_email",
            "'{typed}' is not an e-mail address: it looks like name@example.com",
            typed
        ))
    })
}

fn blocked(typed: &str) -> Result<String> {
    let typed = limits::name("address", typed)?;
    match typed.trim_start_matches(['*', '@']) {
        domain if !domain.contains('@') => {
            host(domain.trim_start_matches('.')).map(|domain| format!("@{domain}"))
        }
        _ => address(&typed),
    }
}

fn host(typed: &str) -> Result<String> {
    let typed = limits::required("server", typed)?.to_lowercase();
    let bare = typed.rsplit("://").next().unwrap_or_default().trim_end_matches(['/', '.']);
    let is_name =
        !bare.is_empty() && bare.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-_".contains(&byte));
    if is_name || bare.parse::<std::net::Ipv6Addr>().is_ok() {
        return Ok(bare.to_owned());
    }
    Err(Error::invalid(wording!(
        "no_server",
        "'{typed}' is not a server name: it looks like mail.example.com, without a port",
        typed
    )))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn checked(values: &serde_json::Value) -> Result<Settings> {
        form::read(&check(values.as_object().unwrap())?)
    }

    #[test]
    fn a_known_provider_fills_what_is_empty() {
        let values = json!({ "provider": "google", "address": " Shop <Help@Shop.test> ", "client_id": "c", "smtp_port": 587, "imap_host": "" });
        let settings = checked(&values).unwrap();
        assert_eq!((settings.user(), settings.trust), ("help@shop.test", Trust::Header));
        assert_eq!(
            [settings.imap(), settings.smtp()].map(|one| (one.host, one.port)),
            [("imap.gmail.com".to_owned(), 993), ("smtp.gmail.com".to_owned(), 587)]
        );
    }

    #[test]
    fn a_copy_is_left_to_the_servers_that_are_known_to_make_one() {
        for (mut values, is_needed) in [
            (json!({ "provider": "google" }), false),
            (json!({ "provider": "microsoft", "smtp_user": "unused@shop.test" }), false),
            (
                json!({ "provider": "microsoft", "smtp_sign_in": "other_user", "smtp_user": "eva@shop.test" }),
                true,
            ),
            (json!({ "provider": "google", "smtp_host": "smtp-relay.gmail.com" }), true),
            (json!({ "provider": "google", "smtp_host": "relay.test", "sent_copy": "never" }), false),
        ] {
            values["address"] = "help@shop.test".into();
            values["client_id"] = "c".into();
            assert_eq!(checked(&values).unwrap().needs_sent_copy(), is_needed, "{values}");
        }
    }

    #[test]
    fn input_mistakes_are_corrected_or_reported() {
        let base =
            json!({ "address": "a@shop.test", "imap_host": " IMAPS://Mail.Shop.test/ ", "smtp_host": "::1" });
        let with = |name: &str, value| {
            let mut values = base.clone();
            values[name] = value;
            checked(&values)
        };
        let settings = with("blocked", json!(["Spam.test; *@junk.test", "Eve <EVE@x.test>"])).unwrap();
        assert_eq!(settings.imap().host, "mail.shop.test");
        let blocked = ["a@spam.test", "a@b.junk.test", "Eve@x.test", "a@nospam.test", "steve@x.test"];
        assert_eq!(blocked.map(|address| settings.blocks(address)), [true, true, true, false, false]);
        for (name, value, cause) in [
            ("imap_host", "mail.shop.test:993", "without a port"),
            ("address", "shop.test", "not an e-mail address"),
            ("authority", "MIIB", "not a certificate"),
            ("sign_in", "oauth", "client ID is missing"),
            ("smtp_sign_in", "password", "user is missing"),
            ("smtp_security", "ssl", "smtp_security"),
        ] {
            assert!(with(name, json!(value)).unwrap_err().to_string().contains(cause), "{name}");
        }
    }
}
