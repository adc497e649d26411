//! Hangs up a call's phones, and stores its end.

use super::Call;
use crate::Metrics;
use crate::records::Record;
use crate::shared::with_timeout;
use crate::stored_values;
use messages::voice::calls::{self, Outcome};
use std::sync::Arc;
use voice::Reason;
use voice::decision::{self, Ending, Role, Side};

impl Call {
    /// Without an ending, the dialer is closing.
    pub(super) async fn finish(&mut self, ending: Option<Ending>) {
        let shared = Arc::clone(&self.shared);
        let at = shared.tier.store.now();
        let keeps_sound = ending.is_none() && self.audio.is_none() && self.party_states.talker().is_some();
        let ending = ending.unwrap_or(Ending::Here(decision::Outcome::Interrupted, Side::System));
        for (role, line) in self.party_states.lines() {
            let is_kept =
                keeps_sound && (role == Role::Customer || self.party_states.joined.as_ref() == Some(&role));
            if let (Ok(party), false) = (line.party, is_kept) {
                self.hang_up_party(party, self.reason(&ending)).await;
            }
        }
        self.hang_up_guests().await;
        self.events.close();
        self.slot = None;
        let talker = self.party_states.phones.iter().find(|(_, line)| line.was_joined);
        let record = Record { shared: &shared, id: &self.id };
        let storing = record.finish(&self.known, &ending, talker.map(|(agent, _)| agent.as_str()), at);
        match self.audio.take() {
            // A callback's next attempt may begin as soon as its end is stored, and must find nothing of this one.
            Some(audio) if self.known.call_state.call.is_booked => {
                audio.close(&record).await;
                storing.await;
            }
            Some(audio) => {
                storing.await;
                audio.close(&record).await;
            }
            None => storing.await,
        }
        if self.saved_parties != Some(Vec::new()) {
            // If this fails, the next switchboard sends a needless BYE.
            let _ = with_timeout(record.save_dialogs(&[])).await;
        }
        shared.tier.state::<Metrics>().ended(self.known.call_state.call.direction, self.outcome(&ending));
    }

    /// `None` for a callback that continues.
    fn outcome(&self, ending: &Ending) -> Option<Outcome> {
        let calls::Call { outcome, direction, .. } = self.known.call_state.call;
        match *ending {
            Ending::Here(outcome, _) => Some(stored_values::outcome(outcome)),
            Ending::Elsewhere if outcome != Outcome::Live => Some(outcome),
            Ending::Elsewhere if self.party_states.has_talked => Some(Outcome::Completed),
            Ending::Elsewhere if direction == calls::Direction::Outbound => Some(Outcome::Cancelled),
            Ending::Elsewhere => Some(Outcome::Closed),
            Ending::Postponed | Ending::Unreached(..) => None,
        }
    }

    /// The refusal for a caller who still hears ringing.
    fn reason(&self, ending: &Ending) -> Reason {
        match self.outcome(ending) {
            Some(Outcome::Refused) => Reason::Busy,
            Some(Outcome::TextSent) | None => Reason::Declined,
            Some(_) => Reason::Unavailable,
        }
    }
}
