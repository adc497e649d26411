//! Signs in to an account's IMAP and SMTP servers, by password or OAuth.

use super::imap::connection;
use super::imap::inbox::Inbox;
use super::server::{Login, Secret};
use super::settings::{Settings, SmtpSignIn};
use super::smtp::session;
use access::http::Client;
use outside::form::Credentials;
use outside::{Cause, Fault, Vault};

#[derive(Clone, Copy)]
pub(super) struct Account<'a> {
    pub(super) settings: &'a Settings,
    pub(super) credentials: &'a Credentials,
    pub(super) vault: &'a dyn Vault,
    pub(super) client: &'a Client,
}

impl Account<'_> {
    /// Opens a session. A token can be revoked before it expires, so a cached token that is rejected is renewed.
    async fn signed_in<T, F: Future<Output = Result<T, Fault>>>(
        self,
        user: &str,
        open: impl Fn(Login) -> F,
    ) -> Result<T, Fault> {
        let with = |secret| open(Login { user: user.to_owned(), secret });
        let Some(oauth) = self.settings.oauth(self.credentials) else {
            return with(self.password("password")).await;
        };
        let kept = oauth.cached_token(self.vault);
        if let Some(kept) = kept.clone() {
            match with(Secret::Token(kept)).await {
                Err(fault) if fault.cause == Cause::Credentials => {}
                outcome => return outcome,
            }
        }
        with(Secret::Token(oauth.new_token(self.client, self.vault, kept.as_deref()).await?)).await
    }

    /// Makes the next session fetch a token, which verifies the stored credentials.
    pub(super) fn forget_token(self) {
        if let Some(oauth) = self.settings.oauth(self.credentials) {
            oauth.forget_token(self.vault);
        }
    }

    fn password(self, name: &str) -> Secret {
        Secret::Password(self.credentials.get(name).cloned().unwrap_or_default())
    }

    pub(super) async fn imap(self) -> Result<connection::Connection, Fault> {
        let open = |login| connection::Connection::open(self.client, self.settings.imap(), login);
        self.signed_in(self.settings.user(), open).await
    }

    pub(super) async fn inbox(self) -> Result<Inbox, Fault> {
        Inbox::open(self.imap().await?).await
    }

    /// A relay never gets the mailbox's own password or token.
    pub(super) async fn submission(self) -> Result<session::Session, Fault> {
        let Self { settings, client, .. } = self;
        let user = settings.sending_user();
        let open = |login| session::Session::open(client, settings.smtp(), &settings.address, login);
        match settings.smtp_sign_in {
            SmtpSignIn::Same | SmtpSignIn::OtherUser => self.signed_in(user, |login| open(Some(login))).await,
            SmtpSignIn::Password => {
                open(Some(Login { user: user.to_owned(), secret: self.password("smtp_password") })).await
            }
            SmtpSignIn::Anonymous => open(None).await,
        }
    }
}
