//! A stored entry of the set-aside list, and its message.

use super::Reason;
use crate::content::attachments::{self, Part};
use crate::content::message::{self, View};
use crate::conversations::threads;
use crate::customers::contacts;
use crate::delivery::prepared_message::Prepared;
use crate::{ContactId, ConversationId, Db, Error, Result, ThreadId};
use std::collections::BTreeSet;

record! {
    pub struct Entry {
        pub(super) id: String,
        pub(super) domain: String,
        pub(crate) touchpoint: String,
        pub(super) reason: Reason,
        pub(super) received_at: i64,
        pub(crate) thread: ThreadId,
        number: i64,
        content: Vec<u8>,
    }
}

impl Entry {
    pub(super) fn select(condition: &str) -> String {
        format!("SELECT {} FROM set_aside WHERE {condition}", Self::columns("set_aside"))
    }

    pub(crate) async fn get(db: &Db, domain: &str, id: &str) -> Result<Self> {
        db.one(&Self::select("domain = $1 AND id = $2"), args![domain, id]).await?.ok_or_else(gone)
    }

    /// Decrypts its message. Also returns the ended conversation that holds the message, if one does.
    pub(crate) async fn read(&self, db: &Db) -> Result<(Prepared, Option<ConversationId>)> {
        let mut prepared: Prepared =
            db.keys.with_any(|key| key.decrypt_json(&self.id, self.content.clone()))?;
        if self.thread.is_empty() {
            return Ok((prepared, None));
        }
        let thread = threads::get(db, &self.thread).await?;
        let stored = message::get(db, &thread, View::All, self.number).await?;
        prepared.body = stored.body;
        // Reading fills in this copy of the first file, which must not be stored again.
        prepared.body.file = None;
        let sql = "SELECT position, wrapped_key FROM attachment WHERE thread = $1 AND number = $2";
        for (position, wrapped) in db.all::<(i64, Vec<u8>)>(sql, args![thread.id, self.number]).await? {
            let place = attachments::place(&thread.id, self.number, position);
            prepared.parts.push(Part { position, blob: thread.key(db)?.decrypt_json(&place, wrapped)? });
        }
        Ok((prepared, Some(stored.head.conversation)))
    }
}

pub(super) fn gone() -> Error {
    Error::conflict(wording!(
        "set_aside_gone",
        "this message was already released or deleted: reload the list"
    ))
}

/// The text whose keyed hash stands for an address.
pub(super) fn address_key(account: &str, address: &str) -> String {
    format!("set aside {account} {}", address.to_lowercase())
}

/// The text whose keyed hash stands for a provider's id.
pub(super) fn source_key(touchpoint: &str, id: &str) -> String {
    format!("set aside {touchpoint} {id}")
}

/// A contact's account, and the addresses of all contacts that are merged with it. Those that were only typed into a
/// form do not count: a visitor can type anyone's address.
pub(super) async fn addresses_of(db: &Db, contact: &ContactId) -> Result<(String, BTreeSet<String>)> {
    let root = contacts::whole(db, contact).await?;
    let addresses = contacts::addresses(db, &root.id).await?;
    Ok((root.account, addresses.into_iter().map(|address| address.normal).collect()))
}
