//! Contacts that can start no conversation. A block holds for all contacts that are merged with its own.

use crate::customers::contacts;
use crate::{ContactId, DAY_MS, Db, Error, Result, Tx, Write};

/// The most blocks that a list shows.
const LISTED_MAX: usize = 1_000;

record! {
    /// A block that is in force.
    #[derive(ts_rs::TS)]
    pub struct Block {
        /// The name of the user who made it.
        pub by: String,
        pub at: i64,
        /// Without it, the block lasts until it is lifted.
        pub until: Option<i64>,
    }
}

record! {
    /// A blocked root contact.
    #[derive(ts_rs::TS)]
    pub struct Blocked {
        pub contact: ContactId,
        pub name: String,
        pub unverified_name: String,
        pub visitor: i64,
        #[serde(flatten)]
        pub block: Block,
    }
}

const FAMILY: &str = "SELECT id FROM contact WHERE root = (SELECT root FROM contact WHERE id = $1)";

/// Blocks a contact for some days, or with 0 until the block is lifted.
pub(crate) async fn add(tx: &Tx, contact: &ContactId, days: u16, by: &str) -> Result {
    let account = contacts::get(tx, contact).await?.account;
    let ends_at = (days > 0).then(|| tx.now() + i64::from(days) * DAY_MS);
    let row = values![contact, account, made_at = tx.now(), made_by = by, ends_at];
    Write::insert("block", row)
        .on_conflict_update("contact", &["made_at", "made_by", "ends_at"])
        .run(tx)
        .await
}

/// Lifts a contact's blocks.
pub async fn lift(tx: &Tx, contact: &ContactId) -> Result {
    tx.run(&format!("DELETE FROM block WHERE contact IN ({FAMILY})"), args![contact]).await
}

/// A contact's newest block.
pub async fn of(db: &Db, contact: &ContactId) -> Result<Option<Block>> {
    if contacts::is_new(db, contact) {
        return Ok(None);
    }
    let sql = format!(
        "SELECT made_by, made_at, ends_at FROM block
        WHERE contact IN ({FAMILY}) AND (ends_at IS NULL OR ends_at > $2) ORDER BY made_at DESC LIMIT 1"
    );
    db.one(&sql, args![contact, db.now()]).await
}

/// Refuses a blocked contact.
pub(crate) async fn refuse(db: &Db, contact: &ContactId) -> Result {
    let message = "we cannot take messages from this customer";
    match of(db, contact).await? {
        Some(_) => Err(Error::Refused { reason: "CONTACT_BLOCKED", about: String::new(), message }),
        None => Ok(()),
    }
}

/// An account's newest blocks.
pub async fn list(db: &Db, account: &str) -> Result<Vec<Blocked>> {
    let sql = format!(
        "SELECT root.id, root.name, root.unverified_name, root.visitor, made_by, made_at, ends_at
        FROM block JOIN contact own ON own.id = block.contact JOIN contact root ON root.id = own.root
        WHERE block.account = $1 AND (ends_at IS NULL OR ends_at > $2) ORDER BY made_at DESC LIMIT {LISTED_MAX}"
    );
    db.all(&sql, args![account, db.now()]).await
}
