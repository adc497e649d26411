//! The endpoints that change all cases of a list in the background.

use super::changes::check_update;
use super::lists::visibility;
use crate::done;
use messages::automations::rules::manual_rules;
use messages::base::limits;
use messages::cases::bulk::{self, Action, CASES_MAX, Progress};
use messages::cases::lists::{self, CaseFilter};
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Caller, Problem, Result};

requests! {
    pub(crate) struct StartBulkChange {
        filter: CaseFilter,
        action: Action,
    }
}

answers! {
    pub(crate) struct StartedBulkChange {
        id: String,
        /// The cases of the list that the user may not change, and that are left out.
        withheld: usize,
    }
}

pub(crate) async fn start(
    caller: &Caller,
    StartBulkChange { filter, action }: StartBulkChange,
) -> Result<StartedBulkChange> {
    let (store, user) = (caller.store(), visibility(caller).await?);
    match &action {
        Action::Update(_) | Action::Tags { .. } => {}
        Action::Macro(rule) => {
            let offered = manual_rules::offered(store, &caller.domain.id).await?;
            offered.iter().find(|one| one.id == *rule).ok_or_else(|| Problem::unknown("rule"))?;
        }
    }
    let mut cases = lists::by_number(store, &user, &filter, None, CASES_MAX + 1).await?;
    limits::count("cases", cases.len(), CASES_MAX)?;
    let listed = cases.len();
    cases.retain(|case| {
        caller.may_change_case(case, &user.own_queues)
            && !matches!(&action, Action::Update(update) if check_update(caller, case, update).is_err())
    });
    let tx = store.begin().await?;
    let id = bulk::start(&tx, &caller.domain.id, &caller.user.id, action, &cases).await?;
    tx.commit().await?;
    Ok(StartedBulkChange { id, withheld: listed - cases.len() })
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Progress>> {
    Ok(bulk::list(caller.store(), &caller.domain.id, &caller.user.id).await?)
}

pub(crate) async fn remove(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    bulk::remove(&tx, &caller.user.id, &id).await?;
    done(tx).await
}
