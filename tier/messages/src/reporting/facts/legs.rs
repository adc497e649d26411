//! Segments (the table `leg`): one wait and the work of one agent. A transfer starts the next segment.

use super::changes::{self, Fact, ONWARDS};
use super::closed_hours::{self, Hours};
use crate::accounts::cluster_config::{self, Resource};
use crate::conversations::conversation::{self, Conversation, Stage};
use crate::reporting::leg_row::Leg;
use crate::reporting::requirements::Requirements;
use crate::sql::Json;
use crate::thread_cache::access as thread_cache;
use crate::thread_cache::state::{ConversationState, Totals};
use crate::voice::call_row::AudioQuality;
use crate::{ConversationId, Result, Tx, Write};
use channels::Channel;
use std::collections::BTreeSet;

words! {
    /// The cause of a segment's end while its conversation continues. The last segment has the conversation's ending
    /// instead.
    pub enum Cause {
        Transferred = "transferred",
        /// A queue's rule moved it.
        Overflow = "overflow",
        /// Its agent's desk stayed away beyond the grace time.
        DeskLost = "desk_lost",
        /// Its agent signed out, or was deleted.
        AgentGone = "agent_gone",
    }
}

/// Segments, and the facts that take a segment's queue or agent.
const WITH_KEYS_OF_LEG: [Fact; 3] = [Fact::Leg, Fact::Offer, Fact::Traffic];
const WITH_KEYS_OF_LEG_IN_FLOWS: [Fact; 2] = [Fact::Journey, Fact::BotTalk];

/// The agents whose segments this transaction has changed since it last saved its threads.
#[derive(Default)]
struct ChangedAgents(BTreeSet<String>);

async fn open_leg(tx: &Tx, conversation: &ConversationId) -> Result<Option<Leg>> {
    let read = |state: &ConversationState| state.legs.last().filter(|leg| leg.ended_at.is_none()).cloned();
    thread_cache::read_conversation(tx, conversation, read).await
}

async fn change_open_leg(tx: &Tx, conversation: &ConversationId, change: impl FnOnce(&mut Leg)) -> Result {
    thread_cache::change_conversation(tx, conversation, |state| state.open_leg().map(change)).await.map(drop)
}

/// Changes the last segment that has ended, and returns a copy.
async fn change_ended_leg(
    tx: &Tx,
    conversation: &ConversationId,
    change: impl FnOnce(&mut Leg),
) -> Result<Option<Leg>> {
    thread_cache::change_conversation(tx, conversation, |state| {
        let leg = state.legs.iter_mut().rfind(|leg| leg.ended_at.is_some())?;
        change(leg);
        Some(leg.clone())
    })
    .await
}

impl Leg {
    /// Puts it into a queue, with that queue's target for its channel.
    fn count_in(&mut self, queue: &str, resource: &Resource) {
        queue.clone_into(&mut self.queue);
        let own =
            Channel::from_word(&self.channel).and_then(|channel| resource.channel_targets.get(&channel));
        self.target_ms = own.map(|target| target.within_ms).or(resource.target_ms);
        self.target_percent = own.map(|target| target.percent).or(resource.target_percent);
        self.short_abandon_ms = resource.short_abandon_ms;
    }

    /// Records where it began, before it counts in another queue. A replay has it arrive there.
    fn keep_first_queue(&mut self) {
        let first_queues = &mut self.requirements.0.queues;
        if first_queues.is_empty() && !self.queue.is_empty() {
            first_queues.push(self.queue.clone());
        }
    }

    /// Ends it with the totals of its messages, which start again for the next segment.
    fn end(&mut self, totals: &mut Totals, hours: &Hours, at: i64) {
        self.ended_at = Some(at);
        self.contact_ended_at.get_or_insert(at);
        self.first_reply_at = totals.first_reply_at.take();
        self.agent_messages = Some(std::mem::take(&mut totals.agent_messages));
        self.customer_messages = Some(std::mem::take(&mut totals.customer_messages));
        self.business_wait_ms = self.answered_at.map(|answered_at| hours.open_ms(answered_at));
        self.business_reply_ms = self.first_reply_at.map(|replied_at| hours.open_ms(replied_at));
        self.business_ms = Some(hours.open_ms(at));
    }
}

/// Starts a segment unless one is open. True if it started one.
pub(crate) async fn begin(tx: &Tx, conversation: &Conversation, queue: &str, at: i64) -> Result<bool> {
    if open_leg(tx, &conversation.id).await?.is_some() {
        return Ok(false);
    }
    let mut leg = Leg {
        conversation: conversation.id.clone(),
        domain: conversation.domain.clone(),
        channel: conversation.channel.word().to_owned(),
        touchpoint: conversation.touchpoint.clone(),
        origin: conversation.origin.word().to_owned(),
        continues_case: *conversation.case_id != *conversation.id || conversation.is_enquiry,
        priority: Some(conversation.priority),
        requirements: Json(requirements(conversation, queue)),
        waiting_at: at,
        ..Leg::default()
    };
    leg.count_in(queue, &cluster_config::settings_of(tx, queue).await?);
    let add = |state: &mut ConversationState| state.legs.push(Leg { part: state.current_part(), ..leg });
    thread_cache::change_conversation(tx, &conversation.id, add).await?;
    note_keys(tx, conversation);
    Ok(true)
}

/// What a segment that starts now asks of the router. One that waits in no queue asks nothing.
fn requirements(conversation: &Conversation, queue: &str) -> Requirements {
    if queue.is_empty() {
        return Requirements::default();
    }
    let Conversation { queues, stage, criteria, .. } = conversation;
    Requirements {
        queues: if queues.len() > 1 { queues.to_vec() } else { Vec::new() },
        is_inbox: *stage == Stage::Inbox,
        criteria: criteria.to_vec(),
    }
}

/// Records that the open segment has a new queue or agent.
fn note_keys(tx: &Tx, conversation: &Conversation) {
    changes::note_all_of(tx, &WITH_KEYS_OF_LEG, &conversation.id);
    if conversation.has_run {
        changes::note_all_of(tx, &WITH_KEYS_OF_LEG_IN_FLOWS, &conversation.id);
    }
}

/// A segment that waited in several queues counts in the one that offers it, with that queue's target.
pub(crate) async fn offer(tx: &Tx, conversation: &Conversation, at: i64) -> Result {
    let Conversation { id, queue, .. } = conversation;
    let resource = cluster_config::settings_of(tx, queue).await?;
    change_open_leg(tx, id, |leg| {
        leg.offered_at.get_or_insert(at);
        if leg.queue != *queue {
            leg.keep_first_queue();
            leg.count_in(queue, &resource);
            note_keys(tx, conversation);
        }
    })
    .await
}

pub(crate) async fn answer(tx: &Tx, conversation: &Conversation, agent: &str, at: i64) -> Result {
    let Conversation { id, domain, .. } = conversation;
    let Some(leg) = open_leg(tx, id).await? else { return Ok(()) };
    let hours = closed_hours::since(tx, &leg.queue, leg.waiting_at).await?;
    share_time(tx, domain, agent, at).await?;
    note_keys(tx, conversation);
    change_open_leg(tx, id, |leg| {
        agent.clone_into(&mut leg.agent);
        leg.answered_at = Some(at);
        leg.business_wait_ms = Some(hours.open_ms(at));
    })
    .await
}

/// Divides the time since the last change of an agent's segments among them. It comes before each such change.
async fn share_time(tx: &Tx, domain: &str, agent: &str, at: i64) -> Result {
    let has_unsaved_change = |changed: &mut ChangedAgents| {
        let is_changed = changed.0.contains(agent);
        if is_changed {
            changed.0.clear();
        }
        changed.0.insert(agent.to_owned());
        is_changed
    };
    if tx.with_notes(has_unsaved_change) == Some(true) {
        tx.save_working_set().await?;
    }
    let count = "(SELECT COUNT(*) FROM leg held
        WHERE held.domain = $domain AND held.agent = $agent AND held.ended_at IS NULL AND held.answered_at IS NOT NULL)";
    changes::note(tx, domain, Fact::Presence, at..=ONWARDS);
    Write::update("leg", values![agent, domain], values![shared_until = at])
        .set(&format!("shared_ms = shared_ms + ($shared_until - shared_until + {count} / 2) / {count}"))
        .only_if("ended_at IS NULL AND answered_at IS NOT NULL AND shared_until < $shared_until")
        .uncached()
        .run(tx)
        .await
}

/// Records the points that a conversation takes, by the cluster's id. It comes right after its assignment.
pub async fn record_weight(tx: &Tx, routing: &str, points: i64) -> Result {
    let Some((_, conversation)) = conversation::lock_routed(tx, routing).await? else { return Ok(()) };
    change_open_leg(tx, &conversation.id, |leg| leg.points = Some(points)).await
}

/// Records that a conversation has become the first of a case, by a split.
pub(crate) async fn note_new_case(tx: &Tx, conversation: &ConversationId) -> Result {
    changes::note_all_of(tx, &[Fact::Leg], conversation);
    tx.run_uncached("UPDATE leg SET continues_case = 0 WHERE conversation = $1", args![conversation]).await
}

/// Adds to the time for which a call's agent has talked to the customer, and had the customer on hold.
pub(crate) async fn add_talk(tx: &Tx, conversation: &ConversationId, talk_ms: i64, hold_ms: i64) -> Result {
    let add = |state: &mut ConversationState| {
        if let Some(leg) = state.open_leg() {
            *leg.talk_ms.get_or_insert(0) += talk_ms;
            *leg.hold_ms.get_or_insert(0) += hold_ms;
        }
    };
    thread_cache::change_conversation(tx, conversation, add).await
}

/// Gives the segments of a call's agent the quality of the audio. It is known only after they may have ended.
pub(crate) async fn set_audio_quality(
    tx: &Tx,
    conversation: &ConversationId,
    agent: &str,
    sides: Vec<AudioQuality>,
) -> Result {
    changes::note_all_of(tx, &[Fact::Leg], conversation);
    Write::update("leg", values![conversation, agent], values![audio_quality = Json(sides)])
        .uncached()
        .run(tx)
        .await
}

/// Records the end of the contact with the customer. The rest of the segment is wrap-up.
pub(crate) async fn end_contact(tx: &Tx, conversation: &ConversationId, at: i64) -> Result {
    change_open_leg(tx, conversation, |leg| leg.contact_ended_at = leg.contact_ended_at.or(Some(at))).await
}

/// Ends the open segment, if there is one, and totals its messages and its business time.
pub(crate) async fn end(
    tx: &Tx,
    conversation: &ConversationId,
    outcome: &str,
    disposition: &str,
    at: i64,
) -> Result {
    let Some(mut leg) = open_leg(tx, conversation).await? else { return Ok(()) };
    if !leg.agent.is_empty() {
        share_time(tx, &leg.domain, &leg.agent, at).await?;
    }
    let hours = closed_hours::since(tx, &leg.queue, leg.waiting_at).await?;
    changes::note(tx, &leg.domain, Fact::Leg, leg.waiting_at..=leg.waiting_at);
    outcome.clone_into(&mut leg.outcome);
    disposition.clone_into(&mut leg.disposition);
    thread_cache::change_conversation(tx, conversation, |state| {
        leg.end(&mut state.totals, &hours, at);
        state.legs.pop();
        state.legs.push(leg);
    })
    .await
}

/// Gives the last segment, which has just ended, the time that its whole conversation took.
pub(crate) async fn resolve(tx: &Tx, conversation: &Conversation, at: i64) -> Result {
    let Conversation { id, started_at, .. } = conversation;
    let ended = change_ended_leg(tx, id, |leg| leg.resolution_ms = Some((at - started_at).max(0))).await?;
    let Some(Leg { queue, .. }) = ended else { return Ok(()) };
    let hours = closed_hours::since(tx, &queue, *started_at).await?;
    change_ended_leg(tx, id, |leg| leg.business_resolution_ms = Some(hours.open_ms(at))).await.map(drop)
}

/// Gives the segment that has just ended its true cause, which the cluster names with the next wait.
pub(crate) async fn explain(tx: &Tx, conversation: &ConversationId, cause: Cause) -> Result {
    changes::note_all_of(tx, &[Fact::Leg], conversation);
    change_ended_leg(tx, conversation, |leg| cause.word().clone_into(&mut leg.outcome)).await.map(drop)
}

pub(crate) async fn mark_gap(tx: &Tx, conversation: &ConversationId) -> Result {
    mark_gaps(tx, "conversation = $2", conversation).await
}

/// Records that events of a domain's open segments may be missing.
pub async fn mark_all_gaps(tx: &Tx, domain: &str) -> Result {
    mark_gaps(
        tx,
        "conversation IN (SELECT id FROM conversation WHERE domain = $2 AND ended_at IS NULL)",
        domain,
    )
    .await
}

/// `$2` in the condition is the subject.
async fn mark_gaps(tx: &Tx, condition: &str, subject: &str) -> Result {
    let is_open = format!("ended_at IS NULL AND {condition}");
    tx.run_uncached(&format!("UPDATE leg SET has_gap = $1 WHERE {is_open}"), args![true, subject]).await?;
    changes::note_where(tx, Fact::Leg, &is_open, subject).await
}
