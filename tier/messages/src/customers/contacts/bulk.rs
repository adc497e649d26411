//! Many contacts at once, for imports and exports.

use super::changes::{attach, update};
use super::record::{self, Authority, Contact};
use super::search;
use crate::base::limits::Fields;
use crate::base::number_blocks::{self, Counter};
use crate::customers::address::{Address, Kind};
use crate::customers::companies;
use crate::{ContactId, Db, Error, Result, Tx, Write, master_key, new_id, wording};
use std::collections::{BTreeSet, HashMap};

/// The most contacts that an export reads at once.
const PAGE: usize = 500;

/// The data of a contact and of all that were merged into it; or what is to be added to them.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Values {
    /// An optional name.
    pub name: String,
    /// An optional link.
    pub link: String,
    /// The name of its company; optional. A company that does not exist yet is created.
    pub company: String,
    /// Its fields.
    pub properties: Fields,
    pub addresses: Vec<Address>,
}

impl Values {
    fn of(db: &Db, family: &[Contact], addresses: Vec<Address>) -> Result<Self> {
        let Contact { name, link, .. } = Contact::default().filled_from(family);
        Ok(Self {
            name,
            link,
            properties: record::properties(db, family)?,
            addresses,
            company: String::new(),
        })
    }

    /// The normal forms of the addresses of one kind.
    #[must_use]
    pub fn normals(&self, kind: Kind) -> Vec<&str> {
        let addresses = self.addresses.iter().filter(|address| address.kind == kind);
        addresses.map(|address| address.normal.as_str()).collect()
    }

    fn are_anonymous(&self) -> bool {
        let has_address = self.addresses.iter().any(|address| address.kind != Kind::User);
        !has_address && self.name.is_empty() && self.link.is_empty() && self.properties.is_empty()
    }
}

/// The values of a root contact.
pub async fn values(db: &Db, root: &ContactId) -> Result<Values> {
    let values = Values::of(db, &record::family(db, root).await?, record::addresses(db, root).await?)?;
    let company = companies::find(db, &companies::of_contact(db, root).await?).await?;
    Ok(Values { company: company.unwrap_or_default().name, ..values })
}

/// The root of one of an account's contacts, by an optional id.
pub async fn root(db: &Db, account: &str, id: &str) -> Result<Option<ContactId>> {
    if id.is_empty() {
        return Ok(None);
    }
    db.one("SELECT root FROM contact WHERE id = $1 AND account = $2", args![id, account]).await
}

/// The root of the contact that has an address.
pub async fn holder(db: &Db, account: &str, address: &Address) -> Result<Option<ContactId>> {
    let sql = "SELECT c.root FROM address a JOIN contact c ON c.id = a.contact
        WHERE a.account = $1 AND a.kind = $2 AND a.normal IN ($3, $4) ORDER BY a.normal <> $3 LIMIT 1";
    db.one(sql, args![account, address.kind, address.normal, address.other_form()]).await
}

/// Makes contacts from values within the limits. It takes a fifth of the statements that single changes would.
pub async fn add(tx: &Tx, account: &str, contacts: &[&Values]) -> Result {
    if contacts.is_empty() {
        return Ok(());
    }
    tx.exclusively(account).await?;
    let count = contacts.len() as i64;
    let last_visitor = number_blocks::reserve(tx, Counter::Contacts, account, count).await?;
    let master = master_key::current(tx).await?;
    for (values, visitor) in contacts.iter().zip(last_visitor - count + 1..) {
        let id = ContactId::from(new_id());
        let wrapped = master.wrap_new(&id);
        let properties =
            master.unwrap_key(&id, wrapped.clone())?.encrypt_json("properties", &values.properties);
        let row = values![
            id,
            root = id,
            account,
            visitor,
            name = values.name,
            link = values.link,
            company = companies::find_or_add(tx, account, &values.company).await?,
            properties,
            wrapped_key = wrapped
        ];
        Write::insert("contact", row).run(tx).await?;
        for address in &values.addresses {
            add_address(tx, account, &id, address).await?;
        }
        let mut contact = Contact::default();
        (contact.name, contact.visitor) = (values.name.clone(), visitor);
        search::add_terms(tx, account, &id, &search::indexed_name(&[contact]), &values.addresses).await?;
    }
    Ok(())
}

async fn add_address(tx: &Tx, account: &str, contact: &ContactId, address: &Address) -> Result {
    let Address { kind, normal, typed } = address;
    let row = values![account, kind, normal, typed, contact, attached_by = Authority::Company];
    let insert = Write::insert("address", row).on_conflict_ignore().returning("contact");
    if insert.any(tx).await? {
        return Ok(());
    }
    Err(Error::conflict(wording!(
        "import_overtaken",
        "another contact got '{typed}' meanwhile: import the file again",
        typed
    )))
}

/// Adds addresses and fields to a contact, and replaces its name and link unless the new ones are empty.
pub async fn amend(tx: &mut Tx, id: &ContactId, news: &Values) -> Result {
    let Contact { id: root, account, .. } = record::lock_root(tx, id).await?;
    if !news.company.is_empty() {
        let company = companies::find_or_add(tx, &account, &news.company).await?;
        companies::set_for_contact(tx, &account, &root, &company).await?;
    }
    let Values { name, link, mut properties, .. } =
        Values::of(tx, &record::family(tx, &root).await?, Vec::new())?;
    properties.extend(news.properties.clone());
    let name = if news.name.is_empty() { &name } else { &news.name };
    let link = if news.link.is_empty() { &link } else { &news.link };
    update(tx, &root, name, link, &properties).await?;
    for address in &news.addresses {
        attach(tx, &root, address, Authority::Company).await?;
    }
    Ok(())
}

/// A root contact.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct Listed {
    pub id: ContactId,
    pub values: Values,
}

/// Some of an account's contacts, oldest first.
#[derive(Debug)]
pub struct Page {
    /// Those that are more than an anonymous visitor.
    pub contacts: Vec<Listed>,
    /// The id after which the next page starts.
    pub next: Option<String>,
}

/// The contacts of the next roots, each root before those that were merged into it.
async fn families(db: &Db, account: &str, after: &str) -> Result<Vec<Contact>> {
    let sql = format!(
        "SELECT {} FROM contact WHERE root IN
           (SELECT id FROM contact WHERE id > $2 AND account = $1 AND id = root ORDER BY id LIMIT {PAGE})
         ORDER BY root, id <> root, id",
        Contact::columns("contact")
    );
    db.all(&sql, args![account, after]).await
}

/// Adds the names of one page's fields, and returns the id after which the next page starts.
pub async fn gather_fields(
    db: &Db,
    account: &str,
    after: &str,
    names: &mut BTreeSet<String>,
) -> Result<Option<String>> {
    let contacts = families(db, account, after).await?;
    names.extend(record::properties(db, &contacts)?.into_keys());
    Ok(contacts.last().map(|last| last.root.to_string()))
}

/// The contacts after an id, which is empty at first.
pub async fn page(db: &Db, account: &str, after: &str) -> Result<Page> {
    let all = families(db, account, after).await?;
    let Some(last) = all.last() else { return Ok(Page { contacts: Vec::new(), next: None }) };
    // SQLite keeps the order of a cross join; else it may read all the account's addresses for each page.
    let sql = "SELECT c.root, a.kind, a.normal, a.typed FROM contact c CROSS JOIN address a
        WHERE a.contact = c.id AND c.root > $2 AND c.root <= $3 AND c.account = $1 ORDER BY a.kind, a.normal";
    let mut addresses: HashMap<String, Vec<Address>> = HashMap::new();
    for (root, address) in db.all::<(String, Address)>(sql, args![account, after, last.root]).await? {
        addresses.entry(root).or_default().push(address);
    }
    // The root's own company comes last, and so replaces those of the contacts that were merged into it.
    let sql = "SELECT c.root, company.name FROM contact c JOIN company ON company.id = c.company
        WHERE c.root > $2 AND c.root <= $3 AND c.account = $1 AND c.company <> '' ORDER BY c.id = c.root, c.id DESC";
    let mut company_names: HashMap<String, String> =
        db.all::<(String, String)>(sql, args![account, after, last.root]).await?.into_iter().collect();
    let mut contacts = Vec::new();
    for family in all.chunk_by(|one, other| one.root == other.root) {
        let id = family[0].root.clone();
        let mut values = Values::of(db, family, addresses.remove(&id.to_string()).unwrap_or_default())?;
        values.company = company_names.remove(&id.to_string()).unwrap_or_default();
        if !values.are_anonymous() {
            contacts.push(Listed { id, values });
        }
    }
    Ok(Page { contacts, next: Some(last.root.to_string()) })
}
