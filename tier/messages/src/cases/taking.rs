//! How an agent takes a case to the desk. Callers have checked the agent's rights.

use crate::accounts::agent_statuses;
use crate::accounts::cluster_config;
use crate::base::ids::CaseId;
use crate::base::refusals;
use crate::cases::actions::{self, Actor, Update};
use crate::cases::row::Case;
use crate::cases::{changes, detaching, history, locking, ownership, shared_threads};
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::conversations::lifecycle;
use crate::{Error, Result, Tx};

/// The agent who takes a case.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)]
pub struct Taker<'a> {
    pub agent: &'a str,
    /// That of the desk's session.
    pub epoch: u64,
    pub queues: &'a [String],
    pub actor: Actor<'a>,
}

/// What is left to do before the agent has the case.
#[derive(Debug, Clone)]
pub enum Step {
    /// The agent has this conversation, or will once the cluster has started it.
    Wait(Conversation),
    /// The agent asks the cluster for this conversation, which is in an inbox.
    Pull(Conversation),
    /// The same, once it has reached the inbox. The case has been reserved, and had this owner before.
    PullSoon(Conversation, String),
    /// The agent owns the case, and calls its customer back.
    CallBack,
}

/// Starts to take a case.
pub async fn begin(tx: &mut Tx, id: &CaseId, taker: Taker<'_>) -> Result<Step> {
    let mut case = locking::lock(tx, id).await?;
    actions::check_not_closed(tx, &case)?;
    let mut open = locking::open_conversations(tx, &case).await?;
    let is_of_colleague = |live: &Conversation| !live.owner.is_empty() && live.owner != taker.agent;
    for held in open.iter().filter(|live| is_of_colleague(live)) {
        // A merged case can wait with one conversation while another lies at the desk of a colleague who has signed out.
        let has_other_work = case.is_waiting && held.id != case.conversation;
        if !has_other_work || agent_statuses::is_online(tx, &held.owner).await? {
            return Err(refusals::not_owner(cluster_config::name(tx, &held.owner).await?));
        }
    }
    open.retain(|live| !is_of_colleague(live));
    if case.is_reserved() && case.owner != taker.agent {
        let name = cluster_config::name(tx, &case.owner).await?;
        let message = wording!(
            "case_is_reserved",
            "this case waits for {name}: make yourself its owner to take it",
            name
        );
        return Err(Error::conflict(message));
    }
    // A merged case may have a conversation with each of two customers. The agent takes one after the other.
    open.sort_by_key(|live| (live.owner.is_empty(), live.id == case.conversation));
    let Some(live) = open.pop() else { return start_conversation(tx, case, taker).await };
    let is_in_own_queue = |queue: &String| taker.queues.contains(queue);
    match live.stage {
        _ if live.owner == taker.agent => Ok(Step::Wait(live)),
        Stage::Inbox if live.queues.iter().any(is_in_own_queue) => Ok(Step::Pull(live)),
        Stage::Starting | Stage::Queued | Stage::Offered
            if live.can_wait() && is_in_own_queue(&case.queue) =>
        {
            let former = case.owner.clone();
            if case.conversation_count > 1 && former != taker.agent {
                history::add(
                    tx,
                    &case,
                    "case_owner",
                    taker.actor.name,
                    &cluster_config::name(tx, taker.agent).await?,
                )
                .await?;
            }
            ownership::set_owner(tx, &mut case, taker.agent).await?;
            ownership::hold_for_owner(tx, &mut case, &live, false).await?;
            changes::save(tx, &mut case).await?;
            Ok(Step::PullSoon(live, former))
        }
        // The cluster hands a conversation only to the agents of its queues.
        Stage::Inbox | Stage::Queued | Stage::Offered if live.can_wait() => {
            detaching::detach(tx, &mut case, &live.id).await?;
            changes::save(tx, &mut case).await?;
            start_conversation(tx, case, taker).await
        }
        _ => Err(Error::conflict(wording!(
            "case_is_offered",
            "this case is being routed: it rings at the next free agent"
        ))),
    }
}

async fn start_conversation(tx: &mut Tx, case: Case, taker: Taker<'_>) -> Result<Step> {
    let latest = conversation::get(tx, &case.conversation).await?;
    if case.is_waiting && latest.is_call {
        let update = Update { owner: Some(taker.agent.to_owned()), ..Update::default() };
        actions::update(tx, &case.id, &update, taker.actor).await?;
        return Ok(Step::CallBack);
    }
    let Some((config, mut thread)) = shared_threads::free_thread(tx, &case).await? else {
        return Err(no_channel(tx, &latest).await?);
    };
    let desk = (taker.agent.to_owned(), taker.epoch);
    Ok(Step::Wait(lifecycle::begin_outbound(tx, &config, &mut thread, desk, Some(latest)).await?))
}

async fn no_channel(tx: &Tx, latest: &Conversation) -> Result<Error> {
    let (thread, _) = conversation::lock(tx, &latest.id).await?;
    let busy_with = conversation::find(tx, &thread.conversation).await?.filter(|_| thread.open);
    Ok(Error::conflict(match busy_with {
        Some(other) => {
            let number = locking::get(tx, &other.case_id).await?.number;
            wording!(
                "case_channel_is_busy",
                "the customer is writing in case {number} on this channel: answer there, or wait until that case is paused",
                number
            )
        }
        None => wording!(
            "case_has_no_channel",
            "this case cannot continue on its last channel: start a conversation from its contact"
        ),
    }))
}

/// Undoes the reservation of [`Step::PullSoon`], because the agent could not take the conversation.
pub async fn give_back(tx: &mut Tx, id: &CaseId, agent: &str, former_owner: &str) -> Result {
    let mut case = locking::lock(tx, id).await?;
    if !case.is_reserved() || case.owner != agent || agent == former_owner {
        return Ok(());
    }
    ownership::release(tx, &mut case).await?;
    ownership::set_owner(tx, &mut case, former_owner).await?;
    changes::save(tx, &mut case).await
}
