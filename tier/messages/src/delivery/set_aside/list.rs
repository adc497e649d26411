//! Reads the set-aside list, its messages and their files.

use super::Reason;
use super::entry::{Entry, address_key, addresses_of};
use crate::accounts::domains::Domain;
use crate::content::attachments::{Content, Part};
use crate::content::message::Body;
use crate::customers::address::Address;
use crate::sql::Statement;
use crate::{ContactId, ConversationId, Db, Error, Result, Store};
use serde::{Deserialize, Serialize};

/// The entries of one page.
pub const PAGE: usize = 50;
/// The characters of a text that the list shows.
const PREVIEW_MAX: usize = 160;

/// Selects entries of the list.
#[derive(Debug, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SetAsideFilter")]
pub struct Filter {
    /// Only those with this reason; optional.
    pub reason: Option<Reason>,
    /// Only those from this e-mail address or phone number; optional.
    pub sender: String,
    /// The id of the last entry on the previous page; optional.
    pub before: String,
}

/// A row of the list.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "SetAsideRow")]
#[allow(missing_docs)]
pub struct Listed {
    pub id: String,
    /// The touchpoint that received the message.
    pub touchpoint: String,
    /// Why it was set aside.
    pub reason: Reason,
    /// When it was set aside.
    pub received_at: i64,
    /// The sender's address.
    pub address: String,
    /// The name that the sender gave.
    pub name: String,
    /// The subject of an e-mail.
    pub subject: String,
    /// The start of its text.
    pub preview: String,
    /// The ended conversation that also shows it.
    pub conversation: Option<ConversationId>,
}

/// An entry with its whole message.
#[derive(Debug, Serialize, ts_rs::TS)]
#[ts(rename = "SetAsideMessage")]
#[allow(missing_docs)]
pub struct Opened {
    /// The domain whose list has it.
    #[serde(skip)]
    pub domain: String,
    /// Its row in the list.
    pub row: Listed,
    pub body: Body,
}

async fn opened(db: &Db, entry: Entry) -> Result<Opened> {
    let (message, conversation) = entry.read(db).await?;
    let row = Listed {
        id: entry.id,
        touchpoint: entry.touchpoint,
        reason: entry.reason,
        received_at: entry.received_at,
        address: message.from.address,
        name: message.from.name,
        subject: message.body.envelope.as_ref().map(|envelope| envelope.subject.clone()).unwrap_or_default(),
        preview: format!("{:.PREVIEW_MAX$}", message.body.preview_text()),
        conversation,
    };
    Ok(Opened { domain: entry.domain, row, body: message.body })
}

/// The number of a domain's entries.
pub async fn count(db: &Db, domain: &str) -> Result<i64> {
    Ok(db.one("SELECT COUNT(*) FROM set_aside WHERE domain = $1", args![domain]).await?.unwrap_or(0))
}

/// A page of a domain's entries, newest first.
pub async fn page(store: &Store, domain: &Domain, filter: &Filter) -> Result<Vec<Listed>> {
    let mut select = Statement::default();
    select.push(&Entry::select("domain = ?"), args![domain.id]);
    if let Some(reason) = filter.reason {
        select.push("AND reason = ?", args![reason]);
    }
    if !filter.sender.trim().is_empty() {
        let Some(address) = Address::guess(&filter.sender, &domain.settings.country) else {
            return Ok(Vec::new());
        };
        let sender = store.fingerprint(&address_key(&domain.account, &address.normal));
        select.push("AND sender = ?", args![sender]);
    }
    if !filter.before.is_empty() {
        select.push("AND id < ?", args![filter.before]);
    }
    let sql = format!("{} ORDER BY id DESC LIMIT {PAGE}", select.sql);
    let mut rows = Vec::new();
    for entry in store.all(&sql, select.parameters).await? {
        rows.push(opened(store, entry).await?.row);
    }
    Ok(rows)
}

/// One entry of a domain.
pub async fn open(db: &Db, domain: &str, id: &str) -> Result<Opened> {
    opened(db, Entry::get(db, domain, id).await?).await
}

/// The file at a position of an entry's message, or without a position the original e-mail.
pub async fn file(db: &Db, domain: &str, id: &str, position: Option<u16>) -> Result<Content> {
    let (message, _) = Entry::get(db, domain, id).await?.read(db).await?;
    let (file, position) = match position {
        Some(position) => (message.body.files.into_iter().nth(position.into()), position.into()),
        None => (message.body.original, Part::ORIGINAL),
    };
    let part = message.parts.into_iter().find(|part| part.position == position);
    let (file, part) = file.zip(part).ok_or(Error::Unknown("file"))?;
    Content::of_blob(db, file, part.blob).await
}

/// The messages from a contact's addresses that are in none of its conversations.
pub async fn of_contact(store: &Store, contact: &ContactId) -> Result<Vec<Opened>> {
    let (account, addresses) = addresses_of(store, contact).await?;
    let sql = Entry::select("account = $1 AND sender = $2 AND thread = '' ORDER BY id");
    let mut messages = Vec::new();
    for address in addresses {
        let sender = store.fingerprint(&address_key(&account, &address));
        for entry in store.all(&sql, args![account, sender]).await? {
            messages.push(opened(store, entry).await?);
        }
    }
    Ok(messages)
}
