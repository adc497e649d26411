//! The addresses that a channel or the company has verified as a customer's.
//!
//! A visitor's form and an unauthenticated sender verify nothing. Nor do an agent's merge, address or confirmation,
//! which would otherwise give access to any record in a CRM.

use super::record::{self, Authority, Contact};
use super::trusted_identity;
use crate::conversations::thread_details::{Details, SenderCheck};
use crate::customers::address::Address;
use crate::{ContactId, Db, Result, ThreadId, encryption};

/// The last contact of a chain of the company's merges within a family.
pub(crate) fn verified_contact<'a>(family: &'a [Contact], mut id: &'a ContactId) -> &'a ContactId {
    while let Some(contact) = family.iter().find(|contact| contact.id == *id)
        && contact.merged_by == Authority::Company
        && !contact.merged_into.is_empty()
    {
        id = &contact.merged_into;
    }
    id
}

/// The verified addresses of a thread's customer. Those that were last given for its own contact come first.
pub async fn verified_addresses(
    db: &Db,
    contact: &ContactId,
    thread: &ThreadId,
    details: &Details,
) -> Result<Vec<Address>> {
    if details.sender_check.is_some_and(|check| check != SenderCheck::Confirmed) {
        return Ok(Vec::new());
    }
    let own = record::get(db, contact).await?;
    let sql = "SELECT agent_address FROM thread WHERE id = $1";
    let agent_address: String = db.one(sql, args![thread]).await?.unwrap_or_default();
    if !agent_address.is_empty() {
        // The customer has verified this one, but only an agent says that it is the contact's.
        let mut addresses = record::addresses(db, &own.root).await?;
        addresses.retain(|address| encryption::hash(&address.normal) == agent_address);
        return Ok(addresses);
    }

    // An unattached one was given for this contact while another had it.
    let sql = "SELECT contact, kind, normal, typed FROM address
            WHERE attached_by = 'company' AND contact IN (SELECT id FROM contact WHERE root = $1)
        UNION ALL SELECT contact, kind, normal, typed FROM unattached_address
            WHERE normal <> '' AND contact IN (SELECT id FROM contact WHERE root = $1)
        ORDER BY kind, normal";
    let given: Vec<(ContactId, Address)> = db.all(sql, args![own.root]).await?;
    let family = record::family(db, &own.root).await?;
    let person = verified_contact(&family, &own.id);
    let of_person = given.into_iter().filter(|(holder, _)| verified_contact(&family, holder) == person);
    let mut addresses: Vec<Address> = of_person.map(|(_, address)| address).collect();
    addresses.dedup_by(|one, other| one.kind == other.kind && one.normal == other.normal);
    addresses.sort_by_cached_key(|address| trusted_identity::recency(&own, address).unwrap_or(usize::MAX));
    Ok(addresses)
}
