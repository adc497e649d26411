//! Search for contacts by the start of any part of a name or of an address, or by either end of a phone number.

mod query;
pub(crate) mod spellings;
mod terms;

pub(crate) use query::Reading;
pub use terms::{NAME_TERMS_MAX, TERM_MAX, WORDS_BYTES_MAX, terms};

use super::record::{self, Contact};
use crate::Write;
use crate::base::limits::ADDRESSES_MAX;
use crate::customers::address::Address;
use crate::sql::Statement;
use crate::{ContactId, Db, Result, Tx};

/// The most contacts that a search returns.
pub const FOUND_MAX: usize = 20;
/// Rows of the index that are read at once: enough unless a contact matches twice.
const ROWS_PER_READ: usize = FOUND_MAX + 1;

/// The result of a search.
#[derive(Debug)]
pub struct Found {
    /// The first contacts that match.
    pub matches: Vec<Match>,
    /// Whether further contacts match.
    pub more: bool,
}

/// A contact that a search has found.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct Match {
    /// A root contact.
    pub contact: Contact,
    pub addresses: Vec<Address>,
}

/// The names under which a root contact is found: also those of its merged contacts, and unverified ones.
pub(crate) fn indexed_name(family: &[Contact]) -> String {
    let mut names: Vec<String> = family.iter().map(|contact| contact.name.clone()).collect();
    if let Some(root) = family.first().filter(|_| names.iter().all(String::is_empty)) {
        names.push(format!("visitor visitante {}", root.visitor));
    }
    names.extend(family.iter().map(|contact| contact.unverified_name.clone()));
    names.retain(|name| !name.is_empty());
    names.join(" ")
}

/// Writes a root contact's terms again. It comes first in its family.
pub(crate) async fn index(tx: &Tx, family: &[Contact]) -> Result {
    let Some(contact) = family.first() else { return Ok(()) };
    let root = &contact.id;
    let mut addresses = record::addresses(tx, root).await?;
    addresses.extend(unreadable(tx, root).await?);
    let unverified = family.iter().flat_map(|contact| contact.unverified_addresses.iter());
    addresses.extend(unverified.filter_map(|normal| Address::guess(normal, "")));
    tx.apply_all(family.iter().map(|one| Write::delete("term", values![contact = one.id])).collect()).await?;
    add_terms(tx, &contact.account, root, &indexed_name(family), &addresses).await
}

/// Writes the terms of a root contact that has none.
pub(super) async fn add_terms(
    tx: &Tx,
    account: &str,
    root: &ContactId,
    name: &str,
    addresses: &[Address],
) -> Result {
    let (terms, words) = terms(name, addresses);
    let insert =
        |term| Write::insert("term", values![account, contact = root, words, term]).within("contact");
    tx.apply_all(terms.into_iter().map(insert).collect()).await
}

async fn unreadable(db: &Db, root: &ContactId) -> Result<Vec<Address>> {
    if record::is_new(db, root) {
        return Ok(Vec::new());
    }
    let sql = format!(
        "SELECT kind, normal, typed FROM unattached_address
         WHERE contact IN (SELECT id FROM contact WHERE root = $1) AND normal = ''
         ORDER BY kind, typed LIMIT {ADDRESSES_MAX}"
    );
    db.all(&sql, args![root]).await
}

/// The first contacts of an account that match.
pub async fn find(db: &Db, account: &str, query: &str) -> Result<Found> {
    let mut ids = Vec::new();
    for reading in Reading::all(query)? {
        gather(db, account, &reading, &mut ids).await?;
    }
    let mut found = Found { matches: Vec::new(), more: ids.len() > FOUND_MAX };
    for id in ids.iter().take(FOUND_MAX) {
        let family = record::family(db, id).await?;
        // It was merged or erased meanwhile.
        let Some(root) = family.first() else { continue };
        let addresses = record::addresses(db, id).await?;
        found.matches.push(Match { contact: root.clone().filled_from(&family), addresses });
    }
    Ok(found)
}

/// Adds contacts until there are more than [`FOUND_MAX`]. One contact may match with many terms.
async fn gather(db: &Db, account: &str, reading: &Reading, ids: &mut Vec<ContactId>) -> Result {
    let mut after: Option<(String, ContactId)> = None;
    while ids.len() <= FOUND_MAX {
        let mut select = Statement::default();
        select.push("SELECT term, contact FROM term WHERE account = ? AND", args![account]);
        reading.push_to(&mut select);
        if let Some((term, contact)) = after {
            select.push("AND (term, contact) > (?, ?)", args![term, contact]);
        }
        let sql = format!("{} ORDER BY term, contact LIMIT {ROWS_PER_READ}", select.sql);
        let mut rows: Vec<(String, ContactId)> = db.all(&sql, select.parameters).await?;
        for (_, id) in &rows {
            if !ids.contains(id) {
                ids.push(id.clone());
            }
        }
        if rows.len() < ROWS_PER_READ {
            break;
        }
        after = rows.pop();
    }
    Ok(())
}
