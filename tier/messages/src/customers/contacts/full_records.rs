//! Contacts with their addresses, company and fields, read many at a time.

use super::record::{self, Contact};
use crate::base::limits::Fields;
use crate::customers::address::Address;
use crate::sql::{Statement, Value};
use crate::{ContactId, Db, Error, Result, Tx};

/// A root contact, completed from those that were merged into it.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct FullRecord {
    pub contact: Contact,
    pub addresses: Vec<Address>,
    /// The id of its company; optional.
    pub company: String,
    pub fields: Fields,
}

/// The contacts to list. An empty field matches everything.
#[derive(Debug)]
pub struct Filter {
    /// The id of their company.
    pub company: String,
    /// The contact must have all of these.
    pub addresses: Vec<Address>,
    /// The last id of the previous page.
    pub after: String,
}

/// The ids of an account's root contacts, in their order, which is that of their creation.
pub async fn ids(db: &Db, account: &str, filter: &Filter, limit: usize) -> Result<Vec<ContactId>> {
    let mut select = Statement::default();
    // The expression keeps the index by account out of the plan: with it, each page would sort all of the contacts.
    select.push("SELECT id FROM contact WHERE account || '' = ? AND merged_into = ''", args![account]);
    for address in &filter.addresses {
        let Some(holder) = record::holder(db, account, address).await? else { return Ok(Vec::new()) };
        let root = record::get(db, &holder).await?.root;
        select.push("AND id = ?", args![root]);
    }
    select.filter("id IN (SELECT root FROM contact WHERE company = ? AND company <> '')", &filter.company);
    select.filter("id > ?", &filter.after);
    db.all(&format!("{} ORDER BY id LIMIT {limit}", select.sql), select.parameters).await
}

/// The records of some root contacts, in the given order. One that is merged or erased meanwhile is left out.
pub async fn read(db: &Db, roots: &[ContactId]) -> Result<Vec<FullRecord>> {
    if roots.is_empty() {
        return Ok(Vec::new());
    }
    let (columns, is_in) = (Contact::columns("contact"), db.dialect.is_in("$1"));
    let sql = format!("SELECT {columns}, company FROM contact WHERE root {is_in} ORDER BY id <> root, id");
    let members: Vec<(Contact, String)> = db.all(&sql, vec![Value::array(roots)]).await?;
    let sql = format!(
        "SELECT root, kind, normal, typed FROM contact JOIN address ON address.contact = contact.id
        WHERE root {is_in} ORDER BY kind, normal"
    );
    let addresses: Vec<(ContactId, Address)> = db.all(&sql, vec![Value::array(roots)]).await?;

    let mut records = Vec::new();
    for root in roots {
        let (family, companies): (Vec<Contact>, Vec<String>) =
            members.iter().filter(|(contact, _)| contact.root == *root).cloned().unzip();
        let Some(first) = family.first() else { continue };
        let own = addresses.iter().filter(|(holder, _)| holder == root);
        records.push(FullRecord {
            contact: first.clone().filled_from(&family),
            addresses: own.map(|(_, address)| address.clone()).collect(),
            company: companies.into_iter().find(|company| !company.is_empty()).unwrap_or_default(),
            fields: record::properties(db, &family)?,
        });
    }
    Ok(records)
}

/// A contact's record, read while no other transaction changes the account's contacts.
pub async fn lock(tx: &Tx, id: &ContactId) -> Result<FullRecord> {
    let root = record::lock_root(tx, id).await?.id;
    read(tx, &[root]).await?.pop().ok_or(Error::Unknown("contact"))
}
