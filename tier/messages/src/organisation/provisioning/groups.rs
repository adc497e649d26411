//! The groups that an identity provider has sent by SCIM.

use super::lookup::Lookup;
use super::{due, members};
use crate::base::limits;
use crate::sql::Value;
use crate::{Db, Error, Result, Tx, Write, new_id};

/// The most groups of an account.
pub const GROUPS_MAX: usize = 10_000;

record! {
    /// A group. A new one has no id.
    pub struct Group in "scim_group" {
        pub id: String,
        pub account: String,
        pub name: String,
        pub lower_name: String,
        pub external_id: String,
        pub created_at: i64,
        pub changed_at: i64,
    }
}

record! {
    /// A group with the number of its members.
    #[derive(ts_rs::TS)]
    pub struct GroupSize { pub name: String, pub members: i64 }
}

/// The ids of an account's groups, oldest first.
pub async fn find(db: &Db, account: &str, lookup: Lookup<'_>) -> Result<Vec<String>> {
    let (condition, parameters) = match lookup {
        Lookup::All => ("", args![account]),
        Lookup::Name(name) => ("AND lower_name = $2", args![account, name.to_lowercase()]),
        Lookup::ExternalId(id) => ("AND external_id = $2", args![account, id]),
        Lookup::Email(_) => return Ok(Vec::new()),
    };
    db.all(&format!("SELECT id FROM scim_group WHERE account = $1 {condition} ORDER BY id"), parameters).await
}

/// Those of some groups that belong to an account, oldest first.
pub async fn load(db: &Db, account: &str, ids: &[String]) -> Result<Vec<Group>> {
    let (columns, is_listed) = (Group::columns("g"), db.dialect.is_in("$1"));
    let sql = format!("SELECT {columns} FROM scim_group g WHERE id {is_listed} ORDER BY id");
    let mut groups: Vec<Group> = db.all(&sql, vec![Value::array(ids)]).await?;
    groups.retain(|group| group.account == account);
    Ok(groups)
}

/// A group that nobody else can change until the transaction ends.
pub async fn lock(tx: &Tx, account: &str, id: &str) -> Result<Group> {
    tx.exclusively("users").await?;
    load(tx, account, &[id.to_owned()]).await?.pop().ok_or(Error::Unknown("group"))
}

/// The ids and names of an account's groups.
pub async fn names(db: &Db, account: &str) -> Result<Vec<(String, String)>> {
    db.all("SELECT id, name FROM scim_group WHERE account = $1", args![account]).await
}

/// The number of an account's groups.
pub async fn count(db: &Db, account: &str) -> Result<i64> {
    let count = db.one("SELECT COUNT(*) FROM scim_group WHERE account = $1", args![account]).await?;
    Ok(count.unwrap_or_default())
}

/// The first page of the groups whose name contains a text, by name.
pub async fn sizes(db: &Db, account: &str, search: &str) -> Result<Vec<GroupSize>> {
    let sql = format!(
        "SELECT g.name, (SELECT COUNT(*) FROM scim_member m WHERE m.scim_group = g.id) FROM scim_group g
        WHERE g.account = $1 AND ($2 = '' OR REPLACE(g.lower_name, $2, '') <> g.lower_name)
        ORDER BY g.lower_name LIMIT {}",
        limits::PAGE
    );
    db.all(&sql, args![account, search.trim().to_lowercase()]).await
}

/// Creates or replaces a group. The caller holds the lock, and has checked that the name is free.
pub async fn save(tx: &Tx, mut group: Group) -> Result<Group> {
    let is_renamed = group.lower_name != group.name.to_lowercase();
    group.lower_name = group.name.to_lowercase();
    group.changed_at = tx.now();
    if group.id.is_empty() {
        limits::count("groups", count(tx, &group.account).await? as usize + 1, GROUPS_MAX)?;
        group.id = new_id();
        group.created_at = group.changed_at;
    } else if is_renamed {
        due::add(tx, &members::ids(tx, std::slice::from_ref(&group.id)).await?).await?;
    }
    let changed = ["name", "lower_name", "external_id", "changed_at"];
    Write::insert_record(&group).on_conflict_update("id", &changed).run(tx).await?;
    Ok(group)
}

/// Deletes a locked group. Its members lose what it gave them.
pub async fn delete(tx: &Tx, group: &Group) -> Result {
    let members = members::ids(tx, std::slice::from_ref(&group.id)).await?;
    members::remove(tx, &group.id, &members).await?;
    Write::delete("scim_group", values![id = group.id]).run(tx).await
}
