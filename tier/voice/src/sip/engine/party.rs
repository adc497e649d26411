//! The state of one party.

use std::time::Duration;

use tokio::time::Instant;
use tokio_util::sync::DropGuard;

use crate::Party;
use crate::sip::dialog::Dialog;
use crate::sip::incoming::Incoming;
use crate::sip::input::Reply;
use crate::sip::offer_answer::{Playback, RemoteMedia, Session};

/// Time of quiet after which a re-INVITE asks whether a dialog is still there. OPTIONS would not tell: many phones
/// answer it for any dialog.
pub const PROBE_EVERY: Duration = Duration::from_secs(120);

pub struct PartyState {
    pub dialog: Dialog,
    pub phase: Phase,
    pub session: Session,
    pub negotiation: Negotiation,
    pub partner: Partner,
    /// The phase's next deadline: to give up, to repeat the 180, or to probe.
    pub due: Instant,
    /// The `join` that waits for this party and its partner.
    pub joining: Option<Reply<()>>,
    /// The number of our offers since a change was last requested.
    pub offers: u8,
    /// Whether the last probe had no answer.
    pub has_missed_probe: bool,
    /// The number of the party's last INVITE or UPDATE.
    pub remote_sequence: u32,
    /// The value of the last `Held` event.
    pub reported_hold: bool,
}

pub enum Phase {
    /// We ring it.
    Rung {
        /// Cancels the INVITE.
        _wanted: DropGuard,
        began: Instant,
        is_ringing: bool,
        /// Requests that have overtaken the 200.
        early: Vec<Incoming>,
    },
    /// It calls us, and hears ringing.
    Waiting {
        until: Instant,
    },
    Connected,
}

/// The state of the offer/answer negotiation. A dialog has one offer at a time.
pub enum Negotiation {
    Idle,
    /// Our offer waits for its answer.
    Offered(Playback),
    /// We make no offer until then: ours has crossed the party's, or its partner has just ended.
    Pause(Instant),
    /// Its INVITE or UPDATE waits for our 200.
    Owed {
        request: Box<Incoming>,
        /// The party's SDP before its offer. `None` if the request has no offer.
        before: Option<RemoteMedia>,
    },
    /// Our 200 waits for its ACK.
    Accepted {
        sequence: u32,
        /// Our offer in it, which the ACK answers.
        offered: Option<Playback>,
    },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Partner {
    /// None yet. It hears what it was rung with.
    Nobody,
    Parked,
    Joined(Party),
}

impl PartyState {
    pub fn new(
        dialog: Dialog,
        phase: Phase,
        session: Session,
        negotiation: Negotiation,
        due: Instant,
    ) -> Self {
        Self {
            dialog,
            phase,
            session,
            negotiation,
            partner: Partner::Nobody,
            due,
            joining: None,
            offers: 0,
            has_missed_probe: false,
            remote_sequence: 0,
            reported_hold: false,
        }
    }

    pub fn joined_to(&self) -> Option<Party> {
        match self.partner {
            Partner::Joined(partner) => Some(partner),
            Partner::Nobody | Partner::Parked => None,
        }
    }

    pub fn is_connected(&self) -> bool {
        matches!(self.phase, Phase::Connected)
    }

    pub fn take_negotiation(&mut self) -> Negotiation {
        std::mem::replace(&mut self.negotiation, Negotiation::Idle)
    }

    /// Takes back the offer of a connected party that waits for our answer, and gives the request to refuse.
    pub fn withdraw_offer(&mut self) -> Option<Box<Incoming>> {
        match self.take_negotiation() {
            Negotiation::Owed { request, before: Some(before) } if self.is_connected() => {
                self.session.remote_media = before;
                Some(request)
            }
            negotiation => {
                self.negotiation = negotiation;
                None
            }
        }
    }
}
