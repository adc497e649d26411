//! The endpoints for cases: lists and views, one case, changes, and the settings behind them.

mod bulk;
pub mod changes;
pub mod detail;
mod drafts;
pub(crate) mod export;
pub mod lists;
mod preferences;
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

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "cases/take" => take::take,
            "cases/take-next" => take::take_next,
            "cases/draft" => drafts::get,
            "cases/save-draft" => drafts::save,
            "me/load" => take::load;
        [UseDesk, ViewConversations]:
            "cases" => lists::list,
            "cases/count" => lists::count,
            "cases/views" => lists::views,
            "cases/save-view" => lists::save_view,
            "cases/delete-view" => lists::delete_view,
            "cases/follow" => changes::follow,
            "me/notices" => preferences::notices,
            "me/mute-notices" => preferences::mute,
            "cases/get" => detail::get,
            "cases/messages" => detail::messages;
        [UseDesk, ManageConversations]:
            "cases/update" => changes::update,
            "cases/bulk" => bulk::list,
            "cases/bulk/start" => bulk::start,
            "cases/bulk/remove" => bulk::remove,
            "absence" => preferences::absence,
            "absence/save" => preferences::save_absence,
            "cases/merge" => changes::merge,
            "cases/split" => changes::split,
            "cases/link" => changes::link,
            "cases/ask" => changes::ask;
        [ViewLive]:
            "cases/backlog" => lists::backlog;
        [ManageRouting]:
            "cases/set-successor" => settings::set_successor,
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
        "cases/draft",
        "cases/save-draft",
        "cases/follow",
        "cases/bulk",
        "me/notices",
        "me/mute-notices",
        "absence",
        "sla-policies",
    ],
    audit_subjects: &[
        ("cases/link", "/other"),
        ("cases/update", "/update/owner"),
        ("cases/update", "/update/queue"),
        ("cases/update", "/update/removal"),
        ("cases/set-successor", "/successor"),
        ("absence/save", "/user"),
        ("cases/save-view", "/view/name"),
        ("sla-policies/save", "/policy/name"),
        ("fields/save", "/field/label"),
        ("fields/delete", "/name"),
    ],
    with_large_body: &["cases/ask", "cases/import", "cases/save-draft"],
};

/// A case of the caller's domain.
async fn find(caller: &Caller, id: &CaseId) -> Result<Case> {
    let case = locking::get(caller.store(), id).await?;
    if case.domain == caller.domain.id { Ok(case) } else { Err(Problem::unknown("case")) }
}

/// A case that the caller may read.
async fn readable(caller: &Caller, id: &CaseId) -> Result<Case> {
    let case = find(caller, id).await?;
    if caller.may_read_case(&case, &caller.queues().await?) { Ok(case) } else { Err(not_yours()) }
}

/// A case that the caller may change.
async fn changeable(caller: &Caller, id: &CaseId) -> Result<Case> {
    let case = find(caller, id).await?;
    if caller.may_change_case(&case, &caller.queues().await?) { Ok(case) } else { Err(not_yours()) }
}

/// Whether the caller may link another case to this one, and see such a link.
fn may_relate(caller: &Caller, queues: &[String], case: &Case, other: &Case) -> bool {
    caller.knows_case(other, queues) || caller.is(&case.owner) && other.contact == case.contact
}

fn not_yours() -> Problem {
    Problem::forbidden(wording!(
        "case_not_yours",
        "this case is with another agent or queue: ask a supervisor"
    ))
}
