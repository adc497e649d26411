//! Roles, and their assignments to people and keys.

use crate::call::Call;
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{Optional, choices, inputs, non_empty, outputs};
use messages::organisation::assignments::{Assignment, Scope};
use web_base::Result;
use web_base::api::Nothing;
use web_staff::organisation::roles::{self, ListedRole};

choices! {
    /// Where a role is held: in the whole account, or for some workspaces, queues or teams.
    enum RoleScope { Account, Workspaces, Queues, Teams }
}

outputs! {
    /// A set of rights.
    pub(crate) struct Role {
        id: String,
        /// A built-in role has none but its id.
        name: Option<String>,
        description: Option<String>,
        built_in: bool,
        rights: Vec<&'static str>,
    }

    /// A role, and where it is held.
    pub(crate) struct RoleAssignment {
        role_id: String,
        scope: RoleScope,
        /// The workspaces, queues or teams.
        scope_ids: Vec<String>,
        /// Whether a group of the identity provider gives it. Then the API cannot take it away.
        from_group: bool,
    }
}

inputs! {
    /// A role to give, and where it is held.
    pub(crate) struct NewRoleAssignment {
        role_id: String,
        scope: RoleScope,
        /// The workspaces, queues or teams. The scope `account` needs none.
        #[serde(default)]
        scope_ids: Optional<Vec<String>>,
        /// With `true` the entry is ignored, so that a list that was read can be sent back.
        #[serde(default)]
        from_group: Optional<bool>,
    }
}

impl From<Assignment> for RoleAssignment {
    fn from(Assignment { role, scope, ids, is_from_group }: Assignment) -> Self {
        let scope = match scope {
            Scope::Account => RoleScope::Account,
            Scope::Domains => RoleScope::Workspaces,
            Scope::Queues => RoleScope::Queues,
            Scope::Teams => RoleScope::Teams,
        };
        Self { role_id: role, scope, scope_ids: ids, from_group: is_from_group }
    }
}

impl NewRoleAssignment {
    pub(super) fn into_stored(self) -> Assignment {
        let scope = match self.scope {
            RoleScope::Account => Scope::Account,
            RoleScope::Workspaces => Scope::Domains,
            RoleScope::Queues => Scope::Queues,
            RoleScope::Teams => Scope::Teams,
        };
        let (ids, is_from_group) = (self.scope_ids.or_default(), self.from_group.or_default());
        Assignment { role: self.role_id, scope, ids, is_from_group }
    }
}

impl From<ListedRole> for Role {
    fn from(role: ListedRole) -> Self {
        Self {
            id: role.id,
            name: non_empty(&role.name),
            description: non_empty(&role.description),
            built_in: role.is_built_in,
            rights: role.rights.iter().map(|right| right.word()).collect(),
        }
    }
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<Role>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let roles = roles::list(&call.caller, Nothing {}).await?.roles;
    Ok(paging.page_of_all(roles.into_iter().map(Role::from), |role| role.id.clone()))
}
