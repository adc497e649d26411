//! How far the store has followed the cluster's events of a domain.

use super::domains::{EVENTS, Position};
use crate::sql::Json;
use crate::{Db, Result};

/// The sequence number of the first event that has not been stored yet.
pub async fn next_event(db: &Db, domain: &str) -> Result<u64> {
    let sql = "SELECT NULLIF(position, '') FROM lease WHERE kind = $1 AND subject = $2";
    let Json::<Position>(position) = db.one(sql, args![EVENTS, domain]).await?.unwrap_or_default();
    let (_, next_event) = position.into();
    Ok(next_event)
}
