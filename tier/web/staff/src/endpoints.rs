//! The table of the staff's endpoints.

use super::auth::{passwords, second_factor};
use super::contacts::{companies, personal_data};
use super::desk::{
    conversation_actions, conversations, dialling, mentions, outbound, provider_templates,
    sender_verification, session,
};
use super::flows::{bots, editor, test_runs};
use super::history::set_aside;
use super::organisation::{api_keys, provisioning, roles, sign_in_rule, statuses, teams};
use super::people::{bulk, bulk_desks, bulk_queues, imports, person, queue_targets, users};
use super::reports::report_keys;
use super::rules::zendesk_names;
use super::settings::{audit, daily_limits, desk_settings, failures, search};
use super::touchpoints::{diagnostics, profiles, settings, test_call, test_messages};
use super::{cases, connections, contacts, live, pictures, quality, reports, rules};
use axum::response::Response;
use futures::future::BoxFuture;
use messages::organisation::rights::Right::{self, *};
use web_base::Caller;
use web_base::Result;
#[cfg(debug_assertions)]
use web_base::api::typescript::Types;
use web_base::http::Input;

pub(super) struct Endpoint {
    pub(super) name: &'static str,
    /// With none, being signed in is enough.
    pub(super) rights: &'static [Right],
    pub(super) run: for<'a> fn(&'a Caller, Input) -> BoxFuture<'a, Result<Response>>,
    #[cfg(debug_assertions)]
    pub(super) declare: fn(&mut Types),
}

/// A handler's signature gives the types of its endpoint.
#[cfg(debug_assertions)]
pub(super) fn declare<Request: ts_rs::TS + 'static, Answer: ts_rs::TS + 'static>(
    types: &mut Types,
    name: &str,
    _: impl AsyncFn(&Caller, Request) -> Result<Answer>,
) {
    types.endpoint::<Request, Answer>("Calls", name);
}

macro_rules! endpoints {
    ($($rights:tt: $($name:literal => $handler:path),+;)+) => {
        &[$($($crate::endpoints::Endpoint {
            name: $name,
            rights: &$rights,
            run: |caller, input| {
                Box::pin(async move { Ok(web_base::http::reply(&$handler(caller, input.read()?).await?)) })
            },
            #[cfg(debug_assertions)]
            declare: |types| $crate::endpoints::declare(types, $name, $handler),
        }),+),+]
    };
}
pub(super) use endpoints;

/// The endpoints at `POST /api/NAME`, under the rights of which a caller needs one. A handler then keeps the caller
/// within that right's queues and teams. [`super::cluster_proxy`] has the cluster's methods.
pub(super) const ENDPOINTS: &[Endpoint] = endpoints! {
    []:
        "agents" => live::agents,
        "templates" => desk_settings::templates,
        "phones/save" => dialling::save_phone,
        "me/password" => users::change_password,
        "me/signature" => users::save_signature,
        "me/picture" => pictures::set_own,
        "me/sessions" => users::sessions,
        "me/end-session" => users::end_session,
        "me/second-factor" => second_factor::get,
        "me/second-factor/start" => second_factor::start,
        "me/second-factor/confirm" => second_factor::confirm,
        "me/second-factor/renew-codes" => second_factor::renew_recovery_codes,
        "me/second-factor/remove" => second_factor::remove;
    [UseDesk]:
        "templates/approved" => provider_templates::list,
        "conversations/inbox" => conversations::inbox,
        "conversations/start" => outbound::start,
        "conversations/own-history" => conversations::own_history,
        "cases/take" => cases::take::take,
        "cases/take-next" => cases::take::take_next,
        "calls/start" => dialling::start,
        "calls/hold" => dialling::hold,
        "quality/reviews/acknowledge" => quality::steps::acknowledge,
        "quality/reviews/appeal" => quality::steps::appeal,
        "me/load" => cases::take::load,
        "me/hand-back" => session::hand_back;
    [UseDesk, ViewConversations]:
        "conversations/claim" => sender_verification::get,
        "conversations/run" => editor::run,
        "conversations/records" => connections::record,
        "conversations/total" => conversations::total,
        "conversations/automations" => rules::desk::automations,
        "cases" => cases::lists::list,
        "cases/count" => cases::lists::count,
        "cases/views" => cases::lists::views,
        "cases/save-view" => cases::lists::save_view,
        "cases/delete-view" => cases::lists::delete_view,
        "cases/get" => cases::detail::get,
        "cases/messages" => cases::detail::messages,
        "calls/get" => dialling::get,
        "mentions" => mentions::list,
        "mentions/see" => mentions::see;
    [UseDesk, ManageConversations]:
        "agents/load" => live::staffing::available,
        "colleagues" => mentions::colleagues,
        "conversations/send" => conversations::send,
        "conversations/tag" => conversation_actions::tag,
        "conversations/snooze" => conversation_actions::snooze,
        "conversations/dispose" => conversation_actions::dispose,
        "conversations/redact" => conversation_actions::redact,
        "conversations/block" => conversation_actions::block,
        "conversations/run-rule" => rules::desk::run_rule,
        "cases/update" => cases::changes::update,
        "cases/merge" => cases::changes::merge,
        "cases/split" => cases::changes::split,
        "cases/link" => cases::changes::link,
        "cases/ask" => cases::changes::ask;
    [SearchContacts, ViewContacts]:
        "contacts/search" => contacts::search,
        "contacts/get" => contacts::get,
        "companies" => companies::list,
        "companies/get" => companies::get;
    [EditContacts, ManageContacts]:
        "conversations/confirm" => sender_verification::confirm,
        "conversations/change-customer" => sender_verification::change_customer,
        "contacts/create" => contacts::create,
        "contacts/update" => contacts::update,
        "contacts/attach" => contacts::attach,
        "contacts/detach" => contacts::detach,
        "contacts/merge" => contacts::merge,
        "contacts/split" => contacts::split,
        "contacts/set-company" => companies::set_for_contact;
    [ViewContacts]:
        "contacts/list" => companies::browse;
    [ManageContacts]:
        "companies/save" => companies::save,
        "contacts/blocked" => conversation_actions::blocked,
        "contacts/unblock" => conversation_actions::unblock;
    [ViewOwnReports, ViewReports]:
        "reports/library" => reports::library,
        "reports/choices" => reports::choices,
        "reports/ask" => reports::ask,
        "reports/rows" => reports::list_rows,
        "reports/save" => reports::save,
        "reports/delete" => reports::delete,
        "reports/schedules" => reports::schedules::list,
        "reports/schedule" => reports::schedules::save,
        "reports/unschedule" => reports::schedules::delete,
        "reports/send-now" => reports::schedules::send_now;
    [ViewLive]:
        "live" => live::overview,
        "live/figures" => live::figures,
        "live/layout" => live::layout,
        "live/save-layout" => live::save_layout,
        "cases/backlog" => cases::lists::backlog;
    [Share]:
        "wallboard-links/create" => live::wallboard_links::create;
    [Share, ManageKeys]:
        "wallboard-links" => live::wallboard_links::list,
        "wallboard-links/revoke" => live::wallboard_links::revoke;
    [ViewConversations]:
        "conversations/history" => conversations::history;
    [ManageConversations]:
        "conversations/leave-flow" => editor::leave;
    [ManageAgents]:
        "agents/join" => live::staffing::join,
        "agents/leave" => live::staffing::leave;
    [UseDesk, ReviewQuality, DecideAppeals, ManageQuality]:
        "quality/counts" => quality::reviews::counts,
        "quality/reviews" => quality::reviews::list,
        "quality/reviews/get" => quality::reviews::get,
        "quality/reviews/messages" => quality::reviews::messages;
    [ReviewQuality, DecideAppeals, ManageQuality]:
        "quality/scorecards" => quality::scorecards::list,
        "quality/teams" => quality::assignments::teams;
    [ReviewQuality, ManageQuality]:
        "quality/reviewers" => quality::assignments::reviewers,
        "quality/agents" => quality::assignments::agents,
        "quality/reviews/delete" => quality::reviews::delete,
        "quality/reviews/delete-unfinished" => quality::reviews::delete_unfinished,
        "quality/calibrations" => quality::calibrations::list,
        "quality/calibrations/get" => quality::calibrations::get;
    [ReviewQuality]:
        "quality/samples/preview" => quality::assignments::preview,
        "quality/samples/draw" => quality::assignments::draw,
        "quality/reviews/add" => quality::assignments::add,
        "quality/reviews/save" => quality::steps::save,
        "quality/reviews/submit" => quality::steps::submit;
    [DecideAppeals]:
        "quality/reviews/decide" => quality::steps::decide;
    [ManageQuality]:
        "quality/scorecards/save" => quality::scorecards::save,
        "quality/scorecards/delete" => quality::scorecards::delete,
        "quality/calibrations/create" => quality::calibrations::create,
        "quality/calibrations/close" => quality::calibrations::close,
        "quality/calibrations/delete" => quality::calibrations::delete;
    [ManageSetAside]:
        "set-aside" => set_aside::list,
        "set-aside/count" => set_aside::count,
        "set-aside/open" => set_aside::open,
        "set-aside/release" => set_aside::release,
        "set-aside/delete" => set_aside::delete;
    [ViewPeople, ManagePeople, ManageTeams]:
        "people" => person::list,
        "people/names" => person::names,
        "people/get" => person::get,
        "teams" => teams::list;
    [ViewPeople, ManagePeople, ManageTeams, ManageRoles, ManageKeys, ManageSignIn]:
        "roles" => roles::list;
    [ManagePeople, ViewAuditLog]:
        "users" => users::list;
    [ManagePeople]:
        "people/save" => person::save,
        "people/picture" => pictures::set_for_person,
        "people/delete" => person::delete,
        "people/join" => bulk_desks::join,
        "people/leave" => bulk_desks::leave,
        "people/set-skills" => bulk_desks::set_skills,
        "people/set-capacity" => bulk_desks::set_capacity,
        "people/set-role" => bulk::set_role,
        "people/add-role" => bulk::add_role,
        "people/remove-role" => bulk::remove_role,
        "people/disable" => bulk::disable,
        "people/enable" => bulk::enable,
        "people/invite" => passwords::invite,
        "people/reset" => passwords::reset,
        "people/reset-second-factor" => users::reset_second_factor,
        "users/save" => users::save,
        "users/sign-out" => users::sign_out;
    [ManagePeople, ManageTeams]:
        "people/set-team" => bulk::set_team;
    [ManageTeams]:
        "teams/save" => teams::save,
        "teams/delete" => teams::delete;
    [ManageRouting]:
        "first-steps" => person::first_steps,
        "queues/add" => person::add_queues,
        "queues/change" => bulk_queues::change,
        "queues/channel-targets" => queue_targets::list,
        "queues/save-channel-targets" => queue_targets::save,
        "sla-policies" => cases::settings::policies,
        "sla-policies/save" => cases::settings::save_policy,
        "sla-policies/move" => cases::settings::move_policy,
        "sla-policies/delete" => cases::settings::delete_policy;
    [ManageTouchpoints, ManageRouting, ManageFlows, ManageAutomations, ManageSettings, ManageTemplates, ImportCases]:
        "connectors" => settings::connectors,
        "entrances" => settings::list;
    [ManageTouchpoints]:
        "entrances/save" => settings::save,
        "entrances/renew" => settings::renew_secrets,
        "entrances/health" => settings::health,
        "entrances/log" => settings::log,
        "entrances/test" => settings::test,
        "entrances/diagnostics" => diagnostics::of_touchpoint,
        "entrances/settle" => settings::settle,
        "entrances/profile" => profiles::get,
        "entrances/save-profile" => profiles::save,
        "calls/test" => test_call::make,
        "round-trips/start" => test_messages::start,
        "round-trips/latest" => test_messages::latest;
    [ManageFlows, ManageTouchpoints]:
        "pictures/upload" => pictures::upload,
        "flows" => editor::list,
        "bots" => bots::list;
    [ManageFlows]:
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
        "bots/get" => bots::get,
        "bots/save" => bots::save,
        "bots/delete" => bots::delete,
        "bots/renew" => bots::renew_secret,
        "bots/import" => bots::import,
        "bots/ask" => bots::ask,
        "bots/unanswered" => bots::unanswered,
        "bots/settle" => bots::settle;
    [ManageTemplates]:
        "templates/save" => desk_settings::save_template,
        "templates/delete" => desk_settings::delete_template;
    [ManageAutomations, ManageFlows, ManageTouchpoints, ManageSettings]:
        "connections" => connections::list;
    [ManageAutomations]:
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
        "connections/save" => connections::save,
        "connections/delete" => connections::delete,
        "connections/test" => connections::test,
        "connections/log" => connections::log,
        "connections/diagnostics" => diagnostics::of_connection,
        "connections/renew" => connections::renew,
        "connections/resume" => connections::resume;
    [ManageSettings]:
        "settings/save" => desk_settings::save_settings,
        "statuses/save" => statuses::save,
        "daily-limits" => daily_limits::list,
        "daily-limits/save" => daily_limits::save,
        "failures" => failures::list,
        "failures/retry" => failures::retry,
        "failures/dismiss-restore" => failures::dismiss_restore,
        "failures/dismiss" => failures::dismiss;
    [ManagePeople, ManageRouting, ManageTemplates, ImportCases, ManageCustomerData]:
        "imports/preview" => imports::preview,
        "imports/apply" => imports::apply;
    [ImportCases]:
        "cases/import" => cases::changes::import;
    [ManageKeys]:
        "api-keys" => api_keys::list,
        "api-keys/create" => api_keys::create,
        "api-keys/revoke" => api_keys::revoke,
        "report-keys" => report_keys::list,
        "report-keys/create" => report_keys::create,
        "report-keys/change" => report_keys::change,
        "report-keys/revoke" => report_keys::revoke;
    [ManageCustomerData]:
        "contacts/erase" => personal_data::erase,
        "contacts/related" => personal_data::related,
        "companies/delete" => companies::delete;
    [ManageRoles]:
        "roles/save" => roles::save,
        "roles/delete" => roles::delete;
    [ManageSignIn]:
        "provisioning" => provisioning::settings,
        "provisioning/status" => provisioning::status,
        "provisioning/groups" => provisioning::find_groups,
        "provisioning/save-mapping" => provisioning::save_mapping,
        "provisioning/delete-mapping" => provisioning::delete_mapping,
        "provisioning/save-claim" => provisioning::save_claim,
        "provisioning/retry" => provisioning::retry,
        "sign-in-rule" => sign_in_rule::get,
        "sign-in-rule/save" => sign_in_rule::save;
    [ViewAuditLog]:
        "audit" => audit::list;
    [ManageAccount]:
        "fields/save" => cases::settings::save_field,
        "fields/delete" => cases::settings::delete_field,
        "search/settings" => search::setting,
        "search/save" => search::save;
};
