//! The check of a backup, without restoring it.

use crate::blobs::Reader;
use crate::content::{attachments, message};
use crate::encryption::Key;
use crate::sql::{Column, Connection, Dialect, Purpose};
use crate::{Clock, Db, Error, Location, Result, SCHEMA, ThreadId, master_key};
use std::collections::BTreeMap;
use std::path::Path;
use store::Keys;
use store::schema::Table;

const ROWS_PER_PAGE: usize = 500;
const FILES_PER_PAGE: usize = 4;

record! {
    pub struct EncryptedContact { id: String, wrapped_key: Vec<u8>, properties: Vec<u8> }
}

/// The contents of a valid backup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contents {
    /// The version of its schema.
    pub schema: usize,
    /// The number of rows of each table.
    pub rows: BTreeMap<String, i64>,
    /// The time of its newest message.
    pub newest_message_at: Option<i64>,
}

/// Checks the structure of a backup. With a key file it also opens every contact, thread, message and file.
pub async fn check(file: &Path, key_file: Option<&Path>) -> Result<Contents> {
    let backup = Location::File(file.to_owned());
    backup.must_exist()?;
    let keys = key_file.map(|file| Keys::load(file, false)).transpose()?;
    read(&backup, keys).await.map_err(|error| match error {
        Error::Database(cause) => Error::Unusable(format!("{backup} is damaged, or no backup: {cause}")),
        other => other,
    })
}

async fn read(backup: &Location, keys: Option<Keys>) -> Result<Contents> {
    let database = backup.connect(Purpose::Read).await?;
    let snapshot = database.snapshot().await?;
    let verdict: String = single(snapshot.as_ref(), "PRAGMA integrity_check(1)").await?;
    if verdict != "ok" {
        return Err(Error::Database(verdict));
    }
    let schema = SCHEMA.version(snapshot.as_ref()).await?;
    let mut rows = BTreeMap::new();
    for Table { name: table, .. } in SCHEMA.tables(schema)? {
        let count: i64 = single(snapshot.as_ref(), &format!("SELECT COUNT(*) FROM {table}")).await?;
        rows.insert(table, count);
    }
    if rows.get("key_check") != Some(&1) {
        return Err(Error::Database("it is empty, as after a backup that was interrupted".to_owned()));
    }
    let newest_message_at = single(snapshot.as_ref(), "SELECT MAX(sent_at) FROM message").await?;
    if let Some(keys) = keys {
        check_decryption(
            &Db::new(crate::SCHEMA.cached, snapshot, Dialect::Sqlite, keys, Clock::system()),
            backup,
            &rows,
        )
        .await?;
    }
    Ok(Contents { schema, rows, newest_message_at })
}

async fn single<T: Column>(connection: &dyn Connection, sql: &str) -> Result<T> {
    let rows = connection.query(sql, args![]).await?;
    Ok(rows.into_iter().flatten().next().and_then(T::read).unwrap_or_default())
}

fn broken(place: &str) -> Error {
    Error::Database(format!("{place} cannot be decrypted"))
}

async fn check_decryption(db: &Db, backup: &Location, rows: &BTreeMap<String, i64>) -> Result {
    if master_key::checked_key(db).await?.is_none() {
        return Err(Error::Unusable(format!(
            "{backup} is encrypted with another key: give its own key file"
        )));
    }
    let sql = format!(
        "SELECT id, wrapped_key, properties FROM contact WHERE id > $1 ORDER BY id LIMIT {ROWS_PER_PAGE}"
    );
    let mut after = String::new();
    loop {
        let contacts: Vec<EncryptedContact> = db.all(&sql, args![after]).await?;
        if contacts.is_empty() {
            return Ok(());
        }
        for EncryptedContact { id: contact, wrapped_key, properties } in contacts {
            let key = db.keys.unwrap_key(&contact, &wrapped_key).map_err(|_| broken(&contact))?;
            key.decrypt("properties", properties).map_err(|_| broken(&contact))?;
            open_threads(db, &contact, &key).await?;
            if rows.get("recording_part").is_some_and(|count| *count > 0) {
                let checked = crate::voice::recordings::parts::check_decryption(db, &contact, &key).await;
                checked.map_err(|_| broken(&format!("a recording of {contact}")))?;
            }
            if rows.contains_key("attachment") {
                open_blobs(db, &contact, &key).await?;
            }
            after = contact;
        }
    }
}

async fn open_threads(db: &Db, contact: &str, key: &Key) -> Result {
    let threads: Vec<(ThreadId, Vec<u8>)> =
        db.all("SELECT id, details FROM thread WHERE contact = $1", args![contact]).await?;
    for (thread, details) in threads {
        key.decrypt(&thread, details).map_err(|_| broken(&thread))?;
        for (table, column, page, suffix) in
            [("message", "body", ROWS_PER_PAGE, ""), ("file", "bytes", FILES_PER_PAGE, "/file")]
        {
            let sql = format!(
                "SELECT number, {column} FROM {table} WHERE thread = $1 AND number > $2 ORDER BY number LIMIT {page}"
            );
            let (mut after, mut has_more) = (0, true);
            while has_more {
                let rows: Vec<(i64, Vec<u8>)> = db.all(&sql, args![thread, after]).await?;
                has_more = rows.len() == page;
                for (number, encrypted) in rows {
                    let place = message::place(&thread, number) + suffix;
                    key.decrypt(&place, encrypted).map_err(|_| broken(&place))?;
                    after = number;
                }
            }
        }
    }
    Ok(())
}

record! {
    pub struct Attachment { thread: ThreadId, number: i64, position: i64, wrapped_key: Vec<u8> }
}

/// A blob that was erased while the backup ran is missing, and left out here.
async fn open_blobs(db: &Db, contact: &str, key: &Key) -> Result {
    let sql =
        "SELECT thread, number, position, wrapped_key FROM attachment JOIN blob ON blob.id = attachment.blob
        WHERE thread IN (SELECT id FROM thread WHERE contact = $1)";
    for Attachment { thread, number, position, wrapped_key } in db.all(sql, args![contact]).await? {
        let place = attachments::place(&thread, number, position);
        let broken = |_| broken(&format!("{thread}/{number}/file"));
        let blob = key.decrypt_json(&place, wrapped_key).map_err(broken)?;
        let mut reader = Reader::open(db, blob).await?;
        while reader.next().await.map_err(broken)?.is_some() {}
    }
    Ok(())
}
