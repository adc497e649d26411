//! The seeded random numbers of a simulation.

use jiff::civil::Date;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use rand_distr::{Distribution, Exp1, StandardNormal};
use std::ops::Range;

/// The deviation of the logarithm of a time that people take.
const SPREAD: f64 = 0.6;
/// No such time is longer than so many means.
const MEANS_MAX: f64 = 4.0;

pub(super) struct Random(ChaCha8Rng);

impl Random {
    /// Each day has draws of its own.
    pub(super) fn new(seed: u64, day: Date) -> Self {
        let mut generator = ChaCha8Rng::seed_from_u64(seed);
        generator.set_stream(super::calendar::day_number(day).cast_unsigned());
        Self(generator)
    }

    pub(super) fn chance(&mut self, probability: f64) -> bool {
        self.0.random::<f64>() < probability
    }

    pub(super) fn between(&mut self, range: Range<i64>) -> i64 {
        if range.is_empty() { range.start } else { self.0.random_range(range) }
    }

    /// A time that people take: lognormal.
    pub(super) fn about(&mut self, mean_ms: i64) -> i64 {
        let normal: f64 = StandardNormal.sample(&mut self.0);
        let means = (SPREAD * normal - SPREAD * SPREAD / 2.0).exp().min(MEANS_MAX);
        (mean_ms as f64 * means) as i64
    }

    /// A time without memory: exponential.
    pub(super) fn until_next(&mut self, mean_ms: f64) -> i64 {
        let means: f64 = Exp1.sample(&mut self.0);
        (mean_ms * means) as i64
    }

    pub(super) fn by_weight<'a, T>(&mut self, all: &'a [T], weight: impl Fn(&T) -> u32) -> Option<&'a T> {
        let total = all.iter().map(|one| i64::from(weight(one))).sum();
        let mut left = self.between(0..total);
        all.iter().find(|one| {
            left -= i64::from(weight(one));
            left < 0
        })
    }

    /// One of a list, whose first are more likely than its last.
    pub(super) fn by_rank<'a, T>(&mut self, all: &'a [T]) -> Option<&'a T> {
        let count = all.len() as i64;
        let rank = self.between(0..count).min(self.between(0..count));
        all.get(rank as usize)
    }
}
