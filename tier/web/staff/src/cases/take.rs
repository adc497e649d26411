//! The endpoints that bring a case to the agent's desk.

use super::changeable;
use super::lists::{CaseListRequest, visibility};
use crate::desk::outbound::started;
use messages::base::signals::Topic;
use messages::cases::row::Case;
use messages::cases::taking::{self, Step, Taker};
use messages::cases::{lists, locking};
use messages::conversations::conversation::{self, Conversation, Stage};
use messages::organisation::area::Area;
use messages::reporting::live::current;
use messages::{CaseId, ConversationId, transact};
use serde_json::json;
use tokio::time::{Instant, timeout_at};
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::cluster::{self, Actor, directory};
use web_base::{Problem, Result};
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
    let queues = caller.queues().await?;
    let taker = Taker { agent: caller.require_agent()?, epoch, queues: &queues, actor: caller.case_actor() };
    let begin = || transact!(caller.store(), |tx| taking::begin(tx, &case.id, taker).await);
    let mut step = begin().await?;
    let mut former_owner = None;
    if let Step::PullSoon(moving, owner) = step {
        former_owner = Some(owner);
        let moved = reach_inbox(caller, moving).await?;
        // If the cluster has refused the move, the conversation has ended, and the agent starts another.
        step = if moved.stage == Stage::Ended { begin().await? } else { Step::Pull(moved) };
    }
    let taken = match step {
        Step::CallBack => return Ok(TakenCase { to_call_back: Some(case.number), ..TakenCase::default() }),
        Step::Wait(conversation) => started(caller.store(), conversation).await,
        Step::Pull(conversation) | Step::PullSoon(conversation, _) => pull(caller, conversation, epoch).await,
    };
    if let Some(owner) = former_owner.filter(|_| taken.is_err()) {
        transact!(caller.store(), |tx| taking::give_back(tx, &case.id, taker.agent, &owner).await).await?;
    }
    Ok(TakenCase { id: taken?, to_call_back: None })
}

/// Waits a little until a conversation is in the cluster's inbox, from which alone an agent can pull it.
async fn reach_inbox(caller: &Caller, moving: Conversation) -> Result<Conversation> {
    let mut changes = caller.store().subscribe(Topic::Thread(&moving.thread));
    let deadline = Instant::now() + cluster::CALL_MAX;
    loop {
        let present = conversation::get(caller.store(), &moving.id).await?;
        if matches!(present.stage, Stage::Inbox | Stage::Ended)
            || timeout_at(deadline, changes.changed()).await.is_err()
        {
            return Ok(present);
        }
    }
}

async fn pull(caller: &Caller, conversation: Conversation, epoch: u64) -> Result<ConversationId> {
    let request = json!({ "agent": caller.agent(), "epoch": epoch, "conversation": conversation.routing });
    caller.agent_cluster()?.command(&caller.domain.id, "AgentDesk/Assign", request).await?;
    started(caller.store(), conversation).await
}

/// Takes the first case of a list that is free, if there is one. The agent's own come first.
pub(crate) async fn take_next(caller: &Caller, TakeNext { list, epoch }: TakeNext) -> Result<TakenCase> {
    caller.require_agent()?;
    // A supervisor's lists have other queues too.
    let user = lists::Visibility { supervised: Area::default(), ..visibility(caller).await? };
    for id in lists::next_to_take(caller.store(), &user, &list.filter, list.order).await? {
        let Some(case) = locking::find(caller.store(), &id).await?.filter(|case| case.is_waiting) else {
            continue;
        };
        let latest = conversation::get(caller.store(), &case.conversation).await?;
        // Otherwise an agent whose customer does not answer would get the same voicemail again and again.
        let is_being_called = latest.is_call && case.is_reserved();
        let rings_elsewhere = latest.stage == Stage::Offered && !caller.is(&case.owner);
        if is_being_called || rings_elsewhere {
            continue;
        }
        match take_case(caller, &case, epoch).await {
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
