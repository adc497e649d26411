//! A mailbox's inbox. Reading changes nothing there, not even a flag.

use super::connection::{Completion, Connection};
use crate::email::server::TRANSFER_MAX;
use async_imap::imap_proto::{AttributeValue, Capability, Envelope, Response};
use outside::{Cause, Fault};
use std::collections::BTreeMap;
use std::time::Duration;

/// The polling intervals: for a server with IDLE, in case a notification is lost, and for a server without it.
const IDLE_MAX: Duration = Duration::from_secs(60);
const POLL_PAUSE: Duration = Duration::from_secs(10);
/// Some servers reject UIDs that do not exist, as in an empty inbox, where RFC 3501 wants an empty result.
const NO_SUCH_UIDS: [&str; 2] = ["no such message", "message set is invalid"];

pub(in crate::email) struct Inbox {
    pub(in crate::email) connection: Connection,
    /// `UIDVALIDITY`. When it changes, all earlier UIDs are invalid.
    pub(in crate::email) validity: u32,
    /// `UIDNEXT` when the inbox was opened, or 0 if the server did not report it.
    pub(in crate::email) next_uid: u32,
    has_idle: bool,
}

/// What the server has given of one e-mail.
#[derive(Default)]
pub(in crate::email) struct Items {
    pub(in crate::email) size: Option<u32>,
    pub(in crate::email) arrived_at: Option<i64>,
    /// The section that was asked for. An envelope is given as headers.
    pub(in crate::email) content: Vec<u8>,
}

impl Inbox {
    pub(in crate::email) async fn open(mut connection: Connection) -> Result<Self, Fault> {
        const STEP: &str = "opening the inbox";
        let mut has_idle = false;
        let note = |response: &Response<'_>| {
            if let Response::Capabilities(all) = response {
                has_idle |= all
                    .iter()
                    .any(|one| matches!(one, Capability::Atom(name) if name.eq_ignore_ascii_case("IDLE")));
            }
        };
        connection.require("CAPABILITY", "CAPABILITY", note).await?;
        let folder = connection.examine("INBOX", STEP).await?;
        let Some(validity) = folder.uid_validity else {
            return Err(connection.server.fault(Cause::ProviderDown, STEP, "no UIDVALIDITY"));
        };
        Ok(Self { connection, validity, next_uid: folder.uid_next.unwrap_or(0), has_idle })
    }

    /// The UIDs that match a query, in order.
    pub(in crate::email) async fn search(&mut self, query: &str) -> Result<Vec<u32>, Fault> {
        let uids = match self.connection.search(query).await {
            Err(fault) if NO_SUCH_UIDS.iter().any(|phrase| fault.detail.contains(phrase)) => Vec::new(),
            outcome => outcome?,
        };
        self.connection.refresh().await?;
        Ok(uids)
    }

    /// Items of some e-mails, by UID. An e-mail that was deleted meanwhile, or that the server withholds, is missing.
    pub(in crate::email) async fn fetch(
        &mut self,
        uids: &[u32],
        items: &str,
    ) -> Result<BTreeMap<u32, Items>, Fault> {
        let set = uids.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
        let mut fetched = BTreeMap::<u32, Items>::new();
        let note = |response: &Response<'_>| {
            let Response::Fetch(_, values) = response else { return };
            let uid = values.iter().find_map(|value| match value {
                AttributeValue::Uid(uid) if uids.contains(uid) => Some(*uid),
                _ => None,
            });
            if let Some(uid) = uid {
                fetched.entry(uid).or_default().add(values);
            }
        };
        let command = format!("UID FETCH {set} {items}");
        match self.connection.run("reading", &command, TRANSFER_MAX, note).await? {
            Completion::Refused(fault) if fault.cause == Cause::ProviderBusy => Err(fault),
            // Any other rejection may be about one e-mail.
            Completion::Refused(_) | Completion::Done => Ok(fetched),
        }
    }

    /// The headers of an e-mail whose content the server withholds, or its sender and subject in that form, or nothing.
    pub(in crate::email) async fn headers(&mut self, uid: u32) -> Result<Vec<u8>, Fault> {
        for items in ["(UID BODY.PEEK[HEADER])", "(UID ENVELOPE)"] {
            let headers = self.fetch(&[uid], items).await?.remove(&uid).unwrap_or_default().content;
            if !headers.is_empty() {
                return Ok(headers);
            }
        }
        Ok(Vec::new())
    }

    /// Returns when something may have changed.
    pub(in crate::email) async fn wait(mut self) -> Result<Self, Fault> {
        if self.has_idle {
            self.connection = self.connection.idle(IDLE_MAX).await?;
        } else {
            tokio::time::sleep(POLL_PAUSE).await;
        }
        Ok(self)
    }
}

impl Items {
    fn add(&mut self, values: &[AttributeValue<'_>]) {
        for value in values {
            match value {
                AttributeValue::Rfc822Size(size) => self.size = Some(*size),
                AttributeValue::InternalDate(date) => {
                    let time = jiff::Timestamp::strptime("%d-%b-%Y %H:%M:%S %z", date.trim());
                    self.arrived_at = time.ok().map(jiff::Timestamp::as_millisecond);
                }
                AttributeValue::BodySection { data: Some(bytes), .. }
                | AttributeValue::Rfc822(Some(bytes))
                | AttributeValue::Rfc822Header(Some(bytes)) => self.content = bytes.to_vec(),
                AttributeValue::Envelope(envelope) if self.content.is_empty() => {
                    self.content = as_headers(envelope)
                }
                _ => {}
            }
        }
    }
}

fn as_headers(envelope: &Envelope<'_>) -> Vec<u8> {
    let text = |bytes: Option<&[u8]>| {
        String::from_utf8_lossy(bytes.unwrap_or_default()).replace(char::is_control, " ")
    };
    let from = envelope.from.iter().flatten().next().map(|from| {
        let [name, mailbox, host] = [&from.name, &from.mailbox, &from.host].map(|part| text(part.as_deref()));
        format!("From: \"{name}\" <{mailbox}@{host}>\r\n")
    });
    let subject = text(envelope.subject.as_deref());
    format!("{}Subject: {subject}\r\n\r\n", from.unwrap_or_default()).into_bytes()
}
