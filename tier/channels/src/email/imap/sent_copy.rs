//! Saves copies of sent e-mails in the mailbox's Sent folder.
//!
//! Each attempt first searches the folder, so neither the server's own copy nor a retry creates a duplicate. The copies
//! that are waiting at one instance share one connection.

use super::connection::Connection;
use crate::email::login::Account;
use async_imap::imap_proto::{MailboxDatum, NameAttribute, Response};
use outside::{Cause, Fault, Retry};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;
use store::{Clock, DAY_MS, encryption};
use tokio::time::Instant;

/// The time that a server gets to save its own copy.
const HEAD_START: Duration = Duration::from_secs(2);
const RETRY_PAUSES: [Duration; 3] =
    [Duration::from_secs(2), Duration::from_secs(20), Duration::from_secs(120)];
/// For servers that do not mark the folder as RFC 6154 describes.
const USUAL_NAMES: [&str; 6] =
    ["sent", "sent items", "sent messages", "sent mail", "enviados", "elementos enviados"];

/// By a hash of the settings and credentials, so that a connection serves only those who could have opened it.
static WRITERS: Mutex<BTreeMap<String, Weak<tokio::sync::Mutex<Writer>>>> = Mutex::new(BTreeMap::new());

/// An e-mail that the SMTP server has accepted.
pub(in crate::email) struct SentMail {
    pub(in crate::email) message_id: String,
    pub(in crate::email) bytes: Vec<u8>,
}

#[derive(Default)]
struct Writer {
    folder: Option<Folder>,
    /// The last failure. Until that time, other copies share it and do not sign in.
    paused: Option<(Instant, Fault)>,
}

struct Folder {
    connection: Connection,
    name: String,
}

/// Saves a copy, unless the folder has one.
pub(in crate::email) async fn save(account: Account<'_>, mail: &SentMail) -> Result<(), Fault> {
    let writer = writer_of(account);
    tokio::time::sleep(HEAD_START).await;
    let mut outcome = writer.lock().await.attempt(account, mail).await;
    for pause in RETRY_PAUSES {
        let Some(fault) = outcome.as_ref().err().filter(|fault| fault.cause.retry() == Retry::Automatic)
        else {
            break;
        };
        tokio::time::sleep(pause.max(pause_after(fault))).await;
        outcome = writer.lock().await.attempt(account, mail).await;
    }
    if let Some(folder) = Arc::into_inner(writer).and_then(|last| last.into_inner().folder) {
        folder.connection.close().await;
    }
    outcome.map_err(|fault| Fault { cause: Cause::NoSentCopy, wait_ms: 0, ..fault })
}

fn pause_after(fault: &Fault) -> Duration {
    Duration::from_millis(fault.wait_ms.unsigned_abs()).max(RETRY_PAUSES[0])
}

fn writer_of(account: Account<'_>) -> Arc<tokio::sync::Mutex<Writer>> {
    let key = encryption::hash(serde_json::json!([account.settings, account.credentials]).to_string());
    let mut writers = WRITERS.lock().unwrap_or_else(PoisonError::into_inner);
    writers.retain(|_, writer| writer.strong_count() > 0);
    let writer = writers.get(&key).and_then(Weak::upgrade).unwrap_or_default();
    writers.insert(key, Arc::downgrade(&writer));
    writer
}

impl Writer {
    async fn attempt(&mut self, account: Account<'_>, mail: &SentMail) -> Result<(), Fault> {
        if let Some((_, fault)) = self.paused.as_ref().filter(|(until, _)| Instant::now() < *until) {
            return Err(fault.clone());
        }
        let opened = match self.folder.take() {
            Some(folder) => Ok(folder),
            None => Folder::open(account).await,
        };
        let mut folder = opened.inspect_err(|fault| self.pause(fault))?;
        let outcome = folder.add(mail).await;
        match &outcome {
            Ok(()) => self.folder = Some(folder),
            Err(fault) if fault.wait_ms > 0 => self.pause(fault),
            Err(_) => {}
        }
        outcome
    }

    fn pause(&mut self, fault: &Fault) {
        self.paused = Some((Instant::now() + pause_after(fault), fault.clone()));
    }
}

impl Folder {
    async fn open(account: Account<'_>) -> Result<Self, Fault> {
        let mut connection = account.imap().await?;
        let Some(name) = find_folder(&mut connection).await? else {
            return Err(connection.server.fault(
                Cause::NoSentCopy,
                "listing folders",
                "there is no Sent folder",
            ));
        };
        connection.examine(&name, "opening the Sent folder").await?;
        Ok(Self { connection, name })
    }

    async fn add(&mut self, mail: &SentMail) -> Result<(), Fault> {
        // The date spares the server a search through years of e-mail.
        let since = super::connection::day(Clock::system().now() - 2 * DAY_MS);
        // A query must be ASCII, and the part before the domain is already unique.
        let id: String = format!("<{}>", mail.message_id).chars().take_while(char::is_ascii).collect();
        self.connection.refresh().await?;
        if self.connection.search(&format!("SINCE {since} HEADER Message-ID {id:?}")).await?.is_empty() {
            self.connection.append(&self.name, &mail.bytes).await?;
        }
        Ok(())
    }
}

/// The name of the mailbox's Sent folder.
pub(in crate::email) async fn find_folder(connection: &mut Connection) -> Result<Option<String>, Fault> {
    let (mut marked, mut named) = (None, None);
    let note = |response: &Response<'_>| {
        let Response::MailboxData(MailboxDatum::List(folder)) = response else { return };
        let name = folder.name.to_lowercase();
        let name = name.strip_prefix("inbox").unwrap_or(&name).trim_start_matches(['.', '/']);
        if folder.name_attributes.contains(&NameAttribute::Sent) {
            marked.get_or_insert_with(|| folder.name.to_string());
        } else if USUAL_NAMES.contains(&name) && !folder.name_attributes.contains(&NameAttribute::NoSelect) {
            named.get_or_insert_with(|| folder.name.to_string());
        }
    };
    connection.require("listing folders", "LIST \"\" \"*\"", note).await?;
    Ok(marked.or(named))
}
