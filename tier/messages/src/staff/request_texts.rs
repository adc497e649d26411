//! The private part of a request for leave or a swap, which may be about health. It is encrypted with the master key.

use crate::base::limits::PAGE;
use crate::{Db, Result, Tx, Write, master_key};
use serde::Deserialize;
use store::schema::Backfill;

/// Release 64c82415 stored these in plain text.
pub(crate) const ENCRYPT_LEAVE: Backfill = Backfill {
    name: "encrypt leave",
    batch: |tx, after| Box::pin(encrypt_stored(tx, "leave_request", after)),
};
pub(crate) const ENCRYPT_SWAPS: Backfill = Backfill {
    name: "encrypt swaps",
    batch: |tx, after| Box::pin(encrypt_stored(tx, "swap_request", after)),
};

record! {
    /// What the column `private` of a request holds.
    #[derive(Deserialize)]
    pub struct RequestTexts {
        /// Empty for a swap.
        pub kind: String,
        pub note: String,
        pub answer: String,
    }
}

impl RequestTexts {
    /// The column's value for the request with an id.
    async fn encrypt(&self, tx: &Tx, id: &str) -> Result<Vec<u8>> {
        Ok(master_key::current(tx).await?.encrypt_json(id, self))
    }

    /// Reads that value. It is empty only if an instance of release 64c82415 has made the request during the upgrade.
    pub fn decrypt(db: &Db, id: &str, private: &[u8]) -> Result<Option<Self>> {
        let decrypt = || db.keys.with_any(|key| key.decrypt_json(id, private.to_vec()));
        (!private.is_empty()).then(decrypt).transpose()
    }

    /// Stores them in a request's row, and clears the columns that had them in plain text.
    pub async fn save(&self, tx: &Tx, table: &'static str, id: &str) -> Result {
        let cleared = if table == "leave_request" { values![kind = "other"] } else { values![] };
        let changes = values![private = self.encrypt(tx, id).await?, note = "", answer = ""].and(cleared);
        Write::update(table, values![id], changes).run(tx).await
    }
}

async fn encrypt_stored(tx: &Tx, table: &'static str, after: String) -> Result<Option<String>> {
    let kind = if table == "leave_request" { "kind" } else { "''" };
    let sql = format!(
        "SELECT id, {kind}, note, answer FROM {table} WHERE id > $1 AND LENGTH(private) = 0 ORDER BY id LIMIT {PAGE}"
    );
    let rows: Vec<(String, RequestTexts)> = tx.all(&sql, args![after]).await?;
    for (id, texts) in &rows {
        texts.save(tx, table, id).await?;
    }
    Ok(rows.last().map(|(id, _)| id.clone()))
}
