//! Carries out a call's steps at the dialer and at the cluster.

use super::Call;
use crate::log::Entry;
use crate::routing::RoutedCall;
use crate::shared::PAUSE;
use std::sync::Arc;
use std::time::Instant;
use voice::decision::{AgentCommand, Cause, Role, Step};
use voice::{Reason, Refusal};
use web_base::Result;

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
            // A room follows the state of the lines.
            Step::Join(role) if self.audio.is_some() => self.party_states.join(role, Instant::now()),
            Step::Park if self.audio.is_some() => self.party_states.park(Instant::now()),
            Step::Join(role) => self.join(role).await,
            Step::Park => self.park().await,
            Step::Command { agent, command } => self.send_command(agent, &command).await?,
            Step::Requeue(queue) => self.requeue(&queue).await?,
            Step::Finish(_) => {}
        }
        Ok(())
    }

    pub(super) async fn hang_up(&mut self, role: &Role, cause: Cause) {
        if let Some(party) = self.party_states.party(role) {
            self.hang_up_party(party, Reason::Unavailable).await;
        }
        self.party_states.fail(role, cause, Instant::now());
    }

    async fn join(&mut self, role: Role) {
        let Some((customer, other)) =
            self.party_states.party(&Role::Customer).zip(self.party_states.party(&role))
        else {
            return;
        };
        let dialer = Arc::clone(&self.shared.dialer);
        let was_answered = self.party_states.is_customer_answered();
        let joined = self.meanwhile(dialer.join(customer, other)).await.unwrap_or(Err(Refusal::Gone));
        let Err(refusal) = joined else { return self.party_states.join(role, Instant::now()) };
        if refusal == Refusal::NoCommonCodec {
            self.shared.log(Entry::failure(outside::Cause::NoCommonCodec.with(refusal)));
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
        let dialer = Arc::clone(&self.shared.dialer);
        if let Some(Err(refusal)) = self.meanwhile(dialer.park(customer)).await {
            tracing::debug!(conversation = %self.id, %refusal, "a phone was not parked");
        }
        self.party_states.park(Instant::now());
    }

    async fn requeue(&mut self, queue: &str) -> Result {
        let shared = Arc::clone(&self.shared);
        let id = self.known.call_state.routing.clone();
        let routed = RoutedCall {
            tier: &shared.tier,
            account: &shared.touchpoint().touchpoint_config.account,
            id: &id,
        };
        let outcome = self.meanwhile(routed.requeue(queue)).await.unwrap_or(Ok(()));
        self.read_at = Instant::now();
        self.known.is_requeue_refused = outcome.as_ref().is_err_and(|problem| !problem.is_transient());
        outcome
    }

    async fn send_command(&mut self, agent: String, command: &AgentCommand) -> Result {
        let (shared, id) = (Arc::clone(&self.shared), self.known.call_state.routing.clone());
        let routed = RoutedCall {
            tier: &shared.tier,
            account: &shared.touchpoint().touchpoint_config.account,
            id: &id,
        };
        let result = self.meanwhile(routed.send_command(&agent, command)).await;
        self.read_at = Instant::now();
        match (result, command) {
            // The desk has accepted at the same moment.
            (Some(Err(problem)), AgentCommand::Accept { .. })
                if matches!(&*problem.reason, "WRONG_STATE" | "OFFER_OVER") => {}
            (Some(Err(problem)), AgentCommand::GiveBack { .. }) if !problem.is_transient() => {
                self.known.stuck_with = Some(agent);
            }
            (result, _) => result.unwrap_or(Ok(()))?,
        }
        Ok(())
    }
}
