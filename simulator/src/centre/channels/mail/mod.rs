//! E-mail: customers write to a mailbox, and the generator is the SMTP server for the replies.
//!
//! The mailboxes are the generator's own, unless the profile names a real one.

pub(in crate::centre) mod imap;
mod mailbox;
pub(in crate::centre) mod replies;

pub(in crate::centre) use mailbox::Mailboxes;

use super::{Kind, Visit, add_touchpoint};
use crate::centre::http::{ATTEMPT_MAX, Caller, Fault, PAUSE};
use crate::centre::layout::{Assignment, Queue};
use crate::centre::message_marker::Marker;
use crate::centre::profile::Mail;
use lettre::address::Envelope;
use lettre::{AsyncSmtpTransport, AsyncTransport, Tokio1Executor};
use mailbox::Mailbox;
use serde_json::{Value, json};
use std::net::SocketAddr;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

/// The way of a customer's mail to its mailbox.
enum Route {
    Own(Mailbox),
    Smtp(AsyncSmtpTransport<Tokio1Executor>),
}

/// A mailbox, and how the tier reads it.
pub(in crate::centre) struct MailAccount {
    address: String,
    password: String,
    imap_settings: Value,
    route: Route,
}

impl MailAccount {
    pub(in crate::centre) fn real(mail: &Mail, password: String) -> Self {
        let server = AsyncSmtpTransport::<Tokio1Executor>::builder_dangerous(&mail.smtp_host);
        Self {
            address: mail.address.clone(),
            password,
            imap_settings: json!({ "imap_host": mail.imap_host, "imap_port": mail.imap_port, "authority": mail.authority }),
            route: Route::Smtp(server.port(mail.smtp_port).timeout(Some(ATTEMPT_MAX)).build()),
        }
    }

    /// A new mailbox for a queue. The tier saves no copies of its replies there, as with Gmail and Microsoft 365.
    pub(in crate::centre) fn own(mailboxes: &Mailboxes, imap: SocketAddr, queue: &Queue) -> Self {
        let address = format!("support@{}", site_of(&queue.id));
        Self {
            password: mailboxes.password.clone(),
            imap_settings: json!({
                "imap_host": imap.ip(), "imap_port": imap.port(), "imap_security": "plain", "sent_copy": "never"
            }),
            route: Route::Own(mailboxes.add(&address)),
            address,
        }
    }
}

/// A domain that no other run has.
fn site_of(id: &str) -> String {
    format!("{}.invalid", id.replace('_', "-").to_lowercase())
}

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    mailbox: String,
    route: Route,
    /// The domain of its customers.
    site: String,
}

impl ChannelClient {
    /// Mail passes a queue's flow by.
    pub(in crate::centre) async fn add(
        admin: &Caller,
        queue: &Queue,
        account: MailAccount,
        replies: SocketAddr,
    ) -> Result<Self, Fault> {
        let MailAccount { address, password, imap_settings: mut settings, route } = account;
        let way = if queue.way == Assignment::Inbox { Assignment::Inbox } else { Assignment::Offers };
        settings["address"] = json!(address);
        settings["smtp_host"] = json!(replies.ip());
        settings["smtp_port"] = json!(replies.port());
        settings["smtp_security"] = json!("plain");
        let credentials = json!({ "password": password });
        let kind = Kind { channel: "email", has_inbox: true, settings, credentials };
        let touchpoint = add_touchpoint(admin, &Queue { way, ..queue.clone() }, kind).await?.id;
        Ok(Self { site: site_of(&touchpoint), touchpoint, mailbox: address, route })
    }
}

impl Visit for ChannelClient {
    async fn send(&self, mark: Marker) -> Result<(), Fault> {
        let Self { mailbox, site, .. } = self;
        let from = format!("customer{}@{site}", mark.customer);
        let (id, text) = (uuid::Uuid::now_v7(), mark.text());
        let mail = format!(
            "From: {from}\r\nTo: {mailbox}\r\nSubject: My order\r\nMessage-ID: <{id}@{site}>\r\n\r\n{text}\r\n"
        );
        let server = match &self.route {
            Route::Own(own) => {
                own.deliver(mail);
                return Ok(());
            }
            Route::Smtp(server) => server,
        };
        let send = async {
            let envelope = Envelope::new(Some(from.parse()?), vec![mailbox.parse()?])?;
            anyhow::Ok(server.send_raw(&envelope, mail.as_bytes()).await?)
        };
        Box::pin(send).await.map(drop).map_err(|error| Fault::unreached("the mail server", error))
    }
}

/// Serves each connection to one of the generator's mail servers, forever.
pub(in crate::centre) async fn accept<Session>(listener: TcpListener, serve: impl Fn(TcpStream) -> Session)
where
    Session: Future<Output = std::io::Result<()>> + Send + 'static,
{
    let mut sessions = JoinSet::new();
    loop {
        while sessions.try_join_next().is_some() {}
        match listener.accept().await {
            Ok((stream, _)) => {
                let _ = stream.set_nodelay(true);
                sessions.spawn(serve(stream));
            }
            // The generator is out of files, or the connection is gone already.
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}
