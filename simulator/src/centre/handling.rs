//! An agent's side of one conversation. It depends only on the last message marker, so another agent can take over.

use super::figures::Measure;
use super::http::{ATTEMPT_MAX, Caller, Fault};
use super::ledger::{Received, Timing};
use super::message_marker::{Cue, Marker, Side};
use super::requests::{Command, InSession, Intent, Reply};
use super::responses::Row;
use super::shared::{Shared, type_until};
use rand_chacha::ChaCha8Rng;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{sleep_until, timeout};

/// An agent who waits this long looks whether the customer has given up.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// An outage can cost a command its session. The agent tries again while the desk shows the conversation.
const WRAP_UPS_MAX: usize = 10;

/// The parts of a desk that its tasks share.
pub(super) struct Agent {
    pub(super) shared: Arc<Shared>,
    /// Another sign-in replaces it.
    pub(super) caller: watch::Sender<Caller>,
    /// The epoch of the desk's session.
    pub(super) epoch: watch::Sender<u64>,
    /// Tells the desk's socket in which conversation the agent types.
    pub(super) typing: mpsc::Sender<String>,
    /// The queues from whose inboxes the agent takes.
    pub(super) inboxes: Vec<String>,
}

impl Agent {
    pub(super) fn caller(&self) -> Caller {
        self.caller.borrow().clone()
    }

    /// False if that has failed.
    pub(super) async fn set_status(&self, intent: Intent) -> bool {
        let outcome = self.command(Command::SetPresence { intent }).await;
        outcome.map_err(|fault| self.shared.meter.note_failure(fault)).is_ok()
    }

    /// A command that a new session has overtaken is given again in that one.
    pub(super) async fn command(&self, command: Command<'_>) -> Result<(), Fault> {
        let (path, mut epoch) = (["/api/AgentDesk/", command.method()].concat(), self.epoch.subscribe());
        loop {
            let input = InSession { epoch: *epoch.borrow_and_update(), command };
            let outcome = self.caller().post(&path, input).await;
            let is_stale = outcome.as_ref().is_err_and(|fault| fault.has_reason("STALE_EPOCH"));
            if !is_stale || timeout(ATTEMPT_MAX, epoch.changed()).await.is_err() {
                return outcome;
            }
        }
    }

    /// A command that may come too late: for an offer that is over, or a conversation that another has taken.
    pub(super) async fn attempt(&self, command: Command<'_>) -> Option<Fault> {
        let fault = self.command(command).await.err()?;
        if fault.is_final() {
            self.shared.meter.note_late(command.method());
        } else {
            self.shared.meter.note_failure(&fault);
        }
        Some(fault)
    }
}

pub(super) struct Handling {
    pub(super) agent: Arc<Agent>,
    pub(super) conversation: Row,
    /// The last mark that the desk shows. It closes when the conversation leaves the desk.
    pub(super) last: watch::Receiver<Option<Marker>>,
    pub(super) random: ChaCha8Rng,
}

impl Handling {
    pub(super) async fn run(mut self) {
        let shared = Arc::clone(&self.agent.shared);
        let mut answered = None;
        loop {
            if matches!(timeout(LOOK_EVERY, self.last.changed()).await, Ok(Err(_))) {
                return;
            }
            let Some(mark) = *self.last.borrow_and_update() else { continue };
            let is_over = match (mark.side, mark.cue) {
                (Side::Agent, cue) if cue.ends_conversation() => true,
                (Side::Customer, cue) if cue != Cue::More && answered != Some(mark) => {
                    answered = Some(mark);
                    self.answer(mark).await
                }
                _ => shared.ledger.has_left(mark.customer),
            };
            if is_over {
                return self.finish(mark).await;
            }
        }
    }

    async fn finish(self, last: Marker) {
        let shared = Arc::clone(&self.agent.shared);
        let is_done = match last.cue {
            Cue::Pending if self.set_pending().await => true,
            _ => self.wrap_up().await,
        };
        let comes_back =
            matches!(last.cue, Cue::Pending | Cue::Reopen) && !shared.ledger.has_left(last.customer);
        match (is_done, comes_back) {
            (false, _) => {}
            (true, false) => shared.ledger.complete(last.customer),
            (true, true) => shared.ledger.tell(last.customer, Received::Ended),
        }
    }

    /// False if that has failed.
    async fn set_pending(&self) -> bool {
        let request = json!({ "id": self.conversation.case_id, "update": { "state": "pending" } });
        let outcome = self.agent.caller().post("/api/cases/update", request).await;
        outcome.map_err(|fault| self.agent.shared.meter.note_failure(fault)).is_ok()
    }

    /// True if the conversation is over with that.
    async fn answer(&mut self, question: Marker) -> bool {
        let (Agent { shared, typing, .. }, caller) = (&*self.agent, self.agent.caller());
        let conversation = &self.conversation.id;
        let due = shared.after(shared.profile.conversations.agent_typing, &mut self.random);
        type_until(due, || drop(typing.try_send(conversation.clone()))).await;
        if self.last.has_changed().is_err() {
            return false;
        }
        let timing = Timing { measure: Measure::ToCustomer, since: due };
        let mark = shared.ledger.write(question.customer, Side::Agent, question.cue, Some(timing));
        let message = Reply { conversation, id: uuid::Uuid::now_v7(), text: &mark.text() };
        let Err(fault) = shared.send(mark, due, caller.post("/api/conversations/send", message)).await else {
            return mark.cue.ends_conversation();
        };
        shared.meter.note_failure(fault);
        shared.ledger.leave(question.customer);
        true
    }

    /// False if the conversation has not ended at this desk.
    async fn wrap_up(mut self) -> bool {
        let (agent, shared) = (&self.agent, &self.agent.shared);
        let conversation = &self.conversation.routing;
        for _ in 0..WRAP_UPS_MAX {
            let refusal = agent.attempt(Command::EndContact { conversation }).await;
            // The next agent ends it.
            if refusal.is_some_and(|refusal| refusal.has_reason("NOT_OWNER")) {
                return false;
            }
            sleep_until(shared.after(shared.profile.conversations.wrap_up, &mut self.random)).await;
            // A repetition after a lost answer is refused too, but then the conversation leaves the desk.
            let is_refused = agent.attempt(Command::Complete { conversation }).await.is_some();
            if !is_refused || timeout(LOOK_EVERY, self.last.wait_for(|_| false)).await.is_ok() {
                return true;
            }
        }
        false
    }
}
