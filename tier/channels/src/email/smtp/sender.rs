//! The send-only SMTP account of a connection, which rules use to send e-mail.

pub use crate::email::form::SENDER_FORM as FORM;

use crate::email::compose::{self, ComposedEmail};
use crate::email::login::Account;
use crate::email::settings::{self, Settings};
use crate::email::{PendingEmail, header_text, thread_token};
use access::http::Client;
use mail_builder::MessageBuilder;
use mail_builder::headers::address::Address;
use mail_builder::headers::raw::Raw;
use outside::form::{self, Credentials, Values};
use outside::{Checklist, Fault, Vault, oauth};
use serde::{Deserialize, Serialize};

/// The headers that suppress automatic replies.
pub const AUTOMATIC_HEADERS: [(&str, &str); 2] =
    [("Auto-Submitted", "auto-generated"), ("X-Auto-Response-Suppress", "All")];

/// A plain e-mail that a program has written.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Notice {
    /// Its `Message-ID`, from [`Sender::message_id`].
    pub id: String,
    pub to: Vec<String>,
    pub subject: String,
    pub text: String,
}

/// Checks the settings, and returns them as they are stored.
pub fn check(values: &Values) -> store::Result<Values> {
    settings::check_sender(values)
}

/// The one address in a text, also in `Name <address>`.
#[must_use]
pub fn recipient(text: &str) -> Option<String> {
    let is_special = |c: char| c.is_whitespace() || ",;:<>()\"\\".contains(c);
    settings::address(text).ok().filter(|address| !address.contains(is_special))
}

/// A connection's account.
pub struct Sender<'a> {
    connection: &'a str,
    settings: Settings,
    credentials: &'a Credentials,
}

impl<'a> Sender<'a> {
    /// Takes a connection's id, and settings that [`check`] has validated.
    #[must_use]
    pub fn new(connection: &'a str, settings: &Values, credentials: &'a Credentials) -> Self {
        Self { connection, settings: form::stored(settings), credentials }
    }

    /// The address that its e-mails come from.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.settings.address
    }

    /// Its server's name and port.
    #[must_use]
    pub fn server(&self) -> String {
        let server = self.settings.smtp();
        format!("{}:{}", server.host, server.port)
    }

    /// The OAuth client for an administrator's sign-in, if the account uses one.
    #[must_use]
    pub fn sign_in(&self) -> Option<oauth::Client> {
        self.settings.sign_in_page(self.credentials)
    }

    /// Builds the `Message-ID` by which our mailboxes recognise this e-mail and automatic replies to it.
    #[must_use]
    pub fn message_id(&self, id: &str) -> String {
        let domain = self.address().rsplit('@').next().unwrap_or_default();
        format!("{}.{id}@{domain}", thread_token::mark(self.connection))
    }

    /// A notice as it is sent.
    #[must_use]
    pub fn compose(&self, notice: &Notice) -> Vec<u8> {
        let name = Some(header_text::name(&self.settings.name)).filter(|name| !name.is_empty());
        let mut mail = MessageBuilder::new()
            .from(Address::new_address(name, self.address()))
            .to(compose::addresses(&notice.to))
            .header("Subject", header_text::subject(&notice.subject))
            .message_id(compose::line(&notice.id))
            // Some servers replace the id.
            .header("X-Loop", Raw::new(thread_token::mark(self.connection)));
        for (name, value) in AUTOMATIC_HEADERS {
            mail = mail.header(name, Raw::new(value));
        }
        mail.text_body(&notice.text).write_to_vec().expect("memory does not fail")
    }

    /// Connects and sends the SMTP envelope. The e-mail itself has not been sent when this returns.
    pub async fn announce(
        &self,
        client: &Client,
        vault: &dyn Vault,
        notice: &Notice,
    ) -> Result<PendingEmail, Fault> {
        let email = ComposedEmail {
            sender: self.address().to_owned(),
            recipients: notice.to.clone(),
            // With a sender, so that a bounce reaches the company.
            is_automatic: false,
            is_from_alias: false,
            bytes: self.compose(notice),
        };
        PendingEmail::in_session(self.account(client, vault).submission().await?, email).await
    }

    /// Signs in and tests whether the server accepts the sender's address. No e-mail is sent.
    pub async fn test(
        &self,
        client: &Client,
        vault: &dyn Vault,
        checklist: &mut Checklist,
    ) -> Result<(), Fault> {
        let account = self.account(client, vault);
        account.forget_token();
        crate::email::check::sending(account, checklist).await
    }

    fn account<'b>(&'b self, client: &'b Client, vault: &'b dyn Vault) -> Account<'b> {
        Account { settings: &self.settings, credentials: self.credentials, vault, client }
    }
}
