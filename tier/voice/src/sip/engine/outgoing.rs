//! Rings a phone and follows its responses. A call that fails at the first trunk is made again at the second.

use std::time::Duration;

use audio::LocalEndpoint;
use rsipstack::sip::{Method, Response, StatusCode};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::Engine;
use super::party::{Negotiation, Partner, PartyState, Phase};
use crate::sip::Account;
use crate::sip::dialog::{Dialog, Draft, SDP};
use crate::sip::input::Progress;
use crate::sip::message::session_timer::SessionTimer;
use crate::sip::message::{address, response, status};
use crate::sip::offer_answer::Playback;
use crate::sip::outgoing_invite::OutgoingInvite;
use crate::{Attempt, End, Event, Fault, Name, Number, Party, Refusal, Ring, Trunk};

/// A PBX confirms an INVITE at once, so this is ample time for its first response.
const TRYING_TIME: Duration = Duration::from_secs(10);
/// The same while a second trunk stands by. The INVITE has been sent four times by then.
const FAILOVER_TIME: Duration = Duration::from_secs(4);
/// The last resort for a ringing phone that neither its owner, the PBX nor the dialer's user ends.
const RING_TIME_MAX: Duration = Duration::from_secs(600);

impl Engine {
    pub(super) fn ring(&mut self, ring: Ring, local: Option<LocalEndpoint>) -> Result<Party, Refusal> {
        if !self.has_room() {
            return Err(Refusal::Full);
        }
        if local.is_none() && ring.with.is_some_and(|with| !self.parties.contains_key(&with)) {
            return Err(Refusal::Gone);
        }
        let party = self.next_party();
        self.invite(party, ring, local, self.trunks.preferred());
        Ok(party)
    }

    fn invite(&mut self, party: Party, ring: Ring, local: Option<LocalEndpoint>, trunk: Trunk) {
        let stack = self.trunks.stack(trunk).clone();
        let playback = match (local, ring.with.and_then(|with| self.parties.get(&with))) {
            (Some(local), _) => self.playback_of(local, trunk),
            (None, Some(with)) => Playback { is_held: false, ..with.session.remote_media.for_partner() },
            (None, None) => Playback::SILENCE,
        };
        let mut session = self.new_session(trunk);
        let mut invite = invite_of(&stack.account, &ring).with_body(SDP, session.offer(&playback));
        invite.dialog.trunk = trunk;
        invite.dialog.preload(stack.service_route.borrow().clone());
        if local.is_some() {
            let interval = SessionTimer::PROPOSED.interval_s.to_string();
            invite = invite.with("Supported", "100rel, timer").with("Session-Expires", interval);
        }
        let can_fail_over = trunk == Trunk::First && self.trunks.can_fail_over();
        let unwanted = CancellationToken::new();
        let phase = Phase::Rung {
            _wanted: unwanted.clone().drop_guard(),
            began: Instant::now(),
            is_ringing: false,
            early: Vec::new(),
            early_answer: None,
            failover: can_fail_over.then(|| Box::new(ring)),
        };
        let due = Instant::now() + if can_fail_over { FAILOVER_TIME } else { TRYING_TIME };
        let state =
            PartyState::new(invite.dialog.clone(), phase, session, Negotiation::Offered(playback), due);
        self.insert(
            party,
            PartyState { partner: local.map_or(Partner::Nobody, Partner::MediaServer), ..state },
        );
        OutgoingInvite { stack, party, invite, unwanted, inputs: self.inputs.clone() }.start();
    }

    pub(super) fn on_progress(&mut self, party: Party, trunk: Trunk, progress: Progress) {
        if self.parties.get(&party).is_some_and(|state| state.dialog.trunk == trunk) {
            self.trunks.note_traffic(trunk, !matches!(progress, Progress::NoResponse));
            self.report_trunks();
        }
        self.fail_over_if_needed(party, trunk, &progress);
        let state = self.parties.get_mut(&party).filter(|state| state.dialog.trunk == trunk);
        let Some(PartyState { phase: Phase::Rung { is_ringing, .. }, due, .. }) = state else {
            // The answer has crossed our CANCEL.
            if let Progress::Answered { dialog, .. } = progress {
                self.send_and_forget(dialog.draft(Method::Bye));
            }
            return;
        };
        match progress {
            Progress::Trying if *is_ringing => {}
            Progress::Trying => *due = Instant::now() + RING_TIME_MAX,
            Progress::Ringing { body } => {
                if !std::mem::replace(is_ringing, true) {
                    *due = Instant::now() + RING_TIME_MAX;
                    self.notify(Event::Ringing(party));
                }
                self.on_early_answer(party, body);
            }
            Progress::Answered { dialog, response } => self.on_answered(party, *dialog, &response),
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

    /// The first response after the 100 decides, so a phone that has rung is not rung again.
    fn fail_over_if_needed(&mut self, party: Party, trunk: Trunk, progress: &Progress) {
        let outcome = match progress {
            Progress::Trying => return,
            Progress::Ringing { .. } | Progress::Answered { .. } => Ok(()),
            Progress::Refused(response) => match response.status_code.code() {
                status @ (408 | 500..=599) => Err(Fault::Refused(status)),
                _ => Ok(()),
            },
            Progress::NoResponse => Err(Fault::NoAnswer),
        };
        let Some(state) = self.parties.get_mut(&party).filter(|_| trunk == Trunk::First) else { return };
        let Phase::Rung { failover, .. } = &mut state.phase else { return };
        let Some(ring) = failover.take() else { return };
        if outcome.is_err() {
            let local = state.media_server();
            self.invite(party, *ring, local, Trunk::Second);
        }
        self.trunks.note_call(outcome);
        self.report_trunks();
    }

    fn report_attempt(&mut self, party: Party, attempt: Attempt) {
        let Some(state) = self.parties.get(&party) else { return };
        let Phase::Rung { began, is_ringing, .. } = state.phase else { return };
        let call_id = state.dialog.call_id.clone();
        let attempt = Attempt { call_id, has_rung: is_ringing, duration: began.elapsed(), ..attempt };
        self.notify(Event::Attempted(party, Box::new(attempt)));
    }

    fn on_early_answer(&mut self, party: Party, body: Vec<u8>) {
        let Some(PartyState { phase, negotiation, session, .. }) = self.parties.get_mut(&party) else {
            return;
        };
        if let (Phase::Rung { early_answer, .. }, Negotiation::Offered(playback)) = (phase, negotiation)
            && early_answer.as_ref() != Some(&body)
            && session.take_answer(playback.clone(), &body).is_ok()
        {
            *early_answer = Some(body);
            self.report_media(party);
        }
    }

    fn on_answered(&mut self, party: Party, dialog: Dialog, response: &Response) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let Negotiation::Offered(playback) = state.take_negotiation() else { return };
        let mismatch = match &state.phase {
            // The 200 may omit or repeat an early answer, which an UPDATE may have replaced since.
            Phase::Rung { early_answer: Some(early), .. }
                if response.body.is_empty() || response.body == *early =>
            {
                None
            }
            _ => state.session.take_answer(playback, &response.body).err(),
        };
        let has_server = state.media_server().is_some();
        self.report_attempt(
            party,
            Attempt { mismatch: mismatch.filter(|_| has_server), ..response::read(response) },
        );

        let Some(state) = self.parties.get_mut(&party) else { return };
        state.dialog = dialog;
        let phase = std::mem::replace(&mut state.phase, Phase::Connected);
        if mismatch.is_some() {
            return self.send_bye(party, End::Failed(StatusCode::NotAcceptableHere.code()));
        }
        state.timer = SessionTimer::of_response(&response.headers).filter(|_| has_server);
        state.postpone_probe();
        state.align_payloads();
        state.reported_hold = state.session.remote_media.is_holding;
        self.report_media(party);
        self.notify(Event::Answered(party));
        if let Phase::Rung { early, .. } = phase {
            early.into_iter().for_each(|request| self.on_request(request));
        }
        self.reconcile(party);
    }
}

/// A PBX knows a registered account by `From`, so the number to show goes into the name there. A trunk that knows our
/// address reads it from `From` itself. Both get it in `P-Asserted-Identity`.
///
/// Networks built on IMS want `user=phone` on a global number, and read a registered account's choice of its numbers
/// from `P-Preferred-Identity`. A call to an extension has neither.
fn invite_of(account: &Account, ring: &Ring) -> Draft {
    let host = account.host();
    let own = ring.from.as_ref().or(account.number.as_ref());
    let caller = ring.shown.number.as_ref().or(own);
    let name = ring.shown.name.clone().or_else(|| Name::new(caller?.as_str()));
    // Carriers take only the account's own number, and a caller's is not ours to assert.
    let shown = if ring.to.is_outside() { own } else { caller };
    let shown = shown.map(&*account.written);
    let shown = shown.as_ref();
    let uri = |number: &Number| {
        let digits = number.as_str().strip_prefix('+').filter(|_| ring.to.is_outside());
        let is_global = digits.is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_digit()));
        address::uri(number, &host) + if is_global { ";user=phone" } else { "" }
    };
    let from = match shown.filter(|_| !account.registers) {
        Some(number) => uri(number),
        None => address::uri(&account.user, &host),
    };
    let to = uri(&(account.written)(&ring.to));
    let invite =
        Dialog::outgoing(&address::named(name.as_ref(), &from), &to, to.clone()).draft(Method::Invite);
    let asserted = address::named(name.as_ref(), &uri(shown.unwrap_or(&account.user)));
    let invite = invite.with("P-Asserted-Identity", asserted);
    match shown.filter(|_| account.registers && ring.to.is_outside()) {
        Some(number) => invite.with("P-Preferred-Identity", address::named(None, &uri(number))),
        None => invite,
    }
}
