//! Rebuilds the search terms of stored contacts.

use super::Batch;
use crate::customers::address::Address;
use crate::customers::contacts::{Contact, search};
use crate::sql::FromRow;
use crate::{ContactId, Result, Tx};
use std::collections::{BTreeMap, BTreeSet};

/// Indexes the root contacts that have merged ones, or whose terms differ from today's. The many others cost no statement.
pub(super) async fn renew(tx: &Tx, batch: &Batch) -> Result {
    let sql = "SELECT root, kind, normal, typed FROM contact JOIN address ON address.contact = contact.id
        WHERE root > $1 AND root <= $2
        UNION ALL SELECT root, kind, normal, typed FROM contact JOIN unattached_address AS unread ON unread.contact = contact.id
        WHERE root > $1 AND root <= $2 AND normal = ''";
    let mut addresses = by_root::<Address>(tx, sql, batch).await?;
    let sql = "SELECT contact, term, words FROM term WHERE contact > $1 AND contact <= $2";
    let mut stored = by_root::<(String, String)>(tx, sql, batch).await?;
    let sql = "SELECT DISTINCT root FROM contact WHERE root > $1 AND root <= $2 AND root <> id";
    let merged: Vec<ContactId> = tx.all(sql, args![batch.after, batch.last]).await?;
    let sql = format!(
        "SELECT {} FROM contact WHERE id > $1 AND id <= $2 AND root = id",
        Contact::columns("contact")
    );
    for root in tx.all::<Contact>(&sql, args![batch.after, batch.last]).await? {
        let addresses = addresses.remove(&root.id).unwrap_or_default();
        let (terms, words) = search::terms(&search::indexed_name(std::slice::from_ref(&root)), &addresses);
        let right: BTreeSet<_> = terms.into_iter().map(|term| (term, words.clone())).collect();
        if merged.contains(&root.id)
            || right != BTreeSet::from_iter(stored.remove(&root.id).unwrap_or_default())
        {
            search::index(tx, &crate::customers::contacts::family(tx, &root.id).await?).await?;
        }
    }
    Ok(())
}

async fn by_root<T: FromRow>(tx: &Tx, sql: &str, batch: &Batch) -> Result<BTreeMap<ContactId, Vec<T>>> {
    let mut groups = BTreeMap::<_, Vec<T>>::new();
    for (root, row) in tx.all::<(ContactId, T)>(sql, args![batch.after, batch.last]).await? {
        groups.entry(root).or_default().push(row);
    }
    Ok(groups)
}
