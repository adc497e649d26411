//! A session with a mailbox's inbox. It changes nothing there, not even a flag.

use super::server::{Login, STEP_MAX, Secret, Security, Server, TRANSFER_MAX};
use crate::{Cause, Fault, tls};
use async_imap::error::Error;
use async_imap::types::Fetch;
use async_imap::{Authenticator, Client, Session};
use futures::TryStreamExt;
use std::io::ErrorKind;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;

/// Between looks at a server that has IDLE, in case its word is lost; and at one that lacks it.
const IDLE_MAX: Duration = Duration::from_secs(60);
const POLL_PAUSE: Duration = Duration::from_secs(10);

trait Stream: AsyncRead + AsyncWrite + Unpin + Send + std::fmt::Debug {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send + std::fmt::Debug> Stream for T {}

pub(super) struct Inbox {
    pub(super) server: Server,
    session: Session<Box<dyn Stream>>,
    /// `UIDVALIDITY`: with another, all UIDs are new.
    pub(super) validity: u32,
    /// The first UID that was not yet given at the opening; 0 if the server does not say.
    pub(super) next_uid: u32,
    has_idle: bool,
}

/// The one answer of a SASL mechanism. A second challenge is the server's refusal, and gets an empty one.
struct Sasl(String);

impl Authenticator for Sasl {
    type Response = String;

    fn process(&mut self, _: &[u8]) -> String {
        std::mem::take(&mut self.0)
    }
}

async fn encrypt(server: &Server, stream: Box<dyn Stream>) -> Result<Box<dyn Stream>, Fault> {
    let connector = TlsConnector::from(tls::client(&server.authority));
    let name = ServerName::try_from(server.host.clone())
        .map_err(|error| server.fault(Cause::BadAddress, "TLS", error))?;
    match server.within("TLS", STEP_MAX, connector.connect(name, stream)).await? {
        Ok(stream) => Ok(Box::new(stream)),
        Err(error) if error.kind() == ErrorKind::InvalidData => {
            Err(server.fault(Cause::Encryption, "TLS", error))
        }
        Err(error) => Err(server.fault(Cause::ProviderDown, "TLS", error)),
    }
}

/// The server's own refusal has this cause. One that it calls passing, and a broken line, do not.
fn refused(server: &Server, cause: Cause, step: &str, error: &Error) -> Fault {
    match error {
        Error::No(words) | Error::Bad(words) => {
            // The library quotes the words within its own structure.
            let plain = words.split('"').nth(1).unwrap_or(words);
            let is_passing = ["UNAVAILABLE", "INUSE", "LIMIT"].iter().any(|code| words.contains(code));
            server.fault(if is_passing { Cause::ProviderDown } else { cause }, step, plain)
        }
        _ => server.fault(Cause::ProviderDown, step, error),
    }
}

async fn connect(client: &access::http::Client, server: &Server) -> Result<Client<Box<dyn Stream>>, Fault> {
    let addresses = server.resolve(client).await?;
    let stream =
        server.step(Cause::ProviderDown, "connecting", STEP_MAX, TcpStream::connect(&*addresses)).await?;
    let _ = stream.set_nodelay(true);
    let mut stream: Box<dyn Stream> = Box::new(stream);
    if server.security == Security::Tls {
        stream = encrypt(server, stream).await?;
    }
    let mut client = Client::new(stream);
    server.step(Cause::ProviderDown, "greeting", STEP_MAX, client.read_response()).await?;
    if server.security != Security::StartTls {
        return Ok(client);
    }
    let asked =
        server.within("STARTTLS", STEP_MAX, client.run_command_and_check_ok("STARTTLS", None)).await?;
    asked.map_err(|error| refused(server, Cause::Encryption, "STARTTLS", &error))?;
    // A new client, so that nothing which came in clear is read as encrypted.
    Ok(Client::new(encrypt(server, client.into_inner()).await?))
}

impl Inbox {
    pub(super) async fn open(
        client: &access::http::Client,
        server: Server,
        login: Login,
    ) -> Result<Self, Fault> {
        let (client, Login { user, secret }) = (connect(client, &server).await?, login);
        let sign_in = async {
            match secret {
                Secret::Password(password) if password.is_ascii() && user.is_ascii() => {
                    client.login(user, password).await
                }
                Secret::Password(password) => {
                    client.authenticate("PLAIN", Sasl(format!("\0{user}\0{password}"))).await
                }
                Secret::Token(token) => {
                    client
                        .authenticate("XOAUTH2", Sasl(format!("user={user}\x01auth=Bearer {token}\x01\x01")))
                        .await
                }
            }
        };
        let session = server.within("signing in", STEP_MAX, sign_in).await?;
        let mut session =
            session.map_err(|(error, _)| refused(&server, Cause::Credentials, "signing in", &error))?;
        let abilities =
            server.step(Cause::ProviderDown, "CAPABILITY", STEP_MAX, session.capabilities()).await?;
        let has_idle = abilities.has_str("IDLE");
        let folder = server.within("opening the inbox", STEP_MAX, session.examine("INBOX")).await?;
        let folder =
            folder.map_err(|error| refused(&server, Cause::Credentials, "opening the inbox", &error))?;
        let validity = folder.uid_validity;
        let validity = validity
            .ok_or_else(|| server.fault(Cause::ProviderDown, "opening the inbox", "no UIDVALIDITY"))?;
        Ok(Self { server, session, validity, next_uid: folder.uid_next.unwrap_or(0), has_idle })
    }

    /// The library takes a broken line for the end of a list, so each list is followed by this.
    async fn confirm(&mut self) -> Result<(), Fault> {
        let check = self.session.run_command_and_check_ok("NOOP");
        self.server.step(Cause::ProviderDown, "reading", STEP_MAX, check).await
    }

    /// The UIDs that match a query, in order.
    pub(super) async fn search(&mut self, query: &str) -> Result<Vec<u32>, Fault> {
        let found = self
            .server
            .step(Cause::ProviderDown, "searching", TRANSFER_MAX, self.session.uid_search(query))
            .await?;
        self.confirm().await?;
        let mut uids = Vec::from_iter(found);
        uids.sort_unstable();
        Ok(uids)
    }

    /// Items of some mails. A mail that was deleted meanwhile is missing.
    pub(super) async fn fetch(&mut self, uids: &[u32], items: &str) -> Result<Vec<Fetch>, Fault> {
        let set = uids.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
        let fetch = async { self.session.uid_fetch(set, items).await?.try_collect::<Vec<_>>().await };
        let mut fetched = self.server.step(Cause::ProviderDown, "reading", TRANSFER_MAX, fetch).await?;
        self.confirm().await?;
        fetched.retain(|one| one.uid.is_some_and(|uid| uids.contains(&uid)));
        fetched.sort_by_key(|one| one.uid);
        Ok(fetched)
    }

    /// The headers of a mail whose content the server withholds, or its sender and subject in that form, or nothing.
    pub(super) async fn headers(&mut self, uid: u32) -> Result<Vec<u8>, Fault> {
        let fetched = self.fetch(&[uid], "(UID BODY.PEEK[HEADER])").await?;
        if let Some(headers) = fetched.iter().find_map(Fetch::header).filter(|headers| !headers.is_empty()) {
            return Ok(headers.to_vec());
        }
        let fetched = self.fetch(&[uid], "(UID ENVELOPE)").await?;
        let Some(envelope) = fetched.iter().find_map(Fetch::envelope) else { return Ok(Vec::new()) };
        let text = |bytes: Option<&[u8]>| {
            String::from_utf8_lossy(bytes.unwrap_or_default()).replace(char::is_control, " ")
        };
        let from = envelope.from.iter().flatten().next().map(|from| {
            let [name, mailbox, host] =
                [&from.name, &from.mailbox, &from.host].map(|part| text(part.as_deref()));
            format!("From: \"{name}\" <{mailbox}@{host}>\r\n")
        });
        let subject = text(envelope.subject.as_deref());
        Ok(format!("{}Subject: {subject}\r\n\r\n", from.unwrap_or_default()).into_bytes())
    }

    /// Whether the server has reported a change since the last call.
    pub(super) fn has_news(&self) -> bool {
        std::iter::from_fn(|| self.session.unsolicited_responses.try_recv().ok()).count() > 0
    }

    /// Returns when something may have changed.
    pub(super) async fn wait(self) -> Result<Self, Fault> {
        if !self.has_idle {
            tokio::time::sleep(POLL_PAUSE).await;
            return Ok(self);
        }
        let Self { server, session, .. } = self;
        let news = session.unsolicited_responses.clone();
        let mut idle = session.idle();
        server.step(Cause::ProviderDown, "IDLE", STEP_MAX, idle.init()).await?;
        if news.is_empty() {
            let (change, _running) = idle.wait_with_timeout(IDLE_MAX);
            let _ = tokio::time::timeout(IDLE_MAX, change).await;
        }
        let session = server.step(Cause::ProviderDown, "IDLE", STEP_MAX, idle.done()).await?;
        Ok(Self { server, session, ..self })
    }

    pub(super) async fn close(mut self) {
        let _ = tokio::time::timeout(STEP_MAX, self.session.logout()).await;
    }
}
