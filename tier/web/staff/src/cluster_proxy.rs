//! The cluster's methods as JSON, at `POST /api/SERVICE/METHOD`. A method that is not listed is refused.

use crate::feature::Feature;
use axum::response::Response;
use messages::accounts::audit::changes::Target;
use messages::lists::conversation_lists;
use messages::organisation::rights::Right::{self, *};
use messages::wording;
use serde_json::{Value, json};
use web_base::Caller;
use web_base::cluster::{self, Cluster, schedules};
use web_base::cluster::{Rpc, changes, directory};
use web_base::http::{Input, no_such_endpoint};
use web_base::{Problem, Result};
use web_services::live::Publishers;

/// It has no endpoints of its own: requests are passed on to the cluster's [`METHODS`].
pub(crate) const FEATURE: Feature = Feature {
    endpoints: &[],
    not_audited: &["Supervisor/ExplainWait"],
    audit_subjects: &[("Admin/SetSchedule", "/name")],
    with_large_body: &[],
};

/// Services and their methods, under the rights of which a caller needs one.
pub const METHODS: &[(&[Right], &str, &str)] = &[
    (
        &[UseDesk],
        "AgentDesk",
        "Accept Connected Reject Assign EndContact Complete ExtendWrapUp Transfer Close SetPresence",
    ),
    (&[ViewLive], "Supervisor", "ExplainWait"),
    (&[ManageConversations], "Supervisor", "Transfer ForceClose Reprioritise"),
    (&[ManageAgents], "Supervisor", "SetPresence LogOut PauseQueue"),
    (&[ManagePeople], "Supervisor", "SetSkills"),
    (&[ManagePeople], "Admin", "CreateAgent UpdateAgent DeleteAgent"),
    (
        &[ManageRouting, ManagePeople, ManageTouchpoints, ManageFlows, ManageAutomations, ManageSettings],
        "Admin",
        "GetDomain ListSchedules ListQueues ListAgents ListTouchpoints",
    ),
    (&[ManageRouting], "Admin", "SetSchedule CreateQueue ChangeQueue DeleteQueue"),
    (&[ManageRouting, ManageSettings], "Admin", "ChangeDomain"),
    (&[ManageTouchpoints], "Admin", "CreateTouchpoint UpdateTouchpoint DeleteTouchpoint"),
    (&[ManageAccount], "Admin", "CreateDomain"),
];

/// The fields by which the cluster finds a request's domain. It refuses ids of other domains deeper in a request.
const SUBJECTS: [&str; 6] = ["id", "queue", "agent", "touchpoint", "conversation", "offer"];

/// The rights of which a method's caller needs one.
pub(super) fn rights(name: &str) -> Result<&'static [Right]> {
    let (service, method) = name.split_once('/').unwrap_or_default();
    let listed = METHODS
        .iter()
        .find(|(_, of, methods)| *of == service && methods.split(' ').any(|listed| listed == method));
    Ok(listed.ok_or_else(no_such_endpoint)?.0)
}

pub(super) async fn forward(caller: &Caller, name: &str, mut input: Input) -> Result<Response> {
    input.0.as_object_mut().map(|fields| fields.remove("original"));
    let (service, method) = name.split_once('/').unwrap_or_default();
    let right = rights(name)?[0];
    let cluster = match right {
        UseDesk => caller.agent_cluster()?,
        ViewLive | ManageConversations | ManageAgents => caller.supervisor_cluster(&caller.area(right)),
        _ => caller.admin_cluster(),
    };
    let mut call = Rpc::new(name, &input.0)?;
    call.set("account", &caller.user.account);
    call.set("domain", &caller.domain.id);
    call.set("supervisor", &caller.user.email);
    // Notes belong in the store, where they can be erased.
    call.set("notes", "");
    if service == "AgentDesk" {
        call.set("agent", caller.require_agent()?);
    }
    for id in SUBJECTS.iter().filter_map(|field| call.request.get_field_by_name(field)) {
        let id = id.as_str().unwrap_or_default();
        caller.check_id(id)?;
        if service == "Supervisor" {
            caller.check_within(right, id).await?;
        }
    }
    let mut former = Value::Null;
    if !caller.original.is_empty() || method == "ChangeDomain" {
        former = stored_settings(caller, &cluster, method, &input).await?;
        caller.require_original(&former)?;
    }
    if method == "DeleteTouchpoint" {
        check_unused(caller, input.0["id"].as_str().unwrap_or_default()).await?;
    }
    if method == "Transfer" && input.0["target"]["inbox"].is_string() {
        check_no_call(caller, input.0["conversation"].as_str().unwrap_or_default()).await?;
    }
    let answer = cluster.send(&caller.domain.id, &call).await.map_err(|problem| {
        // The cluster's refusal names the agent who has the conversation.
        let is_withheld = method == "Assign" && !problem.is_transient() && !caller.work_area().is_whole;
        if is_withheld {
            Problem::new(problem.code, &problem.reason, "this conversation cannot be taken")
        } else {
            problem
        }
    })?;
    if service == "Supervisor" {
        changes::wait_until_visible(caller.store()).await;
        caller.tier.state::<Publishers>().nudge(&caller.domain.id);
    }
    if method == "CreateDomain" {
        let text = |pointer| answer.pointer(pointer).and_then(serde_json::Value::as_str).unwrap_or_default();
        directory::save_domain(&caller.tier, &caller.user.account, text("/id"), text("/settings/name"))
            .await?;
    }
    if method == "ChangeDomain" {
        directory::sync_domains(&caller.tier, &caller.user.account).await?;
        let stored = stored_settings(caller, &cluster, method, &input).await?;
        caller.note_change(Target::settings("routing"), &former, &stored);
    }
    Ok(web_base::http::reply(&answer))
}

/// What a method would replace, for those whose requests cannot bring the version that they expect.
async fn stored_settings(caller: &Caller, cluster: &Cluster, method: &str, input: &Input) -> Result<Value> {
    let read = async |name: &str, request: Value| cluster.call(&caller.domain.id, name, request).await;
    let domain = &caller.domain.id;
    Ok(match method {
        "ChangeDomain" => read("Admin/GetDomain", json!({ "domain": domain })).await?["settings"].take(),
        "SetSchedule" => {
            let known = schedules::known(cluster, domain).await?;
            let stored = known.into_iter().find(|known| input.0["name"] == known.name.as_str());
            let schedule = stored.and_then(|stored| stored.schedule);
            schedule.map_or(
                Value::Null,
                |schedule| json!({ "schedule": cluster::json::of("Schedule", &schedule) }),
            )
        }
        _ => json!({}),
    })
}

/// The cluster would leave a caller on the line in an inbox, where no phone rings.
async fn check_no_call(caller: &Caller, routing: &str) -> Result {
    if conversation_lists::routed(caller.store(), routing).await?.is_some_and(|row| row.conversation.is_call)
    {
        return Err(Problem::wrong(wording!(
            "call_to_inbox",
            "a call cannot wait in an inbox: choose a queue or an agent"
        )));
    }
    Ok(())
}

/// The cluster can continue with the conversations of a deleted touchpoint, but their messages cannot.
pub async fn check_unused(caller: &Caller, touchpoint: &str) -> Result {
    match messages::conversations::routing_events::carried_at(caller.store(), &caller.domain.id, touchpoint)
        .await?
        .len()
    {
        0 => Ok(()),
        count => {
            let message = format!("this touchpoint has live conversations ({count}): end them first");
            Err(Problem::new(tonic::Code::FailedPrecondition, "TOUCHPOINT_IN_USE", message).about(count))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_listed_method_has_a_field_that_confines_it() {
        for (_, service, methods) in METHODS {
            for method in methods.split(' ') {
                let call = Rpc::new(&format!("{service}/{method}"), &serde_json::json!({})).expect(method);
                let has = |field: &&str| call.request.get_field_by_name(field).is_some();
                assert!(SUBJECTS.iter().chain(&["account", "domain"]).any(has), "{method}");
            }
        }
    }
}
