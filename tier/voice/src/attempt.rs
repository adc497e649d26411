//! The outcome of one attempt to ring a phone.

use std::time::Duration;

use crate::{End, Mismatch};

/// The PBX's final response to an outgoing call, or the lack of one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Attempt {
    /// The id under which the PBX logs the call.
    pub call_id: String,
    /// `None` if the PBX did not respond.
    pub status: Option<u16>,
    /// The status line and the headers that explain it. They may quote the dialled number.
    pub description: String,
    /// The number in Twilio's `X-Twilio-Error`.
    pub twilio_code: Option<u32>,
    /// The telephone network's cause in `Reason` (RFC 3326).
    pub q850_cause: Option<u8>,
    /// The pause that `Retry-After` asks for.
    pub retry_after: Duration,
    /// The reason for which we hung up a phone that had answered.
    pub mismatch: Option<Mismatch>,
    /// Whether the phone rang first.
    pub has_rung: bool,
    /// The time from the first INVITE to the outcome.
    pub duration: Duration,
}

impl Attempt {
    /// Whether the phone was picked up.
    pub fn is_answered(&self) -> bool {
        matches!(self.status, Some(200..=299))
    }

    /// Whether the PBX put the call through: the phone was picked up, busy or left ringing, or it declined.
    pub fn is_put_through(&self) -> bool {
        let end = self.status.map(crate::sip::end_of);
        self.is_answered() || matches!(end, Some(End::Busy | End::Declined | End::NoAnswer))
    }

    /// Whether the PBX knows no such number.
    pub fn is_wrong_number(&self) -> bool {
        self.status.map(crate::sip::end_of) == Some(End::WrongNumber)
    }
}
