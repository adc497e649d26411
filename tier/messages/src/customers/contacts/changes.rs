//! Creates, updates, merges and splits contacts.

use super::record::{
    Authority, Contact, Identity, addresses, family, get, holder, insert_address, lock_root, properties,
};
use super::record::{NewContact, is_new};
use super::{labels, search, trusted_identity};
use crate::base::limits::{self, ADDRESSES_MAX, Fields, MERGED_MAX};
use crate::base::number_blocks::{self, Counter};
use crate::base::refusals;
use crate::base::signals::Topic;
use crate::customers::address::Address;
use crate::customers::custom_fields::{self, Entity};
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::{ContactId, Db, Error, Result, ThreadId, Tx, Write, encryption, new_id};
use std::collections::BTreeSet;

/// The id of an identity's contact, which is made if it is new.
#[store::boxed_future]
pub async fn resolve(tx: &mut Tx, account: &str, identity: &Identity) -> Result<ContactId> {
    let settled = match find(tx, account, identity).await? {
        Some(id) => is_unchanged(tx, account, &id, identity).await?.then_some(id),
        None => create_with(tx, account, identity).await?,
    };
    if let Some(id) = settled {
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

/// Whether the identity would not change a known contact. That needs no exclusive lock of the account: it is enough to
/// prevent the contact's erasure.
async fn is_unchanged(tx: &Tx, account: &str, id: &ContactId, identity: &Identity) -> Result<bool> {
    let mut locking = tx.dialect.locking("FOR KEY SHARE");
    if tx.is_planned() {
        tx.share_lock_by_commit(account).await?;
        tx.is_present("contact", values![id]).await?;
        locking = "";
    }
    let sql = format!("SELECT {} FROM contact WHERE id = $1 {locking}", Contact::columns("contact"));
    let contact: Option<Contact> = tx.one(&sql, args![id]).await?;
    Ok(contact.is_some_and(|contact| trusted_identity::is_applied(&contact, identity)))
}

/// Creates the contact of an identity whose addresses are all readable and free. `None` for any other identity.
async fn create_with(tx: &mut Tx, account: &str, identity: &Identity) -> Result<Option<ContactId>> {
    let mut addresses = identity.addresses.clone();
    addresses.sort_by(|one, other| (one.kind.word(), &one.normal).cmp(&(other.kind.word(), &other.normal)));
    let has_two_of_a_kind = addresses.windows(2).any(|pair| pair[0].kind == pair[1].kind);
    if has_two_of_a_kind || addresses.iter().any(|address| address.normal.is_empty()) {
        return Ok(None);
    }
    if !claim(tx, account, &addresses).await? {
        return Ok(None);
    }
    let mut contact = empty_contact(tx, account, None).await?;
    trusted_identity::describe_new(&mut contact, identity)?;
    insert(tx, NewContact { contact, addresses }, Authority::Company).await.map(Some)
}

/// Whether no contact has any of these addresses. They stay free until the commit.
pub(super) async fn claim(tx: &Tx, account: &str, addresses: &[Address]) -> Result<bool> {
    // The key of the table `address` settles a race between two planned transactions.
    if !addresses.is_empty() {
        if tx.is_planned() {
            tx.share_lock_by_commit(account).await?
        } else {
            tx.exclusively(account).await?
        }
    }
    for address in addresses {
        for normal in BTreeSet::from([address.normal.clone(), address.other_form()]) {
            if !tx.is_absent("address", values![account, kind = address.kind, normal]).await? {
                return Ok(false);
            }
        }
    }
    Ok(true)
}

/// Stores a new contact, whose addresses were [claimed](claim).
pub(super) async fn insert(tx: &Tx, new: NewContact, by: Authority) -> Result<ContactId> {
    let NewContact { contact, addresses } = &new;
    Write::insert_record(contact).within("id").run(tx).await?;
    for address in addresses {
        insert_address(tx, contact, address, by).await?;
    }
    let name = search::indexed_name(std::slice::from_ref(contact));
    search::add_terms(tx, &contact.account, &contact.id, &name, addresses).await?;
    labels::add_new(tx, contact);
    let id = contact.id.clone();
    new.note(tx);
    Ok(id)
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
    // A new contact's address is the company's.
    if is_new(tx, &thread_cache::change(tx, thread, |state| state.thread.contact.clone()).await?) {
        return Ok(());
    }
    let sql = "SELECT 1 FROM address WHERE account = $1 AND kind = $2 AND normal IN ($3, $4) AND attached_by = 'agent'";
    if tx.any(sql, args![account, address.kind, address.normal, address.other_form()]).await? {
        let hash = encryption::hash(&address.normal);
        thread_cache::change(tx, thread, |state| state.thread.agent_address = hash).await?;
    }
    Ok(())
}

/// Makes a visitor findable by the answers of its form. They name no contact.
pub(crate) async fn note_unverified(
    tx: &mut Tx,
    id: &ContactId,
    name: &str,
    addresses: Vec<String>,
) -> Result {
    let root = lock_root(tx, id).await?;
    let changes = values![unverified_name = name, unverified_addresses = Json(&addresses)];
    Write::update("contact", values![id], changes).run(tx).await?;
    if let Some(mut new) = NewContact::find(tx, id) {
        name.clone_into(&mut new.contact.unverified_name);
        new.contact.unverified_addresses = Json(addresses);
        new.note(tx);
    }
    changed(tx, &root.id).await
}

/// Creates an empty contact. It gets a new key, or a copy of another contact's.
pub(crate) async fn create(tx: &Tx, account: &str, key_of: Option<&Contact>) -> Result<ContactId> {
    let contact = empty_contact(tx, account, key_of).await?;
    Write::insert_record(&contact).run(tx).await?;
    Ok(contact.id)
}

pub(super) async fn empty_contact(tx: &Tx, account: &str, key_of: Option<&Contact>) -> Result<Contact> {
    let visitor = number_blocks::next(tx, Counter::Contacts, account).await?;
    let id = ContactId::from(new_id());
    let master = crate::master_key::current(tx).await?;
    let wrapped_key = match key_of {
        Some(other) => {
            master.encrypt(&id, &tx.keys.with_any(|key| key.decrypt(&other.id, other.wrapped_key.clone()))?)
        }
        None => master.wrap_new(&id),
    };
    let properties = tx.keys.unwrap_key(&id, &wrapped_key)?.encrypt_json("properties", &Fields::new());
    let (root, account) = (id.clone(), account.to_owned());
    Ok(Contact { id, root, account, visitor, properties, wrapped_key, ..Contact::default() })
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
    // A value from before its field was defined stays until it is changed.
    let (mut properties, typed): (Fields, Fields) =
        properties.clone().into_iter().partition(|(field, value)| {
            own_properties.get(field).or(inherited_properties.get(field)) == Some(value)
        });
    properties.extend(custom_fields::read_values(tx, &root.account, Entity::Contact, &typed).await?);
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
    let typed = Fields::from([(name.to_owned(), value.to_owned())]);
    for (name, value) in custom_fields::read_values(tx, &root.account, Entity::Contact, &typed).await? {
        properties.remove(&name);
        properties.extend((!value.is_empty()).then_some((name, value)));
    }
    limits::fields(&properties)?;
    save(tx, &root, &root.name, &root.link, &properties).await?;
    changed(tx, &root.id).await
}

async fn save(tx: &Tx, contact: &Contact, name: &str, link: &str, properties: &Fields) -> Result {
    tx.require_locks("a change of a contact")?;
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
    let family = family(tx, root).await?;
    if !is_new(tx, root) {
        let sql = "SELECT id, owner FROM conversation c WHERE contact IN (SELECT id FROM contact WHERE root = $1)
            AND (stage <> 'ended' OR EXISTS (SELECT 1 FROM support_case WHERE id = c.case_id AND inboxes <> '[]'))";
        for (id, owner) in tx.all::<(String, String)>(sql, args![root]).await? {
            tx.wake(if owner.is_empty() { Topic::InboxRow(&id) } else { Topic::Work(&owner) });
        }
        family.iter().for_each(|contact| tx.wake(Topic::Contact(&contact.id)));
    }
    search::index(tx, &family).await
}
