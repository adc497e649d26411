//! The encryption of outside parties' error texts, which may quote a customer's name, address or message.
//!
//! A stored text is `encrypted:OWNER:BASE64`. Its owner is usually a thread, and its key that of the thread's contact.

use crate::base::limits::PAGE;
use crate::conversations::threads;
use crate::encryption::Key;
use crate::{Db, Error, Result, ThreadId, Tx};
use base64::prelude::{BASE64_STANDARD, Engine};
use outside::Cause;
use store::schema::Backfill;

const PREFIX: &str = "encrypted:";
const PLACE: &str = "error text";

/// Earlier releases stored these texts in plain text.
pub(crate) const BACKFILLS: &[Backfill] = &[
    Backfill {
        name: "encrypt errors of deliveries",
        batch: |tx, after| Box::pin(encrypt_stored(tx, "delivery", after)),
    },
    Backfill {
        name: "encrypt errors of jobs",
        batch: |tx, after| Box::pin(encrypt_stored(tx, "job", after)),
    },
    Backfill {
        name: "encrypt errors of failed jobs",
        batch: |tx, after| Box::pin(encrypt_stored(tx, "failed_job", after)),
    },
    Backfill {
        name: "shorten errors of touchpoints",
        batch: |tx, after| Box::pin(shorten_logged(tx, after)),
    },
];

/// An empty text stays empty.
pub(crate) fn encrypt(key: &Key, owner: &str, text: &str) -> String {
    if text.is_empty() {
        return String::new();
    }
    format!("{PREFIX}{owner}:{}", BASE64_STANDARD.encode(key.encrypt(PLACE, text.as_bytes())))
}

/// A text in plain text is returned as it is. A damaged one reads as empty, so that it does not hide its message.
pub(crate) fn decrypt(key: &Key, stored: &str) -> String {
    let Some((_, encoded)) = parts(stored) else { return stored.to_owned() };
    let bytes = BASE64_STANDARD.decode(encoded).ok().and_then(|bytes| key.decrypt(PLACE, bytes).ok());
    String::from_utf8_lossy(&bytes.unwrap_or_default()).into_owned()
}

fn parts(stored: &str) -> Option<(&str, &str)> {
    stored.strip_prefix(PREFIX)?.split_once(':')
}

/// `None` if the thread is gone, or its key is damaged.
async fn key_of(db: &Db, thread: &str) -> Result<Option<Key>> {
    match threads::get(db, &ThreadId::from(thread.to_owned())).await {
        Ok(thread) => Ok(thread.key(db).ok()),
        Err(Error::Unknown(_)) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Encrypts a text for a thread. Nothing is kept for one that was erased.
pub(crate) async fn encrypt_for_thread(db: &Db, thread: &str, text: &str) -> Result<String> {
    Ok(key_of(db, thread).await?.map(|key| encrypt(&key, thread, text)).unwrap_or_default())
}

/// Decrypts a text with the key of the thread that it names.
pub(crate) async fn read(db: &Db, stored: &str) -> Result<String> {
    let Some((thread, _)) = parts(stored) else { return Ok(stored.to_owned()) };
    Ok(key_of(db, thread).await?.map(|key| decrypt(&key, stored)).unwrap_or_default())
}

async fn encrypt_stored(tx: &Tx, table: &str, after: String) -> Result<Option<String>> {
    let in_clear = format!("detail <> '' AND detail NOT LIKE '{PREFIX}%'");
    let sql = format!(
        "SELECT DISTINCT thread FROM {table} WHERE thread > $1 AND {in_clear} ORDER BY thread LIMIT {PAGE}"
    );
    let mut threads: Vec<String> = tx.all(&sql, args![after]).await?;
    for thread in &threads {
        let Some(key) = key_of(tx, thread).await? else { continue };
        let sql = format!("SELECT DISTINCT detail FROM {table} WHERE thread = $1 AND {in_clear}");
        for text in tx.all::<String>(&sql, args![thread]).await? {
            let sql = format!("UPDATE {table} SET detail = $3 WHERE thread = $1 AND detail = $2");
            tx.run(&sql, args![thread, text, encrypt(&key, thread, &text)]).await?;
        }
    }
    Ok(threads.pop())
}

/// Leaves only the codes in the log and the health of the next touchpoint.
async fn shorten_logged(tx: &Tx, after: String) -> Result<Option<String>> {
    let about_messages = "kind IN ('send', 'fetch') AND detail <> ''";
    let sql = format!(
        "SELECT touchpoint FROM exchange WHERE touchpoint > $1 AND {about_messages} ORDER BY touchpoint LIMIT 1"
    );
    let Some(touchpoint) = tx.one::<String>(&sql, args![after]).await? else { return Ok(None) };
    let sql =
        format!("SELECT DISTINCT cause, detail FROM exchange WHERE touchpoint = $1 AND {about_messages}");
    for (cause, text) in tx.all::<(String, String)>(&sql, args![touchpoint]).await? {
        let codes = Cause::from_word(&cause).unwrap_or(Cause::Rejected).with(&text).codes_only().detail;
        for table in ["exchange", "health"] {
            let sql = format!("UPDATE {table} SET detail = $3 WHERE touchpoint = $1 AND detail = $2");
            tx.run(&sql, args![touchpoint, text, codes]).await?;
        }
    }
    Ok(Some(touchpoint))
}
