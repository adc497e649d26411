//! Accumulates the count, sum and distribution of a series.

use super::histogram::{Histogram, bucket_of};
use super::varint::Reader;

/// The values of one series in one cell, as they are stored.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Part<'a> {
    pub(crate) count: u64,
    pub(super) sum: u64,
    /// If there are several values: their maximum, then pairs of a bucket delta and a count.
    pub(super) distribution: &'a [u8],
}

impl Part<'_> {
    pub(crate) fn single(value: u64) -> Self {
        Self { count: 1, sum: value, distribution: &[] }
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Distribution {
    pub(super) max: u64,
    pub(super) histogram: Histogram,
}

/// The total of any number of parts.
#[derive(Debug, Clone, Default)]
pub(crate) struct Tally {
    pub(crate) count: u64,
    pub(crate) sum: u64,
    pub(super) distribution: Option<Box<Distribution>>,
}

impl Tally {
    pub(crate) fn add(&mut self, part: Part<'_>, keeps_distribution: bool) {
        self.count += part.count;
        self.sum = self.sum.saturating_add(part.sum);
        if keeps_distribution && part.count > 0 {
            self.distribution.get_or_insert_default().add(part);
        }
    }

    /// Takes back a part that was added without its distribution.
    pub(crate) fn subtract(&mut self, part: Part<'_>) {
        self.count -= part.count;
        self.sum = self.sum.saturating_sub(part.sum);
    }

    pub(crate) fn max(&self) -> Option<u64> {
        self.distribution.as_ref().map(|distribution| distribution.max)
    }

    /// Uses the nearest-rank method.
    pub(crate) fn percentile(&self, percent: u8) -> Option<u64> {
        self.distribution.as_ref()?.histogram.value_of_rank((self.count * u64::from(percent)).div_ceil(100))
    }
}

impl Distribution {
    fn add(&mut self, part: Part<'_>) {
        if part.count == 1 {
            self.max = self.max.max(part.sum);
            return self.histogram.add(bucket_of(part.sum), 1);
        }
        let (mut reader, mut bucket) = (Reader(part.distribution), 0_u16);
        self.max = self.max.max(reader.number().unwrap_or(0));
        while let (Some(step), Some(count)) = (reader.number(), reader.number()) {
            bucket = bucket.saturating_add(step as u16);
            self.histogram.add(bucket, count as u32);
        }
    }
}
