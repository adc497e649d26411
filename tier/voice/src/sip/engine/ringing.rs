//! Tells a waiting caller that the call rings, and does so reliably if the caller requires it (RFC 3262).

use std::time::Duration;

use rsipstack::sip::StatusCode;
use tokio::time::Instant;

use super::Engine;
use super::party::{Negotiation, ReliableRinging};
use crate::sip::incoming::Incoming;
use crate::sip::message::parser;
use crate::sip::random;
use crate::sip::stack::TRANSACTION_TIME;
use crate::{End, Party};

/// Proxies give up on a call that is silent for three minutes.
const RINGING_EVERY: Duration = Duration::from_secs(60);
/// T1. It doubles with each repetition.
const FIRST_PAUSE: Duration = Duration::from_millis(500);
const FIRST_NUMBER_MAX: u64 = 1 << 30;

impl Engine {
    pub(super) fn send_ringing(&mut self, party: Party) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let Negotiation::Owed { request, before } = &state.negotiation else { return };
        state.due = Instant::now() + RINGING_EVERY;
        if !parser::requires_prack(&request.request.headers) {
            return request.ringing();
        }
        // The first reliable response to an INVITE without an offer must have ours, which is not known yet.
        if before.is_none() {
            return request.trying();
        }
        let (number, pause) = match state.reliable_ringing {
            None => (random::below(FIRST_NUMBER_MAX) as u32 + 1, FIRST_PAUSE),
            Some(ReliableRinging { number, pause: None, .. }) => (number + 1, FIRST_PAUSE),
            Some(ReliableRinging { number, pause: Some(pause), .. }) => (number, pause * 2),
        };
        if pause < TRANSACTION_TIME {
            request.ringing_reliably(number);
            let invite_sequence = request.sequence();
            state.reliable_ringing = Some(ReliableRinging { number, invite_sequence, pause: Some(pause) });
            state.due = Instant::now() + pause;
        } else if let Negotiation::Owed { request, .. } = state.take_negotiation() {
            request.reply(StatusCode::ServerInternalError);
            self.end(party, End::Unreachable);
        }
    }

    /// It may come after our 200, which need not wait because the 180 has no description.
    pub(super) fn on_prack(&mut self, party: Party, incoming: Incoming) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let numbers: Vec<u32> =
            incoming.header("RAck").split_whitespace().map_while(|word| word.parse().ok()).collect();
        let ringing = state.reliable_ringing.as_mut();
        let meant = ringing.filter(|ringing| numbers == [ringing.number, ringing.invite_sequence]);
        if meant.and_then(|ringing| ringing.pause.take()).is_none() {
            return incoming.reply(StatusCode::CallTransactionDoesNotExist);
        }
        if !state.is_connected() {
            state.due = Instant::now() + RINGING_EVERY;
        }
        incoming.reply(StatusCode::OK);
    }
}
