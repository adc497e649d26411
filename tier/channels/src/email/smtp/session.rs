//! An SMTP session: connecting, signing in and sending one e-mail.

use super::errors::{Context, Step};
use crate::email::compose::ComposedEmail;
use crate::email::server::{Login, STEP_MAX, Secret, Security, Server, TRANSFER_MAX};
use crate::email::thread_token;
use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use lettre::transport::smtp::commands::{Auth, Data, Ehlo, Mail, Rcpt};
use lettre::transport::smtp::extension::{ClientId, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use outside::{Cause, Fault};
use std::collections::BTreeMap;
use std::error::Error as _;
use std::fmt::Display;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// An e-mail's outcome is stored only after this wait, so it is short.
const QUIT_MAX: Duration = Duration::from_secs(2);
/// The servers whose TLS parameters are kept.
const TLS_PARAMETERS_MAX: usize = 100;

pub(in crate::email) struct Session {
    server: Server,
    connection: AsyncSmtpConnection,
    /// The server's `SIZE`, if it has a limit.
    bytes_max: Option<usize>,
    pub(in crate::email) is_signed_in: bool,
}

/// The error of a rejection or a broken connection. `what` names the step for the administrator.
fn classify_error(server: &Server, context: Context<'_>, what: &str, error: &Error) -> Fault {
    if let Some(status) = error.status() {
        let text = error.source().map(ToString::to_string).unwrap_or_default();
        let Fault { cause, wait_ms, trace, .. } = context.classify(status.into(), &text);
        return Fault { wait_ms, trace, ..server.fault(cause, what, error) };
    }
    let is_of_tls = std::iter::successors(Some(error as &dyn std::error::Error), |error| (*error).source())
        .any(|error| {
            error
                .downcast_ref::<std::io::Error>()
                .is_some_and(|io| io.kind() == std::io::ErrorKind::InvalidData)
        });
    let cause = if error.is_client() {
        context.step.default_cause(true)
    } else if error.is_tls() || is_of_tls {
        Cause::Encryption
    } else {
        Cause::ProviderDown
    };
    server.fault(cause, what, error)
}

/// Runs a step of opening a session.
async fn run<T>(
    server: &Server,
    step: Step,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<T, Fault> {
    let context = Context { step, is_signed_in: false, email: None };
    server
        .within(step.name(), STEP_MAX, work)
        .await?
        .map_err(|error| classify_error(server, context, step.name(), &error))
}

/// We greet with the sender's domain, since Google's relay rejects generic names. A greeting must be ASCII.
fn greeting_name(sender: &str) -> ClientId {
    match sender.rsplit_once('@') {
        Some((_, domain)) if domain.is_ascii() => ClientId::Domain(domain.to_owned()),
        _ => ClientId::Ipv4(std::net::Ipv4Addr::LOCALHOST),
    }
}

/// A server rejects a token with a challenge, and gives its reason after an empty response. The library would stop at
/// the challenge.
async fn present_token(
    connection: &mut AsyncSmtpConnection,
    credentials: Credentials,
) -> Result<Response, Error> {
    let command = Auth::new(Mechanism::Xoauth2, credentials, None)?;
    let response = connection.command(command).await?;
    if response.has_code(334) { connection.command("\r\n").await } else { Ok(response) }
}

/// Building the parameters reads all of the system's certificates, which costs more than the rest of a send.
fn tls(server: &Server) -> Result<TlsParameters, Error> {
    static BUILT: Mutex<BTreeMap<(String, String), TlsParameters>> = Mutex::new(BTreeMap::new());
    let built = || BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    let key = (server.host.clone(), server.authority.clone());
    if let Some(parameters) = built().get(&key) {
        return Ok(parameters.clone());
    }
    let mut builder = TlsParameters::builder(server.host.clone());
    for certificate in outside::tls::certificates(&server.authority) {
        builder = builder.add_root_certificate(Certificate::from_der(certificate.to_vec())?);
    }
    let parameters = builder.build_rustls()?;
    let mut built = built();
    if built.len() >= TLS_PARAMETERS_MAX {
        built.clear();
    }
    built.insert(key, parameters.clone());
    Ok(parameters)
}

fn size_limit(greeting: &Response) -> Option<usize> {
    let limit = greeting
        .message()
        .find_map(|line| line.to_ascii_uppercase().strip_prefix("SIZE ")?.trim().parse().ok());
    limit.filter(|bytes| *bytes > 0)
}

impl Session {
    pub(in crate::email) async fn open(
        client: &access::http::Client,
        server: Server,
        sender: &str,
        login: Option<Login>,
    ) -> Result<Self, Fault> {
        let addresses = server.resolve(client).await?;
        let tls = tls(&server).map_err(|error| server.fault(Cause::Encryption, "TLS", error))?;
        let at_once = (server.security == Security::Tls).then(|| tls.clone());
        let name = greeting_name(sender);
        let connect = AsyncSmtpConnection::connect_tokio1(&*addresses, Some(STEP_MAX), &name, at_once, None);
        let mut connection = run(&server, Step::Connecting, connect).await?;
        if server.security == Security::StartTls {
            run(&server, Step::StartTls, connection.starttls(tls, &name)).await?;
        }
        // Once more, since the library does not keep the limit.
        let greeting = run(&server, Step::Connecting, connection.command(Ehlo::new(name))).await?;
        let mut session = Self { server, connection, bytes_max: size_limit(&greeting), is_signed_in: false };
        // A relay within a company's network may know its clients by their addresses.
        let offers_sign_in = greeting.message().any(|line| line.to_ascii_uppercase().starts_with("AUTH"));
        if let Some(login) = login.filter(|_| offers_sign_in) {
            session.sign_in(login).await?;
        }
        Ok(session)
    }

    async fn sign_in(&mut self, Login { user, secret }: Login) -> Result<(), Fault> {
        let Self { server, connection, .. } = self;
        let step = Step::SigningIn;
        let (mechanisms, way, secret) = match secret {
            Secret::Password(password) => (&[Mechanism::Plain, Mechanism::Login][..], "password", password),
            Secret::Token(token) => (&[Mechanism::Xoauth2][..], "OAuth", token),
        };
        let credentials = Credentials::new(user, secret);
        match connection.server_info().get_auth_mechanism(mechanisms) {
            Some(Mechanism::Xoauth2) => run(server, step, present_token(connection, credentials)).await?,
            Some(_) => run(server, step, connection.auth(mechanisms, &credentials)).await?,
            None => {
                let detail = format!("the server offers no sign-in by {way}");
                return Err(server.fault(Cause::ProtocolDisabled, step.name(), detail));
            }
        };
        self.is_signed_in = true;
        Ok(())
    }

    async fn command(
        &mut self,
        step: Step,
        what: &str,
        email: Option<&ComposedEmail>,
        command: impl Display,
    ) -> Result<(), Fault> {
        let context = Context { step, is_signed_in: self.is_signed_in, email };
        let reply = self.server.within(what, STEP_MAX, self.connection.command(command)).await?;
        reply.map(drop).map_err(|error| classify_error(&self.server, context, what, &error))
    }

    fn address(&self, cause: Cause, text: &str) -> Result<Address, Fault> {
        text.parse().map_err(|error| self.server.fault(cause, &format!("the address {text}"), error))
    }

    /// Tests whether the server accepts a sender, without sending an e-mail. Some servers reject it only at the first
    /// recipient.
    pub(in crate::email) async fn test_sender(mut self, address: &str) -> Result<(), Fault> {
        let own = self.address(Cause::BadAddress, address)?;
        let step = Step::Sender;
        self.command(step, step.name(), None, Mail::new(Some(own.clone()), Vec::new())).await?;
        self.command(step, step.name(), None, Rcpt::new(own, Vec::new())).await?;
        self.close().await;
        Ok(())
    }

    /// Sends the SMTP envelope. If any recipient is rejected, the e-mail goes to none.
    pub(in crate::email) async fn announce(&mut self, email: &ComposedEmail) -> Result<(), Fault> {
        if let Some(max) = self.bytes_max.filter(|max| email.bytes.len() > *max) {
            let [bytes, max] = [email.bytes.len(), max].map(|bytes| bytes as f64 / 1e6);
            return Err(Cause::TooLarge
                .with(format!("the e-mail has {bytes:.1} MB, and the server takes {max:.1} MB")));
        }
        self.name_sender(email).await?;
        for recipient in &email.recipients {
            let address = self.address(Cause::NoRecipient, recipient)?;
            self.command(
                Step::Recipient,
                &format!("to {recipient}"),
                Some(email),
                Rcpt::new(address, Vec::new()),
            )
            .await?;
        }
        self.command(Step::Content, "sending", Some(email), Data).await
    }

    /// Sends the announced e-mail. Returns the id that the server has given it in place of ours, if it has.
    pub(in crate::email) async fn transfer(mut self, email: &ComposedEmail) -> Result<Option<String>, Fault> {
        let context = Context { step: Step::Content, is_signed_in: self.is_signed_in, email: Some(email) };
        let reply = match tokio::time::timeout(TRANSFER_MAX, self.connection.message(&email.bytes)).await {
            Ok(Ok(reply)) => reply,
            Ok(Err(error)) if error.status().is_some() => {
                return Err(classify_error(&self.server, context, "sending", &error));
            }
            Ok(Err(error)) => return Err(self.server.fault(Cause::NoAnswer, "sending", error)),
            Err(_) => return Err(self.server.fault(Cause::NoAnswer, "sending", "no response in time")),
        };
        self.close().await;
        Ok(reply.first_line().and_then(thread_token::ses_id_in_reply))
    }

    /// An automatic e-mail names no sender, unless the server insists.
    async fn name_sender(&mut self, email: &ComposedEmail) -> Result<(), Fault> {
        let mut options = Vec::new();
        if !email.recipients.iter().chain([&email.sender]).all(|address| address.is_ascii()) {
            options = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        }
        let step = if options.is_empty() { Step::Sender } else { Step::International };
        if email.is_automatic {
            match self.command(step, step.name(), Some(email), Mail::new(None, options.clone())).await {
                Err(fault) if fault.wait_ms == 0 || fault.cause == Cause::UnverifiedSender => {}
                outcome => return outcome,
            }
        }
        let sender = self.address(Cause::BadAddress, &email.sender)?;
        self.command(step, step.name(), Some(email), Mail::new(Some(sender), options)).await
    }

    /// The server counts the connection until it is closed, so the next e-mail must not start earlier.
    async fn close(mut self) {
        let _ = tokio::time::timeout(QUIT_MAX, self.connection.abort()).await;
    }
}
