//! The table of the staff's calls.

use super::auth::passwords;
use super::connections;
use super::desk::{acts, approved, claims, conversations, desk, dialling, mentions, outbound};
use super::flows::{bots, flows, rehearsals};
use super::history::{contacts, personal_data, set_aside};
use super::people::{imports, people, people_in_bulk, users};
use super::reports::report_keys;
use super::rules::zendesk_names;
use super::settings::{admin, audit, daily_limits, failures, search};
use super::touchpoints::{diagnostics, entrances, profiles, round_trips, test_call};
use super::{Caller, live, reports, rules};
use crate::Result;
use crate::http::{self, Input};
#[cfg(test)]
use crate::typescript::Types;
use axum::response::Response;
use futures::future::BoxFuture;
use messages::staff::users::Role;

pub(super) struct Call {
    pub(super) name: &'static str,
    pub(super) role: Role,
    pub(super) run: for<'a> fn(&'a Caller, Input) -> BoxFuture<'a, Result<Response>>,
    #[cfg(test)]
    pub(super) declare: fn(&mut Types),
}

/// A handler's signature gives the types of its call.
#[cfg(test)]
fn declare<Request: ts_rs::TS + 'static, Answer: ts_rs::TS + 'static>(
    types: &mut Types,
    name: &str,
    _: impl AsyncFn(&Caller, Request) -> Result<Answer>,
) {
    types.call::<Request, Answer>("Calls", name);
}

macro_rules! calls {
    ($($role:ident: $($name:literal => $handler:path),+;)+) => {
        &[$($(Call {
            name: $name,
            role: Role::$role,
            run: |caller, input| Box::pin(async move { Ok(http::reply(&$handler(caller, input.read()?).await?)) }),
            #[cfg(test)]
            declare: |types| declare(types, $name, $handler),
        }),+),+]
    };
}

/// Every call at `POST /api/NAME`, by the least role that may make it. [`super::proxy`] has the cluster's.
pub(super) const CALLS: &[Call] = calls! {
    Agent:
        "agents" => live::agents,
        "agents/load" => live::staffing::available,
        "templates" => admin::templates,
        "templates/approved" => approved::list,
        "conversations/inbox" => conversations::inbox,
        "conversations/send" => conversations::send,
        "conversations/start" => outbound::start,
        "conversations/claim" => claims::get,
        "conversations/confirm" => claims::confirm,
        "conversations/change-customer" => claims::change_customer,
        "conversations/run" => flows::run,
        "conversations/records" => connections::record,
        "conversations/own-history" => conversations::own_history,
        "conversations/total" => conversations::total,
        "conversations/tag" => acts::tag,
        "conversations/snooze" => acts::snooze,
        "conversations/dispose" => acts::dispose,
        "conversations/redact" => acts::redact,
        "conversations/block" => acts::block,
        "conversations/automations" => rules::desk::automations,
        "conversations/run-rule" => rules::desk::run_rule,
        "calls/start" => dialling::start,
        "calls/hold" => dialling::hold,
        "calls/get" => dialling::get,
        "phones/save" => dialling::save_phone,
        "colleagues" => mentions::colleagues,
        "mentions" => mentions::list,
        "mentions/see" => mentions::see,
        "contacts/search" => contacts::search,
        "contacts/get" => contacts::get,
        "contacts/create" => contacts::create,
        "contacts/update" => contacts::update,
        "contacts/attach" => contacts::attach,
        "contacts/detach" => contacts::detach,
        "contacts/merge" => contacts::merge,
        "contacts/split" => contacts::split,
        "reports/library" => reports::library,
        "reports/choices" => reports::choices,
        "reports/ask" => reports::ask,
        "reports/rows" => reports::list_rows,
        "reports/save" => reports::save,
        "reports/delete" => reports::delete,
        "reports/schedules" => reports::schedules::list,
        "reports/schedule" => reports::schedules::save,
        "reports/unschedule" => reports::schedules::delete,
        "reports/send-now" => reports::schedules::send_now,
        "me/hand-back" => desk::hand_back,
        "me/password" => users::change_password,
        "me/signature" => users::save_signature,
        "me/sessions" => users::sessions,
        "me/end-session" => users::end_session;
    Supervisor:
        "live" => live::overview,
        "live/figures" => live::figures,
        "live/layout" => live::layout,
        "live/save-layout" => live::save_layout,
        "agents/join" => live::staffing::join,
        "agents/leave" => live::staffing::leave,
        "contacts/blocked" => acts::blocked,
        "contacts/unblock" => acts::unblock,
        "set-aside" => set_aside::list,
        "set-aside/count" => set_aside::count,
        "set-aside/open" => set_aside::open,
        "set-aside/release" => set_aside::release,
        "set-aside/delete" => set_aside::delete,
        "conversations/leave-flow" => flows::leave,
        "conversations/history" => conversations::history;
    Administrator:
        "contacts/erase" => personal_data::erase,
        "contacts/related" => personal_data::related,
        "audit" => audit::list,
        "failures" => failures::list,
        "failures/retry" => failures::retry,
        "failures/dismiss" => failures::dismiss,
        "first-steps" => people::first_steps,
        "people" => people::list,
        "people/names" => people::names,
        "people/get" => people::get,
        "people/save" => people::save,
        "people/delete" => people::delete,
        "people/join" => people_in_bulk::join,
        "people/leave" => people_in_bulk::leave,
        "people/set-role" => people_in_bulk::set_role,
        "people/disable" => people_in_bulk::disable,
        "people/enable" => people_in_bulk::enable,
        "people/invite" => passwords::invite,
        "people/reset" => passwords::reset,
        "queues/add" => people::add_queues,
        "users" => users::list,
        "users/save" => users::save,
        "users/sign-out" => users::sign_out,
        "templates/save" => admin::save_template,
        "templates/delete" => admin::delete_template,
        "bots" => bots::list,
        "bots/get" => bots::get,
        "bots/save" => bots::save,
        "bots/delete" => bots::delete,
        "bots/renew" => bots::renew_secret,
        "bots/import" => bots::import,
        "bots/ask" => bots::ask,
        "bots/unanswered" => bots::unanswered,
        "bots/settle" => bots::settle,
        "imports/preview" => imports::preview,
        "imports/apply" => imports::apply,
        "search/settings" => search::setting,
        "search/save" => search::save,
        "calls/test" => test_call::make,
        "connectors" => entrances::connectors,
        "entrances" => entrances::list,
        "entrances/save" => entrances::save,
        "entrances/renew" => entrances::renew_secrets,
        "entrances/health" => entrances::health,
        "entrances/log" => entrances::log,
        "entrances/test" => entrances::test,
        "entrances/diagnostics" => diagnostics::of_touchpoint,
        "entrances/settle" => entrances::settle,
        "entrances/profile" => profiles::get,
        "entrances/save-profile" => profiles::save,
        "rules" => rules::list,
        "rules/check" => rules::check,
        "rules/zendesk-names" => zendesk_names::list,
        "rules/save" => rules::save,
        "rules/enable" => rules::enable,
        "rules/delete" => rules::delete,
        "rules/move" => rules::reorder,
        "rules/recent" => rules::recent,
        "rules/try" => rules::try_out,
        "rules/log" => rules::log::list,
        "rules/firing" => rules::log::open,
        "rules/retry" => rules::log::retry,
        "flows" => flows::list,
        "flows/names" => flows::names,
        "flows/get" => flows::get,
        "flows/save" => flows::save,
        "flows/check" => flows::check,
        "flows/publish" => flows::publish,
        "flows/go-back" => flows::go_back,
        "flows/version" => flows::version,
        "flows/compare" => flows::compare,
        "flows/delete" => flows::delete,
        "flows/try" => rehearsals::try_case,
        "flows/replay" => rehearsals::replay,
        "connections" => connections::list,
        "connections/save" => connections::save,
        "connections/delete" => connections::delete,
        "connections/test" => connections::test,
        "connections/log" => connections::log,
        "connections/diagnostics" => diagnostics::of_connection,
        "connections/renew" => connections::renew,
        "connections/resume" => connections::resume,
        "round-trips/start" => round_trips::start,
        "round-trips/latest" => round_trips::latest,
        "daily-limits" => daily_limits::list,
        "daily-limits/save" => daily_limits::save,
        "report-keys" => report_keys::list,
        "report-keys/create" => report_keys::create,
        "report-keys/change" => report_keys::change,
        "report-keys/revoke" => report_keys::revoke,
        "settings/save" => admin::save_settings;
};
