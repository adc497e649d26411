//! The meaning of SIP statuses for a call.

use rsipstack::sip::StatusCode;

use crate::{End, Reason};

/// The end of a party whose INVITE is refused. A redirection is not followed: it could lead to any number.
pub fn end_of(status: u16) -> End {
    match status {
        486 | 600 => End::Busy,
        603 | 607 | 608 => End::Declined,
        408 | 480 | 487 => End::NoAnswer,
        404 | 410 | 484 | 485 | 604 => End::WrongNumber,
        502..=504 => End::Unreachable,
        _ => End::Failed(status),
    }
}

/// The status with which a caller is refused.
pub fn status_of(reason: Reason) -> StatusCode {
    match reason {
        Reason::Busy => StatusCode::BusyHere,
        Reason::Overloaded => StatusCode::ServiceUnavailable,
        Reason::Unavailable => StatusCode::TemporarilyUnavailable,
        Reason::Declined => StatusCode::Decline,
    }
}
