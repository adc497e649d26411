//! Rate limits of one instance, in bounded memory.

use crate::{Problem, Result};
use std::collections::HashMap;
use std::hash::BuildHasher;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

const KEYS_MAX: usize = 200_000;

/// So many a minute, all at once if need be.
#[derive(Clone, Copy)]
pub(crate) struct Rate(pub(crate) u32, pub(crate) &'static str);

/// For each key, the time at which its allowance is whole again.
#[derive(Default)]
pub(crate) struct Limiter(Mutex<HashMap<u64, Instant>>);

impl Limiter {
    pub(crate) fn take(&self, rate: Rate, key: &str) -> Result {
        self.take_at(rate, key, Instant::now())
    }

    fn take_at(&self, Rate(count, what): Rate, key: &str, now: Instant) -> Result {
        const MINUTE: Duration = Duration::from_secs(60);
        let mut whole_at = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if whole_at.len() >= KEYS_MAX {
            // Keys that are far from their limit go; if that frees too little, all do.
            whole_at.retain(|_, at| *at > now + MINUTE / 2);
            if whole_at.len() >= KEYS_MAX / 2 {
                whole_at.clear();
            }
        }
        let key = whole_at.hasher().hash_one((what, key));
        let next = whole_at.get(&key).map_or(now, |at| now.max(*at)) + MINUTE / count.max(1);
        if next > now + MINUTE {
            return Err(Problem::too_many(what, next - (now + MINUTE)));
        }
        whole_at.insert(key, next);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_allowance_runs_out_and_comes_back() {
        let (limiter, start) = (Limiter::default(), Instant::now());
        for (second, key, allowed) in [
            (0, "a", true),
            (0, "a", true),
            (0, "a", false),
            (0, "b", true),
            (29, "a", false),
            (30, "a", true),
            (30, "a", false),
        ] {
            assert_eq!(
                limiter.take_at(Rate(2, "tries"), key, start + Duration::from_secs(second)).is_ok(),
                allowed,
                "{second} {key}"
            );
        }
    }
}
