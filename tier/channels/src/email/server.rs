//! A mail server's address, TLS mode and timeouts, shared by IMAP and SMTP.

use access::http::{Client, Failure};
use outside::{Cause, Fault};
use std::fmt::Display;
use std::net::SocketAddr;
use std::time::Duration;

/// The timeout of a step that transfers no e-mail.
pub(super) const STEP_MAX: Duration = Duration::from_secs(15);
/// The timeout of a step that transfers e-mails.
pub(super) const TRANSFER_MAX: Duration = Duration::from_secs(300);

words! {
    /// The encryption of a connection. There is no falling back to a weaker one.
    pub enum Security { Tls = "tls", StartTls = "starttls", Plain = "plain" }
}

#[derive(Debug, Clone)]
pub(super) struct Server {
    pub(super) protocol: &'static str,
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) security: Security,
    /// Additional certificate authorities, as PEM.
    pub(super) authority: String,
}

#[derive(Clone)]
pub(super) struct Login {
    pub(super) user: String,
    pub(super) secret: Secret,
}

#[derive(Clone)]
pub(super) enum Secret {
    Password(String),
    /// An access token of OAuth.
    Token(String),
}

impl Server {
    pub(super) fn fault(&self, cause: Cause, step: &str, detail: impl Display) -> Fault {
        cause.with(format_args!("{} {} port {}, {step}: {detail}", self.protocol, self.host, self.port))
    }

    /// Runs a step with a timeout. An error gets the given cause, and a timeout means that the server is down.
    pub(super) async fn step<T, E: Display>(
        &self,
        cause: Cause,
        step: &str,
        time_max: Duration,
        work: impl Future<Output = Result<T, E>>,
    ) -> Result<T, Fault> {
        self.within(step, time_max, work).await?.map_err(|error| self.fault(cause, step, error))
    }

    pub(super) async fn within<T>(
        &self,
        step: &str,
        time_max: Duration,
        work: impl Future<Output = T>,
    ) -> Result<T, Fault> {
        let outcome = tokio::time::timeout(time_max, work).await;
        outcome.map_err(|_| {
            self.fault(
                Cause::ProviderDown,
                step,
                "no response in time; is this the port for this type of TLS?",
            )
        })
    }

    pub(super) async fn resolve(&self, client: &Client) -> Result<Vec<SocketAddr>, Fault> {
        let lookup = client.resolve(&self.host, self.port, self.security != Security::Plain);
        self.within("finding the server", STEP_MAX, lookup).await?.map_err(|failure| match failure {
            Failure::Private => self.fault(
                Cause::PrivateAddress,
                "connecting",
                "an operator must list it in --webhook-networks",
            ),
            Failure::Insecure => {
                self.fault(Cause::Encryption, "connecting", "a server on the internet needs TLS")
            }
            other => self.fault(Cause::ProviderDown, "finding the server", other),
        })
    }
}
