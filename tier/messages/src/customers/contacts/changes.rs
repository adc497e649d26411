//! Creates, updates, merges and splits contacts.

use super::record::{
    Authority, Contact, Identity, addresses, family, get, holder, insert_address, lock_root, owners,
    properties,
};
use super::{search, trusted_identity};
use crate::base::limits::{self, ADDRESSES_MAX, Fields, MERGED_MAX};
use crate::base::refusals;
use crate::base::signals::Topic;
use crate::customers::address::Address;
use crate::sql::Json;
use crate::{ContactId, Db, Error, Result, ThreadId, Tx, Write, encryption, new_id};

/// The id of an identity's contact, which is made if it is new.
pub async fn resolve(tx: &mut Tx, account: &str, identity: &Identity) -> Result<ContactId> {
    if let Some(id) = unchanged(tx, account, identity).await? {
        return Ok(id);
    }
    tx.exclusively(account).await?;
    let id = match find(tx, account, identity).await? {
        Some(id) => id,
        None => create(tx, account, None).await?,
    };
    let contact = get(tx, &id).await?;
    trusted_identity::apply(tx, &contact, identity).await?;
    changed(tx, &contact.root).await?;
    Ok(id)
}

/// A known contact that the identity would not change. It needs no lock of the account, because the row's lock prevents
/// erasure.
async fn unchanged(tx: &Tx, account: &str, identity: &Identity) -> Result<Option<ContactId>> {
    let Some(id) = find(tx, account, identity).await? else { return Ok(None) };
    let columns = Contact::columns("contact");
    let sql = format!("SELECT {columns} FROM contact WHERE id = $1 {}", tx.dialect.locking("FOR KEY SHARE"));
    let contact: Option<Contact> = tx.one(&sql, args![id]).await?;
    Ok(contact.filter(|contact| trusted_identity::is_applied(contact, identity)).map(|contact| contact.id))
}

async fn find(db: &Db, account: &str, identity: &Identity) -> Result<Option<ContactId>> {
    match identity.addresses.first() {
        Some(first) => holder(db, account, first).await,
        None => Ok(None),
    }
}

/// Applies a returning customer's identity, unless staff have since given its id to another contact.
pub(crate) async fn refresh(tx: &mut Tx, id: &ContactId, identity: &Identity) -> Result {
    if identity.addresses.is_empty() || trusted_identity::is_applied(&get(tx, id).await?, identity) {
        return Ok(());
    }
    let root = lock_root(tx, id).await?;
    let Some(named) = find(tx, &root.account, identity).await? else { return Ok(()) };
    let named = get(tx, &named).await?;
    if named.root != root.id {
        return Ok(());
    }
    trusted_identity::apply(tx, &named, identity).await?;
    changed(tx, &root.id).await
}

/// Records in a thread whether an agent's address led its customer to the contact.
pub(crate) async fn note_address(tx: &Tx, thread: &ThreadId, account: &str, identity: &Identity) -> Result {
    let Some(address) = identity.addresses.first() else { return Ok(()) };
    let hash = encryption::hash(&address.normal);
    let is_attached_by_agent = "EXISTS (SELECT 1 FROM address
        WHERE account = $account AND kind = $kind AND normal IN ($normal, $other_form) AND attached_by = 'agent')";
    let Address { kind, normal, .. } = address;
    Write::update("thread", values![id = thread], values![agent_address = hash])
        .only_if(is_attached_by_agent)
        .bind(values![account, kind, normal, other_form = address.other_form()])
        .run(tx)
        .await
}

/// Makes a visitor findable by the answers of its form. They name no contact.
pub(crate) async fn note_unverified(
    tx: &mut Tx,
    id: &ContactId,
    name: &str,
    addresses: Vec<String>,
) -> Result {
    let root = lock_root(tx, id).await?;
    let sql = "UPDATE contact SET unverified_name = $2, unverified_addresses = $3 WHERE id = $1";
    tx.run(sql, args![id, name, Json(addresses)]).await?;
    changed(tx, &root.id).await
}

/// Creates an empty contact. It gets a new key, or a copy of another contact's.
pub(crate) async fn create(tx: &Tx, account: &str, key_of: Option<&Contact>) -> Result<ContactId> {
    let sql = "UPDATE account SET last_visitor = last_visitor + 1 WHERE id = $1 RETURNING last_visitor";
    let visitor: i64 = tx.one(sql, args![account]).await?.ok_or(Error::Unknown("account"))?;
    let id = ContactId::from(new_id());
    let master = crate::master_key::current(tx).await?;
    let wrapped = match key_of {
        Some(other) => {
            master.encrypt(&id, &tx.keys.with_any(|key| key.decrypt(&other.id, other.wrapped_key.clone()))?)
        }
        None => master.wrap_new(&id),
    };
    let properties = tx.keys.unwrap_key(&id, &wrapped)?.encrypt_json("properties", &Fields::new());
    let row = values![id, root = id, account, visitor, name = "", properties, wrapped_key = wrapped];
    Write::insert("contact", row).run(tx).await?;
    Ok(id)
}

/// Replaces name, link and properties as [`super::whole`] shows them. An unchanged value of a merged contact stays there alone,
/// so a split takes it along; a removed one is removed there too.
pub async fn update(tx: &mut Tx, id: &ContactId, name: &str, link: &str, properties: &Fields) -> Result {
    limits::fields(properties)?;
    let name = limits::name("name", name)?;
    let link = limits::link("link", link)?;
    let root = lock_root(tx, id).await?;
    let merged = family(tx, &root.id).await?.split_off(1);

    let inherited = Contact::default().filled_from(&merged);
    let own_text = |wanted: &str, own: &str, inherited: &str| {
        if own.is_empty() && wanted == inherited { String::new() } else { wanted.to_owned() }
    };
    let (own_properties, inherited_properties) = (root.properties(tx)?, self::properties(tx, &merged)?);
    let mut kept = properties.clone();
    kept.retain(|field, value| {
        own_properties.contains_key(field) || inherited_properties.get(field) != Some(value)
    });
    let own_name = own_text(&name, &root.name, &inherited.name);
    let own_link = own_text(&link, &root.link, &inherited.link);
    save(tx, &root, &own_name, &own_link, &kept).await?;

    for contact in &merged {
        let mut kept = contact.properties(tx)?;
        kept.retain(|field, _| properties.contains_key(field));
        let kept_name = if name.is_empty() { "" } else { &contact.name };
        let kept_link = if link.is_empty() { "" } else { &contact.link };
        save(tx, contact, kept_name, kept_link, &kept).await?;
    }
    changed(tx, &root.id).await
}

/// Sets one property. An empty value removes it.
pub(crate) async fn set_property(tx: &mut Tx, id: &ContactId, name: &str, value: &str) -> Result {
    let root = lock_root(tx, id).await?;
    let mut properties = root.properties(tx)?;
    properties.insert(name.to_owned(), value.to_owned());
    properties.retain(|field, value| field != name || !value.is_empty());
    limits::fields(&properties)?;
    save(tx, &root, &root.name, &root.link, &properties).await?;
    changed(tx, &root.id).await
}

async fn save(tx: &Tx, contact: &Contact, name: &str, link: &str, properties: &Fields) -> Result {
    let encrypted = contact.key(tx)?.encrypt_json("properties", properties);
    let changes = values![name, link, properties = encrypted, is_provisional = false, retained_since = 0];
    Write::update("contact", values![id = contact.id], changes).run(tx).await
}

/// Gives a contact an address.
pub async fn attach(tx: &mut Tx, id: &ContactId, address: &Address, by: Authority) -> Result {
    let root = lock_root(tx, id).await?;
    if let Some(other) = holder(tx, &root.account, address).await? {
        let other = get(tx, &other).await?.root;
        return if other == root.id { Ok(()) } else { Err(refusals::address_taken(&other)) };
    }
    limits::count("addresses", addresses(tx, &root.id).await?.len() + 1, ADDRESSES_MAX)?;
    insert_address(tx, &root, address, by).await?;
    changed(tx, &root.id).await
}

/// Takes an address from a contact. An unattached one is named by its typed text.
pub async fn detach(tx: &mut Tx, id: &ContactId, address: &Address) -> Result {
    let root = lock_root(tx, id).await?;
    let sql = "DELETE FROM address
        WHERE kind = $2 AND normal = $3 AND contact IN (SELECT id FROM contact WHERE root = $1)";
    tx.run(sql, args![root.id, address.kind, address.normal]).await?;
    let sql =
        "DELETE FROM unattached_address WHERE kind = $2 AND (normal = $3 AND normal <> '' OR typed = $4)
        AND contact IN (SELECT id FROM contact WHERE root = $1)";
    tx.run(sql, args![root.id, address.kind, address.normal, address.typed]).await?;
    changed(tx, &root.id).await
}

/// Makes two contacts one. Where both have a name, a link or a property, that of `into` shows.
pub async fn merge(tx: &mut Tx, id: &ContactId, target: &ContactId, by: Authority) -> Result {
    let (from, into) = (lock_root(tx, id).await?, lock_root(tx, target).await?);
    if from.account != into.account {
        return Err(Error::Unknown("contact"));
    }
    if from.id == into.id {
        return Ok(());
    }
    limits::count(
        "merged contacts",
        family(tx, &from.id).await?.len() + family(tx, &into.id).await?.len(),
        MERGED_MAX,
    )?;
    // Merges into the contact that was named: the company has verified that one, while an agent may have chosen its
    // root.
    let parent = if by == Authority::Company { target } else { &into.id };
    let sql = "UPDATE contact SET merged_into = $2, merged_by = $3 WHERE id = $1";
    tx.run(sql, args![from.id, parent, by]).await?;
    let sql = "UPDATE contact SET root = $2, retained_since = 0 WHERE root = $1 OR id = $2";
    tx.run(sql, args![from.id, into.id]).await?;
    changed(tx, &into.id).await
}

/// Undoes the merge of a contact. Contacts that were merged into it go along.
pub async fn split(tx: &mut Tx, id: &ContactId) -> Result {
    let former = lock_root(tx, id).await?.id;
    let sql = "UPDATE contact SET root = $1 WHERE id IN (
        WITH RECURSIVE part (id) AS (
          SELECT id FROM contact WHERE id = $1
          UNION SELECT contact.id FROM contact JOIN part ON contact.merged_into = part.id WHERE contact.root = $2)
        SELECT id FROM part)";
    tx.run(sql, args![id, former]).await?;
    tx.run("UPDATE contact SET merged_into = '' WHERE id = $1", args![id]).await?;
    changed(tx, &former).await?;
    changed(tx, id).await
}

pub(super) async fn changed(tx: &mut Tx, root: &ContactId) -> Result {
    for owner in owners(tx, root).await? {
        tx.wake(Topic::Work(&owner));
    }
    search::index(tx, root).await
}
