//! Carries out the steps for a call's guests at the store and the cluster. A call without guests costs neither a request.

use super::reservation::{Reservation, Routed};
use super::steps::{self, Observed, Step};
use crate::Metrics;
use crate::shared::{PAUSE, Shared, retry_for, with_timeout};
use messages::ConversationId;
use messages::conversations::conversation::Stage;
use messages::voice::calls::{self, CallState, End, Side};
use messages::voice::conferences::{self, Guest, LockedCall};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{sleep, timeout};
use voice::decision::AgentCommand;
use web_base::Result;

/// The time for which the guests' end awaits the store.
const FINISH_RETRY_MAX: Duration = Duration::from_secs(30);

/// A call's guests, as they were last read.
#[derive(Debug, Clone, Default)]
pub(super) struct Stored {
    pub(super) guests: Vec<Guest>,
    /// The call's `guest_changes` before the reading.
    pub(super) changes: i64,
    /// The colleagues to whom the cluster would not give the call.
    pub(super) refused: BTreeSet<String>,
}

pub(super) struct Worker {
    shared: Arc<Shared>,
    id: ConversationId,
    stored: Stored,
    readings: watch::Sender<Option<Stored>>,
}

impl Worker {
    pub(super) fn new(
        shared: &Arc<Shared>,
        id: &ConversationId,
        readings: watch::Sender<Option<Stored>>,
    ) -> Self {
        Self { shared: Arc::clone(shared), id: id.clone(), stored: Stored::default(), readings }
    }

    pub(super) async fn run(mut self, mut observations: watch::Receiver<Observed>) {
        loop {
            let observed = observations.borrow_and_update().clone();
            if observed.is_finished {
                return self.finish(&observed).await;
            }
            match with_timeout(Box::pin(self.advance(&observed))).await {
                Ok(true) => {}
                Ok(false) => {
                    if let Ok(Err(_)) = timeout(self.time_to_deadline(), observations.changed()).await {
                        return;
                    }
                }
                Err(problem) => {
                    tracing::debug!(conversation = %self.id, %problem, "a step for a call's guest has failed");
                    sleep(PAUSE).await;
                }
            }
        }
    }

    fn deadline(&self, guest: &Guest) -> Option<i64> {
        steps::deadline(guest, i64::from(self.shared.touchpoint().settings.ring_s) * 1_000)
    }

    fn time_to_deadline(&self) -> Duration {
        let live = self.stored.guests.iter().filter(|guest| guest.is_live());
        let Some(deadline) = live.filter_map(|guest| self.deadline(guest)).min() else {
            return Duration::MAX;
        };
        Duration::from_millis((deadline - self.shared.tier.store.now()).max(0).unsigned_abs())
    }

    /// Takes one step. False if there is none.
    async fn advance(&mut self, observed: &Observed) -> Result<bool> {
        let Some(state) = &observed.call_state else { return Ok(false) };
        let guests = self.read(state, observed.heir.as_ref()).await?;
        let shared = Arc::clone(&self.shared);
        let touchpoint = shared.touchpoint();
        let reservation =
            Reservation::new(&shared.tier, &touchpoint.touchpoint_config.account, &state.routing);

        for guest in &guests {
            let is_overdue = self.deadline(guest).is_some_and(|at| at <= shared.tier.store.now());
            if let Some(step) = steps::at_store(guest, observed, is_overdue) {
                self.take(step, guest, &reservation, &state.owner).await?;
                // The call's task reports the conversation's end.
                return Ok(step != Step::EndConversation);
            }
        }
        // The cluster does not have a call that its flow forwards.
        if guests.is_empty() || !state.is_open || state.stage == Stage::Flow {
            return Ok(false);
        }
        let routed = reservation.read().await?;
        self.follow_cluster(&guests, &reservation, &routed).await
    }

    /// Reads and publishes the guests. In the result, the `heir` of an owner who has hung up takes over.
    async fn read(&mut self, state: &CallState, heir: Option<&String>) -> Result<Vec<Guest>> {
        if state.call.guest_changes > 0 {
            self.stored.guests = conferences::list(&self.shared.tier.store, &self.id).await?;
        }
        self.stored.changes = state.call.guest_changes;
        self.readings.send_replace(Some(self.stored.clone()));

        let heir = heir.filter(|id| !self.stored.refused.contains(*id));
        let mut guests = self.stored.guests.clone();
        for guest in &mut guests {
            guest.takes_over |= heir == Some(&guest.id) && !guest.role.is_private();
        }
        Ok(guests)
    }

    async fn follow_cluster(
        &mut self,
        guests: &[Guest],
        reservation: &Reservation<'_>,
        routed: &Routed,
    ) -> Result<bool> {
        let next = guests.iter().find_map(|guest| Some((guest, steps::at_cluster(guest, routed)?)));
        let Some((guest, step)) = next else { return Ok(false) };
        match self.take(step, guest, reservation, &routed.owner).await {
            Err(problem) if matches!(step, Step::Reserve | Step::Transfer) && !problem.is_transient() => {
                let mut call = self.lock().await?;
                call.note_refused_transfer(&guest.id).await?;
                call.commit().await?;
                self.stored.refused.insert(guest.id.clone());
            }
            outcome => outcome?,
        }
        Ok(true)
    }

    async fn take(&self, step: Step, guest: &Guest, reservation: &Reservation<'_>, owner: &str) -> Result {
        let mut call;
        match step {
            Step::Accept => {
                let accept = AgentCommand::Accept { offer: guest.offer.clone() };
                return reservation.0.send_command(&guest.agent, &accept).await;
            }
            Step::Release => return reservation.release(owner).await,
            Step::Transfer => return reservation.complete(owner).await,
            Step::EndConversation => return self.end_conversation(reservation, owner).await,
            Step::Reserve => {
                let offer = reservation.begin(owner, &guest.agent).await?;
                call = self.lock().await?;
                call.note_offer(&guest.id, offer).await?;
            }
            Step::NoteAnswer => {
                call = self.lock().await?;
                call.note_answer(&guest.id).await?;
                self.shared.tier.state::<Metrics>().guest_answered(guest.role);
            }
            Step::End(outcome) => {
                call = self.lock().await?;
                call.end(&guest.id, outcome).await?;
            }
            Step::MakeSuccessor => {
                call = self.lock().await?;
                call.make_successor(&guest.id).await?;
            }
        }
        Ok(call.commit().await?)
    }

    async fn lock(&self) -> Result<LockedCall> {
        // After a freeze, a successor may have the call, and our view of its phones is then outdated.
        self.shared.await_valid_lease().await;
        Ok(LockedCall::begin(&self.shared.tier.store, &self.id).await?)
    }

    async fn end_conversation(&self, reservation: &Reservation<'_>, owner: &str) -> Result {
        if !owner.is_empty() {
            // If this fails, the store's own job ends the contact.
            let _ = reservation.0.send_command(owner, &AgentCommand::EndContact).await;
        }
        let mut tx = self.shared.tier.store.begin().await?;
        let end = End { outcome: calls::Outcome::Completed, by: Side::Agent, at: tx.now() };
        calls::end(&mut tx, &self.id, end).await?;
        Ok(tx.commit().await?)
    }

    async fn finish(&self, observed: &Observed) {
        if observed.call_state.as_ref().is_none_or(|state| state.call.guest_changes == 0) {
            return;
        }
        let clear = || async {
            let mut call = self.lock().await?;
            call.clear().await?;
            Ok(call.commit().await?)
        };
        if let Err(problem) = Box::pin(retry_for(&self.shared.tier, FINISH_RETRY_MAX, clear)).await {
            tracing::debug!(conversation = %self.id, %problem, "the end of a call's guests was not stored");
        }
    }
}
