//! Rotates the master key while instances run, in three steps: add, rewrap, retire.

use crate::cache::{CLEAR_ROWS, NOTICED_WITHIN};
use crate::encryption::Key;
use crate::keys::{Keys, file};
use crate::master_key::{CHECK, check, current};
use crate::schema::Wrapped;
use crate::{Error, Result, Store};
use std::path::Path;
use std::time::Instant;

const ROWS_PER_PAGE: usize = 200;

/// Appends a new key to a key file.
pub fn add(path: &Path) -> Result {
    let mut keys = Keys::load(path, false)?.all();
    keys.push(file::new_key());
    if keys.len() > file::KEYS_MAX {
        let max = file::KEYS_MAX;
        return Err(Error::invalid(format!(
            "a key file takes {max} keys: rewrap, and retire the older ones"
        )));
    }
    file::replace(path, &keys)
}

/// Makes the newest key the one that encrypts, and wraps all values with it. Returns their number. Safe to repeat.
pub async fn rewrap(store: &Store) -> Result<usize> {
    let (newest, tx) = (store.keys.newest(), store.begin().await?);
    let anew = |place: &str, encrypted: &[u8]| {
        store
            .keys
            .with_any(|key| key.decrypt(place, encrypted.to_vec()))
            .map(|plain| newest.encrypt(place, &plain))
    };
    tx.exclusively(CHECK).await?;
    let encrypted = anew(CHECK, &check(&tx).await?)?;
    tx.run("UPDATE key_check SET sealed = $1", args![encrypted]).await?;
    tx.commit().await?;

    let mut count = 0;
    for wrapped @ Wrapped { table, id, column } in store.schema.wrapped {
        let sql = format!("UPDATE {table} SET {column} = $3 WHERE {id} = $1 AND {column} = $2");
        let mut after = String::new();
        while let Some(rows) = stale(store, wrapped, &newest, &mut after).await? {
            for (place, encrypted) in rows {
                // One row at a time cannot deadlock with a merge; the pause lets SQLite's other writers in.
                let began = Instant::now();
                let damaged =
                    |error| Error::Unusable(format!("{table} {place}: {error}: restore or erase this row"));
                let rewrapped = anew(&place, &encrypted).map_err(damaged)?;
                store.write(&sql, args![place, encrypted, rewrapped]).await?;
                tokio::time::sleep(began.elapsed()).await;
                count += 1;
            }
        }
    }
    // Cached rows still hold their keys under an older master key.
    let tx = store.begin().await?;
    tx.invalidate(CLEAR_ROWS);
    tx.commit().await?;
    Ok(count)
}

/// Leaves the newest key alone in the key file, after saving all keys to a new file for earlier backups.
pub async fn retire(store: &Store, path: &Path, archive: &Path) -> Result {
    let in_use = || Error::conflict("an older key is still in use: run `centralita store key rewrap` first");
    let newest = store.keys.newest();
    if current(&store.begin().await?).await?.bytes != newest.bytes {
        return Err(in_use());
    }
    for wrapped in store.schema.wrapped {
        let mut after = String::new();
        while let Some(rows) = stale(store, wrapped, &newest, &mut after).await? {
            if !rows.is_empty() {
                return Err(in_use());
            }
        }
    }
    file::create(archive, &store.keys.all())?;
    // Right after a rewrap, instances still need an older key for cached values, and for requests that have read them.
    tokio::time::sleep(2 * NOTICED_WITHIN).await;
    file::replace(path, &[newest])
}

/// The values of the next page that a key cannot decrypt. `None` after the last page.
async fn stale(
    store: &Store,
    Wrapped { table, id, column }: &Wrapped,
    key: &Key,
    after: &mut String,
) -> Result<Option<Vec<(String, Vec<u8>)>>> {
    let sql =
        format!("SELECT {id}, {column} FROM {table} WHERE {id} > $1 ORDER BY {id} LIMIT {ROWS_PER_PAGE}");
    let mut rows: Vec<(String, Vec<u8>)> = store.all(&sql, args![after.as_str()]).await?;
    let Some((last, _)) = rows.last() else { return Ok(None) };
    after.clone_from(last);
    rows.retain(|(place, encrypted)| !encrypted.is_empty() && key.decrypt(place, encrypted.clone()).is_err());
    Ok(Some(rows))
}
