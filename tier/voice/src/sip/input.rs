//! The engine's inputs.

use std::net::IpAddr;

use audio::LocalEndpoint;
use rsipstack::sip::Response;
use tokio::sync::oneshot;

use super::dialog::Dialog;
use super::incoming::{Incoming, Invite};
use crate::{Adopted, Fault, Party, Reason, Refusal, Ring, SavedDialog, Trunk};

pub type Reply<T> = oneshot::Sender<Result<T, Refusal>>;

/// A method of the [`Dialer`](crate::Dialer), as a message to the engine.
pub enum Command {
    Ring(Ring, Option<LocalEndpoint>, Reply<Party>),
    ConnectMedia(Party, LocalEndpoint, Reply<()>),
    Adopt(SavedDialog, Reply<Adopted>),
    Join([Party; 2], Reply<()>),
    Park(Party, Reply<()>),
    HangUp(Party, Reason, Reply<()>),
    Save(Party, Reply<SavedDialog>),
    HangUpSaved(SavedDialog),
}

/// An input from the network.
pub enum Input {
    /// The line to the PBX has changed.
    Line(Trunk, Result<(), Fault>),
    UnknownSender(IpAddr),
    Request(Box<Incoming>),
    Cancelled(Invite),
    /// `ack` is the ACK's body, or `None` if no ACK came.
    Acknowledged {
        invite: Invite,
        ack: Option<Vec<u8>>,
    },
    /// Our first INVITE has got further.
    Rung {
        party: Party,
        trunk: Trunk,
        progress: Progress,
    },
    /// Our re-INVITE has its final response, or none in time.
    Reinvited {
        party: Party,
        response: Option<Response>,
    },
}

pub enum Progress {
    Trying,
    /// `body` may be an early answer.
    Ringing {
        body: Vec<u8>,
    },
    Answered {
        dialog: Box<Dialog>,
        response: Box<Response>,
    },
    Refused(Box<Response>),
    NoResponse,
}
