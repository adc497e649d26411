//! The endpoints that bring a case to the agent's desk.

use super::changeable;
use super::lists::{CaseListRequest, visibility};
use crate::desk::outbound::started;
use channels::Channel;
use messages::accounts::cluster_config;
use messages::base::refusals;
use messages::cases::actions;
use messages::cases::lists::{self, CaseFilter, CaseRow};
use messages::cases::row::Case;
use messages::conversations::conversation::{Conversation, Stage};
use messages::organisation::area::Area;
use messages::reporting::live::current;
use messages::{CaseId, ConversationId, wording};
use serde_json::json;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::cluster::{Actor, directory};
use web_base::{Problem, Result};
use web_services::background::jobs::assignments::INBOX_SUPERVISOR;
use web_services::live::capacity::Rules;

/// The cluster's reasons for which another case of the list may still be free.
const PASSED_OVER: [&str; 6] =
    ["TAKEN", "NOT_OWNER", "WRONG_STATE", "NOT_ALLOWED", "UNKNOWN_CONVERSATION", "CONFLICT"];

requests! {
    pub(crate) struct TakeCase {
        id: CaseId,
        /// That of the desk's session.
        epoch: u64,
    }

    pub(crate) struct TakeNext {
        list: CaseListRequest,
        epoch: u64,
    }
}

answers! {
    #[derive(Default)]
    pub(crate) struct TakenCase {
        /// The conversation that the agent now owns. It is empty if there is none.
        id: ConversationId,
        /// The number of a case that was taken without a conversation, because its customer is to be called back.
        to_call_back: Option<i64>,
    }

    /// In capacity points.
    pub(crate) struct DeskLoad {
        load: u32,
        capacity: i64,
        /// Whether no further conversation can be offered.
        is_full: bool,
        /// The time since which the agent has had its status.
        status_since: Option<i64>,
    }
}

pub(crate) async fn take(caller: &Caller, TakeCase { id, epoch }: TakeCase) -> Result<TakenCase> {
    let case = changeable(caller, &id).await?;
    take_case(caller, &case, epoch).await
}

async fn take_case(caller: &Caller, case: &Case, epoch: u64) -> Result<TakenCase> {
    if !Channel::WITH_INBOX.contains(&case.channel) {
        let mut tx = caller.store().begin().await?;
        let is_taken =
            actions::take_to_call_back(&mut tx, &case.id, caller.require_agent()?, &caller.user.name).await?;
        tx.commit().await?;
        if is_taken {
            return Ok(TakenCase { to_call_back: Some(case.number), ..TakenCase::default() });
        }
    }
    Ok(TakenCase { id: take_conversation(caller, case, epoch).await?, to_call_back: None })
}

async fn take_conversation(caller: &Caller, case: &Case, epoch: u64) -> Result<ConversationId> {
    let agent = caller.require_agent()?;
    let mut tx = caller.store().begin().await?;
    let (conversation, is_new) = actions::take(&mut tx, &case.id, (agent.to_owned(), epoch)).await?;
    tx.commit().await?;
    if is_new {
        return started(caller.store(), conversation).await;
    }
    match conversation.stage {
        _ if caller.is(&conversation.owner) => return Ok(conversation.id),
        _ if !conversation.owner.is_empty() => {
            return Err(refusals::not_owner(
                cluster_config::name(caller.store(), &conversation.owner).await?,
            )
            .into());
        }
        Stage::Inbox => {}
        Stage::Queued if caller.is(&case.owner) && Channel::WITH_INBOX.contains(&conversation.channel) => {
            move_to_inbox(caller, &conversation).await?;
        }
        _ => {
            let message =
                wording!("case_is_offered", "this case is being routed: it rings at the next free agent");
            return Err(messages::Error::conflict(message).into());
        }
    }
    assign(caller, &conversation, epoch).await?;
    started(caller.store(), conversation).await
}

/// The cluster lets agents pull only from an inbox, so an owner's case that waits for an offer passes through there.
async fn move_to_inbox(caller: &Caller, conversation: &Conversation) -> Result {
    let queues = caller.queues().await?;
    let Some(queue) = conversation.queues.iter().find(|queue| queues.contains(queue)) else {
        return Err(Problem::forbidden(wording!("outside_queues", "this is outside your queues")));
    };
    let domain = Some(caller.domain.id.clone());
    let actor =
        Actor { role: access::token::Role::Supervisor, domain, ..Actor::service(&caller.user.account) };
    let request = json!({ "conversation": conversation.routing, "supervisor": INBOX_SUPERVISOR, "target": { "inbox": queue } });
    caller.tier.cluster.acting(actor).command(&caller.domain.id, "Supervisor/Transfer", request).await
}

async fn assign(caller: &Caller, conversation: &Conversation, epoch: u64) -> Result {
    let request = json!({ "agent": caller.agent(), "epoch": epoch, "conversation": conversation.routing });
    caller.agent_cluster()?.command(&caller.domain.id, "AgentDesk/Assign", request).await
}

/// Takes the first case of a list that is free, if there is one.
pub(crate) async fn take_next(caller: &Caller, TakeNext { list, epoch }: TakeNext) -> Result<TakenCase> {
    caller.require_agent()?;
    // A supervisor's lists have other queues too.
    let user = lists::Visibility { supervised: Area::default(), ..visibility(caller).await? };
    let filter = CaseFilter { is_waiting: true, ..list.filter };
    let is_free = |CaseRow { case, latest, .. }: &&CaseRow| match latest.conversation.stage {
        Stage::Inbox => true,
        Stage::Queued => caller.is(&case.owner),
        // Otherwise an agent whose customer does not answer would get the same voicemail again and again.
        Stage::Ended if latest.conversation.is_call => case.owner.is_empty(),
        Stage::Ended => latest.conversation.is_written() && (case.owner.is_empty() || caller.is(&case.owner)),
        _ => false,
    };
    for row in lists::page(caller.store(), &user, &filter, list.order, 0).await?.rows.iter().filter(is_free) {
        match take_case(caller, &row.case, epoch).await {
            Err(problem) if PASSED_OVER.contains(&problem.reason.as_str()) => {}
            outcome => return outcome,
        }
    }
    Ok(TakenCase::default())
}

/// The points that the agent's conversations hold, which only the cluster knows.
pub(crate) async fn load(caller: &Caller, _: web_base::api::Nothing) -> Result<DeskLoad> {
    let cluster = caller.tier.cluster.acting(Actor::service(&caller.user.account));
    let agent = directory::fetch_agent(&cluster, caller.require_agent()?)
        .await?
        .ok_or_else(|| Problem::unknown("agent"))?;
    let is_full = Rules::fetch(&cluster, &caller.domain.id).await?.load(&agent).is_full();
    let status_since = current::presence_since(caller.store(), &agent.id).await?;
    let (load, capacity) = (agent.load, directory::agent(agent).capacity.unwrap_or_default());
    Ok(DeskLoad { load, capacity, is_full, status_since })
}
