//! A signed-in connection to an IMAP server.

use super::errors::{of_error, of_text};
use crate::email::server::{Login, STEP_MAX, Secret, Security, Server, TRANSFER_MAX};
use async_imap::error::Error;
use async_imap::imap_proto::{MailboxDatum, Response, Status};
use async_imap::types::{Mailbox, UnsolicitedResponse};
use async_imap::{Authenticator, Client, Session};
use outside::{Cause, Fault, tls};
use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::pki_types::ServerName;

trait Stream: AsyncRead + AsyncWrite + Unpin + Send + std::fmt::Debug {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send + std::fmt::Debug> Stream for T {}

pub(in crate::email) struct Connection {
    pub(in crate::email) server: Server,
    session: Session<Box<dyn Stream>>,
    /// Whether the response to a command has announced new e-mail.
    has_new_mail: bool,
}

/// The server's response to a command.
pub(in crate::email) enum Completion {
    Done,
    Refused(Fault),
}

/// The one response of a SASL mechanism. A second challenge is the server's rejection, and gets an empty one.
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

/// Formats a date for an IMAP search.
pub(in crate::email) fn day(at: i64) -> String {
    jiff::Timestamp::from_millisecond(at).unwrap_or_default().strftime("%d-%b-%Y").to_string()
}

/// The error of a response that rejects a command or ends the connection.
fn refusal(server: &Server, step: &str, response: &Response<'_>) -> Option<Fault> {
    match response {
        Response::Done { status: Status::No | Status::Bad, outcome, .. }
        | Response::Data { status: Status::Bye, outcome } => Some(of_text(
            server,
            Cause::ProviderDown,
            step,
            outcome.information.as_deref().unwrap_or_default(),
        )),
        _ => None,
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
    let greeting = server.step(Cause::ProviderDown, "greeting", STEP_MAX, client.read_response()).await?;
    if let Some(fault) = greeting.and_then(|greeting| refusal(server, "greeting", greeting.parsed())) {
        return Err(fault);
    }
    if server.security != Security::StartTls {
        return Ok(client);
    }
    let asked =
        server.within("STARTTLS", STEP_MAX, client.run_command_and_check_ok("STARTTLS", None)).await?;
    asked.map_err(|error| of_error(server, Cause::Encryption, "STARTTLS", &error))?;
    // A new client, so that nothing which came unencrypted is read as encrypted.
    Ok(Client::new(encrypt(server, client.into_inner()).await?))
}

impl Connection {
    pub(in crate::email) async fn open(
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
        let session =
            session.map_err(|(error, _)| of_error(&server, Cause::Credentials, "signing in", &error))?;
        Ok(Self { server, session, has_new_mail: false })
    }

    /// Runs a command, and passes its responses to `take`. The library's own methods for lists would hide a rejection
    /// or a broken connection behind an empty list.
    pub(in crate::email) async fn run(
        &mut self,
        step: &str,
        command: &str,
        time_max: Duration,
        mut take: impl FnMut(&Response<'_>),
    ) -> Result<Completion, Fault> {
        let Self { server, session, has_new_mail } = self;
        let server = &*server;
        let broken = |error: Error| server.fault(Cause::ProviderDown, step, error);
        let exchange = async {
            let id = session.run_command(command).await.map_err(broken)?;
            while let Some(response) = session.read_response().await.map_err(|error| broken(error.into()))? {
                let response = response.parsed();
                match (response, refusal(server, step, response)) {
                    (Response::Done { tag, .. }, fault) if *tag == id => {
                        return Ok(fault.map_or(Completion::Done, Completion::Refused));
                    }
                    (_, Some(fault)) => return Err(fault),
                    (Response::MailboxData(MailboxDatum::Exists(_)), None) => *has_new_mail = true,
                    (_, None) => take(response),
                }
            }
            Err(broken(Error::ConnectionLost))
        };
        server.within(step, time_max, exchange).await?
    }

    /// Runs a short command that must succeed.
    pub(in crate::email) async fn require(
        &mut self,
        step: &str,
        command: &str,
        take: impl FnMut(&Response<'_>),
    ) -> Result<(), Fault> {
        self.run(step, command, STEP_MAX, take).await?.into_result()
    }

    /// Opens a folder for reading.
    pub(in crate::email) async fn examine(&mut self, name: &str, step: &str) -> Result<Mailbox, Fault> {
        let folder = self.server.within(step, STEP_MAX, self.session.examine(name)).await?;
        folder.map_err(|error| of_error(&self.server, Cause::Credentials, step, &error))
    }

    /// Lets the server bring the open folder up to date.
    pub(in crate::email) async fn refresh(&mut self) -> Result<(), Fault> {
        self.require("reading", "NOOP", |_| {}).await
    }

    /// The UIDs that match a query, in order.
    pub(in crate::email) async fn search(&mut self, query: &str) -> Result<Vec<u32>, Fault> {
        let mut uids = BTreeSet::<u32>::new();
        let note = |response: &Response<'_>| {
            if let Response::MailboxData(MailboxDatum::Search(found)) = response {
                uids.extend(found);
            }
        };
        self.run("searching", &format!("UID SEARCH {query}"), TRANSFER_MAX, note).await?.into_result()?;
        Ok(Vec::from_iter(uids))
    }

    /// Adds an e-mail to a folder, marked as read.
    pub(in crate::email) async fn append(&mut self, folder: &str, mail: &[u8]) -> Result<(), Fault> {
        const STEP: &str = "saving the copy";
        let append = self.session.append(folder, Some("(\\Seen)"), None, mail);
        let outcome = self.server.within(STEP, TRANSFER_MAX, append).await?;
        outcome.map_err(|error| of_error(&self.server, Cause::NoSentCopy, STEP, &error))
    }

    /// Whether the server has reported a change since the last call.
    pub(in crate::email) fn take_change_notice(&mut self) -> bool {
        let reports = std::iter::from_fn(|| self.session.unsolicited_responses.try_recv().ok()).count();
        std::mem::take(&mut self.has_new_mail) || reports > 0
    }

    /// Waits until the server reports a change, or the time is over.
    pub(in crate::email) async fn idle(self, time_max: Duration) -> Result<Self, Fault> {
        let Self { server, session, has_new_mail } = self;
        let failed = |error| of_error(&server, Cause::ProviderDown, "IDLE", &error);
        let news = session.unsolicited_responses.clone();
        let mut idle = session.idle();
        let started = server.within("IDLE", STEP_MAX, idle.init()).await;
        if let Err(fault) = started.and_then(|started| started.map_err(failed)) {
            // The library treats a NO as an unsolicited response, and keeps waiting.
            let refused = std::iter::from_fn(|| news.try_recv().ok()).find_map(|report| match report {
                UnsolicitedResponse::Other(response) => refusal(&server, "IDLE", response.parsed()),
                _ => None,
            });
            return Err(refused.unwrap_or(fault));
        }
        if news.is_empty() {
            let (change, _running) = idle.wait_with_timeout(time_max);
            let _ = tokio::time::timeout(time_max, change).await;
        }
        let session = server.within("IDLE", STEP_MAX, idle.done()).await?.map_err(failed)?;
        Ok(Self { server, session, has_new_mail })
    }

    pub(in crate::email) async fn close(mut self) {
        let _ = tokio::time::timeout(STEP_MAX, self.session.logout()).await;
    }
}

impl Completion {
    fn into_result(self) -> Result<(), Fault> {
        match self {
            Self::Done => Ok(()),
            Self::Refused(fault) => Err(fault),
        }
    }
}
