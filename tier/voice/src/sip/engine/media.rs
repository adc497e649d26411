//! Renegotiates each party's audio until it matches what that party should hear.
//!
//! Joining, parking, a phone's hold and a probe all work the same way: after any change, [`Engine::reconcile`] compares
//! the negotiated audio with the wanted one and takes the next step. A party's offer is answered once its partner has
//! accepted it.

use std::time::Duration;

use rsipstack::sip::{Method, Response, StatusCode};
use tokio::time::Instant;

use super::Engine;
use super::party::{Negotiation, Partner, PartyState, Phase};
use crate::sip::dialog::SDP;
use crate::sip::input::Input;
use crate::sip::message::session_timer::SessionTimer;
use crate::sip::offer_answer::Playback;
use crate::sip::stack::TRANSACTION_TIME;
use crate::{End, Event, Party, Refusal};

/// Two phones that each change their audio with every answer would never settle.
const OFFERS_MAX: u8 = 6;

impl Engine {
    pub(super) fn reconcile(&mut self, party: Party) {
        let partner = self.parties.get(&party).and_then(PartyState::joined_to);
        // The partner's move may be what the party's waits for.
        for party in [Some(party), partner, Some(party)].into_iter().flatten() {
            self.advance(party);
        }
        for party in [Some(party), partner].into_iter().flatten() {
            self.report(party);
        }
    }

    fn partner_of(&self, state: &PartyState) -> Option<&PartyState> {
        self.parties.get(&state.joined_to()?)
    }

    fn wanted(&self, state: &PartyState) -> Playback {
        match (state.partner, self.partner_of(state)) {
            (Partner::MediaServer(local), _) => self.playback_of(local, state.dialog.trunk),
            (_, Some(partner)) => partner.session.remote_media.for_partner(),
            (Partner::Parked, _) => Playback::SILENCE,
            _ if matches!(state.negotiation, Negotiation::Owed { .. }) => Playback::SILENCE,
            _ => state.session.negotiated.clone(),
        }
    }

    fn is_settled(&self, state: &PartyState) -> bool {
        matches!(state.negotiation, Negotiation::Idle | Negotiation::Accepted { offered: None, .. })
            && state.session.negotiated == self.wanted(state)
    }

    fn advance(&mut self, party: Party) {
        let now = Instant::now();
        if let Some(state) = self.parties.get_mut(&party)
            && matches!(state.negotiation, Negotiation::Pause(until) if until <= now)
        {
            state.negotiation = Negotiation::Idle;
        }
        let Some(state) = self.parties.get(&party) else { return };
        let partner = self.partner_of(state);
        let wanted = self.wanted(state);
        match &state.negotiation {
            Negotiation::Owed { before, .. } => {
                let has_taken_it = |partner: &PartyState| {
                    before.is_none()
                        || self.is_settled(partner)
                        || matches!(partner.negotiation, Negotiation::Owed { .. })
                };
                if partner.map_or(state.is_connected() || wanted.server.is_some(), has_taken_it) {
                    self.accept(party, wanted);
                }
            }
            Negotiation::Idle if state.session.negotiated != wanted || state.due <= now => {
                let is_changing = |partner: &PartyState| {
                    matches!(
                        partner.negotiation,
                        Negotiation::Offered(_) | Negotiation::Accepted { offered: Some(_), .. }
                    )
                };
                if !partner.is_some_and(is_changing) {
                    self.offer(party, wanted);
                }
            }
            _ => {}
        }
    }

    /// Sends the 200 that a party waits for: with our answer, or with our offer if it has made none.
    fn accept(&mut self, party: Party, playback: Playback) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let has_offered = matches!(state.negotiation, Negotiation::Owed { before: Some(_), .. });
        let offered = (!has_offered).then(|| playback.clone());
        let body = if has_offered {
            state.session.answer(playback)
        } else {
            Some(state.session.requested_offer(&playback))
        };
        let Some(body) = body else { return self.on_media_rejected(party) };
        let Negotiation::Owed { request, .. } = state.take_negotiation() else { return };
        if request.request.method == Method::Invite {
            state.negotiation = Negotiation::Accepted { sequence: request.sequence(), offered };
        }
        state.phase = Phase::Connected;
        state.timer = request.session_timer();
        state.postpone_probe();
        request.accept(body);
    }

    fn offer(&mut self, party: Party, playback: Playback) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        if state.session.negotiated == playback {
            state.offers = 0;
        }
        if state.offers == OFFERS_MAX {
            state.postpone_probe();
            return self.on_media_rejected(party);
        }
        state.offers += 1;
        let mut invite = state.dialog.draft(Method::Invite).with_body(SDP, state.session.offer(&playback));
        if let Some(timer) = state.timer {
            invite = invite.with("Supported", "timer").with("Session-Expires", timer.in_request());
        }
        state.negotiation = Negotiation::Offered(playback);
        let sockets = self.trunks.sockets(state.dialog.trunk).clone();
        let inputs = self.inputs.clone();
        sockets.stack.clone().spawn(async move {
            sockets.reach_peer_of(&invite.dialog).await;
            let response = sockets.stack.ask(&invite, TRANSACTION_TIME).await;
            inputs.send(Input::Reinvited { party, response }).await.ok();
        });
    }

    pub(super) fn on_reinvited(&mut self, party: Party, response: Option<Response>) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let Negotiation::Offered(playback) = state.take_negotiation() else { return };
        let is_probe = playback == state.session.negotiated;
        let has_missed_probe = std::mem::take(&mut state.has_missed_probe);
        let repeated_probes = std::mem::take(&mut state.repeated_probes);
        let has_server = playback.server.is_some();
        state.postpone_probe();
        let status = response.as_ref().map_or(408, |response| response.status_code.code());
        match (status, response) {
            (200..=299, Some(response)) => {
                state.dialog.retarget(&response.headers);
                state.timer = SessionTimer::of_response(&response.headers).filter(|_| has_server);
                state.postpone_probe();
                if state.session.take_answer(playback, &response.body).is_err() {
                    self.on_media_rejected(party);
                }
            }
            // Its BYE was lost.
            (481, _) => self.end(party, End::HungUp),
            // Carriers also say so with these (RFC 5057, section 5.1).
            (404 | 410 | 604, _) if has_server => self.send_bye(party, End::HungUp),
            // This probe may carry a new `Contact` or refresh a timer, so it cannot wait for the next.
            (422 | 491 | 500, Some(response)) if has_server && repeated_probes < OFFERS_MAX => {
                if status == 422 {
                    state.timer = SessionTimer::of_refusal(&response.headers);
                }
                state.repeated_probes = repeated_probes + 1;
                state.due = Instant::now() + yield_time(party, repeated_probes);
                state.negotiation = Negotiation::Pause(state.due);
            }
            // The audio outlives a PBX that restarts.
            (408 | 502..=504, _) if is_probe && !has_missed_probe => state.has_missed_probe = true,
            (408 | 502..=504, _) => self.send_bye(party, End::Unreachable),
            (491 | 500, _) => {
                state.negotiation = Negotiation::Pause(Instant::now() + yield_time(party, state.offers))
            }
            _ if is_probe => {}
            (415 | 488 | 606, _) => match self.partner_to_adapt(party) {
                Some(partner) => self.advance(partner),
                None => self.on_media_rejected(party),
            },
            _ => self.on_media_rejected(party),
        }
        self.reconcile(party);
    }

    /// The partner of a party that has refused its codec, unless it was asked already. A phone may answer with one codec
    /// of several (RFC 3264, section 6.1), so it may well have the party's.
    fn partner_to_adapt(&self, party: Party) -> Option<Party> {
        let state = self.parties.get(&party)?;
        let partner = self.partner_of(state)?;
        let own_sound = state.session.remote_media.for_partner().audio?;
        let has_common_codec =
            partner.session.remote_media.for_partner().audio?.answering(&own_sound).is_some();
        let is_unasked = partner.offers == 0
            && matches!(partner.negotiation, Negotiation::Idle)
            && !self.is_settled(partner);
        state.joined_to().filter(|_| is_unasked && !has_common_codec)
    }

    /// Handles a party that rejects its partner's audio. An offer that caused this is refused, and a `join` fails.
    fn on_media_rejected(&mut self, party: Party) {
        let Some(state) = self.parties.get(&party) else { return };
        let wanted = self.wanted(state);
        if wanted.server.is_some() {
            return self.on_server_rejected(party, &wanted);
        }
        let both: Vec<_> = [Some(party), state.joined_to()].into_iter().flatten().collect();
        let mut is_withdrawn = false;
        let mut joining = None;
        for party in &both {
            let Some(state) = self.parties.get_mut(party) else { continue };
            joining = joining.or(state.joining.take());
            if let Some(request) = state.withdraw_offer() {
                request.reply(StatusCode::NotAcceptableHere);
                is_withdrawn = true;
            }
        }
        if let Some(joining) = joining {
            joining.send(Err(Refusal::NoCommonCodec)).ok();
            self.park_all(&both);
        } else if !is_withdrawn {
            // Asking again would change nothing.
            self.parties.entry(party).and_modify(|state| state.session.negotiated = wanted);
        }
    }

    /// Reports a completed `join`, new audio and a phone's hold.
    fn report(&mut self, party: Party) {
        let Some(state) = self.parties.get(&party) else { return };
        let is_joined =
            self.is_settled(state) && self.partner_of(state).is_some_and(|other| self.is_settled(other));
        let Some(state) = self.parties.get_mut(&party) else { return };
        if let Some(joining) = state.joining.take_if(|_| is_joined) {
            joining.send(Ok(())).ok();
        }
        let is_held = state.session.remote_media.is_holding;
        let awaits_answer = matches!(
            state.negotiation,
            Negotiation::Offered(_) | Negotiation::Accepted { offered: Some(_), .. }
        );
        if is_held != state.reported_hold
            && state.is_connected()
            && !matches!(state.negotiation, Negotiation::Owed { .. })
        {
            state.reported_hold = is_held;
            self.pending_events
                .retain(|event| !matches!(event, Event::Held { party: held, .. } if *held == party));
            self.notify(Event::Held { party, is_held });
        }
        if !awaits_answer {
            self.report_media(party);
        }
    }
}

/// The pause after crossed offers (RFC 3261, section 14.1). It varies, so that the two sides do not collide again, and
/// always uses the shorter range, because a person is waiting to be heard.
fn yield_time(party: Party, offers: u8) -> Duration {
    Duration::from_millis(200 + (party.0 + u64::from(offers)) * 700 % 1_800)
}
