//! Handles the requests that the PBX sends: new calls, re-INVITEs, key presses and hang-ups.

use std::time::Duration;

use rsipstack::sip::{Method, StatusCode};
use tokio::time::Instant;

use super::party::{Negotiation, PROBE_EVERY, PartyState, Phase};
use super::{Engine, RINGING_EVERY};
use crate::sip::dialog::{ALLOWED, Dialog};
use crate::sip::incoming::{Incoming, Invite};
use crate::sip::message::sdp::Description;
use crate::sip::message::{address, caller_id, parser};
use crate::{End, Event, Party};

/// For a caller whose CANCEL was lost. Carriers end an unanswered call within minutes.
const WAITING_TIME_MAX: Duration = Duration::from_secs(3_600);
/// A re-INVITE and a BYE.
const EARLY_REQUESTS_MAX: usize = 2;
/// The bodies of INFO that carry a key press.
const KEY_PRESSES: [&str; 2] = ["application/dtmf-relay", "application/dtmf"];

impl Engine {
    pub(super) fn on_request(&mut self, incoming: Incoming) {
        let method = incoming.request.method;
        if !matches!(method, Method::Invite | Method::Bye | Method::Options | Method::Update | Method::Info) {
            // This includes REFER: transfers are made at the desk, and a phone's own transfer could lead to any number.
            return incoming.reply_with(StatusCode::MethodNotAllowed, "Allow", ALLOWED);
        }
        // A session timer needs nothing of us: without one in our answer, the asker refreshes or does without.
        let required = parser::values(&incoming.request.headers, "Require").flat_map(|list| list.split(','));
        let unknown: Vec<_> = required.map(str::trim).filter(|name| !["timer", ""].contains(name)).collect();
        if !unknown.is_empty() && method != Method::Bye {
            let unknown = unknown.join(", ");
            return incoming.reply_with(StatusCode::BadExtension, "Unsupported", &unknown);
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
            _ => incoming.reply(StatusCode::CallTransactionDoesNotExist),
        }
    }

    fn on_call(&mut self, mut incoming: Incoming) {
        if self.is_stopping || !self.has_room() {
            return incoming.reply(StatusCode::ServiceUnavailable);
        }
        let Some(dialog) = Dialog::incoming(&incoming.request, incoming.link.clone()) else {
            return incoming.reply(StatusCode::BadRequest);
        };
        let Ok(offer) = offer_of(&incoming) else { return incoming.reply(StatusCode::NotAcceptableHere) };
        dialog.local().clone_into(&mut incoming.to);
        incoming.ringing();
        let mut session = self.new_session();
        let before = offer.map(|offer| session.take_offer(offer));
        let invite = incoming.request.clone();
        let now = Instant::now();
        let phase = Phase::Waiting { until: now + WAITING_TIME_MAX };
        let negotiation = Negotiation::Owed { request: Box::new(incoming), before };
        let state = PartyState::new(dialog, phase, session, negotiation, now + RINGING_EVERY);
        let party = self.add(PartyState { remote_sequence: parser::sequence(&invite), ..state });
        self.notify(Event::Arrived(caller_id::arrival(party, &invite, &self.stack.account.user)));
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
            return incoming.accept(Vec::new());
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

    fn on_info(&self, party: Party, incoming: Incoming) {
        let kind = incoming.header("Content-Type");
        let kind = KEY_PRESSES.into_iter().find(|known| kind.eq_ignore_ascii_case(known));
        let partner = self.parties[&party].joined_to().and_then(|partner| self.parties.get(&partner));
        if let (Some(kind), Some(partner)) = (kind, partner.filter(|partner| partner.is_connected())) {
            self.stack.send_and_forget(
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
            return self.stack.send_and_forget(dialog.draft(Method::Bye));
        }
        let Some(&party) = self.by_call_id.get(&invite.call_id) else { return };
        let Some(state) = self.parties.get_mut(&party) else { return };
        if !matches!(state.negotiation, Negotiation::Accepted { sequence, .. } if sequence == invite.sequence)
        {
            return;
        }
        let negotiation = state.take_negotiation();
        let Some(body) = ack else { return self.send_bye(party, End::Unreachable) };
        state.due = Instant::now() + PROBE_EVERY;
        if let Negotiation::Accepted { offered: Some(playback), .. } = negotiation {
            let Some(answer) = Description::parse(&body) else {
                return self.send_bye(party, End::Failed(StatusCode::NotAcceptableHere.code()));
            };
            state.session.take_answer(playback, answer);
        }
        self.reconcile(party);
    }
}

/// A body describes no audio that we can carry, as a fax's does.
struct NoAudio;

fn offer_of(incoming: &Incoming) -> Result<Option<Description>, NoAudio> {
    let body = incoming.request.body.trim_ascii();
    (!body.is_empty()).then(|| Description::parse(body).ok_or(NoAudio)).transpose()
}
