//! Connections: the servers that look-ups ask. A flow names one, and so holds neither its address nor its secret.

use crate::limits::{self, VALUE_MAX};
use crate::{Db, Error, Result, Tx, master, new_id};

/// Connections of a domain.
const CONNECTIONS_MAX: usize = 100;

record! {
    /// A connection.
    #[derive(ts_rs::TS)]
    pub struct Connection {
        pub id: String,
        pub name: String,
        /// The beginning of its look-ups' addresses.
        pub address: String,
        /// The header that carries its secret.
        pub header: String,
        pub has_secret: bool,
        #[serde(skip)]
        secret: Vec<u8>,
    }
}

impl Connection {
    /// The value of its header; optional.
    pub fn secret(&self, db: &Db) -> Result<String> {
        db.keys.with_any(|key| key.open_json(&self.id, self.secret.clone()))
    }
}

/// The settings that an administrator gives a connection.
#[derive(Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SaveConnection")]
pub struct Change {
    /// Empty for a new one.
    pub id: String,
    /// Its name.
    pub name: String,
    /// The beginning of its addresses.
    pub address: String,
    /// `Authorization` by default.
    pub header: String,
    /// An empty one stays as it is, unless the address changes.
    pub secret: String,
}

/// A domain's connections, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Connection>> {
    let columns = Connection::columns("c");
    db.all(
        &format!("SELECT {columns} FROM connection c WHERE domain = $1 ORDER BY LOWER(name)"),
        args![domain],
    )
    .await
}

/// Creates or replaces a connection, and returns its id.
pub async fn save(tx: &mut Tx, domain: &str, change: Change) -> Result<String> {
    tx.exclusively(&format!("connections {domain}")).await?;
    let name = limits::required("name", &change.name)?;
    let address = limits::link("address", &change.address)?.trim_end_matches('/').to_owned();
    limits::required("address", address.get(..1).unwrap_or_default())?;
    let header = Some(limits::name("header", &change.header)?).filter(|header| !header.is_empty());
    let header = header.unwrap_or_else(|| "Authorization".to_owned());
    let mut secret = change.secret.trim().to_owned();
    limits::length("secret", &secret, VALUE_MAX)?;
    let is_header = header.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    if !is_header || secret.contains(char::is_control) || address.contains(['?', '#', '@']) {
        return Err(Error::invalid(wording!(
            "bad_connection",
            "a connection has an address without ?, # and @, a header's name such as X-Api-Key, and a secret of one line"
        )));
    }

    let (former, others): (Vec<_>, Vec<_>) =
        list(tx, domain).await?.into_iter().partition(|one| one.id == change.id);
    limits::count("connections", others.len() + 1, CONNECTIONS_MAX)?;
    if others.iter().any(|other| other.name == name) {
        return Err(Error::conflict(wording!(
            "connection_name_taken",
            "another connection is called '{name}'",
            name
        )));
    }
    let id = match former.first() {
        Some(former) if secret.is_empty() && former.has_secret && former.address != address => {
            return Err(Error::invalid(wording!(
                "secret_again",
                "a secret does not follow its address: give it again"
            )));
        }
        Some(former) if secret.is_empty() => {
            secret = former.secret(tx)?;
            change.id
        }
        Some(_) => change.id,
        None if change.id.is_empty() => new_id(),
        None => return Err(Error::Unknown("connection")),
    };
    let sealed = master::sealing(tx).await?.seal_json(&id, &secret);
    let sql = "INSERT INTO connection (id, domain, name, address, header, has_secret, secret)
        VALUES ($1, $2, $3, $4, $5, $6, $7)
        ON CONFLICT (id) DO UPDATE SET name = $3, address = $4, header = $5, has_secret = $6, secret = $7";
    tx.run(sql, args![id, domain, name, address, header, !secret.is_empty(), sealed]).await?;
    Ok(id)
}

/// Deletes a connection that no published flow uses.
pub async fn delete(tx: &mut Tx, domain: &str, id: &str) -> Result {
    crate::flows::check_unused(tx, domain, id).await?;
    tx.run("DELETE FROM connection WHERE domain = $1 AND id = $2", args![domain, id]).await
}
