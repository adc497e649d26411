//! Carries out a call's steps at the dialer and at the cluster.

use super::Call;
use crate::Result;
use crate::calls::log::Entry;
use crate::calls::routing::Routed;
use crate::calls::shared::PAUSE;
use std::sync::Arc;
use std::time::Instant;
use voice::decision::{Cause, Role, Step, Word};
use voice::{Reason, Refusal};

impl Call {
    /// An error is that of the store or the cluster. A phone that fails is a line that is down.
    pub(super) async fn take(&mut self, step: Step) -> Result {
        match step {
            Step::Ring { role, offer } => self.ring(role, offer).await?,
            Step::GiveUp(role) => self.hang_up(&role, self.party_states.timeout_cause(&role)).await,
            Step::Drop(role) => {
                self.hang_up(&role, Cause::HungUp).await;
                self.party_states.forget(&role, Instant::now());
            }
            Step::Join(role) => self.join(role).await,
            Step::Park => self.park().await,
            Step::Tell { agent, word } => self.tell(agent, &word).await?,
            Step::Requeue(queue) => self.requeue(&queue).await?,
            Step::Finish(_) => {}
        }
        Ok(())
    }

    async fn hang_up(&mut self, role: &Role, cause: Cause) {
        if let Some(party) = self.party_states.party(role) {
            self.board.dialer.hang_up(party, Reason::Unavailable).await;
        }
        self.party_states.fail(role, cause, Instant::now());
    }

    async fn join(&mut self, role: Role) {
        let Some((customer, other)) =
            self.party_states.party(&Role::Customer).zip(self.party_states.party(&role))
        else {
            return;
        };
        let dialer = Arc::clone(&self.board.dialer);
        let was_answered = self.party_states.is_customer_answered();
        let joined = self.meanwhile(dialer.join(customer, other)).await.unwrap_or(Err(Refusal::Gone));
        let Err(refusal) = joined else { return self.party_states.join(role, Instant::now()) };
        if refusal == Refusal::NoSound {
            self.board.log(Entry::failure(channels::Cause::NoCommonCodec.with(refusal)));
        }
        if refusal == Refusal::Gone {
            // An event tells which of the two it is.
            self.meanwhile(tokio::time::sleep(PAUSE)).await;
        }
        if !self.party_states.has_lost_customer() {
            if self.party_states.party(&role).is_some() {
                tracing::warn!(conversation = %self.id, %refusal, "two phones were not joined");
                self.hang_up(&role, Cause::Failed).await;
            }
            self.park().await;
        } else if self.party_states.is_customer_answered() && !was_answered {
            // The caller had the answer, and hung up at once.
            self.party_states.join(role, Instant::now());
        }
    }

    async fn park(&mut self) {
        let Some(customer) = self.party_states.party(&Role::Customer) else { return };
        let dialer = Arc::clone(&self.board.dialer);
        if let Some(Err(refusal)) = self.meanwhile(dialer.park(customer)).await {
            tracing::debug!(conversation = %self.id, %refusal, "a phone was not parked");
        }
        self.party_states.park(Instant::now());
    }

    async fn requeue(&mut self, queue: &str) -> Result {
        let board = Arc::clone(&self.board);
        let id = self.known.call_state.routing.clone();
        let routed =
            Routed { tier: &board.tier, account: &board.touchpoint().touchpoint_config.account, id: &id };
        let outcome = self.meanwhile(routed.requeue(queue)).await.unwrap_or(Ok(()));
        self.read_at = Instant::now();
        self.known.is_requeue_refused = outcome.as_ref().is_err_and(|problem| !problem.is_passing());
        outcome
    }

    async fn tell(&mut self, agent: String, word: &Word) -> Result {
        let (board, id) = (Arc::clone(&self.board), self.known.call_state.routing.clone());
        let routed =
            Routed { tier: &board.tier, account: &board.touchpoint().touchpoint_config.account, id: &id };
        let told = self.meanwhile(routed.tell(&agent, word)).await;
        self.read_at = Instant::now();
        match (told, word) {
            // The desk has accepted at the same moment.
            (Some(Err(problem)), Word::Accept { .. })
                if matches!(&*problem.reason, "WRONG_STATE" | "OFFER_OVER") => {}
            (Some(Err(problem)), Word::GiveBack { .. }) if !problem.is_passing() => {
                self.known.stuck_with = Some(agent);
            }
            (told, _) => told.unwrap_or(Ok(()))?,
        }
        Ok(())
    }
}
