//! Companies: the organisations that contacts belong to.

use crate::base::folding::fold;
use crate::base::limits::{self, Fields, PAGE};
use crate::customers::address::{Address, Kind};
use crate::customers::custom_fields::{self, Entity};
use crate::sql::{Statement, Value};
use crate::{ContactId, Db, Error, Result, Tx, Write, master_key, new_id};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashMap};

const COMPANIES_MAX: usize = 100_000;
pub(crate) const DOMAINS_MAX: usize = 20;

/// A company.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Company {
    /// Empty for a new one.
    pub id: String,
    pub name: String,
    /// E-mail from these domains is the company's, unless its contact belongs to another.
    pub domains: Vec<String>,
    pub fields: Fields,
}

record! {
    pub struct Row { id: String, name: String, fields: Vec<u8>, wrapped_key: Vec<u8>, domains: String }
}

const SELECT: &str = "SELECT id, name, fields, wrapped_key,
    (SELECT string_agg(d.name, ' ' ORDER BY d.name) FROM company_domain d WHERE d.company = company.id) FROM company";

impl Row {
    fn decrypt(self, db: &Db) -> Result<Company> {
        let fields = db.keys.unwrap_key(&self.id, &self.wrapped_key)?.decrypt_json("fields", self.fields)?;
        let domains = self.domains.split_whitespace().map(str::to_owned).collect();
        Ok(Company { id: self.id, name: self.name, domains, fields })
    }
}

/// A company by its id, from the cache.
pub async fn find(db: &Db, id: &str) -> Result<Option<Company>> {
    if id.is_empty() {
        return Ok(None);
    }
    let row: Option<Row> = db.cached().one(&format!("{SELECT} WHERE id = $1"), args![id]).await?;
    row.map(|row| row.decrypt(db)).transpose()
}

/// One of an account's companies.
pub async fn get(db: &Db, account: &str, id: &str) -> Result<Company> {
    let row: Option<Row> =
        db.one(&format!("{SELECT} WHERE id = $1 AND account = $2"), args![id, account]).await?;
    row.ok_or(Error::Unknown("company"))?.decrypt(db)
}

/// Those of some companies that exist, in no order.
pub async fn several(db: &Db, ids: &[String]) -> Result<Vec<Company>> {
    if ids.is_empty() {
        return Ok(Vec::new());
    }
    let sql = format!("{SELECT} WHERE id {}", db.dialect.is_in("$1"));
    db.all::<Row>(&sql, vec![Value::array(ids)]).await?.into_iter().map(|row| row.decrypt(db)).collect()
}

/// As [`get`], for a change: no other transaction can change the company until this one ends.
pub async fn lock(tx: &Tx, account: &str, id: &str) -> Result<Company> {
    tx.exclusively(&format!("companies {account}")).await?;
    get(tx, account, id).await
}

/// The id of the company with a name, whatever its case and accents.
pub async fn named(db: &Db, account: &str, name: &str) -> Result<Option<String>> {
    let sql = "SELECT id FROM company WHERE account = $1 AND folded_name = $2";
    db.one(sql, args![account, fold(&limits::name("name", name)?)]).await
}

/// The id of the company with a name, which is created if there is none. An empty name gives an empty id.
pub(crate) async fn find_or_add(tx: &Tx, account: &str, name: &str) -> Result<String> {
    if name.is_empty() {
        return Ok(String::new());
    }
    match named(tx, account, name).await? {
        Some(id) => Ok(id),
        None => save(tx, account, Company { name: name.to_owned(), ..Company::default() }).await,
    }
}

/// The names of some companies, by their ids.
pub async fn names(db: &Db, ids: &[String]) -> Result<HashMap<String, String>> {
    let ids: BTreeSet<&String> = ids.iter().filter(|id| !id.is_empty()).collect();
    if ids.is_empty() {
        return Ok(HashMap::new());
    }
    let sql = format!("SELECT id, name FROM company WHERE id {}", db.dialect.is_in("$1"));
    Ok(db.all::<(String, String)>(&sql, vec![Value::array(ids)]).await?.into_iter().collect())
}

/// The same as ids and names, for ids that need not be those of an account's companies.
pub async fn names_in_account(db: &Db, account: &str, ids: &[String]) -> Result<Vec<(String, String)>> {
    let sql = format!("SELECT id, name FROM company WHERE account = $1 AND id {}", db.dialect.is_in("$2"));
    db.all(&sql, args![account, Value::array(ids)]).await
}

/// The query for an account's companies whose names contain a text.
fn matching(account: &str, search: &str) -> Result<Statement> {
    let mut select = Statement::default();
    select.push(&format!("{SELECT} WHERE account = ?"), args![account]);
    let search =
        fold(&limits::name("search", search)?).replace('!', "!!").replace('%', "!%").replace('_', "!_");
    select.filter("folded_name LIKE '%' || ? || '%' ESCAPE '!'", &search);
    Ok(select)
}

/// A page of the companies whose names contain a text, by name. `after` is the last name of the previous page.
pub async fn page(db: &Db, account: &str, search: &str, after: &str) -> Result<Vec<Company>> {
    let mut select = matching(account, search)?;
    select.filter("folded_name > ?", &fold(&limits::name("name", after)?));
    let rows: Vec<Row> =
        db.all(&format!("{} ORDER BY folded_name LIMIT {PAGE}", select.sql), select.parameters).await?;
    rows.into_iter().map(|row| row.decrypt(db)).collect()
}

/// The same by id, an order that a rename does not change. `after` is the last id of the previous page.
pub async fn page_by_id(
    db: &Db,
    account: &str,
    search: &str,
    after: &str,
    limit: usize,
) -> Result<Vec<Company>> {
    let mut select = matching(account, search)?;
    select.filter("id > ?", after);
    let rows: Vec<Row> =
        db.all(&format!("{} ORDER BY id LIMIT {limit}", select.sql), select.parameters).await?;
    rows.into_iter().map(|row| row.decrypt(db)).collect()
}

/// Whether an account has any company, from the cache.
pub async fn exist(db: &Db, account: &str) -> Result<bool> {
    db.cached().even_if_empty().any("SELECT id FROM company WHERE account = $1 LIMIT 1", args![account]).await
}

/// Stores a company with all its fields, and returns its id.
pub async fn save(tx: &Tx, account: &str, company: Company) -> Result<String> {
    let name = limits::required("name", &company.name)?;
    let domains = read_domains(&company.domains)?;
    tx.exclusively(&format!("companies {account}")).await?;
    let former =
        if company.id.is_empty() { Company::default() } else { get(tx, account, &company.id).await? };
    // A value that has not changed stays, even if its field or its choice was deleted.
    let (mut fields, changed): (Fields, Fields) =
        company.fields.into_iter().partition(|(name, value)| former.fields.get(name) == Some(value));
    fields.extend(custom_fields::read_values(tx, account, Entity::Company, &changed).await?);
    fields.retain(|_, value| !value.is_empty());
    if named(tx, account, &name).await?.is_some_and(|other| other != company.id) {
        return Err(Error::conflict(wording!(
            "company_name_taken",
            "another company is called '{name}'",
            name
        )));
    }
    if company.id.is_empty() {
        let count: Option<i64> =
            tx.one("SELECT COUNT(*) FROM company WHERE account = $1", args![account]).await?;
        limits::count("companies", count.unwrap_or(0) as usize + 1, COMPANIES_MAX)?;
    }

    let id = if company.id.is_empty() { new_id() } else { company.id };
    let wrapped_key = master_key::current(tx).await?.wrap_new(&id);
    let fields = tx.keys.unwrap_key(&id, &wrapped_key)?.encrypt_json("fields", &fields);
    let row = values![id, account, name, folded_name = fold(&name), fields, wrapped_key];
    Write::insert("company", row)
        .on_conflict_update("id", &["name", "folded_name", "fields", "wrapped_key"])
        .run(tx)
        .await?;
    Write::delete("company_domain", values![company = id]).run(tx).await?;
    for domain in domains {
        let insert = Write::insert("company_domain", values![account, name = domain, company = id]);
        if !insert.on_conflict_ignore().returning("name").any(tx).await? {
            return Err(Error::conflict(wording!(
                "company_domain_taken",
                "another company has the domain {domain}",
                domain
            )));
        }
    }
    Ok(id)
}

fn read_domains(typed: &[String]) -> Result<BTreeSet<String>> {
    limits::count("e-mail domains", typed.len(), DOMAINS_MAX)?;
    typed.iter().filter(|typed| !typed.trim().is_empty()).map(|typed| read_domain(typed)).collect()
}

/// Accepts `example.com`, `@Example.com`, `ana@example.com` and `https://www.example.com/`.
pub(crate) fn read_domain(typed: &str) -> Result<String> {
    let host = typed.trim().trim_end_matches('/').rsplit(['@', '/']).next().unwrap_or_default();
    let address = Address::read(Kind::Email, &format!("a@{}", host.trim_start_matches("www.")), "");
    address.map(|address| domain_of(&address.normal).to_owned()).map_err(|_| {
        let typed = format!("{typed:.80}");
        Error::invalid(wording!(
            "company_bad_domain",
            "'{typed}' is not an e-mail domain, such as example.com",
            typed
        ))
    })
}

fn domain_of(address: &str) -> &str {
    address.rsplit_once('@').map_or("", |(_, domain)| domain)
}

/// Deletes a company. Its contacts and cases stay, without a company.
pub async fn delete(tx: &Tx, account: &str, id: &str) -> Result {
    get(tx, account, id).await?;
    tx.run("UPDATE contact SET company = '' WHERE company = $1 AND company <> ''", args![id]).await?;
    Write::delete("company_domain", values![company = id]).run(tx).await?;
    Write::delete("company", values![id]).run(tx).await
}

/// The id of the company that staff have given a contact; empty if there is none.
pub async fn of_contact(db: &Db, contact: &ContactId) -> Result<String> {
    let sql =
        "SELECT company FROM contact WHERE root = (SELECT root FROM contact WHERE id = $1) AND company <> ''
        ORDER BY id <> root, id LIMIT 1";
    Ok(db.one(sql, args![contact]).await?.unwrap_or_default())
}

/// Gives a root contact a company, or with an empty id takes it away.
pub async fn set_for_contact(tx: &Tx, account: &str, root: &ContactId, company: &str) -> Result {
    if !company.is_empty() {
        get(tx, account, company).await?;
    }
    tx.run(
        "UPDATE contact SET company = CASE WHEN id = $1 THEN $2 ELSE '' END WHERE root = $1",
        args![root, company],
    )
    .await
}

/// The id of the company that has an e-mail address's domain; empty if there is none.
pub(crate) async fn of_address(db: &Db, account: &str, address: &str) -> Result<String> {
    if domain_of(address).is_empty() {
        return Ok(String::new());
    }
    let sql = "SELECT company FROM company_domain WHERE account = $1 AND name = $2";
    Ok(db.one(sql, args![account, domain_of(address)]).await?.unwrap_or_default())
}
