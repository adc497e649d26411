//! The entries of a line's log.

use super::pbx;
use messages::ConversationId;
use messages::touchpoints::health::{Kind, Measurement};
use outside::{Cause, Fault, Trace};
use std::net::IpAddr;
use voice::{Arrival, Attempt, Mismatch};

/// A Call-ID with so many of the last digits of the caller's number contains that number.
const RECOGNISED_DIGITS: usize = 6;

pub(super) struct Entry {
    pub(super) kind: Kind,
    pub(super) fault: Option<Fault>,
    pub(super) measurement: Measurement,
    /// The conversation that shows the error too.
    pub(super) conversation: Option<ConversationId>,
}

impl Entry {
    pub(super) fn outgoing(
        attempt: &Attempt,
        fault: Option<Fault>,
        conversation: Option<ConversationId>,
    ) -> Self {
        Self { kind: Kind::Call, fault, measurement: pbx::measurement(attempt), conversation }
    }

    /// A call that has failed without a response of the PBX.
    pub(super) fn failure(fault: Fault) -> Self {
        Self { kind: Kind::Call, fault: Some(fault), measurement: Measurement::default(), conversation: None }
    }

    /// A call that has succeeded without a response of the PBX.
    pub(super) fn success() -> Self {
        Self { kind: Kind::Call, fault: None, measurement: Measurement::default(), conversation: None }
    }

    /// `None` for a simulated call.
    pub(super) fn incoming(arrival: &Arrival) -> Option<Self> {
        let call_id = arrival.call_id.as_deref()?;
        let number = arrival.caller.number.as_ref().map_or("", |number| number.as_str());
        // Some gateways build their ids from the number. A withheld one cannot be looked for, so its id is left out too.
        let is_private = call_id.contains(&number[number.len().saturating_sub(RECOGNISED_DIGITS)..]);
        let trace = Trace::default().with_request_id(if is_private { "" } else { call_id });
        let measurement = Measurement { trace, duration_ms: None };
        Some(Self { kind: Kind::Receive, fault: None, measurement, conversation: None })
    }

    pub(super) fn unusable_audio(mismatch: Mismatch) -> Self {
        Self { kind: Kind::Receive, ..Self::failure(Cause::UnusableAudio.with(mismatch)) }
    }

    pub(super) fn unknown_sender(address: IpAddr) -> Self {
        let fault = match address {
            IpAddr::V4(_) => Cause::UnknownPeer.with(address),
            // The log would take it for a phone number in the detail, and remove it.
            IpAddr::V6(_) => {
                Cause::UnknownPeer.with("").traced(Trace::default().with_code(&address.to_string()))
            }
        };
        Self { kind: Kind::Receive, ..Self::failure(fault) }
    }
}
