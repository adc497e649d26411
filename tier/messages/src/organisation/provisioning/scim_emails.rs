//! The index of the addresses in users' attribute `emails`.

use crate::sql::Statement;
use crate::{Result, Tx, encryption};

/// The attributes of a SCIM resource.
pub type Attributes = serde_json::Map<String, serde_json::Value>;

/// An address may be of any length, which an index cannot hold. Filters ignore its case.
pub(super) fn hash(address: &str) -> String {
    encryption::hash(address.to_lowercase())
}

fn hashes(attributes: &Attributes) -> Vec<String> {
    let entries = attributes.get("emails").and_then(|emails| emails.as_array()).into_iter().flatten();
    entries.filter_map(|entry| entry["value"].as_str()).map(hash).collect()
}

/// Replaces the addresses of the attributes that were stored before, in one statement at most.
pub(super) async fn replace(
    tx: &Tx,
    account: &str,
    user: &str,
    present: &Attributes,
    former: &Attributes,
) -> Result {
    let (mut wanted, former) = (hashes(present), hashes(former));
    if wanted == former {
        return Ok(());
    }
    wanted.resize(wanted.len().max(former.len()), String::new());
    let mut insert = Statement::default();
    insert.push("INSERT INTO scim_email (staff, place, account, hash)", args![]);
    for (place, hash) in (0_i64..).zip(&wanted) {
        let row = if place == 0 { "VALUES (?, ?, ?, ?)" } else { ", (?, ?, ?, ?)" };
        insert.push(row, args![user, place, account, hash]);
    }
    insert.push("ON CONFLICT (staff, place) DO UPDATE SET hash = excluded.hash", args![]);
    tx.run(&insert.sql, insert.parameters).await
}
