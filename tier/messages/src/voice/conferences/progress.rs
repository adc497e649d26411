//! What the switchboard reports about guests. A report about a guest who has left changes nothing.

use super::locked_call::LockedCall;
use crate::Result;
use crate::accounts::daily_limits;
use crate::base::signals::Topic;
use crate::voice::call_guest::{Guest, Outcome, Role};
use crate::voice::forwarding;

impl LockedCall {
    /// Records that a guest has answered.
    pub async fn note_answer(&mut self, id: &str) -> Result {
        let Some(mut guest) = self.find(id).filter(|guest| guest.answered_at.is_none()) else {
            return Ok(());
        };
        guest.answered_at = Some(self.tx.now());
        if guest.is_colleague() {
            // The colleague's desk stops showing the offer.
            self.tx.wake(Topic::Work(&guest.agent));
        }
        if !guest.takes_over {
            let event = if guest.role == Role::Consulted { "guest_consulted" } else { "guest_joined" };
            self.add_event(event, &guest).await?;
        }
        self.save(&guest).await
    }

    /// Records the offer by which the cluster reserves a colleague.
    pub async fn note_offer(&mut self, id: &str, offer: String) -> Result {
        let Some(guest) = self.find(id) else { return Ok(()) };
        self.save(&Guest { offer, ..guest }).await
    }

    /// Records that the cluster will not give the call to a colleague.
    pub async fn note_refused_transfer(&mut self, id: &str) -> Result {
        let Some(guest) = self.find(id) else { return Ok(()) };
        self.add_event("transfer_failed", &guest).await?;
        self.save(&Guest { takes_over: false, ..guest }).await
    }

    /// Leaves the customer alone with a guest who cannot own the conversation.
    pub async fn make_successor(&mut self, id: &str) -> Result {
        let Some(guest) = self.find(id).filter(|guest| !guest.role.is_private()) else { return Ok(()) };
        for other in self.guests.clone() {
            if other.id != id {
                self.end(&other.id, Outcome::CallOver).await?;
            }
        }
        self.add_event("call_forwarded", &guest).await?;
        self.save(&Guest { role: Role::Successor, ..guest }).await
    }

    /// Ends a guest's part. The owner returns to the customer from a consultation that is cancelled or not answered.
    /// After a consulted guest hangs up, the hold stays, because the owner may still be speaking.
    pub async fn end(&mut self, id: &str, outcome: Outcome) -> Result {
        let Some(guest) = self.find(id) else { return Ok(()) };
        let now = self.tx.now();
        let guest = Guest { ended_at: Some(now), outcome, ..guest };
        let is_cancelled = outcome == Outcome::Removed || guest.answered_at.is_none();
        if guest.role == Role::Consulted && is_cancelled && guest.host == self.conversation.owner {
            self.call.is_held = false;
        }
        if let Some(answered_at) = guest.answered_at
            && guest.outside_number().is_some()
        {
            daily_limits::count_minutes(&mut self.tx, &self.call.touchpoint, now - answered_at).await?;
        }
        self.flow_input = self.flow_input.take().or(forwarding::input_after(&guest));
        if let Some(event) = ending_event(&guest) {
            self.add_event(event, &guest).await?;
        }
        self.save(&guest).await
    }

    /// Ends and deletes the guests of a call whose phones are all hung up.
    pub async fn clear(&mut self) -> Result {
        for guest in self.guests.clone() {
            self.end(&guest.id, Outcome::CallOver).await?;
        }
        self.tx.run("DELETE FROM call_guest WHERE conversation = $1", args![self.conversation.id]).await
    }
}

fn ending_event(guest: &Guest) -> Option<&'static str> {
    match guest.outcome {
        Outcome::TimeLimit => Some("guest_time_limit"),
        _ if guest.role == Role::Successor => Some("forwarded_call_ended"),
        Outcome::Live | Outcome::TookOver | Outcome::CallOver => None,
        _ if guest.answered_at.is_some() => Some("guest_left"),
        Outcome::Left | Outcome::Removed => None,
        Outcome::Busy | Outcome::NoAnswer | Outcome::WrongNumber | Outcome::Failed => Some("guest_unreached"),
    }
}
