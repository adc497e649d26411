//! The account's own roles.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use messages::organisation::permissions::Grants;
use messages::organisation::rights::{Right, RightSet};
use messages::organisation::roles::{self, CustomRole};
use messages::sql::Json;
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;
use web_staff::organisation::roles::{self as handlers, SaveRole};

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Role {
    name: String,
    description: String,
    rights: Vec<Right>,
}

impl Role {
    fn right_set(&self) -> RightSet {
        self.rights.iter().copied().collect()
    }
}

impl Item for Role {
    const SECTION: &'static str = "roles";
    const KINDS: &'static [Kind] = &[Kind::Role];
    const IS_SHARED: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let roles = roles::list(caller.store(), &caller.user.account).await?;
        let stored = |CustomRole { id, name, description, rights, .. }| {
            Stored::new(id, Self { name, description, rights: rights.0 })
        };
        Ok(roles.iter().cloned().map(stored).collect())
    }

    fn normalised(self) -> Result<Self> {
        Ok(Self { rights: self.right_set().iter().collect(), ..self })
    }

    async fn review(&self, _: Option<&Stored<Self>>, caller: &Caller, _: &Names) -> Result<Review> {
        let refusal = caller.check_may_grant(&Grants::for_account(self.right_set())).err();
        Ok(Review { problems: refusal.iter().map(ToString::to_string).collect(), ..Review::default() })
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { name, description, rights } = self;
        let role =
            CustomRole { id: saving.id(), name, description, rights: Json(rights), ..CustomRole::default() };
        handlers::save(saving.caller, SaveRole { role }).await.map(drop)
    }
}
