//! The state of one party.

use std::time::Duration;

use audio::{LocalEndpoint, RemoteEndpoint};
use tokio::time::Instant;
use tokio_util::sync::DropGuard;

use super::saved::Numbering;
use crate::sip::dialog::Dialog;
use crate::sip::incoming::Incoming;
use crate::sip::input::Reply;
use crate::sip::message::session_timer::SessionTimer;
use crate::sip::offer_answer::{Playback, RemoteMedia, Session};
use crate::{Party, Ring};

/// Time of quiet after which a re-INVITE asks whether a dialog is still there. OPTIONS would not tell: many phones
/// answer it for any dialog.
const PROBE_EVERY: Duration = Duration::from_secs(120);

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
    pub reported_media: Option<ReportedMedia>,
    pub timer: Option<SessionTimer>,
    /// The probes in a row that the party has asked us to send again.
    pub repeated_probes: u8,
    pub reliable_ringing: Option<ReliableRinging>,
    pub numbering: Numbering,
}

/// The state at the last `Media` event.
#[derive(PartialEq)]
pub struct ReportedMedia {
    pub remote: RemoteEndpoint,
    pub version: u64,
    pub target: String,
    pub timer: Option<SessionTimer>,
}

/// Our last 180 to a caller who requires PRACK.
#[derive(Clone, Copy)]
pub struct ReliableRinging {
    /// Its `RSeq`.
    pub number: u32,
    pub invite_sequence: u32,
    /// The pause until it is sent again. `None` once it is confirmed.
    pub pause: Option<Duration>,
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
        /// The last usable answer in a provisional response.
        early_answer: Option<Vec<u8>>,
        /// The call to make at the second trunk if the first fails.
        failover: Option<Box<Ring>>,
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
    MediaServer(LocalEndpoint),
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
            reported_media: None,
            timer: None,
            repeated_probes: 0,
            reliable_ringing: None,
            numbering: Numbering::new(),
        }
    }

    pub fn joined_to(&self) -> Option<Party> {
        match self.partner {
            Partner::Joined(partner) => Some(partner),
            Partner::Nobody | Partner::Parked | Partner::MediaServer(_) => None,
        }
    }

    pub fn media_server(&self) -> Option<LocalEndpoint> {
        match self.partner {
            Partner::MediaServer(local) => Some(local),
            Partner::Nobody | Partner::Parked | Partner::Joined(_) => None,
        }
    }

    /// A probe also refreshes the session timer.
    pub fn postpone_probe(&mut self) {
        let refresh_after = self.timer.map_or(PROBE_EVERY, SessionTimer::refresh_after);
        self.due = Instant::now() + refresh_after.min(PROBE_EVERY);
    }

    /// The media server has one number for each payload. If the answer to our first offer has other numbers than ours,
    /// the next probe offers those at once.
    pub fn align_payloads(&mut self) {
        if self.session.agreement.as_ref().is_some_and(|agreement| agreement.is_renumbered()) {
            self.due = Instant::now();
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
