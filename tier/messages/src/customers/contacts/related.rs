//! Other contacts that may be the same person. An administrator decides whether an erasure or an export covers them.

use super::record::{self, Contact};
use super::{search, trusted_identity};
use crate::base::limits::PAGE;
use crate::customers::address::{Address, Kind};
use crate::{ContactId, ConversationId, Db, Result};
use std::collections::BTreeMap;

/// The most related contacts that are listed, erased or exported at once.
pub const RELATED_MAX: usize = 100;
/// The most contacts that are examined for one address.
const CANDIDATES_MAX: usize = 2 * RELATED_MAX;

/// A contact that shares an e-mail address or a phone number with another.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
pub struct RelatedContact {
    /// A root contact.
    pub contact: Contact,
    /// The shared address or number.
    pub address: String,
    /// Whether it has no address of its own, and only gave this one in a form or an e-mail.
    pub is_unverified: bool,
    /// The number of its stored conversations.
    pub conversations: i64,
}

/// The contacts that are related to one.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
pub struct RelatedContacts {
    /// The first of them, oldest first.
    pub rows: Vec<RelatedContact>,
    /// Whether there are more.
    pub more: bool,
}

/// Finds the contacts that have, or have given, one of a root contact's e-mail addresses or phone numbers.
pub async fn find(db: &Db, root: &Contact) -> Result<RelatedContacts> {
    let mut found = BTreeMap::new();
    for address in all_addresses(db, root).await? {
        for id in candidates(db, &root.account, &address).await? {
            if id == root.id || found.contains_key(&id) {
                continue;
            }
            let Some(related) = sharing(db, &id, &address).await? else { continue };
            if found.len() == RELATED_MAX {
                return Ok(RelatedContacts { rows: found.into_values().collect(), more: true });
            }
            found.insert(id, related);
        }
    }
    Ok(RelatedContacts { rows: found.into_values().collect(), more: false })
}

/// A root contact's e-mail addresses and phone numbers, including the unverified and the unattached ones.
pub async fn all_addresses(db: &Db, root: &Contact) -> Result<Vec<Address>> {
    let mut addresses = record::addresses(db, &root.id).await?;
    addresses.extend(trusted_identity::unattached(db, root).await?.into_iter().map(|one| one.address));
    for contact in record::family(db, &root.id).await? {
        addresses.extend(contact.unverified_addresses.iter().filter_map(|text| Address::guess(text, "")));
    }
    addresses.retain(|one| matches!(one.kind, Kind::Email | Kind::Phone) && !one.normal.is_empty());
    addresses.sort_by(|one, other| one.normal.cmp(&other.normal));
    addresses.dedup_by(|one, other| one.normal == other.normal);
    Ok(addresses)
}

/// The search index has unverified addresses too. It ignores accents, so its matches still need to be compared.
async fn candidates(db: &Db, account: &str, address: &Address) -> Result<Vec<ContactId>> {
    let (terms, _) = search::terms("", &[Address { typed: address.normal.clone(), ..address.clone() }]);
    let term = terms.into_iter().max_by_key(String::len).unwrap_or_default();
    let sql = format!(
        "SELECT contact FROM term WHERE account = $1 AND term = $2
        UNION SELECT c.root FROM unattached_address u JOIN contact c ON c.id = u.contact
          WHERE u.normal = $3 AND c.account = $1
        ORDER BY 1 LIMIT {CANDIDATES_MAX}"
    );
    db.all(&sql, args![account, term, address.normal]).await
}

async fn sharing(db: &Db, id: &ContactId, address: &Address) -> Result<Option<RelatedContact>> {
    let contact = record::whole(db, id).await?;
    if !all_addresses(db, &contact).await?.iter().any(|own| own.normal == address.normal) {
        return Ok(None);
    }
    let sql = "SELECT COUNT(*) FROM conversation WHERE contact IN (SELECT id FROM contact WHERE root = $1)";
    Ok(Some(RelatedContact {
        address: address.normal.clone(),
        is_unverified: record::addresses(db, id).await?.is_empty(),
        conversations: db.one(sql, args![id]).await?.unwrap_or_default(),
        contact,
    }))
}

/// A page of a root contact's conversations in all domains, live or ended, after an id that is empty at first.
pub async fn conversations(db: &Db, root: &ContactId, after: &ConversationId) -> Result<Vec<ConversationId>> {
    let sql = format!(
        "SELECT id FROM conversation
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) AND id > $2 ORDER BY id LIMIT {PAGE}"
    );
    db.all(&sql, args![root, after]).await
}
