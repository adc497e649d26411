//! What an identity provider has sent about users. The user itself is in `staff::users`.

use super::lookup::Lookup;
use super::scim_emails;
use crate::base::limits::PAGE;
use crate::sql::{Json, Value};
use crate::staff::users::User;
use crate::{Db, Error, Result, Tx, Write};
use store::schema::Backfill;

pub use scim_emails::Attributes;

/// Release 64c82415 neither indexed the addresses nor marked the names that it had made up.
pub(crate) const BACKFILL: Backfill =
    Backfill { name: "complete provisioned users", batch: |tx, after| Box::pin(complete_stored(tx, after)) };

record! {
    /// The provider's record of a user. For a user who was added manually, all of it is empty.
    pub struct ScimUser in "scim_user" {
        pub staff: String,
        pub account: String,
        /// In lower case.
        pub user_name: String,
        pub external_id: String,
        pub attributes: Json<Attributes>,
        /// Whether `displayName` is not the provider's, but comes from a user who was added manually.
        pub is_name_made_up: bool,
        pub created_at: i64,
        pub changed_at: i64,
    }
}

/// The ids of an account's users, oldest first. The `userName` of one who was added manually is the e-mail address.
pub async fn find(db: &Db, account: &str, lookup: Lookup<'_>) -> Result<Vec<String>> {
    match lookup {
        Lookup::All => {
            db.all("SELECT id FROM staff WHERE account = $1 AND is_deleted = 0 ORDER BY id", args![account])
                .await
        }
        Lookup::Name(name) => {
            let sql = "SELECT staff FROM scim_user WHERE account = $1 AND user_name = $2
                UNION ALL SELECT u.id FROM staff u WHERE u.email = $2 AND u.account = $1
                    AND NOT EXISTS (SELECT 1 FROM scim_user s WHERE s.staff = u.id)";
            db.all(sql, args![account, name.to_lowercase()]).await
        }
        Lookup::ExternalId(id) => {
            let sql = "SELECT staff FROM scim_user WHERE account = $1 AND external_id = $2 ORDER BY staff";
            db.all(sql, args![account, id]).await
        }
        Lookup::Email(address) => {
            let sql = "SELECT staff FROM scim_email WHERE account = $1 AND hash = $3
                UNION SELECT id FROM staff WHERE email = $2 AND account = $1 ORDER BY 1";
            db.all(sql, args![account, address.to_lowercase(), scim_emails::hash(address)]).await
        }
    }
}

/// Those of some users who belong to an account, oldest first.
pub async fn load(db: &Db, account: &str, ids: &[String]) -> Result<Vec<(User, ScimUser)>> {
    let sql = format!(
        "SELECT {}, {} FROM staff u LEFT JOIN scim_user s ON s.staff = u.id
        WHERE u.id {} AND u.is_deleted = 0 ORDER BY u.id",
        User::columns("u"),
        ScimUser::columns("s"),
        db.dialect.is_in("$1")
    );
    let mut rows: Vec<(User, ScimUser)> = db.all(&sql, vec![Value::array(ids)]).await?;
    rows.retain(|(user, _)| user.account == account);
    Ok(rows)
}

/// A user as [`crate::staff::users::lock`] gives it, its record, and whether it has a refused deactivation.
pub async fn lock(tx: &Tx, account: &str, id: &str) -> Result<((User, ScimUser), bool)> {
    tx.exclusively("users").await?;
    let sql = format!(
        "SELECT {}, {}, (SELECT COUNT(*) FROM refused_deactivation r WHERE r.staff = u.id)
        FROM staff u LEFT JOIN scim_user s ON s.staff = u.id WHERE u.id = $1 AND u.account = $2 AND u.is_deleted = 0",
        User::columns("u"),
        ScimUser::columns("s")
    );
    tx.one(&sql, args![id, account]).await?.ok_or(Error::Unknown("user"))
}

/// Whether the provider has created or changed a user.
pub async fn exists(db: &Db, user: &str) -> Result<bool> {
    db.any("SELECT staff FROM scim_user WHERE staff = $1", args![user]).await
}

/// Creates a record, or replaces the one with the `former` attributes. The caller has checked that its `userName` is free.
pub async fn save(tx: &Tx, record: &ScimUser, former: &Attributes) -> Result {
    scim_emails::replace(tx, &record.account, &record.staff, &record.attributes, former).await?;
    let changed = ["user_name", "external_id", "attributes", "is_name_made_up", "changed_at"];
    Write::insert_record(record).on_conflict_update("staff", &changed).run(tx).await
}

/// Sets `active` to false in a user's record, if there is one.
pub async fn note_deactivation(tx: &Tx, user: &User) -> Result {
    let ((_, former), _) = lock(tx, &user.account, &user.id).await?;
    if former.staff.is_empty() {
        return Ok(());
    }
    let mut record = ScimUser { changed_at: tx.now(), ..former.clone() };
    record.attributes.0.insert("active".to_owned(), false.into());
    save(tx, &record, &former.attributes).await
}

/// A user's id is a UUID of version 7, which starts with the time of its making.
#[must_use]
pub fn creation_time(user: &str) -> i64 {
    let digits: String = user.chars().filter(|c| *c != '-').take(12).collect();
    i64::from_str_radix(&digits, 16).unwrap_or_default()
}

async fn complete_stored(tx: &Tx, after: String) -> Result<Option<String>> {
    let sql = format!(
        "SELECT {} FROM scim_user s WHERE staff > $1 ORDER BY staff LIMIT {PAGE}",
        ScimUser::columns("s")
    );
    let records: Vec<ScimUser> = tx.all(&sql, args![after]).await?;
    for record in &records {
        scim_emails::replace(tx, &record.account, &record.staff, &record.attributes, &Attributes::new())
            .await?;
        // A user who was taken over kept the time of its id, and got its name in both of these attributes.
        let formatted = record.attributes.get("name").and_then(|name| name.get("formatted"));
        if record.created_at == creation_time(&record.staff)
            && formatted.is_some()
            && formatted == record.attributes.get("displayName")
        {
            tx.run("UPDATE scim_user SET is_name_made_up = 1 WHERE staff = $1", args![record.staff]).await?;
        }
    }
    Ok(records.last().map(|record| record.staff.clone()))
}
