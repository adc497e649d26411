//! The rate limits of one instance. A refusal says when to try again.

use crate::{Problem, Result};
use access::limit::{self, Slot, Slots};
use std::time::Duration;

const MINUTE: Duration = Duration::from_secs(60);
const SLOT_RETRY: Duration = Duration::from_secs(3);

/// A number of requests per minute, which may all come in one burst.
#[derive(Clone, Copy)]
pub struct Rate(pub u32, pub &'static str);

impl Rate {
    /// The rate of all requests of one user, app or API key.
    pub fn of_client(count: u32) -> Self {
        Self(count, "requests of this client")
    }
}

#[derive(Default)]
pub struct RateLimiter {
    rates: limit::Limiter,
    slots: Slots,
}

impl RateLimiter {
    pub fn take(&self, Rate(count, what): Rate, key: &str) -> Result {
        self.rates.take((what, key), count, MINUTE).map_err(|wait| Problem::too_many(what, wait))
    }

    /// Refuses as [`Self::take`] would, and takes nothing.
    pub fn check(&self, Rate(count, what): Rate, key: &str) -> Result {
        let wait = (self.rates.recovery((what, key)) + MINUTE / count).saturating_sub(MINUTE);
        if wait.is_zero() { Ok(()) } else { Err(Problem::too_many(what, wait)) }
    }

    /// The requests that a key may make at once now, and the time until it may make all again.
    pub fn allowance(&self, Rate(count, what): Rate, key: &str) -> (u32, Duration) {
        let recovery = self.rates.recovery((what, key));
        let remaining = MINUTE.saturating_sub(recovery).as_nanos() * u128::from(count) / MINUTE.as_nanos();
        (remaining as u32, recovery)
    }

    /// Makes [`Self::remembers`] true for between one and two periods from now.
    pub fn remember(&self, what: &str, key: &str, period: Duration) {
        let _ = self.rates.take((what, key), 2, 2 * period);
    }

    pub fn remembers(&self, what: &str, key: &str) -> bool {
        !self.rates.recovery((what, key)).is_zero()
    }

    /// True once in a period, for a warning that any request can cause.
    pub fn is_due(&self, what: &str, period: Duration) -> bool {
        self.rates.take(what, 1, period).is_ok()
    }

    /// Takes one of `most` places for a socket or a stream.
    pub fn hold(&self, most: u32, what: &str, key: &str) -> Result<Slot> {
        self.slots.take((what, key), most).ok_or_else(|| Problem::too_many(what, SLOT_RETRY))
    }
}
