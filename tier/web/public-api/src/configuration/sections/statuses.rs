//! The workspace's own statuses. The store keeps them as one list.

use super::super::item::{Item, Order, Saving, Stored};
use messages::organisation::statuses::{self, Colour, Status as StoredStatus};
use serde::{Deserialize, Serialize};
use web_base::Caller;
use web_base::Result;
use web_catalogue::Kind;
use web_staff::organisation::statuses::{self as handlers, SaveStatuses};

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Status {
    name: String,
    colour: Colour,
    expected_minutes: u16,
    is_paid: bool,
    is_productive: bool,
}

async fn change(caller: &Caller, edit: impl FnOnce(&mut Vec<StoredStatus>)) -> Result {
    let mut statuses = statuses::list(caller.store(), &caller.domain.id).await?;
    edit(&mut statuses);
    handlers::save(caller, SaveStatuses { statuses }).await.map(drop)
}

impl Item for Status {
    const SECTION: &'static str = "statuses";
    const KINDS: &'static [Kind] = &[Kind::Status];
    const ORDER: Order = Order::Significant;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let stored = |StoredStatus { reason, name, colour, expected_minutes, is_paid, is_productive }| {
            Stored::new(reason, Self { name, colour, expected_minutes, is_paid, is_productive })
        };
        Ok(statuses::list(caller.store(), &caller.domain.id).await?.into_iter().map(stored).collect())
    }

    async fn save(self, saving: Saving<'_, Self>) -> Result {
        let Self { name, colour, expected_minutes, is_paid, is_productive } = self;
        let status =
            StoredStatus { reason: saving.id(), name, colour, expected_minutes, is_paid, is_productive };
        let replace =
            |all: &mut Vec<StoredStatus>| match all.iter().position(|one| one.reason == status.reason) {
                Some(index) => all[index] = status,
                None => all.push(status),
            };
        change(saving.caller, replace).await
    }

    async fn delete(caller: &Caller, reason: String) -> Result {
        change(caller, |all| all.retain(|status| status.reason != reason)).await
    }

    async fn reorder(caller: &Caller, reasons: Vec<String>) -> Result {
        change(caller, |all| all.sort_by_key(|status| reasons.iter().position(|one| *one == status.reason)))
            .await
    }
}
