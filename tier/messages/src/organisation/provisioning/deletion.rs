//! Deletes a user for the identity provider. The row stays with its name, so that the user's work keeps that name.

use super::apply;
use crate::content::pictures;
use crate::reporting::live::wallboard_links;
use crate::staff::phones::{self, Phone};
use crate::staff::users::{self, Role, User};
use crate::staff::{oidc_subjects, second_factor, sessions};
use crate::{Result, Tx};

const TABLES: [&str; 7] = [
    "scim_user",
    "scim_email",
    "refused_deactivation",
    "scim_member",
    "claimed_groups",
    "mapping_result",
    "mapping_due",
];

/// An address at which no mail arrives, for a user who has no other.
#[must_use]
pub fn placeholder_address(unique: &str) -> String {
    format!("{unique}@no-address.invalid")
}

/// Takes everything but the name from a locked user. The e-mail address is then free for another.
pub async fn delete(tx: &mut Tx, user: &User) -> Result {
    let id = &user.id;
    let emptied = User {
        id: id.clone(),
        account: user.account.clone(),
        email: placeholder_address(id),
        name: user.name.clone(),
        role: Role::None,
        disabled: true,
        ..User::default()
    };
    users::save_locked(tx, user, &emptied).await?;
    let sql = "SELECT id FROM team WHERE account = $1 AND leads LIKE $2";
    for team in tx.all::<String>(sql, args![user.account, format!("%\"{id}\"%")]).await? {
        apply::remove_lead(tx, &team, id).await?;
    }
    sessions::end_others(tx, id, "").await?;
    users::set_password(tx, id, "").await?;
    second_factor::remove(tx, id).await?;
    oidc_subjects::forget(tx, id).await?;
    phones::set(tx, id, &Phone::default()).await?;
    pictures::set_for_user(tx, user, &[]).await?;
    wallboard_links::revoke_all_of(tx, user).await?;
    for table in TABLES {
        tx.run(&format!("DELETE FROM {table} WHERE staff = $1"), args![id]).await?;
    }
    tx.run("UPDATE staff SET is_deleted = 1 WHERE id = $1", args![id]).await
}
