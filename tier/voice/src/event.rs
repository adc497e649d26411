//! A dialer's events.

use std::net::IpAddr;

use tokio::sync::mpsc;

use crate::{Attempt, Caller, Number, Party};

/// The events that may wait to be read. Beyond them a dialer takes no new calls, and loses none of the others' events.
pub const EVENTS_MAX: usize = 1_024;

/// A dialer's events, in their order.
pub type Events = mpsc::Receiver<Event>;

/// Something that happened to a party, or to the line to the exchange.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Event {
    /// The exchange has taken the registration, or answers where none is needed. Told at first and after a fault.
    Registered,
    /// The exchange cannot be used. Told when the fault changes; the dialer keeps trying.
    Unreachable(Fault),
    /// A call or a connection came from this address, which is not the exchange's, and was dropped.
    UnknownSender(IpAddr),
    /// Somebody calls, and hears ringing until joined or hung up.
    Arrived(Arrival),
    /// A phone that we ring is ringing.
    Ringing(Party),
    /// An outgoing call has its outcome. `Answered` or `Ended` follows.
    Attempted(Party, Box<Attempt>),
    /// A phone that we ring has answered.
    Answered(Party),
    /// A phone's own hold key was pressed.
    Held {
        /// The phone.
        party: Party,
        /// `false` when it resumes.
        is_held: bool,
    },
    /// A party's last event. Each has exactly one, also after `hang_up`.
    Ended {
        /// The party.
        party: Party,
        /// The cause.
        end: End,
    },
}

impl Event {
    /// The party that it is about.
    pub fn party(&self) -> Option<Party> {
        match self {
            Self::Registered | Self::Unreachable(_) | Self::UnknownSender(_) => None,
            Self::Arrived(arrival) => Some(arrival.party),
            Self::Ringing(party) | Self::Attempted(party, _) | Self::Answered(party) => Some(*party),
            Self::Held { party, .. } | Self::Ended { party, .. } => Some(*party),
        }
    }
}

/// An incoming call.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Arrival {
    /// The caller's end.
    pub party: Party,
    /// The id under which the exchange logs the call.
    pub call_id: Option<String>,
    /// The caller, by the network's word.
    pub caller: Caller,
    /// The number that the caller dialled, or the exchange on the caller's behalf.
    pub dialled: Option<Number>,
    /// The first 16 headers whose names begin with `X-`.
    pub headers: Vec<Header>,
}

/// A header by which an exchange tells something of a call, such as a menu's choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Header {
    /// In lower case, with its `x-`: at most 64 letters, digits, `-` and `_`.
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
    /// The exchange knows no such number.
    WrongNumber,
    /// The exchange or the phone no longer answers.
    Unreachable,
    /// Any other refusal, with its SIP status.
    Failed(u16),
}

/// A fault that makes the exchange unusable.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Fault {
    /// Our own port cannot be opened.
    #[error("the port cannot be opened: {0}")]
    Port(String),
    /// The exchange takes no connection, or does not answer.
    #[error("the exchange does not answer")]
    NoAnswer,
    /// The TLS handshake failed, mostly for the exchange's certificate.
    #[error("no secure connection to the exchange: {0}")]
    Tls(String),
    /// The exchange does not take the user or the password.
    #[error("the exchange refuses the user or the password")]
    Credentials,
    /// Any other refusal, with its SIP status.
    #[error("the exchange refuses with status {0}")]
    Refused(u16),
}
