//! Contacts as they are stored.

use crate::base::limits::Fields;
use crate::customers::address::Address;
use crate::encryption::Key;
use crate::sql::{Json, Value};
use crate::{ContactId, Db, Error, Result, Tx, Write};
use serde::{Deserialize, Serialize};

/// Hashes of the values that the company last gave for a contact.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct TrustedIdentity {
    pub(super) name: String,
    pub(super) addresses: Vec<String>,
}

words! {
    /// The source of a merge or an address. [`crate::customers::contact_access`] has the consequences.
    pub enum Authority {
        /// An agent, or a supervisor of some queues.
        Agent = "agent",
        /// A signed token, an app, a channel, or a user who may read every conversation.
        Company = "company",
    }
}

record! {
    /// A customer.
    #[derive(ts_rs::TS)]
    pub struct Contact in "contact" {
        pub id: ContactId,
        #[serde(skip)]
        pub account: String,
        pub visitor: i64,
        pub name: String,
        pub link: String,
        pub merged_into: ContactId,
        pub root: ContactId,
        pub unverified_name: String,
        #[serde(skip)]
        pub(crate) unverified_addresses: Json<Vec<String>>,
        #[serde(skip)]
        pub(crate) merged_by: Authority,
        #[serde(skip)]
        pub(crate) trusted as "vouched": Json<TrustedIdentity>,
        #[serde(skip)]
        pub(crate) is_provisional: bool,
        #[serde(skip)]
        pub(super) properties: Vec<u8>,
        #[serde(skip)]
        pub(crate) wrapped_key: Vec<u8>,
    }
}

impl Contact {
    pub(crate) fn key(&self, db: &Db) -> Result<Key> {
        db.keys.unwrap_key(&self.id, &self.wrapped_key)
    }

    pub(super) fn properties(&self, db: &Db) -> Result<Fields> {
        self.key(db)?.decrypt_json("properties", self.properties.clone())
    }

    /// Fills each empty text from the first of the other contacts that has it.
    #[must_use]
    pub fn filled_from(mut self, others: &[Self]) -> Self {
        for other in others {
            for (own, theirs) in [
                (&mut self.name, &other.name),
                (&mut self.link, &other.link),
                (&mut self.unverified_name, &other.unverified_name),
            ] {
                if own.is_empty() {
                    own.clone_from(theirs);
                }
            }
        }
        self
    }
}

/// The company's own fields of several contacts. The first value of a name counts.
pub fn properties(db: &Db, contacts: &[Contact]) -> Result<Fields> {
    let mut all = Fields::new();
    for contact in contacts.iter().rev() {
        all.extend(contact.properties(db)?);
    }
    Ok(all)
}

/// A customer as a channel or a signed token verifies it. Without addresses: an anonymous visitor.
#[derive(Debug, Clone, Default)]
pub struct Identity {
    /// An optional name.
    pub name: String,
    /// The first address names the contact. The others are attached if they are readable and free.
    pub addresses: Vec<Address>,
}

/// A contact that a planned transaction has created, which it cannot read from the database.
#[derive(Clone)]
pub(super) struct NewContact {
    pub(super) contact: Contact,
    pub(super) addresses: Vec<Address>,
}

#[derive(Default)]
struct NewContacts(Vec<NewContact>);

impl NewContact {
    pub(super) fn find(db: &Db, id: &ContactId) -> Option<Self> {
        db.with_notes(|new: &mut NewContacts| new.0.iter().rfind(|one| one.contact.id == *id).cloned())
            .flatten()
    }

    /// Lets a planned transaction read it, or its later state.
    pub(super) fn note(self, tx: &Tx) {
        if tx.is_planned() {
            tx.with_notes(|new: &mut NewContacts| new.0.push(self));
        }
    }
}

/// Whether this planned transaction has created a contact. Nothing else refers to it then.
pub(crate) fn is_new(db: &Db, id: &ContactId) -> bool {
    NewContact::find(db, id).is_some()
}

/// A contact by its id.
pub async fn get(db: &Db, id: &ContactId) -> Result<Contact> {
    if let Some(new) = NewContact::find(db, id) {
        return Ok(new.contact);
    }
    let sql = format!("SELECT {} FROM contact WHERE id = $1", Contact::columns("contact"));
    db.one(&sql, args![id]).await?.ok_or(Error::Unknown("contact"))
}

/// The same for a transaction that gives it a thread. An erasure waits for that, and then finds the thread.
pub(crate) async fn keep_from_erasure(tx: &Tx, id: &ContactId) -> Result<Contact> {
    let (columns, locking) = (Contact::columns("contact"), tx.dialect.locking("FOR KEY SHARE"));
    let sql = format!("SELECT {columns} FROM contact WHERE id = $1 {locking}");
    tx.one(&sql, args![id]).await?.ok_or(Error::Unknown("contact"))
}

/// Those of some contacts that exist, each with its root.
pub async fn roots(db: &Db, ids: &[ContactId]) -> Result<Vec<(ContactId, ContactId)>> {
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    db.all(
        &format!("SELECT id, root FROM contact WHERE id {}", db.dialect.is_in("$1")),
        vec![Value::array(ids)],
    )
    .await
}

/// The root of a contact as staff see it: merged contacts fill its empty fields.
pub async fn whole(db: &Db, id: &ContactId) -> Result<Contact> {
    let family = family(db, &get(db, id).await?.root).await?;
    let root = family.first().ok_or(Error::Unknown("contact"))?;
    Ok(root.clone().filled_from(&family))
}

/// A root contact, then all that were merged into it.
pub async fn family(db: &Db, root: &ContactId) -> Result<Vec<Contact>> {
    if let Some(new) = NewContact::find(db, root) {
        return Ok(vec![new.contact]);
    }
    db.all(
        &format!(
            "SELECT {} FROM contact WHERE root = $1 ORDER BY id <> root, id",
            Contact::columns("contact")
        ),
        args![root],
    )
    .await
}

/// The addresses of a root contact and of all that were merged into it.
pub async fn addresses(db: &Db, root: &ContactId) -> Result<Vec<Address>> {
    if let Some(new) = NewContact::find(db, root) {
        return Ok(new.addresses);
    }
    let sql = "SELECT kind, normal, typed FROM address
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) ORDER BY kind, normal";
    db.all(sql, args![root]).await
}

pub(crate) async fn holder(db: &Db, account: &str, address: &Address) -> Result<Option<ContactId>> {
    let sql = "SELECT contact FROM address WHERE account = $1 AND kind = $2 AND normal IN ($3, $4)
        ORDER BY normal <> $3 LIMIT 1";
    db.one(sql, args![account, address.kind, address.normal, address.other_form()]).await
}

/// A contact's root, read while no other transaction changes the account's contacts.
pub(crate) async fn lock_root(tx: &Tx, id: &ContactId) -> Result<Contact> {
    if let Some(new) = NewContact::find(tx, id) {
        return Ok(new.contact);
    }
    tx.exclusively(&get(tx, id).await?.account).await?;
    get(tx, &get(tx, id).await?.root).await
}

pub(super) async fn insert_address(tx: &Tx, contact: &Contact, address: &Address, by: Authority) -> Result {
    let row = values![
        account = contact.account,
        kind = address.kind,
        normal = address.normal,
        typed = address.typed,
        contact = contact.id,
        attached_by = by
    ];
    Write::insert("address", row).run(tx).await
}

/// The owners of a root contact's live conversations; an empty one for each that waits.
pub async fn owners(db: &Db, root: &ContactId) -> Result<Vec<String>> {
    let sql = "SELECT owner FROM conversation
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) AND stage <> 'ended'";
    db.all(sql, args![root]).await
}
