//! The end of a call with a room. It may come later than its conversation's end, or be left to a successor.

use super::OwnAudio;
use crate::call::Call;
use crate::conference::AfterHangUp;
use crate::records::Record;
use crate::room::Loss;
use crate::shared::{PAUSE, with_timeout};
use std::time::{Duration, Instant};
use tokio::time::{sleep, timeout};
use voice::Reason;
use voice::decision::{Ending, Outcome, Role, Side, Step};

/// Time for a closing message.
const GOODBYE_MAX: Duration = Duration::from_secs(60);
/// Time for which an instance that has lost its lease keeps a room running.
const SUCCESSOR_WAIT_MAX: Duration = Duration::from_secs(600);

impl OwnAudio {
    /// Whether the customer stays connected although the conversation has ended.
    fn keeps_customer(&mut self) -> bool {
        let since = *self.ending_since.get_or_insert_with(Instant::now);
        let has_time = since.elapsed() < GOODBYE_MAX;
        match self.conference.wanted().map(|wanted| wanted.successor) {
            Some(Some(successor)) => self.guests.get(&successor).is_some_and(|line| line.failure().is_none()),
            None if !self.guests.is_empty() => has_time,
            _ => has_time && !self.room.status().has_said_goodbye,
        }
    }

    pub(in crate::call) async fn close(self, record: &Record<'_>) {
        let (audio_quality, ()) = tokio::join!(self.room.close(), self.conference.finish());
        // If this fails, the next switchboard adopts the call only to end it.
        let _ = with_timeout(record.clear_room(&audio_quality)).await;
    }
}

impl Call {
    /// Takes the guests and the room into account, which the decision does not know.
    pub(in crate::call) async fn adjust(&mut self, step: Option<Step>) -> Option<Step> {
        self.follow_guests().await;
        let Some(audio) = &mut self.audio else { return step };
        audio.is_informed |= self.known.is_complete();
        if audio.room.status().loss == Some(Loss::NoServer) {
            return Some(Step::Finish(Ending::Here(Outcome::Interrupted, Side::System)));
        }
        match step {
            _ if self.party_states.has_lost_customer() => step,
            _ if !audio.is_informed => None,
            Some(Step::Finish(Ending::Here(_, Side::Agent))) => match audio.conference.agent_hung_up() {
                AfterHangUp::End => step,
                AfterHangUp::Wait => None,
                AfterHangUp::RingAgain => {
                    Some(Step::Drop(Role::Phone(self.known.routing.owner.clone()?.agent)))
                }
            },
            Some(Step::Finish(Ending::Elsewhere | Ending::Postponed))
                if self.party_states.has_customer() && audio.keeps_customer() =>
            {
                self.party_states.phones.keys().next().map(|agent| Step::Drop(Role::Phone(agent.clone())))
            }
            Some(Step::Finish(_)) => step,
            _ => {
                audio.ending_since = None;
                step
            }
        }
    }

    /// Whether a successor has the call already, as after a freeze of this instance.
    pub(in crate::call) fn is_taken_over(&self) -> bool {
        let Some(audio) = &self.audio else { return false };
        let holder = &self.known.call_state.call.holder;
        audio.room.status().loss == Some(Loss::TakenOver)
            || !holder.is_empty() && *holder != self.shared.holder
    }

    /// Simulated phones end with their process, and the dialogs of one SIP account are of no use to another.
    pub(in crate::call) fn has_successor(&self) -> bool {
        self.is_taken_over()
            || self.audio.is_some() && self.shared.stop.is_cancelled() && !self.shared.is_simulated
    }

    pub(in crate::call) async fn hand_over(mut self) {
        while let Ok(event) = self.events.try_recv() {
            self.note(&event);
        }
        if self.has_unsaved_room() && !self.is_taken_over() {
            // If this fails, the successor continues from the previous state.
            let _ = self.save_room().await;
        }
        let tier_stop = self.shared.tier.stop.clone();
        tier_stop.run_until_cancelled(timeout(SUCCESSOR_WAIT_MAX, self.await_successor())).await;
        if let Some(audio) = self.audio {
            audio.room.hand_over().await;
        }
    }

    /// A lease is also lost in a long outage of the store. The room then has to last until a successor can start.
    async fn await_successor(&mut self) {
        while !self.is_taken_over() {
            sleep(PAUSE).await;
            self.read().await;
        }
    }

    pub(in crate::call) async fn hang_up_guests(&self) {
        let Some(audio) = &self.audio else { return };
        for line in audio.guests.values() {
            if let Ok(party) = line.party {
                self.hang_up_party(party, Reason::Unavailable).await;
            }
        }
    }
}
