//! Connections as they are stored, and their pauses.

use crate::sql::Json;
use crate::{Db, Error, Result, Tx};
use automations::Service;
use outside::form::{Credentials, Values};

record! {
    /// A connection, with its credentials encrypted.
    pub struct Connection {
        pub id: String,
        pub domain: String,
        pub name: String,
        pub service: Service,
        pub settings: Json<Values>,
        pub shows_records: bool,
        pub paused_until: Option<i64>,
        #[serde(skip)]
        credentials: Vec<u8>,
    }
}

impl Connection {
    /// Its credentials in plain text.
    pub fn credentials(&self, db: &Db) -> Result<Credentials> {
        db.keys.with_any(|key| key.decrypt_json(&self.id, self.credentials.clone()))
    }

    /// The connection in the form that its service's client needs.
    pub fn open(&self, db: &Db) -> Result<automations::Connection> {
        Ok(automations::Connection {
            id: self.id.clone(),
            service: self.service,
            settings: self.settings.0.clone(),
            credentials: self.credentials(db)?,
        })
    }

    /// The rest of its pause, if it has one.
    #[must_use]
    pub fn pause_ms(&self, now: i64) -> Option<i64> {
        self.paused_until.map(|until| until - now).filter(|rest_ms| *rest_ms > 0)
    }
}

/// A domain's connections, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Connection>> {
    let columns = Connection::columns("c");
    let sql = format!("SELECT {columns} FROM connection c WHERE domain = $1 ORDER BY LOWER(name)");
    db.all(&sql, args![domain]).await
}

/// A connection by its id.
pub async fn get(db: &Db, id: &str) -> Result<Connection> {
    let sql = format!("SELECT {} FROM connection c WHERE id = $1", Connection::columns("c"));
    db.one(&sql, args![id]).await?.ok_or(Error::Unknown("connection"))
}

/// A connection by its id, with its credentials decrypted.
pub async fn open(db: &Db, id: &str) -> Result<automations::Connection> {
    get(db, id).await?.open(db)
}

/// Locks out other changes of a domain's connections, and of the rules that use them.
pub async fn lock(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("connections {domain}")).await
}

/// Pauses a connection until a time, unless it is already paused for longer.
pub async fn pause(tx: &Tx, id: &str, until: i64) -> Result {
    let sql = "UPDATE connection SET paused_until = $2 WHERE id = $1 AND COALESCE(paused_until, 0) < $2";
    tx.run(sql, args![id, until]).await
}

/// Ends a connection's pause.
pub async fn resume(tx: &Tx, id: &str) -> Result {
    tx.run("UPDATE connection SET paused_until = NULL WHERE id = $1", args![id]).await
}
