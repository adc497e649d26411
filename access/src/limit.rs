//! Rate limits and concurrency limits by key, within one process and in bounded memory.

use crate::lock;
use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::hash::{BuildHasher, Hash};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

const KEYS_MAX: usize = 200_000;

/// A rate limiter. It keeps, for each key, the time at which its allowance is whole again.
#[derive(Debug, Default)]
pub struct Limiter(Mutex<HashMap<u64, Instant>>);

impl Limiter {
    /// Takes one of `count` per `period`, which may come all at once.
    ///
    /// # Errors
    /// The time after which to try again.
    pub fn take(&self, key: impl Hash, count: u32, period: Duration) -> Result<(), Duration> {
        self.take_at(key, count, period, Instant::now())
    }

    /// The time until a key has its whole allowance again. It takes nothing.
    #[must_use]
    pub fn recovery(&self, key: impl Hash) -> Duration {
        let whole_at = lock(&self.0);
        let at = whole_at.get(&whole_at.hasher().hash_one(key));
        at.map_or(Duration::ZERO, |at| at.saturating_duration_since(Instant::now()))
    }

    fn take_at(&self, key: impl Hash, count: u32, period: Duration, now: Instant) -> Result<(), Duration> {
        let mut whole_at = lock(&self.0);
        if whole_at.len() >= KEYS_MAX {
            // The half that has used the least goes.
            let mut times: Vec<Instant> = whole_at.values().copied().collect();
            let median = *times.select_nth_unstable(KEYS_MAX / 2).1;
            whole_at.retain(|_, at| *at > median);
        }
        let key = whole_at.hasher().hash_one(key);
        let next = whole_at.get(&key).map_or(now, |at| now.max(*at)) + period / count.max(1);
        if next > now + period {
            return Err(next - (now + period));
        }
        whole_at.insert(key, next);
        Ok(())
    }
}

/// Counts open connections or streams by key. Clones share the counts.
#[derive(Debug, Clone, Default)]
pub struct Slots(Arc<Mutex<HashMap<u64, u32>>>);

/// One of [`Slots`], held until it is dropped.
#[derive(Debug)]
pub struct Slot(Slots, u64);

impl Slots {
    /// Takes a slot, unless the key has `most` already.
    #[must_use]
    pub fn take(&self, key: impl Hash, most: u32) -> Option<Slot> {
        let mut held = lock(&self.0);
        let key = held.hasher().hash_one(key);
        let count = held.get(&key).copied().unwrap_or(0);
        (count < most).then(|| {
            held.insert(key, count + 1);
            Slot(self.clone(), key)
        })
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        if let Entry::Occupied(mut held) = lock(&self.0.0).entry(self.1) {
            *held.get_mut() -= 1;
            if *held.get() == 0 {
                held.remove();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    #[test]
    fn an_allowance_runs_out_and_comes_back_at_the_named_time() {
        let (limiter, start) = (Limiter::default(), Instant::now());
        for (second, key, wait_s) in
            [(0, "a", 0), (0, "a", 0), (0, "a", 30), (0, "b", 0), (29, "a", 1), (30, "a", 0), (30, "a", 30)]
        {
            let taken = limiter.take_at(key, 2, MINUTE, start + Duration::from_secs(second));
            assert_eq!(taken.err().unwrap_or_default().as_secs(), wait_s, "{second} {key}");
        }
    }

    #[test]
    fn a_flood_of_keys_does_not_free_an_exhausted_one() {
        let (limiter, now) = (Limiter::default(), Instant::now());
        while limiter.take_at("a", 5, MINUTE, now).is_ok() {}
        (0..=KEYS_MAX).for_each(|key| limiter.take_at(key, 5, MINUTE, now).unwrap());
        assert!(limiter.take_at("a", 5, MINUTE, now).is_err());
        assert!(lock(&limiter.0).len() <= KEYS_MAX);
    }

    #[test]
    fn dropped_slots_are_free_and_leave_nothing() {
        let slots = Slots::default();
        let held = [slots.take("a", 1), slots.take("a", 1), slots.take("b", 1)];
        assert_eq!(held.map(|slot| slot.is_some()), [true, false, true]);
        assert!(lock(&slots.0).is_empty());
    }
}
