//! The binary format of an aggregate. It is columnar, so that a query decodes only the columns that it needs.
//!
//! `cells` is a list of sections:
//!
//! 1. One section with a byte for each cell: its position in time. That is its quarter within an hour, its hour of
//!    the week in some sets of days and months, and otherwise 0.
//! 2. One for each dimension: the number of distinct names, the names, and each cell's index into them.
//! 3. One for each series, which is empty if no cell has a value.
//!
//! In a series, a cell with a single value stores twice that value plus 1. Any other cell stores twice its count,
//! followed by its sum unless the count is 0.
//!
//! `spreads` has a section for each series. Within it, each cell with several values has a section: see
//! [`Part::distribution`].

use super::grouping_set::GroupingSet;
use super::tally::{Part, Tally};
use super::varint::{Reader, Writer};
use crate::Dimension;
use crate::dictionary::Series;
use messages::{Error, Result};

/// The version of this encoding, the grouping sets and the meaning of the series. Older aggregates are rebuilt.
pub(crate) const FORMAT: i64 = 6;

record! {
    /// A row of `fact_sum`. A query that needs no histogram does not read `spreads`.
    pub struct Aggregate { pub(crate) began_at: i64, pub(crate) cells: Vec<u8>, pub(crate) spreads: Vec<u8> }
}

impl Aggregate {
    pub(crate) fn bytes(&self) -> usize {
        self.cells.len() + self.spreads.len()
    }
}

/// Writes a row's sections, in their order.
pub(super) struct Encoder {
    cells: Writer,
    spreads: Writer,
}

impl Encoder {
    pub(super) fn new(positions: &[u8]) -> Self {
        let mut cells = Writer::default();
        cells.section(positions);
        Self { cells, spreads: Writer::default() }
    }

    pub(super) fn add_keys(&mut self, names: &[&str], indexes: impl Iterator<Item = usize>) {
        let mut keys = Writer::default();
        keys.number(names.len() as u64);
        names.iter().for_each(|name| keys.section(name.as_bytes()));
        indexes.for_each(|index| keys.number(index as u64));
        self.cells.section(&keys.0);
    }

    pub(super) fn add_series(&mut self, tallies: impl Iterator<Item = Tally>) {
        let (mut counts, mut spreads, mut has_values) = (Writer::default(), Writer::default(), false);
        for Tally { count, sum, distribution } in tallies {
            has_values |= count > 0;
            counts.number(if count == 1 { sum << 1 | 1 } else { count << 1 });
            if count > 1 {
                counts.number(sum);
            }
            let Some(distribution) = distribution.filter(|_| count > 1) else { continue };
            let (mut own, mut previous) = (Writer::default(), 0);
            own.number(distribution.max);
            for (bucket, count) in distribution.histogram.buckets() {
                own.number((bucket - previous).into());
                own.number(count.into());
                previous = bucket;
            }
            spreads.section(&own.0);
        }
        self.cells.section(if has_values { &counts.0 } else { &[] });
        self.spreads.section(&spreads.0);
    }

    pub(super) fn finish(self, began_at: i64) -> Aggregate {
        Aggregate { began_at, cells: self.cells.0, spreads: self.spreads.0 }
    }
}

/// The keys of all cells in one dimension.
pub(crate) struct Keys<'a> {
    pub(crate) names: Vec<&'a str>,
    /// Each cell's index into `names`.
    pub(crate) indexes: Vec<usize>,
}

/// A row, split into its sections.
pub(crate) struct Sections<'a> {
    set: GroupingSet,
    /// Each cell's position in time.
    pub(crate) positions: &'a [u8],
    keys: Vec<&'a [u8]>,
    series: Vec<&'a [u8]>,
    spreads: Vec<&'a [u8]>,
}

fn damaged() -> Error {
    Error::Unusable(
        "the aggregates of reports cannot be read: run `centralita store rebuild-sums`".to_owned(),
    )
}

fn split(bytes: &[u8]) -> Vec<&[u8]> {
    let mut reader = Reader(bytes);
    std::iter::from_fn(|| reader.section()).collect()
}

impl<'a> Sections<'a> {
    pub(crate) fn of(sum: &'a Aggregate, set: GroupingSet) -> Result<Self> {
        let mut keys = split(&sum.cells);
        if keys.len() != 1 + set.dimensions.len() + Series::of(set.fact).len() {
            return Err(damaged());
        }
        let positions = keys.remove(0);
        let series = keys.split_off(set.dimensions.len());
        Ok(Self { set, positions, keys, series, spreads: split(&sum.spreads) })
    }

    pub(crate) fn keys(&self, dimension: Dimension) -> Result<Keys<'a>> {
        let read = || {
            let position = self.set.dimensions.iter().position(|own| *own == dimension)?;
            let mut reader = Reader(self.keys[position]);
            let count = reader.number()?;
            let names = (0..count).map(|_| str::from_utf8(reader.section()?).ok()).collect::<Option<_>>()?;
            let mut index = || reader.number().filter(|index| *index < count).map(|index| index as usize);
            Some(Keys { names, indexes: self.positions.iter().map(|_| index()).collect::<Option<_>>()? })
        };
        read().ok_or_else(damaged)
    }

    /// Appends a part for each cell; none if the series has no values here.
    pub(crate) fn read_parts(&self, series: Series, parts: &mut Vec<Part<'a>>) -> Result {
        let mut read = || {
            let position = Series::of(self.set.fact).iter().position(|own| *own == series)?;
            let mut counts = Reader(self.series[position]);
            let mut spreads = Reader(self.spreads.get(position).copied().unwrap_or_default());
            let cells = if counts.0.is_empty() { 0 } else { self.positions.len() };
            for _ in 0..cells {
                parts.push(match counts.number()? {
                    0 => Part::default(),
                    head if head & 1 == 1 => Part::single(head >> 1),
                    head => Part {
                        count: head >> 1,
                        sum: counts.number()?,
                        distribution: spreads.section().unwrap_or_default(),
                    },
                });
            }
            Some(())
        };
        read().ok_or_else(damaged)
    }
}
