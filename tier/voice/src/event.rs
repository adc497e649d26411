//! The events that a dialer reports about its parties and its PBX.

use std::net::IpAddr;

use audio::{Key, RemoteEndpoint};
use serde::{Deserialize, Serialize};
use tokio::sync::mpsc;

use crate::{Attempt, Caller, Number, Party};

/// The events that may wait to be read. Beyond them a dialer takes no new calls, and loses none of the others' events.
pub const EVENTS_MAX: usize = 1_024;

/// A dialer's events, in their order.
pub type Events = mpsc::Receiver<Event>;

/// Something that happened to a party, or to the line to the PBX.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Event {
    /// The PBX has accepted the registration, or responds where none is needed. Sent at first and after each recovery.
    Registered,
    /// The PBX cannot be used. Sent when the error changes; the dialer keeps trying.
    Unreachable(Fault),
    /// One of two trunks cannot be used, and the other carries the calls. `Registered` follows when both work.
    TrunkDown(Trunk, Fault),
    /// A call or a connection came from this address, which is not the PBX's, and was dropped.
    UnknownSender(IpAddr),
    /// An incoming call was refused, because a media server cannot use the audio that it offers.
    UnusableAudio(Mismatch),
    /// A call has come in. The caller hears ringing until joined or hung up.
    Arrived(Arrival),
    /// A phone that we ring is ringing.
    Ringing(Party),
    /// An outgoing call has its outcome. `Answered` or `Ended` follows.
    Attempted(Party, Box<Attempt>),
    /// A phone that we ring has answered.
    Answered(Party),
    /// A phone's own hold key was pressed.
    Held {
        party: Party,
        /// `false` when it resumes.
        is_held: bool,
    },
    /// The party's end of its audio with a media server. It is sent when that changes, and again when anything else
    /// changes that [`save`](crate::Dialer::save) returns.
    Media { party: Party, remote: RemoteEndpoint },
    /// A party at a media server has sent a key press by SIP INFO.
    Key { party: Party, key: Key },
    /// A party's last event. Each has exactly one, also after `hang_up`.
    Ended { party: Party, end: End },
}

impl Event {
    /// The party that it is about.
    pub fn party(&self) -> Option<Party> {
        match self {
            Self::Registered | Self::Unreachable(_) | Self::TrunkDown(..) => None,
            Self::UnknownSender(_) | Self::UnusableAudio(_) => None,
            Self::Arrived(arrival) => Some(arrival.party),
            Self::Ringing(party) | Self::Attempted(party, _) | Self::Answered(party) => Some(*party),
            Self::Media { party, .. } | Self::Key { party, .. } => Some(*party),
            Self::Held { party, .. } | Self::Ended { party, .. } => Some(*party),
        }
    }
}

/// One of a dialer's two accounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Trunk {
    /// Outgoing calls use it while it works.
    First,
    /// It takes the outgoing calls that fail at the first.
    Second,
}

/// An incoming call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Arrival {
    /// The caller's end.
    pub party: Party,
    /// The id under which the PBX logs the call.
    pub call_id: Option<String>,
    /// The caller ID, as the network reports it.
    pub caller: Caller,
    /// The number that the caller dialled, or the PBX on the caller's behalf.
    pub dialled: Option<Number>,
    /// What standard headers say about the call, and the first 16 headers whose names start with `X-`.
    pub headers: Vec<Header>,
}

/// A header in which a PBX passes data about a call, such as the choice in a menu.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Header {
    /// In lower case, with any `x-`: at most 64 letters, digits, `-` and `_`.
    pub name: String,
    /// One line of at most 256 characters.
    pub value: String,
}

/// The cause of a party's end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// It was answered, and one side hung up.
    HungUp,
    /// It was not answered, and the caller gave up or we hung up.
    Cancelled,
    /// The phone is busy.
    Busy,
    /// The person refused the call.
    Declined,
    /// The phone rang out, or is switched off.
    NoAnswer,
    /// The PBX knows no such number.
    WrongNumber,
    /// The PBX or the phone no longer answers.
    Unreachable,
    /// Any other refusal, with its SIP status.
    Failed(u16),
}

/// The reason for which a media server cannot exchange audio with a party.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "the messages say it all")]
pub enum Mismatch {
    #[error("the other side has neither G.711 nor Opus over RTP: enable one of them there")]
    Codec,
    #[error("the other side requires SRTP: turn on the encryption of audio in the settings")]
    Encrypted,
    #[error("the other side has no SRTP with AES_CM_128_HMAC_SHA1_80: enable it there, without MKI")]
    NoKey,
    #[error("the other side names no IP address for its audio that can be used: check its NAT settings")]
    NoAddress,
    #[error(
        "the other side wants its audio at the private address {0}: correct its NAT settings, or have an operator list \
         the address that its audio comes from in media_latch_networks"
    )]
    PrivateAddress(IpAddr),
}

/// An error that makes the PBX unusable.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    /// Our own port cannot be opened.
    #[error("the port cannot be opened: {0}")]
    Port(String),
    /// The PBX takes no connection, or does not answer.
    #[error("the PBX does not answer")]
    NoAnswer,
    /// The TLS handshake failed, mostly for the PBX's certificate.
    #[error("no secure connection to the PBX: {0}")]
    Tls(String),
    /// The PBX does not take the user or the password.
    #[error("the PBX refuses the user or the password")]
    Credentials,
    /// Any other refusal, with its SIP status.
    #[error("the PBX refuses with status {0}")]
    Refused(u16),
}
