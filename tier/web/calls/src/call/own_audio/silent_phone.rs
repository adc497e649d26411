//! Gives a call back to its queue when both the agent's SIP phone and the desk have gone silent.
//!
//! Neither sign is enough alone: a muted phone may send nothing, and a desk's connection may fail while the phone works.

use crate::call::Call;
use crate::routing::RoutedCall;
use messages::voice::calls::AudioSide;
use std::sync::Arc;
use std::time::{Duration, Instant};
use voice::decision::{Cause, Role};
use web_base::Result;

/// The silence is noticed after 5 s. With this, a phone has as long to come back as a browser has.
const FIRST_CHECK_AFTER: Duration = Duration::from_secs(15);
const CHECK_EVERY: Duration = Duration::from_secs(5);

impl Call {
    pub(in crate::call) fn is_desk_check_due(&mut self, now: Instant) -> bool {
        let Some(audio) = &mut self.audio else { return false };
        let is_silent = audio.room.status().side_without_audio == AudioSide::Agent;
        audio.desk_check_at = is_silent.then(|| audio.desk_check_at.unwrap_or(now + FIRST_CHECK_AFTER));
        audio.desk_check_at.is_some_and(|at| at <= now)
    }

    pub(in crate::call) async fn drop_phone_if_agent_is_gone(&mut self) -> Result {
        if let Some(audio) = &mut self.audio {
            audio.desk_check_at = Some(Instant::now() + CHECK_EVERY);
        }
        let Some(agent) = self.known.routing.owner.as_ref().map(|owner| owner.agent.clone()) else {
            return Ok(());
        };
        let (shared, id) = (Arc::clone(&self.shared), self.known.call_state.routing.clone());
        let account = &shared.touchpoint().touchpoint_config.account;
        let routed = RoutedCall { tier: &shared.tier, account, id: &id };
        if self.meanwhile(routed.has_session(&agent)).await.transpose()? == Some(false) {
            self.hang_up(&Role::Phone(agent), Cause::Failed).await;
        }
        Ok(())
    }
}
