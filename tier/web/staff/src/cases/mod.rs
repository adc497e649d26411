//! The endpoints for cases: lists and views, one case, changes, and the settings behind them.

pub mod changes;
pub mod detail;
pub mod lists;
pub mod settings;
pub(super) mod take;

use crate::feature::{Feature, endpoints};
use messages::cases::locking;
use messages::cases::row::Case;
use messages::organisation::rights::Right::{
    ImportCases, ManageAccount, ManageConversations, ManageRouting, UseDesk, ViewConversations, ViewLive,
};
use messages::{CaseId, wording};
use web_base::Caller;
use web_base::{Problem, Result};
use web_catalogue::Kind;

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "cases/take" => take::take,
            "cases/take-next" => take::take_next,
            "me/load" => take::load;
        [UseDesk, ViewConversations]:
            "cases" => lists::list,
            "cases/count" => lists::count,
            "cases/views" => lists::views,
            "cases/save-view" => lists::save_view,
            "cases/delete-view" => lists::delete_view,
            "cases/get" => detail::get,
            "cases/messages" => detail::messages;
        [UseDesk, ManageConversations]:
            "cases/update" => changes::update,
            "cases/merge" => changes::merge,
            "cases/split" => changes::split,
            "cases/link" => changes::link,
            "cases/ask" => changes::ask;
        [ViewLive]:
            "cases/backlog" => lists::backlog;
        [ManageRouting]:
            "sla-policies" => settings::policies,
            "sla-policies/save" => settings::save_policy,
            "sla-policies/move" => settings::move_policy,
            "sla-policies/delete" => settings::delete_policy;
        [ImportCases]:
            "cases/import" => changes::import;
        [ManageAccount]:
            "fields/save" => settings::save_field,
            "fields/delete" => settings::delete_field;
    },
    not_audited: &[
        "cases/take",
        "cases/take-next",
        "me/load",
        "cases",
        "cases/count",
        "cases/views",
        "cases/get",
        "cases/messages",
        "cases/ask",
        "cases/backlog",
        "sla-policies",
    ],
    audit_subjects: &[
        ("cases/link", "/other"),
        ("cases/update", "/update/owner"),
        ("cases/update", "/update/queue"),
        ("cases/save-view", "/view/name"),
        ("sla-policies/save", "/policy/name"),
        ("fields/save", "/field/label"),
        ("fields/delete", "/name"),
    ],
    things: &[("sla-policies/", Kind::SlaPolicy, "/id"), ("cases/delete-view", Kind::CaseView, "/id")],
    with_large_body: &["cases/ask", "cases/import"],
};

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
