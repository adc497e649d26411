//! The members of the provider's groups. A change makes the users due whom it affects.

use super::due;
use crate::sql::Value;
use crate::{Db, Result, Tx};

record! {
    /// A user in a group.
    pub struct Membership {
        pub group: String,
        pub group_name: String,
        pub user: String,
        pub user_name: String,
    }
}

async fn by(db: &Db, column: &str, ids: &[String]) -> Result<Vec<Membership>> {
    let sql = format!(
        "SELECT g.id, g.name, u.id, u.name FROM scim_member m
        JOIN scim_group g ON g.id = m.scim_group JOIN staff u ON u.id = m.staff
        WHERE m.{column} {} ORDER BY g.id, u.id",
        db.dialect.is_in("$1")
    );
    db.all(&sql, vec![Value::array(ids)]).await
}

/// The members of some groups.
pub async fn of_groups(db: &Db, groups: &[String]) -> Result<Vec<Membership>> {
    by(db, "scim_group", groups).await
}

/// The groups of some users.
pub async fn of_users(db: &Db, users: &[String]) -> Result<Vec<Membership>> {
    by(db, "staff", users).await
}

/// The ids of the users who are in any of some groups.
pub async fn ids(db: &Db, groups: &[String]) -> Result<Vec<String>> {
    let sql = format!("SELECT DISTINCT staff FROM scim_member WHERE scim_group {}", db.dialect.is_in("$1"));
    db.all(&sql, vec![Value::array(groups)]).await
}

/// The number of a group's members.
pub async fn count(db: &Db, group: &str) -> Result<i64> {
    let count = db.one("SELECT COUNT(*) FROM scim_member WHERE scim_group = $1", args![group]).await?;
    Ok(count.unwrap_or_default())
}

/// Adds users to a locked group, and returns the new members. An id that is no user of the account is passed over.
pub async fn add(tx: &Tx, account: &str, group: &str, users: &[String]) -> Result<Vec<String>> {
    // With a bare `account`, SQLite would read all users of the account instead of looking up the ids.
    let sql = format!(
        "INSERT INTO scim_member (scim_group, staff)
        SELECT CAST($1 AS TEXT), id FROM staff WHERE id {} AND account || '' = $3 AND is_deleted = 0
        ON CONFLICT DO NOTHING RETURNING staff",
        tx.dialect.is_in("$2")
    );
    let added: Vec<String> = tx.all(&sql, args![group, Value::array(users), account]).await?;
    due::add(tx, &added).await?;
    Ok(added)
}

/// Removes users from a locked group, and returns those who were in it.
pub async fn remove(tx: &Tx, group: &str, users: &[String]) -> Result<Vec<String>> {
    let is_listed = tx.dialect.is_in("$2");
    let sql = format!("DELETE FROM scim_member WHERE scim_group = $1 AND staff {is_listed} RETURNING staff");
    let removed: Vec<String> = tx.all(&sql, args![group, Value::array(users)]).await?;
    due::add(tx, &removed).await?;
    Ok(removed)
}
