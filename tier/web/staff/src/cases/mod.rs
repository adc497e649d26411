//! The endpoints for cases: lists and views, one case, changes, and the settings behind them.

pub mod changes;
pub mod detail;
pub mod lists;
pub mod settings;
pub(super) mod take;

use messages::cases::locking;
use messages::cases::row::Case;
use messages::{CaseId, wording};
use web_base::Caller;
use web_base::{Problem, Result};

/// A case of the caller's domain.
async fn find(caller: &Caller, id: &CaseId) -> Result<Case> {
    let case = locking::get(caller.store(), id).await?;
    if case.domain == caller.domain.id { Ok(case) } else { Err(Problem::unknown("case")) }
}

/// A case that the caller may change.
async fn changeable(caller: &Caller, id: &CaseId) -> Result<Case> {
    let case = find(caller, id).await?;
    if caller.may_change_case(&case, &caller.queues().await?) {
        return Ok(case);
    }
    Err(Problem::forbidden(wording!(
        "case_not_yours",
        "this case is with another agent or queue: ask a supervisor"
    )))
}
