//! Handles the requests that the PBX sends: new calls, re-INVITEs, key presses and hang-ups.

use std::time::Duration;

use rsipstack::sip::{Method, StatusCode};
use tokio::time::Instant;

use super::Engine;
use super::party::{Negotiation, PartyState, Phase};
use crate::sip::dialog::{ALLOWED, Dialog};
use crate::sip::incoming::{Incoming, Invite};
use crate::sip::message::sdp::Description;
use crate::sip::message::server_audio::Agreement;
use crate::sip::message::session_timer::INTERVAL_S_MIN;
use crate::sip::message::{address, caller_id, key_press, parser};
use crate::{EVENTS_MAX, End, Event, Party};

/// For a caller whose CANCEL was lost. Carriers end an unanswered call within minutes.
const WAITING_TIME_MAX: Duration = Duration::from_secs(3_600);
/// A re-INVITE and a BYE.
const EARLY_REQUESTS_MAX: usize = 2;
const EXTENSIONS: [&str; 2] = ["100rel", "timer"];

impl Engine {
    pub(super) fn on_request(&mut self, incoming: Incoming) {
        let method = incoming.request.method;
        if !matches!(
            method,
            Method::Invite | Method::Bye | Method::Options | Method::Update | Method::Info | Method::PRack
        ) {
            // This includes REFER: transfers are made at the desk, and a phone's own transfer could lead to any number.
            return incoming.reply_with(StatusCode::MethodNotAllowed, "Allow", ALLOWED);
        }
        let required = parser::extensions(&incoming.request.headers, "Require");
        let unknown: Vec<_> = required.filter(|name| !EXTENSIONS.contains(name)).collect();
        if !unknown.is_empty() && method != Method::Bye {
            let unknown = unknown.join(", ");
            return incoming.reply_with(StatusCode::BadExtension, "Unsupported", &unknown);
        }
        if matches!(method, Method::Invite | Method::Update)
            && incoming.session_timer().is_some_and(|timer| timer.interval_s < INTERVAL_S_MIN)
        {
            return incoming.reply_with(StatusCode::from(422), "Min-SE", &INTERVAL_S_MIN.to_string());
        }
        let party = self.by_call_id.get(incoming.header("Call-ID")).copied();
        let is_in_dialog = address::tag(incoming.header("To")).is_some();
        match (method, party) {
            (Method::Options, _) if !is_in_dialog => incoming.reply_with(StatusCode::OK, "Allow", ALLOWED),
            (Method::Invite, None) if !is_in_dialog => self.on_call(incoming),
            // Our own INVITE has come back, or one INVITE has come by two ways.
            (Method::Invite, Some(_)) if !is_in_dialog => incoming.reply(StatusCode::LoopDetected),
            (_, Some(party)) if self.parties[&party].dialog.owns(&incoming.request) => {
                self.in_dialog(party, incoming)
            }
            (Method::Bye, None) if self.leaving.remove(incoming.header("Call-ID")).is_some() => {
                incoming.reply(StatusCode::OK);
            }
            (_, None) if is_in_dialog => self.takeover.keep_or_refuse(incoming),
            _ => incoming.reply(StatusCode::CallTransactionDoesNotExist),
        }
    }

    fn on_call(&mut self, mut incoming: Incoming) {
        if self.is_stopping || !self.has_room() {
            return incoming.reply(StatusCode::ServiceUnavailable);
        }
        let stack = incoming.stack.clone();
        self.trunks.note_traffic(stack.trunk, true);
        self.report_trunks();
        let Some(dialog) = Dialog::incoming(&incoming.request, incoming.link.clone(), stack.trunk) else {
            return incoming.reply(StatusCode::BadRequest);
        };
        let Ok(offer) = offer_of(&incoming) else { return incoming.reply(StatusCode::NotAcceptableHere) };
        if let (Some(offer), Some(rules)) = (&offer, &stack.account.audio)
            && let Err(mismatch) = Agreement::with_offer(offer, rules)
        {
            self.notify(Event::UnusableAudio(mismatch));
            return incoming.reply(StatusCode::NotAcceptableHere);
        }
        dialog.local().clone_into(&mut incoming.to);
        let mut session = self.new_session(stack.trunk);
        let before = offer.map(|offer| session.take_offer(offer));
        let invite = incoming.request.clone();
        let now = Instant::now();
        let phase = Phase::Waiting { until: now + WAITING_TIME_MAX };
        let negotiation = Negotiation::Owed { request: Box::new(incoming), before };
        let state = PartyState::new(dialog, phase, session, negotiation, now);
        let party = self.next_party();
        self.insert(party, PartyState { remote_sequence: parser::sequence(&invite), ..state });
        self.send_ringing(party);
        self.notify(Event::Arrived(caller_id::arrival(party, &invite, &stack.account.user)));
    }

    fn in_dialog(&mut self, party: Party, incoming: Incoming) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        match (incoming.request.method, &mut state.phase) {
            (Method::Bye | Method::Invite, Phase::Rung { early, .. }) if early.len() < EARLY_REQUESTS_MAX => {
                early.push(incoming);
            }
            (Method::Bye, _) => {
                let end = if state.is_connected() { End::HungUp } else { End::Cancelled };
                incoming.reply(StatusCode::OK);
                self.end(party, end);
            }
            (Method::Invite | Method::Update, _) => self.on_offer(party, incoming),
            (Method::PRack, _) => self.on_prack(party, incoming),
            (Method::Info, _) => self.on_info(party, incoming),
            _ => incoming.reply_with(StatusCode::OK, "Allow", ALLOWED),
        }
    }

    /// A re-INVITE or an UPDATE: the phone's hold, a new address, or a session's refresh.
    fn on_offer(&mut self, party: Party, incoming: Incoming) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        if incoming.sequence() < state.remote_sequence {
            return incoming.reply(StatusCode::ServerInternalError);
        }
        state.remote_sequence = incoming.sequence();
        let Ok(offer) = offer_of(&incoming) else { return incoming.reply(StatusCode::NotAcceptableHere) };
        state.dialog.retarget(&incoming.request.headers);
        if offer.is_none() && incoming.request.method == Method::Update {
            state.timer = incoming.session_timer();
            if let Some(timer) = state.timer.filter(|_| state.is_connected()) {
                state.due = state.due.min(Instant::now() + timer.refresh_after());
            }
            incoming.accept(Vec::new());
            return self.report_media(party);
        }
        // Once our offer has an early answer, the network may change what it plays before the phone is picked up.
        if let (Phase::Rung { early_answer: Some(_), .. }, Some(offer)) = (&state.phase, &offer)
            && incoming.request.method == Method::Update
        {
            let before = state.session.take_offer(offer.clone());
            let Some(answer) = state.session.answer(state.session.negotiated.clone()) else {
                state.session.remote_media = before;
                return incoming.reply(StatusCode::NotAcceptableHere);
            };
            incoming.accept(answer);
            return self.report_media(party);
        }
        match state.negotiation {
            Negotiation::Offered(_) | Negotiation::Accepted { offered: Some(_), .. } => {
                return incoming.reply(StatusCode::RequestPending);
            }
            Negotiation::Owed { .. } => {
                return incoming.reply_with(StatusCode::ServerInternalError, "Retry-After", "2");
            }
            // A request in the dialog shows that our 200 has arrived.
            Negotiation::Idle | Negotiation::Pause(_) | Negotiation::Accepted { offered: None, .. } => {}
        }
        if incoming.request.method == Method::Invite {
            incoming.trying();
        }
        let before = offer.map(|offer| state.session.take_offer(offer));
        state.negotiation = Negotiation::Owed { request: Box::new(incoming), before };
        for party in [Some(party), state.joined_to()].into_iter().flatten() {
            self.parties.entry(party).and_modify(|state| state.offers = 0);
        }
        self.reconcile(party);
    }

    fn on_info(&mut self, party: Party, incoming: Incoming) {
        let kind = key_press::content_type(incoming.header("Content-Type"));
        if self.parties[&party].media_server().is_some()
            && let Some(key) = kind.and_then(|_| key_press::parse(&incoming.request.body))
        {
            if self.pending_events.len() >= EVENTS_MAX {
                return incoming.reply_with(StatusCode::ServerInternalError, "Retry-After", "2");
            }
            self.notify(Event::Key { party, key });
        }
        let partner = self.parties[&party].joined_to().and_then(|partner| self.parties.get(&partner));
        if let (Some(kind), Some(partner)) = (kind, partner.filter(|partner| partner.is_connected())) {
            self.send_and_forget(
                partner.dialog.draft(Method::Info).with_body(kind, incoming.request.body.clone()),
            );
        }
        incoming.reply(StatusCode::OK);
    }

    /// A CANCEL that has crossed our 200 changes nothing: the caller sends a BYE.
    pub(super) fn on_cancel(&mut self, invite: &Invite) {
        let Some(&party) = self.by_call_id.get(&invite.call_id) else { return };
        let Some(state) = self.parties.get_mut(&party) else { return };
        if !matches!(&state.negotiation, Negotiation::Owed { request, .. } if request.sequence() == invite.sequence)
        {
            return;
        }
        if !state.is_connected() {
            self.end(party, End::Cancelled);
        } else if let Some(request) = state.withdraw_offer() {
            request.reply(StatusCode::RequestTerminated);
            self.reconcile(party);
        }
    }

    pub(super) fn on_ack(&mut self, invite: &Invite, ack: Option<Vec<u8>>) {
        if let Some(dialog) = self.leaving.remove(&invite.call_id) {
            return self.send_and_forget(dialog.draft(Method::Bye));
        }
        let Some(&party) = self.by_call_id.get(&invite.call_id) else { return };
        let Some(state) = self.parties.get_mut(&party) else { return };
        if !matches!(state.negotiation, Negotiation::Accepted { sequence, .. } if sequence == invite.sequence)
        {
            return;
        }
        let negotiation = state.take_negotiation();
        let Some(body) = ack else { return self.send_bye(party, End::Unreachable) };
        state.postpone_probe();
        if let Negotiation::Accepted { offered: Some(playback), .. } = negotiation {
            let is_first = state.session.agreement.is_none();
            if state.session.take_answer(playback, &body).is_err() {
                return self.send_bye(party, End::Failed(StatusCode::NotAcceptableHere.code()));
            }
            if is_first {
                state.align_payloads();
            }
        }
        self.reconcile(party);
    }
}

/// A body describes no audio that we can carry, as a fax's does.
struct NoAudio;

fn offer_of(incoming: &Incoming) -> Result<Option<Description>, NoAudio> {
    let body = incoming.request.body.trim_ascii();
    let rules = incoming.stack.account.audio.as_ref();
    // Phones offer optional SRTP as two streams. If none is usable, the first gives the reason.
    let is_unusable =
        |offer: &Description| rules.is_some_and(|rules| Agreement::with_offer(offer, rules).is_err());
    let offer = || Description::parse_each(body).into_iter().min_by_key(is_unusable).ok_or(NoAudio);
    (!body.is_empty()).then(offer).transpose()
}
