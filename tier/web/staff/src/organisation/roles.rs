//! The endpoints for roles.

use crate::done;
use messages::organisation::permissions::Grants;
use messages::organisation::rights::{Level, Right};
use messages::organisation::roles::{self, BuiltInRole, CustomRole};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub struct SaveRole {
        pub role: CustomRole,
    }
}

answers! {
    pub struct RoleList {
        /// The built-in ones, then the account's own by name.
        pub roles: Vec<ListedRole>,
        rights: Vec<ListedRight>,
    }

    pub struct ListedRole {
        pub id: String,
        /// Pages have the names and descriptions of the built-in ones.
        pub is_built_in: bool,
        pub name: String,
        pub description: String,
        pub rights: Vec<Right>,
    }

    struct ListedRight {
        id: Right,
        level: Level,
    }
}

pub async fn list(caller: &Caller, _: Nothing) -> Result<RoleList> {
    let built_in = BuiltInRole::ALL.map(|role| ListedRole {
        id: role.word().to_owned(),
        is_built_in: true,
        name: String::new(),
        description: String::new(),
        rights: role.rights().iter().collect(),
    });
    let own = roles::list(caller.store(), &caller.user.account).await?;
    let own = own.iter().cloned().map(|CustomRole { id, name, description, rights, .. }| ListedRole {
        id,
        is_built_in: false,
        name,
        description,
        rights: rights.0,
    });
    Ok(RoleList {
        roles: built_in.into_iter().chain(own).collect(),
        rights: Right::ALL.iter().map(|right| ListedRight { id: *right, level: right.level() }).collect(),
    })
}

/// A role may be held anywhere, so its author needs its rights for the whole account.
fn check_author(caller: &Caller, role: &CustomRole) -> Result {
    caller.check_may_grant(&Grants::for_account(role.right_set()))
}

pub async fn save(caller: &Caller, SaveRole { role }: SaveRole) -> Result<Id> {
    let account = caller.user.account.clone();
    check_author(caller, &role)?;
    if !role.id.is_empty() {
        check_author(caller, &roles::get(caller.store(), &account, &role.id).await?)?;
    }
    let tx = crate::cases::settings::begin_for_account(caller).await?;
    caller.require_unchanged(&tx, roles::get(&tx, &account, &role.id)).await?;
    let id = roles::save(&tx, CustomRole { account, ..role }).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    check_author(caller, &roles::get(caller.store(), &caller.user.account, &id).await?)?;
    let tx = caller.store().begin().await?;
    roles::delete(&tx, &caller.user.account, &id).await?;
    done(tx).await
}
