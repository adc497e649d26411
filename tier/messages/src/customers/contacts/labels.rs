//! What lists show of a contact. An instance keeps it in memory until the contact changes.

use super::record::Contact;
use crate::base::signals::Topic;
use crate::{ContactId, Error, Result, Store, Tx};
use std::time::Duration;
use store::cache::SignalledValues;

const LIFE: Duration = Duration::from_secs(300);

/// The SQL for the labels of the contact `root`.
pub(crate) const COLUMNS: &str = "root.id,
    CASE WHEN root.name <> '' THEN root.name
      ELSE (SELECT name FROM contact WHERE contact.root = root.id AND name <> '' ORDER BY id LIMIT 1) END,
    root.visitor";

record! {
    pub struct Labels { pub(crate) root: ContactId, pub(crate) name: String, pub(crate) visitor: i64 }
}

type Cache = SignalledValues<ContactId, Labels>;

/// The labels of a contact's root.
pub(crate) async fn of(store: &Store, id: &ContactId) -> Result<Labels> {
    let place = store.memory::<Cache>().place(id, LIFE, || store.subscribe(Topic::Contact(id)));
    let read = || async {
        let sql = format!(
            "SELECT {COLUMNS} FROM contact own JOIN contact root ON root.id = own.root WHERE own.id = $1"
        );
        store.one(&sql, args![id]).await?.ok_or(Error::Unknown("conversation"))
    };
    place.value.get_or_try_init(read).await.cloned()
}

/// Caches the labels of a new contact after its commit.
pub(super) fn add_new(tx: &Tx, Contact { id, name, visitor, .. }: &Contact) {
    let place = tx.memory::<Cache>().place(id, LIFE, || tx.subscribe(Topic::Contact(id)));
    let labels = Labels { root: id.clone(), name: name.clone(), visitor: *visitor };
    tx.after_commit(move || drop(place.value.set(labels)));
}
