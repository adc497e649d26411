//! What an identity provider has sent about users. The user itself is in `staff::users`.

use super::lookup::Lookup;
use crate::sql::{Json, Value};
use crate::staff::users::User;
use crate::{Db, Result, Tx, Write};

/// The attributes of a SCIM resource.
pub type Attributes = serde_json::Map<String, serde_json::Value>;

record! {
    /// The provider's record of a user. For a user who was added manually, all of it is empty.
    pub struct ScimUser in "scim_user" {
        pub staff: String,
        pub account: String,
        /// In lower case.
        pub user_name: String,
        pub external_id: String,
        pub attributes: Json<Attributes>,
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

/// Whether the provider has created or changed a user.
pub async fn exists(db: &Db, user: &str) -> Result<bool> {
    db.any("SELECT staff FROM scim_user WHERE staff = $1", args![user]).await
}

/// Creates or replaces a record. The caller has checked that its `userName` is free.
pub async fn save(tx: &Tx, record: &ScimUser) -> Result {
    let changed = ["user_name", "external_id", "attributes", "changed_at"];
    Write::insert_record(record).on_conflict_update("staff", &changed).run(tx).await
}
