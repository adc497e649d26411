//! The SMTP account by which the product sends its own e-mails.

use super::session::Session;
use crate::email::compose::ComposedEmail;
use crate::email::header_text;
use crate::email::server::{Login, STEP_MAX, Secret, Security, Server};
use access::http::Client;
use mail_builder::MessageBuilder;
use mail_builder::headers::raw::Raw;
use outside::Fault;
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// `smtps://USER:PASSWORD@HOST:PORT?from=ADDRESS`. `smtp://` needs STARTTLS, unless `&tls=off` follows.
#[derive(Clone)]
pub struct SystemMailer {
    text: String,
    server: Server,
    login: Option<Login>,
    from: String,
}

impl FromStr for SystemMailer {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        Self::read(text.trim()).ok_or_else(|| {
            "an SMTP account looks like smtps://USER:PASSWORD@HOST?from=ADDRESS, or smtp:// for STARTTLS; \
             write ? and % in a password as %3F and %25"
                .to_owned()
        })
    }
}

fn decoded(text: &str) -> String {
    percent_encoding::percent_decode_str(text).decode_utf8_lossy().into_owned()
}

impl SystemMailer {
    fn read(text: &str) -> Option<Self> {
        let (scheme, rest) = text.split_once("://")?;
        let (place, query) = rest.rsplit_once('?')?;
        let pairs =
            query.split('&').map(|pair| pair.split_once('=').map(|(name, value)| (name, decoded(value))));
        let mut options: BTreeMap<&str, String> = pairs.collect::<Option<_>>()?;
        let (security, usual_port) = match (scheme, options.remove("tls").as_deref()) {
            ("smtps", None) => (Security::Tls, 465),
            ("smtp", None) => (Security::StartTls, 587),
            ("smtp", Some("off")) => (Security::Plain, 25),
            _ => return None,
        };
        let from = options
            .remove("from")
            .filter(|from| from.parse::<lettre::Address>().is_ok() && options.is_empty())?;
        let (login, address) = match place.rsplit_once('@') {
            Some((login, address)) => {
                let (user, password) = login.split_once(':')?;
                (Some(Login { user: decoded(user), secret: Secret::Password(decoded(password)) }), address)
            }
            None => (None, place),
        };
        let uri = access::http::target(&format!("https://{address}")).ok()?;
        let host = uri.host()?.trim_matches(['[', ']']).to_owned();
        let port = uri.port_u16().unwrap_or(usual_port);
        let server = Server { protocol: "SMTP", host, port, security, authority: String::new() };
        Some(Self { text: text.to_owned(), server, login, from })
    }

    /// Sends a plain text.
    pub async fn send(&self, to: &str, subject: &str, text: &str) -> Result<(), Fault> {
        self.send_as("Centralita", to, subject, text).await
    }

    /// Sends a plain text with another sender name.
    pub async fn send_as(&self, name: &str, to: &str, subject: &str, text: &str) -> Result<(), Fault> {
        let mail = self.begin(name, to, subject).text_body(text);
        self.announce_built(to, mail).await?.transfer().await
    }

    /// Connects and sends the SMTP envelope of an e-mail with HTML and files. The e-mail itself has not been sent when
    /// this returns.
    pub async fn announce(&self, to: &str, mail: &RichMail) -> Result<PendingEmail, Fault> {
        let mut built =
            self.begin("Centralita", to, &mail.subject).text_body(&mail.text).html_body(&mail.html);
        for file in &mail.files {
            built = built.attachment(file.media_type, header_text::name(&file.name), &file.bytes[..]);
        }
        self.announce_built(to, built).await
    }

    fn begin<'a>(&'a self, name: &str, to: &'a str, subject: &str) -> MessageBuilder<'a> {
        let name = format!("{:.100}", header_text::name(name));
        let domain = self.from.rsplit('@').next().unwrap_or_default();
        MessageBuilder::new()
            .from((name, self.from.clone()))
            .to(to)
            .message_id(format!("{}@{domain}", store::new_id()))
            .header("Subject", header_text::subject(subject))
            .header("Auto-Submitted", Raw::new("auto-generated"))
    }

    async fn announce_built(&self, to: &str, mail: MessageBuilder<'_>) -> Result<PendingEmail, Fault> {
        let bytes = mail.write_to_vec().expect("memory does not fail");
        let email = ComposedEmail {
            sender: self.from.clone(),
            recipients: vec![to.to_owned()],
            is_automatic: false,
            is_from_alias: false,
            bytes,
        };
        let client = Client::for_operators(STEP_MAX);
        let session = Session::open(&client, self.server.clone(), &self.from, self.login.clone()).await?;
        PendingEmail::in_session(session, email).await
    }
}

/// An e-mail as text and as HTML, with files.
#[allow(missing_docs)]
pub struct RichMail {
    pub subject: String,
    pub text: String,
    /// The same as a whole HTML document.
    pub html: String,
    /// The attachments.
    pub files: Vec<AttachedFile>,
}

/// A file in a [`RichMail`].
#[allow(missing_docs)]
pub struct AttachedFile {
    pub name: String,
    pub media_type: &'static str,
    pub bytes: Vec<u8>,
}

/// An e-mail that the server is ready to take.
pub struct PendingEmail {
    session: Session,
    email: ComposedEmail,
}

impl PendingEmail {
    pub(in crate::email) async fn in_session(
        mut session: Session,
        email: ComposedEmail,
    ) -> Result<Self, Fault> {
        session.announce(&email).await?;
        Ok(Self { session, email })
    }

    /// Sends the e-mail. After [`outside::Cause::NoAnswer`] it may have been delivered.
    pub async fn transfer(self) -> Result<(), Fault> {
        self.session.transfer(&self.email).await.map(drop)
    }
}

impl PartialEq for SystemMailer {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for SystemMailer {}

/// Omits the password.
impl fmt::Debug for SystemMailer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Postbox({}:{}, {})", self.server.host, self.server.port, self.server.security.word())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_is_read_or_refused() {
        for (text, expected) in [
            (" smtps://a@b.test:p@s%3F@mail.test?from=a+x@b.test\n", "Postbox(mail.test:465, tls) p@s?"),
            ("smtp://[::1]:2525/?from=a@b.test", "Postbox(::1:2525, starttls) "),
            ("smtp://relay?from=a@b.test&tls=off", "Postbox(relay:25, plain) "),
            ("smtp://relay", ""),
            ("smtp://relay?from=nobody", ""),
            ("smtp://relay?from=a@b.test&ssl=1", ""),
            ("smtps://relay?from=a@b.test&tls=off", ""),
        ] {
            let shown = text.parse::<SystemMailer>().map(|mailer| match mailer.login.clone() {
                Some(Login { secret: Secret::Password(password), .. }) => format!("{mailer:?} {password}"),
                _ => format!("{mailer:?} "),
            });
            assert_eq!(shown.unwrap_or_default(), expected);
        }
    }
}
