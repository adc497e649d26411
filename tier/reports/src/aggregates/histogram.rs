//! Histograms whose buckets start at round numbers: whole seconds up to 100 are exact.

/// Values below this have a bucket each.
const EXACT: u64 = 100;
/// The three leading digits of a value, in bands: where each starts, the width of its buckets, and its first bucket.
const BANDS: [Band; 3] = [
    Band { digits: 100, width: 2, bucket: 0 },
    Band { digits: 200, width: 5, bucket: 50 },
    Band { digits: 500, width: 10, bucket: 110 },
];
const BUCKETS_OF_DECADE: u64 = 160;
/// Above 30 years in milliseconds. Greater values count as this.
const VALUE_MAX: u64 = 1_000_000_000_000;
/// A list of this length takes as much memory as a count for every bucket.
const LISTED_MAX: usize = 512;

#[derive(Clone, Copy)]
struct Band {
    digits: u64,
    width: u64,
    bucket: u64,
}

pub(super) fn bucket_of(value: u64) -> u16 {
    if value < EXACT {
        return value as u16;
    }
    let value = value.min(VALUE_MAX);
    let decade = value.ilog10() - 2;
    let digits = value / 10_u64.pow(decade);
    let band = &BANDS[usize::from(digits >= BANDS[1].digits) + usize::from(digits >= BANDS[2].digits)];
    (EXACT + u64::from(decade) * BUCKETS_OF_DECADE + band.bucket + (digits - band.digits) / band.width) as u16
}

/// The least value of a bucket. The others are less than 2.5 % above it.
fn lower_bound(bucket: u16) -> u64 {
    let Some(above) = u64::from(bucket).checked_sub(EXACT) else { return bucket.into() };
    let (decade, within) = (above / BUCKETS_OF_DECADE, above % BUCKETS_OF_DECADE);
    let band = BANDS.into_iter().rfind(|band| band.bucket <= within).expect("the first band begins at 0");
    (band.digits + (within - band.bucket) * band.width).saturating_mul(10_u64.saturating_pow(decade as u32))
}

/// Counts by bucket. It is a list while it is small.
#[derive(Debug, Clone, Default)]
pub(super) struct Histogram {
    listed: Vec<(u16, u32)>,
    counts: Vec<u32>,
}

impl Histogram {
    pub(super) fn add(&mut self, bucket: u16, count: u32) {
        if self.counts.is_empty() && self.listed.len() < LISTED_MAX {
            return self.listed.push((bucket, count));
        }
        self.add_to_counts(bucket, count);
        if !self.listed.is_empty() {
            std::mem::take(&mut self.listed)
                .into_iter()
                .for_each(|(it, count)| self.add_to_counts(it, count));
        }
    }

    fn add_to_counts(&mut self, bucket: u16, count: u32) {
        let index = usize::from(bucket);
        if self.counts.len() <= index {
            self.counts.resize(index + 1, 0);
        }
        self.counts[index] = self.counts[index].saturating_add(count);
    }

    /// The non-empty buckets in ascending order, with their counts.
    pub(super) fn buckets(&self) -> Vec<(u16, u32)> {
        let mut buckets = self.listed.clone();
        buckets.sort_unstable_by_key(|(bucket, _)| *bucket);
        buckets.dedup_by(|(later, count), (earlier, sum)| {
            let is_same = later == earlier;
            *sum += if is_same { *count } else { 0 };
            is_same
        });
        let counted = self.counts.iter().enumerate().filter(|(_, count)| **count > 0);
        buckets.extend(counted.map(|(bucket, count)| (bucket as u16, *count)));
        buckets
    }

    /// The lower bound of the bucket that holds the value of this rank. Ranks start at 1.
    pub(super) fn value_of_rank(&self, rank: u64) -> Option<u64> {
        let mut passed = 0;
        let holder = self.buckets().into_iter().find(|(_, count)| {
            passed += u64::from(*count);
            passed >= rank
        });
        holder.map(|(bucket, _)| lower_bound(bucket))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn a_value_is_rounded_down_by_less_than_a_fortieth(digits in 1..1_000_000_u64, zeros in 0..6_u32) {
            let value = digits * 10_u64.pow(zeros);
            let rounded = lower_bound(bucket_of(value));
            assert!(rounded <= value && (value - rounded) * 40 < value);
        }
    }

    #[test]
    fn full_seconds_are_exact_in_a_list_and_beyond() {
        for copies in [1, 20] {
            let mut histogram = Histogram::default();
            for second in (1..=100).cycle().take(100 * copies) {
                histogram.add(bucket_of(second * 1_000), 1);
            }
            for second in 1..=100 {
                assert_eq!(histogram.value_of_rank(second * copies as u64), Some(second * 1_000));
            }
        }
    }
}
