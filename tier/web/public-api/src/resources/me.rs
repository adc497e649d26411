//! The key that makes the request.

use super::roles::RoleAssignment;
use crate::call::Call;
use crate::values::{NoInput, Time, outputs};
use messages::organisation::rights::Right;
use web_base::Result;

outputs! {
    /// An API key, without its secret.
    pub(crate) struct Key {
        id: String,
        name: String,
        expires_at: Time,
        workspace: Workspace,
        role: RoleAssignment,
        /// The rights that its role gives it in the workspace.
        rights: Vec<&'static str>,
    }

    /// The workspace in which a key works.
    struct Workspace {
        id: String,
        name: String,
    }
}

pub(crate) async fn get(Call { caller, key, .. }: &Call, _: NoInput) -> Result<Key> {
    Ok(Key {
        id: key.id.clone(),
        name: key.name.clone(),
        expires_at: Time(key.expires_at),
        workspace: Workspace { id: caller.domain.id.clone(), name: caller.domain.name.clone() },
        role: key.assignment.0.clone().into(),
        rights: Right::ALL.iter().filter(|right| caller.has(**right)).map(|right| right.word()).collect(),
    })
}
