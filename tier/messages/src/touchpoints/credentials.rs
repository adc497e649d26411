//! The passwords and tokens of connectors, under the master key.

use crate::{Db, Result, Tx, Write, master_key};
use outside::form::Credentials;

/// A touchpoint's credentials.
pub async fn get(db: &Db, touchpoint: &str) -> Result<Credentials> {
    match db
        .cached()
        .one::<Vec<u8>>("SELECT sealed FROM credential WHERE touchpoint = $1", args![touchpoint])
        .await?
    {
        Some(encrypted) => db.keys.with_any(|key| key.decrypt_json(touchpoint, encrypted.clone())),
        None => Ok(Credentials::new()),
    }
}

pub(crate) async fn save(tx: &Tx, touchpoint: &str, credentials: &Credentials) -> Result {
    if credentials.is_empty() {
        return tx.run("DELETE FROM credential WHERE touchpoint = $1", args![touchpoint]).await;
    }
    let encrypted = master_key::current(tx).await?.encrypt_json(touchpoint, credentials);
    Write::insert("credential", values![touchpoint, sealed = encrypted])
        .on_conflict_update("touchpoint", &["sealed"])
        .run(tx)
        .await
}

/// Sets one of a touchpoint's credentials. With `former`, only while it still has that value.
pub async fn replace(tx: &Tx, touchpoint: &str, name: &str, former: Option<&str>, new: &str) -> Result {
    tx.exclusively(touchpoint).await?;
    let mut credentials = get(tx, touchpoint).await?;
    if former.is_some_and(|former| credentials.get(name).map_or("", String::as_str) != former) {
        return Ok(());
    }
    credentials.insert(name.to_owned(), new.to_owned());
    save(tx, touchpoint, &credentials).await
}
