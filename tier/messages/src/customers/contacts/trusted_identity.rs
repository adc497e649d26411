//! A customer's name and addresses as the company gives them, in a signed token or through an app.
//!
//! Only a changed value is applied, so an edit by staff lasts until the company's own data changes.

use super::record::{self, Authority, Contact, Identity};
use crate::accounts::domains;
use crate::base::limits::{self, ADDRESSES_MAX, NAME_MAX};
use crate::customers::address::{Address, Kind};
use crate::sql::Json;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Db, Result, Tx, Write, encryption};
use serde::Serialize;

/// A customer as the company describes them.
#[derive(Debug, Clone, Copy)]
pub struct Customer<'a> {
    /// The company's id.
    pub id: &'a str,
    /// An optional name.
    pub name: &'a str,
    /// An optional e-mail address.
    pub email: &'a str,
    /// An optional phone number.
    pub phone: &'a str,
}

impl Customer<'_> {
    /// A malformed e-mail address or number is kept without a normal form: the customer could not fix it.
    pub async fn identity(&self, db: &Db, config: &TouchpointConfig) -> Result<Identity> {
        limits::required("customer's id", self.id)?;
        let country = country(db, config).await?;
        let mut addresses = vec![Address::read(Kind::Id, self.id, "")?];
        for (kind, text) in [(Kind::Email, self.email), (Kind::Phone, self.phone)] {
            let typed = limits::name("address", &format!("{text:.NAME_MAX$}"))?;
            if !typed.is_empty() {
                let unreadable = Address { kind, normal: String::new(), typed };
                addresses.push(Address::read(kind, text, &country).unwrap_or(unreadable));
            }
        }
        Ok(Identity { name: self.name.to_owned(), addresses })
    }
}

/// The country of national numbers at a touchpoint: its own, or its domain's.
pub async fn country(db: &Db, config: &TouchpointConfig) -> Result<String> {
    if config.settings.country.is_empty() {
        return Ok(domains::get(db, &config.domain).await?.settings.0.country);
    }
    Ok(config.settings.country.clone())
}

/// Gives a contact that is not stored yet its identity's name, and records what was given.
pub(super) fn describe_new(contact: &mut Contact, identity: &Identity) -> Result {
    contact.name = limits::name("name", &identity.name)?;
    if !contact.name.is_empty() {
        contact.trusted.0.name = encryption::hash(&contact.name);
    }
    contact.trusted.0.addresses = identity.addresses.iter().rev().map(fingerprint).collect();
    Ok(())
}

/// Applies an identity to the contact that it names. The account's contacts are locked.
pub(crate) async fn apply(tx: &Tx, contact: &Contact, identity: &Identity) -> Result {
    let mut trusted = contact.trusted.0.clone();
    let given = limits::name("name", &identity.name)?;
    let mut name = &contact.name;
    if !given.is_empty() && encryption::hash(&given) != trusted.name {
        let is_edited = !contact.name.is_empty() && encryption::hash(&contact.name) != trusted.name;
        if !is_edited {
            name = &given;
        }
        trusted.name = encryption::hash(&given);
    }
    for address in &identity.addresses {
        let hash = fingerprint(address);
        let is_the_name = Some(address) == identity.addresses.first();
        if is_the_name || !trusted.addresses.contains(&hash) {
            add_address(tx, contact, address).await?;
        }
        trusted.addresses.retain(|former| *former != hash);
        trusted.addresses.insert(0, hash);
    }
    trusted.addresses.truncate(ADDRESSES_MAX);
    let sql = "UPDATE contact SET name = $2, vouched = $3, is_provisional = 0 WHERE id = $1";
    tx.run(sql, args![contact.id, name, Json(trusted)]).await
}

/// Whether [`apply`] would change nothing: the contact's last identity had the same name and addresses.
pub(super) fn is_applied(contact: &Contact, identity: &Identity) -> bool {
    let is_trusted = |name: String| name.is_empty() || encryption::hash(name) == contact.trusted.name;
    let given: Vec<String> = identity.addresses.iter().rev().map(fingerprint).collect();
    limits::name("name", &identity.name).is_ok_and(is_trusted)
        && contact.trusted.addresses.starts_with(&given)
}

/// The place of an address among those that the company has given for a contact, the latest first.
pub(super) fn recency(contact: &Contact, address: &Address) -> Option<usize> {
    let hash = fingerprint(address);
    contact.trusted.addresses.iter().position(|given| *given == hash)
}

fn fingerprint(address: &Address) -> String {
    let text = if address.normal.is_empty() { &address.typed } else { &address.normal };
    encryption::hash(format!("{} {text}", address.kind.word()))
}

/// Attaches an address, or keeps it for the card if it is unreadable or another contact's.
async fn add_address(tx: &Tx, contact: &Contact, address: &Address) -> Result {
    if address.kind != Kind::Id {
        // The company's newer value supersedes its unusable one.
        let sql = "DELETE FROM unattached_address WHERE contact = $1 AND kind = $2 AND normal = ''";
        tx.run(sql, args![contact.id, address.kind]).await?;
    }
    let holder = record::holder(tx, &contact.account, address).await?;
    if holder.as_ref() == Some(&contact.id) {
        return Ok(());
    }
    let is_free = holder.is_none() && !address.normal.is_empty();
    if is_free && record::addresses(tx, &contact.root).await?.len() < ADDRESSES_MAX {
        return record::insert_address(tx, contact, address, Authority::Company).await;
    }
    let row =
        values![contact = contact.id, kind = address.kind, typed = address.typed, normal = address.normal];
    Write::insert_select(
        "unattached_address",
        row,
        "WHERE (SELECT COUNT(*) FROM unattached_address WHERE contact = $contact) < $count_max",
    )
    .on_conflict_ignore()
    .bind(values![count_max = ADDRESSES_MAX as i64])
    .run(tx)
    .await
}

/// An address that was given for a contact and is not attached to it.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
pub struct Unattached {
    /// The address. An unreadable one has no normal form.
    #[serde(flatten)]
    pub address: Address,
    /// The other contact that has it.
    pub holder: Option<Contact>,
}

/// The unattached addresses of a root contact and of all that were merged into it.
pub async fn unattached(db: &Db, root: &Contact) -> Result<Vec<Unattached>> {
    let sql = format!(
        "SELECT DISTINCT kind, normal, typed FROM unattached_address
         WHERE contact IN (SELECT id FROM contact WHERE root = $1) ORDER BY kind, typed LIMIT {ADDRESSES_MAX}"
    );
    let mut unattached = Vec::new();
    for address in db.all::<Address>(&sql, args![root.id]).await? {
        let holder = match record::holder(db, &root.account, &address).await? {
            Some(id) => Some(record::whole(db, &id).await?),
            None => None,
        };
        if holder.as_ref().is_none_or(|holder| holder.id != root.id) {
            unattached.push(Unattached { address, holder });
        }
    }
    Ok(unattached)
}
