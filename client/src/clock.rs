//! Generates request ids, using the cluster's clock if the local one is wrong.
//!
//! A request id bears the time at which it was made, and a cluster refuses ids that are older than some minutes. A machine whose clock is
//! behind by more than that would have nothing done. What a refusal or a welcome says of the time corrects all ids that this process
//! makes from then on.

use proto::v1::Mutation;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tonic::Status;
use tonic_types::StatusExt;
use uuid::{NoContext, Timestamp, Uuid};

/// Clocks that differ by less are left as they are.
const TOLERATED_MS: u64 = 10_000;

/// By how many milliseconds the cluster's clock is ahead of this machine's.
static AHEAD_MS: AtomicI64 = AtomicI64::new(0);

fn own_ms() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}

/// A fresh request id. A request that is repeated with the same id is executed only once.
#[must_use]
pub fn mutation() -> Option<Mutation> {
    Some(Mutation { request_id: request_id(), ..Default::default() })
}

/// The same as text, for a desk's hello.
#[must_use]
pub fn request_id() -> String {
    let made = Duration::from_millis(own_ms().saturating_add_signed(AHEAD_MS.load(Ordering::Relaxed)));
    Uuid::new_v7(Timestamp::from_unix(NoContext, made.as_secs(), made.subsec_nanos())).to_string()
}

/// Takes the cluster's time from a desk's welcome (`wall_ms`). [`Client::call`](crate::Client::call) takes it from refusals by itself.
pub fn learn_wall_ms(wall_ms: u64) {
    let own_ms = own_ms();
    let by =
        if wall_ms.abs_diff(own_ms) < TOLERATED_MS { 0 } else { wall_ms.wrapping_sub(own_ms).cast_signed() };
    // Of a build that does not say it.
    if wall_ms > 0 {
        AHEAD_MS.store(by, Ordering::Relaxed);
    }
}

/// Whether a request was refused since its id seemed too old; then later ids are made by the cluster's clock.
pub(crate) fn learn(status: &Status) -> bool {
    let Some(info) = status.get_details_error_info().filter(|info| info.reason == "REQUEST_TOO_OLD") else {
        return false;
    };
    let wall_ms = info.metadata.get("wall_ms").and_then(|wall_ms| wall_ms.parse().ok());
    wall_ms.map(learn_wall_ms).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::HashMap;
    use tonic::Code;
    use tonic_types::ErrorDetails;

    fn made_ms(id: &str) -> u64 {
        u64::try_from(Uuid::parse_str(id).expect("a UUID").as_u128() >> 80).expect("48 bits")
    }

    /// One test: the correction is the process's.
    #[test]
    fn ids_are_made_by_the_cluster_s_clock_once_that_is_known() {
        let refused = |wall_ms: u64| {
            let facts = HashMap::from([("wall_ms".to_owned(), wall_ms.to_string())]);
            let details = ErrorDetails::with_error_info("REQUEST_TOO_OLD", "centralita", facts);
            Status::with_error_details(Code::FailedPrecondition, "", details)
        };
        const MINUTES: u64 = 360_000;
        for (wall_ms, corrected) in
            [(own_ms() + MINUTES, true), (own_ms() - MINUTES, true), (own_ms() + 2_000, false)]
        {
            assert!(learn(&refused(wall_ms)));
            let expected_ms = if corrected { wall_ms } else { own_ms() };
            let id_ms = made_ms(&request_id());
            assert!(id_ms.abs_diff(expected_ms) < 60_000, "{id_ms}, not {expected_ms}");
        }
        assert!(!learn(&Status::failed_precondition("something else")));
        learn_wall_ms(0);
        assert!(made_ms(&request_id()).abs_diff(own_ms()) < 60_000);
    }
}
