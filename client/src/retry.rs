//! Decides which errors can be retried.

use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::StatusExt;

/// The longest pause that a node may ask for.
const ASKED_MAX: Duration = Duration::from_secs(1);

/// Whether no node said this, but the connection here: what a node says has no source. A node that stops tells a
/// connection to take no more calls; one that is on its way then ends as `Internal`, "h2 protocol error".
fn is_the_connection_s(status: &Status) -> bool {
    status.code() == Code::Internal && std::error::Error::source(status).is_some()
}

/// How long to wait before the call is made again; `None` when the answer is definite.
pub(crate) fn after(status: &Status, pause: Duration) -> Option<Duration> {
    let outdated = |reason: &str| matches!(reason, "STALE_EPOCH" | "VERSION_MISMATCH");
    if status.get_details_error_info().is_some_and(|info| outdated(&info.reason)) {
        return None;
    }
    let again = is_the_connection_s(status)
        || matches!(
            status.code(),
            // Unknown and cancelled are what a connection that breaks makes of a call.
            Code::Unavailable
                | Code::DeadlineExceeded
                | Code::ResourceExhausted
                | Code::Unknown
                | Code::Cancelled
                | Code::Aborted
        );
    let asked = || status.get_details_retry_info()?.retry_delay;
    again.then(|| asked().map_or(pause, |asked| asked.clamp(pause.min(ASKED_MAX), ASKED_MAX)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use tonic_types::ErrorDetails;

    #[test]
    fn what_a_connection_makes_of_a_call_is_not_an_answer() {
        let pause = Duration::from_millis(20);
        let said = Status::internal("bug: see the log");
        assert_eq!(after(&said, pause), None, "a node has answered");
        let mut broken = Status::internal("h2 protocol error: http2 error");
        broken.set_source(std::sync::Arc::new(std::io::Error::other("the connection ends")));
        assert_eq!(after(&broken, pause), Some(pause));
    }

    #[test]
    fn an_outdated_epoch_or_version_is_definite() {
        for (reason, again) in [("STALE_EPOCH", false), ("VERSION_MISMATCH", false), ("TOO_SLOW", true)] {
            let details = ErrorDetails::with_error_info(reason, "centralita", []);
            let status = Status::with_error_details(Code::Aborted, "", details);
            assert_eq!(after(&status, Duration::ZERO).is_some(), again, "{reason}");
        }
    }

    #[test]
    fn refusals_are_definite_and_the_rest_is_tried_again() {
        let pause = Duration::from_millis(20);
        for code in [Code::Unavailable, Code::DeadlineExceeded, Code::ResourceExhausted, Code::Unknown] {
            assert_eq!(after(&Status::new(code, ""), pause), Some(pause), "{code:?}");
        }
        for code in [
            Code::InvalidArgument,
            Code::NotFound,
            Code::FailedPrecondition,
            Code::OutOfRange,
            Code::DataLoss,
        ] {
            assert_eq!(after(&Status::new(code, ""), pause), None, "{code:?}");
        }
        for (asked_ms, waited_ms) in [(1, 20), (200, 200), (60_000, 1_000)] {
            let mut details = ErrorDetails::new();
            details.set_retry_info(Some(Duration::from_millis(asked_ms)));
            let status = Status::with_error_details(Code::Unavailable, "", details);
            assert_eq!(after(&status, pause), Some(Duration::from_millis(waited_ms)), "{asked_ms}");
        }
    }
}
