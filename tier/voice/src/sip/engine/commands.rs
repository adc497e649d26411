//! The dialer's commands, and the responses of the phones that it rings.

use std::time::Duration;

use rsipstack::sip::{Method, StatusCode};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::Engine;
use super::party::{Negotiation, PROBE_EVERY, Partner, PartyState, Phase};
use crate::sip::Account;
use crate::sip::dialog::{Dialog, Draft, SDP};
use crate::sip::input::{Command, Progress, Reply};
use crate::sip::message::sdp::Description;
use crate::sip::message::{address, response, status};
use crate::sip::offer_answer::Playback;
use crate::sip::outgoing_invite::OutgoingInvite;
use crate::{Attempt, End, Event, Name, Party, Reason, Refusal, Ring, SavedDialog};

/// A PBX confirms an INVITE at once, so this is ample time for its first response.
const TRYING_TIME: Duration = Duration::from_secs(10);
/// The last resort for a ringing phone that neither its owner, the PBX nor the dialer's user ends.
const RING_TIME_MAX: Duration = Duration::from_secs(600);

impl Engine {
    pub(super) fn execute(&mut self, command: Command) {
        match command {
            Command::Ring(ring, reply) => {
                // Nobody would ever hang up a party whose number was not received.
                if let Err(Ok(party)) = reply.send(self.ring(&ring)) {
                    self.hang_up(party, Reason::Unavailable);
                }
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
                let state = self.parties.get(&party).filter(|state| state.is_connected());
                reply.send(state.map(|state| SavedDialog(state.dialog.save())).ok_or(Refusal::Gone)).ok();
            }
            Command::HangUpSaved(saved) => {
                if let Some(dialog) = Dialog::restore(&saved.0) {
                    self.stack.send_and_forget(dialog.draft(Method::Bye));
                }
            }
        }
    }

    fn ring(&mut self, ring: &Ring) -> Result<Party, Refusal> {
        if !self.has_room() {
            return Err(Refusal::Full);
        }
        let with = ring.with.map(|with| self.parties.get(&with).ok_or(Refusal::Gone)).transpose()?;
        let playback = Playback {
            audio: with.and_then(|with| with.session.remote_media.for_partner().audio),
            is_held: false,
        };
        let mut session = self.new_session();
        let invite = invite_of(&self.stack.account, ring).with_body(SDP, session.offer(&playback));
        let unwanted = CancellationToken::new();
        let phase = Phase::Rung {
            _wanted: unwanted.clone().drop_guard(),
            began: Instant::now(),
            is_ringing: false,
            early: Vec::new(),
        };
        let due = Instant::now() + TRYING_TIME;
        let party = self.add(PartyState::new(
            invite.dialog.clone(),
            phase,
            session,
            Negotiation::Offered(playback),
            due,
        ));
        OutgoingInvite { stack: self.stack.clone(), party, invite, unwanted, inputs: self.inputs.clone() }
            .start();
        Ok(party)
    }

    pub(super) fn on_progress(&mut self, party: Party, progress: Progress) {
        let Some(PartyState { phase: Phase::Rung { is_ringing, .. }, due, .. }) =
            self.parties.get_mut(&party)
        else {
            // The answer has crossed our CANCEL.
            if let Progress::Answered { dialog, .. } = progress {
                self.stack.send_and_forget(dialog.draft(Method::Bye));
            }
            return;
        };
        match progress {
            Progress::Trying | Progress::Ringing if *is_ringing => {}
            Progress::Trying => *due = Instant::now() + RING_TIME_MAX,
            Progress::Ringing => {
                *is_ringing = true;
                *due = Instant::now() + RING_TIME_MAX;
                self.notify(Event::Ringing(party));
            }
            Progress::Answered { dialog, response } => {
                self.report_attempt(party, response::read(&response));
                self.on_answered(party, *dialog, &response.body);
            }
            Progress::Refused(response) => {
                self.report_attempt(party, response::read(&response));
                self.end(party, status::end_of(response.status_code.code()));
            }
            Progress::NoResponse => {
                self.report_attempt(party, Attempt::default());
                self.end(party, End::Unreachable);
            }
        }
    }

    fn report_attempt(&mut self, party: Party, attempt: Attempt) {
        let Some(state) = self.parties.get(&party) else { return };
        let Phase::Rung { began, is_ringing, .. } = state.phase else { return };
        let call_id = state.dialog.call_id.clone();
        let attempt = Attempt { call_id, has_rung: is_ringing, duration: began.elapsed(), ..attempt };
        self.notify(Event::Attempted(party, Box::new(attempt)));
    }

    fn on_answered(&mut self, party: Party, dialog: Dialog, body: &[u8]) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        state.dialog = dialog;
        state.due = Instant::now() + PROBE_EVERY;
        let phase = std::mem::replace(&mut state.phase, Phase::Connected);
        let (Negotiation::Offered(playback), Some(answer)) =
            (state.take_negotiation(), Description::parse(body))
        else {
            return self.send_bye(party, End::Failed(StatusCode::NotAcceptableHere.code()));
        };
        state.session.take_answer(playback, answer);
        state.reported_hold = state.session.remote_media.is_holding;
        self.notify(Event::Answered(party));
        if let Phase::Rung { early, .. } = phase {
            early.into_iter().for_each(|request| self.on_request(request));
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
            request.reply(status::status_of(reason));
        }
        self.end(party, End::Cancelled);
    }
}

/// A PBX knows a registered account by `From`, so the number to show goes into the name there. A trunk that knows our
/// address reads it from `From` itself. Both get it in `P-Asserted-Identity`.
fn invite_of(account: &Account, ring: &Ring) -> Draft {
    let host = account.host();
    let caller = ring.shown.number.as_ref().or(account.number.as_ref());
    let name = ring.shown.name.clone().or_else(|| Name::new(caller?.as_str()));
    // Carriers take only the account's own number, and a caller's is not ours to assert.
    let shown = if ring.to.is_outside() { account.number.as_ref() } else { caller };
    let shown = shown.map(&*account.written);
    let shown = shown.as_ref();
    let named = |number| address::named(name.as_ref(), &address::uri(number, &host));
    let from = shown.filter(|_| !account.registers).unwrap_or(&account.user);
    let to = address::uri(&(account.written)(&ring.to), &host);
    let invite = Dialog::outgoing(&named(from), &to, to.clone()).draft(Method::Invite);
    invite.with("P-Asserted-Identity", named(shown.unwrap_or(&account.user)))
}
