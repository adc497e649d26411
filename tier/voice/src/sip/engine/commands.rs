//! The dialer's commands.

use rsipstack::sip::Method;

use super::party::{Negotiation, Partner, Phase};
use super::{Engine, saved};
use crate::sip::input::{Command, Reply};
use crate::sip::message::status;
use crate::{End, Party, Reason, Refusal};

impl Engine {
    pub(super) fn execute(&mut self, command: Command) {
        match command {
            Command::Ring(ring, local, reply) => {
                // Nobody would ever hang up a party whose number was not received.
                if let Err(Ok(party)) = reply.send(self.ring(ring, local)) {
                    self.hang_up(party, Reason::Unavailable);
                }
            }
            Command::ConnectMedia(party, local, reply) => {
                reply.send(self.connect_media(party, local)).ok();
            }
            Command::Adopt(saved, reply) => {
                reply.send(self.adopt(&saved)).ok();
            }
            Command::Join(parties, reply) => self.join(parties, reply),
            Command::Park(party, reply) => {
                reply.send(self.park(party)).ok();
            }
            Command::HangUp(party, reason, reply) => {
                self.hang_up(party, reason);
                reply.send(Ok(())).ok();
            }
            Command::Save(party, reply) => {
                reply.send(self.save(party).ok_or(Refusal::Gone)).ok();
            }
            Command::HangUpSaved(saved) => {
                if let Some(dialog) = saved::dialog_of(&saved) {
                    self.send_and_forget(dialog.draft(Method::Bye));
                }
            }
        }
    }

    fn join(&mut self, [one, other]: [Party; 2], reply: Reply<()>) {
        let check = |party| match self.parties.get(&party).filter(|_| one != other).map(|state| &state.phase)
        {
            None => Err(Refusal::Gone),
            Some(Phase::Rung { .. }) => Err(Refusal::Unanswered),
            Some(Phase::Waiting { .. } | Phase::Connected) => Ok(()),
        };
        if let Err(refusal) = check(one).and(check(other)) {
            reply.send(Err(refusal)).ok();
            return;
        }
        let partners = [one, other].map(|party| self.parties[&party].joined_to());
        let former: Vec<_> =
            partners.into_iter().flatten().filter(|party| ![one, other].contains(party)).collect();
        self.set_partner(one, Partner::Joined(other));
        self.set_partner(other, Partner::Joined(one));
        if let Some(state) = self.parties.get_mut(&one) {
            state.joining = Some(reply);
        }
        self.park_all(&former);
        self.reconcile(one);
    }

    fn park(&mut self, party: Party) -> Result<(), Refusal> {
        let state = self.parties.get(&party).ok_or(Refusal::Gone)?;
        if matches!(state.phase, Phase::Rung { .. }) {
            return Err(Refusal::Unanswered);
        }
        let both: Vec<_> = [Some(party), state.joined_to()].into_iter().flatten().collect();
        self.park_all(&both);
        Ok(())
    }

    pub(super) fn park_all(&mut self, parties: &[Party]) {
        parties.iter().for_each(|party| self.set_partner(*party, Partner::Parked));
        parties.iter().for_each(|party| self.reconcile(*party));
    }

    /// A `join` that still waits for the previous partner gets [`Refusal::Gone`].
    pub(super) fn set_partner(&mut self, party: Party, partner: Partner) {
        if let Some(state) = self.parties.get_mut(&party) {
            state.partner = partner;
            state.joining = None;
            state.offers = 0;
            if matches!(state.negotiation, Negotiation::Pause(_)) {
                state.negotiation = Negotiation::Idle;
            }
        }
    }

    pub(super) fn hang_up(&mut self, party: Party, reason: Reason) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        if state.is_connected() {
            return self.send_bye(party, End::HungUp);
        }
        if let Negotiation::Owed { request, .. } = state.take_negotiation() {
            match reason {
                Reason::Overloaded => request.reply_with(status::status_of(reason), "Retry-After", "2"),
                _ => request.reply(status::status_of(reason)),
            }
        }
        self.end(party, End::Cancelled);
    }
}
