//! E-mail: customers write to a real mailbox, and the generator is the SMTP server for the replies.

use super::{Kind, Visit, add_touchpoint};
use crate::centre::http::{ATTEMPT_MAX, Caller, Fault};
use crate::centre::layout::{Assignment, Queue};
use crate::centre::message_marker::Marker;
use crate::centre::profile::Mail;
use crate::centre::shared::Shared;
use lettre::address::Envelope;
use lettre::{AsyncSmtpTransport, AsyncTransport, Tokio1Executor};
use serde_json::json;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

/// A session of the tier that has brought this much is closed.
const SESSION_BYTES_MAX: u64 = 16 << 20;

pub(in crate::centre) struct ChannelClient {
    pub(in crate::centre) touchpoint: String,
    mailbox: String,
    server: AsyncSmtpTransport<Tokio1Executor>,
    /// The domain of this run's customers.
    site: String,
}

impl ChannelClient {
    /// Mail passes a queue's flow by.
    pub(in crate::centre) async fn add(
        admin: &Caller,
        queue: &Queue,
        mail: &Mail,
        password: &str,
        replies: SocketAddr,
    ) -> Result<Self, Fault> {
        let way = if queue.way == Assignment::Inbox { Assignment::Inbox } else { Assignment::Offers };
        let settings = json!({
            "address": mail.address,
            "imap_host": mail.imap_host,
            "imap_port": mail.imap_port,
            "authority": mail.authority,
            "smtp_host": replies.ip(),
            "smtp_port": replies.port(),
            "smtp_security": "plain",
        });
        let kind = Kind {
            channel: "email",
            has_inbox: true,
            settings,
            credentials: json!({ "password": password }),
        };
        let touchpoint = add_touchpoint(admin, &Queue { way, ..queue.clone() }, kind).await?.id;
        let server = AsyncSmtpTransport::<Tokio1Executor>::builder_dangerous(&mail.smtp_host);
        let server = server.port(mail.smtp_port).timeout(Some(ATTEMPT_MAX)).build();
        let site = format!("{}.invalid", touchpoint.replace('_', "-"));
        Ok(Self { touchpoint, mailbox: mail.address.clone(), server, site })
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
        let send = async {
            let envelope = Envelope::new(Some(from.parse()?), vec![mailbox.parse()?])?;
            anyhow::Ok(self.server.send_raw(&envelope, mail.as_bytes()).await?)
        };
        send.await.map(drop).map_err(|error| Fault::unreached("the mail server", error))
    }
}

/// Takes the agents' replies, forever.
pub(in crate::centre) async fn serve(shared: Arc<Shared>, listener: TcpListener) {
    let mut sessions = JoinSet::new();
    while let Ok((stream, _)) = listener.accept().await {
        while sessions.try_join_next().is_some() {}
        sessions.spawn(take_replies(Arc::clone(&shared), stream));
    }
}

async fn take_replies(shared: Arc<Shared>, stream: TcpStream) -> std::io::Result<()> {
    let (input, mut output) = stream.into_split();
    let mut lines = BufReader::new(input.take(SESSION_BYTES_MAX)).lines();
    output.write_all(b"220 load generator\r\n").await?;
    while let Some(command) = lines.next_line().await? {
        let answer = match command.get(..4).unwrap_or_default().to_uppercase().as_str() {
            "EHLO" => "250-load generator\r\n250 AUTH PLAIN\r\n",
            "AUTH" => "235 welcome\r\n",
            "QUIT" => "221 bye\r\n",
            "DATA" => {
                output.write_all(b"354 go on\r\n").await?;
                let mut first = None;
                // The reply stands above its quote, and its text before its HTML.
                while let Some(line) = lines.next_line().await?.filter(|line| line != ".") {
                    first = first.or_else(|| Marker::find(&line));
                }
                first.inspect(|mark| shared.hear(mark.customer, &mark.to_string(), None));
                "250 taken\r\n"
            }
            _ => "250 ok\r\n",
        };
        output.write_all(answer.as_bytes()).await?;
    }
    Ok(())
}
