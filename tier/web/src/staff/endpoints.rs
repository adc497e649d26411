//! The table of the staff's endpoints.

use super::auth::passwords;
use super::contacts::{companies, personal_data};
use super::desk::{
    conversation_actions, conversations, dialling, mentions, outbound, provider_templates,
    sender_verification, session,
};
use super::flows::{bots, editor, test_runs};
use super::history::set_aside;
use super::people::{bulk, imports, person, users};
use super::reports::report_keys;
use super::rules::zendesk_names;
use super::settings::{audit, daily_limits, desk_settings, failures, search};
use super::touchpoints::{diagnostics, profiles, settings, test_call, test_messages};
use super::{Caller, cases, connections, contacts, live, reports, rules};
use crate::Result;
#[cfg(test)]
use crate::api::typescript::Types;
use crate::http::{self, Input};
use axum::response::Response;
use futures::future::BoxFuture;
use messages::staff::users::Role;

pub(super) struct Endpoint {
    pub(super) name: &'static str,
    pub(super) role: Role,
    pub(super) run: for<'a> fn(&'a Caller, Input) -> BoxFuture<'a, Result<Response>>,
    #[cfg(test)]
    pub(super) declare: fn(&mut Types),
}

/// A handler's signature gives the types of its endpoint.
#[cfg(test)]
fn declare<Request: ts_rs::TS + 'static, Answer: ts_rs::TS + 'static>(
    types: &mut Types,
    name: &str,
    _: impl AsyncFn(&Caller, Request) -> Result<Answer>,
) {
    types.endpoint::<Request, Answer>("Calls", name);
}

macro_rules! endpoints {
    ($($role:ident: $($name:literal => $handler:path),+;)+) => {
        &[$($(Endpoint {
            name: $name,
            role: Role::$role,
            run: |caller, input| Box::pin(async move { Ok(http::reply(&$handler(caller, input.read()?).await?)) }),
            #[cfg(test)]
            declare: |types| declare(types, $name, $handler),
        }),+),+]
    };
}

/// Every endpoint at `POST /api/NAME`, by the lowest role that may use it. [`super::cluster_proxy`] has the cluster's.
pub(super) const ENDPOINTS: &[Endpoint] = endpoints! {
    Agent:
        "agents" => live::agents,
        "agents/load" => live::staffing::available,
        "templates" => desk_settings::templates,
        "templates/approved" => provider_templates::list,
        "conversations/inbox" => conversations::inbox,
        "conversations/send" => conversations::send,
        "conversations/start" => outbound::start,
        "conversations/claim" => sender_verification::get,
        "conversations/confirm" => sender_verification::confirm,
        "conversations/change-customer" => sender_verification::change_customer,
        "conversations/run" => editor::run,
        "conversations/records" => connections::record,
        "conversations/own-history" => conversations::own_history,
        "conversations/total" => conversations::total,
        "conversations/tag" => conversation_actions::tag,
        "conversations/snooze" => conversation_actions::snooze,
        "conversations/dispose" => conversation_actions::dispose,
        "conversations/redact" => conversation_actions::redact,
        "conversations/block" => conversation_actions::block,
        "conversations/automations" => rules::desk::automations,
        "conversations/run-rule" => rules::desk::run_rule,
        "cases" => cases::lists::list,
        "cases/count" => cases::lists::count,
        "cases/views" => cases::lists::views,
        "cases/save-view" => cases::lists::save_view,
        "cases/delete-view" => cases::lists::delete_view,
        "cases/get" => cases::detail::get,
        "cases/messages" => cases::detail::messages,
        "cases/update" => cases::changes::update,
        "cases/merge" => cases::changes::merge,
        "cases/split" => cases::changes::split,
        "cases/link" => cases::changes::link,
        "cases/ask" => cases::changes::ask,
        "cases/take" => cases::take::take,
        "cases/take-next" => cases::take::take_next,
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
        "contacts/set-company" => companies::set_for_contact,
        "companies" => companies::list,
        "companies/get" => companies::get,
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
        "me/load" => cases::take::load,
        "me/hand-back" => session::hand_back,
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
        "cases/backlog" => cases::lists::backlog,
        "companies/save" => companies::save,
        "contacts/list" => companies::browse,
        "contacts/blocked" => conversation_actions::blocked,
        "contacts/unblock" => conversation_actions::unblock,
        "set-aside" => set_aside::list,
        "set-aside/count" => set_aside::count,
        "set-aside/open" => set_aside::open,
        "set-aside/release" => set_aside::release,
        "set-aside/delete" => set_aside::delete,
        "conversations/leave-flow" => editor::leave,
        "conversations/history" => conversations::history;
    Administrator:
        "contacts/erase" => personal_data::erase,
        "contacts/related" => personal_data::related,
        "companies/delete" => companies::delete,
        "cases/import" => cases::changes::import,
        "sla-policies" => cases::settings::policies,
        "sla-policies/save" => cases::settings::save_policy,
        "sla-policies/move" => cases::settings::move_policy,
        "sla-policies/delete" => cases::settings::delete_policy,
        "fields/save" => cases::settings::save_field,
        "fields/delete" => cases::settings::delete_field,
        "audit" => audit::list,
        "failures" => failures::list,
        "failures/retry" => failures::retry,
        "failures/dismiss" => failures::dismiss,
        "first-steps" => person::first_steps,
        "people" => person::list,
        "people/names" => person::names,
        "people/get" => person::get,
        "people/save" => person::save,
        "people/delete" => person::delete,
        "people/join" => bulk::join,
        "people/leave" => bulk::leave,
        "people/set-role" => bulk::set_role,
        "people/disable" => bulk::disable,
        "people/enable" => bulk::enable,
        "people/invite" => passwords::invite,
        "people/reset" => passwords::reset,
        "queues/add" => person::add_queues,
        "users" => users::list,
        "users/save" => users::save,
        "users/sign-out" => users::sign_out,
        "templates/save" => desk_settings::save_template,
        "templates/delete" => desk_settings::delete_template,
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
        "connectors" => settings::connectors,
        "entrances" => settings::list,
        "entrances/save" => settings::save,
        "entrances/renew" => settings::renew_secrets,
        "entrances/health" => settings::health,
        "entrances/log" => settings::log,
        "entrances/test" => settings::test,
        "entrances/diagnostics" => diagnostics::of_touchpoint,
        "entrances/settle" => settings::settle,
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
        "flows" => editor::list,
        "flows/names" => editor::names,
        "flows/get" => editor::get,
        "flows/save" => editor::save,
        "flows/check" => editor::check,
        "flows/publish" => editor::publish,
        "flows/go-back" => editor::go_back,
        "flows/version" => editor::version,
        "flows/compare" => editor::compare,
        "flows/delete" => editor::delete,
        "flows/try" => test_runs::try_case,
        "flows/replay" => test_runs::replay,
        "connections" => connections::list,
        "connections/save" => connections::save,
        "connections/delete" => connections::delete,
        "connections/test" => connections::test,
        "connections/log" => connections::log,
        "connections/diagnostics" => diagnostics::of_connection,
        "connections/renew" => connections::renew,
        "connections/resume" => connections::resume,
        "round-trips/start" => test_messages::start,
        "round-trips/latest" => test_messages::latest,
        "daily-limits" => daily_limits::list,
        "daily-limits/save" => daily_limits::save,
        "report-keys" => report_keys::list,
        "report-keys/create" => report_keys::create,
        "report-keys/change" => report_keys::change,
        "report-keys/revoke" => report_keys::revoke,
        "settings/save" => desk_settings::save_settings;
};
