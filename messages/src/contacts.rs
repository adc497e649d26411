//! Contacts. A merged contact keeps its threads, addresses and key, so a split restores it exactly.

use crate::address::Address;
use crate::limits::{self, ADDRESSES_MAX, Fields, MERGED_MAX};
use crate::seal::Key;
use crate::signals::Topic;
use crate::{Db, Error, Result, Tx, new_id, search};

record! {
    /// A customer.
    pub struct Contact {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        pub visitor: i64,
        pub name: String,
        pub link: String,
        pub merged_into: String,
        pub root: String,
        #[serde(skip)]
        properties: Vec<u8>,
        #[serde(skip)]
        wrapped_key: Vec<u8>,
    }
}

impl Contact {
    pub(crate) fn key(&self, db: &Db) -> Result<Key> {
        db.keys.unwrap_key(&self.id, &self.wrapped_key)
    }

    /// The company's own fields.
    pub fn properties(&self, db: &Db) -> Result<Fields> {
        self.key(db)?.open_json("properties", self.properties.clone())
    }
}

/// A customer as a channel or a signed token proves it. Without addresses: an anonymous visitor.
#[derive(Debug, Clone, Default)]
pub struct Identity {
    /// The name, for a new contact.
    pub name: String,
    /// The first address names the contact. The others are attached unless another contact has them.
    pub addresses: Vec<Address>,
}

/// A contact by its id.
pub async fn get(db: &Db, id: &str) -> Result<Contact> {
    let sql = format!("SELECT {} FROM contact WHERE id = $1", Contact::columns("contact"));
    db.one(&sql, args![id]).await?.ok_or(Error::Unknown("contact"))
}

/// A root contact and all that were merged into it.
pub async fn family(db: &Db, root: &str) -> Result<Vec<Contact>> {
    db.all(
        &format!("SELECT {} FROM contact WHERE root = $1 ORDER BY id", Contact::columns("contact")),
        args![root],
    )
    .await
}

/// The addresses of a root contact and of all that were merged into it.
pub async fn addresses(db: &Db, root: &str) -> Result<Vec<Address>> {
    let sql = "SELECT kind, normal, typed FROM address
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) ORDER BY kind, normal";
    db.all(sql, args![root]).await
}

async fn holder(db: &Db, account: &str, address: &Address) -> Result<Option<String>> {
    let sql = "SELECT contact FROM address WHERE account = $1 AND kind = $2 AND normal = $3";
    db.one(sql, args![account, address.kind, address.normal]).await
}

/// A contact's root, read while no other transaction changes the account's contacts.
pub(crate) async fn lock_root(tx: &Tx, id: &str) -> Result<Contact> {
    tx.exclusively(&get(tx, id).await?.account).await?;
    get(tx, &get(tx, id).await?.root).await
}

/// The id of an identity's contact, which is made if it is new.
pub async fn resolve(tx: &mut Tx, account: &str, identity: &Identity) -> Result<String> {
    let name = limits::name("name", &identity.name)?;
    tx.exclusively(account).await?;
    let known = match identity.addresses.first() {
        Some(first) => holder(tx, account, first).await?,
        None => None,
    };
    let id = match known {
        Some(id) => id,
        None => create(tx, account, &name).await?,
    };
    tx.run("UPDATE contact SET name = $2 WHERE id = $1 AND name = ''", args![id, name]).await?;
    let root = get(tx, &id).await?.root;
    let room = ADDRESSES_MAX.saturating_sub(addresses(tx, &root).await?.len());
    for address in identity.addresses.iter().take(room) {
        insert_address(tx, account, &id, address).await?;
    }
    search::index(tx, &root).await?;
    Ok(id)
}

async fn create(tx: &Tx, account: &str, name: &str) -> Result<String> {
    let sql = "UPDATE account SET last_visitor = last_visitor + 1 WHERE id = $1 RETURNING last_visitor";
    let visitor: i64 = tx.one(sql, args![account]).await?.ok_or(Error::Unknown("account"))?;
    let id = new_id();
    let wrapped = crate::master::sealing(tx).await?.wrap_new(&id);
    let properties = tx.keys.unwrap_key(&id, &wrapped)?.seal_json("properties", &Fields::new());
    let sql = "INSERT INTO contact (id, root, account, visitor, name, properties, wrapped_key)
        VALUES ($1, $1, $2, $3, $4, $5, $6)";
    tx.run(sql, args![id, account, visitor, name, properties, wrapped]).await?;
    Ok(id)
}

async fn insert_address(tx: &Tx, account: &str, contact: &str, address: &Address) -> Result {
    let sql = "INSERT INTO address VALUES ($1, $2, $3, $4, $5) ON CONFLICT DO NOTHING";
    tx.run(sql, args![account, address.kind, address.normal, address.typed, contact]).await
}

/// Replaces name, link and properties.
pub async fn update(tx: &mut Tx, id: &str, name: &str, link: &str, properties: &Fields) -> Result {
    limits::fields(properties)?;
    let (name, link) = (limits::name("name", name)?, limits::link("link", link)?);
    let root = lock_root(tx, id).await?;
    let sealed = root.key(tx)?.seal_json("properties", properties);
    tx.run(
        "UPDATE contact SET name = $2, link = $3, properties = $4 WHERE id = $1",
        args![root.id, name, link, sealed],
    )
    .await?;
    changed(tx, &root.id).await
}

/// Gives a contact an address.
pub async fn attach(tx: &mut Tx, id: &str, address: &Address) -> Result {
    let root = lock_root(tx, id).await?;
    if let Some(other) = holder(tx, &root.account, address).await? {
        let other = get(tx, &other).await?.root;
        return if other == root.id { Ok(()) } else { Err(Error::AddressTaken(other)) };
    }
    limits::count("addresses", addresses(tx, &root.id).await?.len() + 1, ADDRESSES_MAX)?;
    insert_address(tx, &root.account, &root.id, address).await?;
    changed(tx, &root.id).await
}

/// Takes an address from a contact.
pub async fn detach(tx: &mut Tx, id: &str, address: &Address) -> Result {
    let root = lock_root(tx, id).await?;
    let sql = "DELETE FROM address
        WHERE kind = $2 AND normal = $3 AND contact IN (SELECT id FROM contact WHERE root = $1)";
    tx.run(sql, args![root.id, address.kind, address.normal]).await?;
    changed(tx, &root.id).await
}

/// Makes two contacts one. Name, link and properties are those of `into`.
pub async fn merge(tx: &mut Tx, id: &str, into: &str) -> Result {
    let (from, into) = (lock_root(tx, id).await?, lock_root(tx, into).await?);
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
    tx.run("UPDATE contact SET merged_into = $2 WHERE id = $1", args![from.id, into.id]).await?;
    tx.run("UPDATE contact SET root = $2 WHERE root = $1", args![from.id, into.id]).await?;
    changed(tx, &into.id).await
}

/// Undoes the merge of a contact. Contacts that were merged into it go along.
pub async fn split(tx: &mut Tx, id: &str) -> Result {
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

/// The owners of a root contact's live conversations; an empty one for each that waits.
pub async fn owners(db: &Db, root: &str) -> Result<Vec<String>> {
    let sql = "SELECT owner FROM conversation
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) AND stage <> 'ended'";
    db.all(sql, args![root]).await
}

async fn changed(tx: &mut Tx, root: &str) -> Result {
    for owner in owners(tx, root).await? {
        tx.wake(Topic::Work(&owner));
    }
    search::index(tx, root).await
}
