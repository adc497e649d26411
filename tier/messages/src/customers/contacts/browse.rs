//! The list of contacts that staff can page through, newest first.

use super::record::Contact;
use crate::base::limits::PAGE;
use crate::customers::address::Address;
use crate::sql::{Statement, Value};
use crate::{ContactId, Db, Result};

/// A contact in that list.
#[derive(Debug, serde::Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct ListedContact {
    #[serde(flatten)]
    pub contact: Contact,
    pub addresses: Vec<Address>,
    /// The id of its company; optional.
    pub company: String,
}

/// A page of an account's contacts that have a name, optionally of one company. `before` is the previous page's last id.
pub async fn page(db: &Db, account: &str, company: &str, before: &str) -> Result<Vec<ListedContact>> {
    let mut select = Statement::default();
    let columns = Contact::columns("contact");
    select.push(&format!("SELECT {columns}, company FROM contact WHERE account = ?"), args![account]);
    select.push("AND merged_into = '' AND (name <> '' OR unverified_name <> '' OR company <> '')", args![]);
    select.filter("company = ? AND company <> ''", company);
    select.filter("id < ?", before);
    let sql = format!("{} ORDER BY id DESC LIMIT {PAGE}", select.sql);
    let contacts: Vec<(Contact, String)> = db.all(&sql, select.parameters).await?;

    let sql = format!(
        "SELECT root, kind, normal, typed FROM contact JOIN address ON address.contact = contact.id
        WHERE root {} ORDER BY kind, normal",
        db.dialect.is_in("$1")
    );
    let roots = Value::array(contacts.iter().map(|(contact, _)| &contact.id));
    let addresses: Vec<(ContactId, Address)> = db.all(&sql, vec![roots]).await?;
    let listed = |(contact, company): (Contact, String)| {
        let own = addresses.iter().filter(|(root, _)| *root == contact.id);
        ListedContact { addresses: own.map(|(_, address)| address.clone()).collect(), contact, company }
    };
    Ok(contacts.into_iter().map(listed).collect())
}
