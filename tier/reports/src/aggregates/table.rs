//! Collects facts or hourly aggregates in memory, and encodes them for each grouping set.

use super::encoding::{Aggregate, Encoder, Sections};
use super::grouping_set::{GroupingSet, Level};
use super::tally::{Part, Tally};
use crate::Dimension;
use crate::dictionary::Series;
use crate::facts::Values;
use crate::interner::Interner;
use crate::period::{QUARTER_MS, floor};
use messages::Result;
use messages::reporting::facts::Fact;

/// The most dimensions that any kind of fact has.
const DIMENSIONS_MAX: usize = 9;

/// The time and the keys of an entry or a cell.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct CellKey {
    at: i64,
    keys: [u32; DIMENSIONS_MAX],
}

/// An entry's index, with its key in a grouping set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct KeyedEntry {
    place: CellKey,
    entry: usize,
}

/// Entries of one kind of fact, with all its dimensions.
pub(super) struct Table<'a> {
    fact: Fact,
    names: Interner,
    places: Vec<CellKey>,
    /// For each series, a part for each entry, up to the last that has a value.
    columns: Vec<Vec<Part<'a>>>,
}

impl<'a> Table<'a> {
    pub(super) fn new(fact: Fact) -> Self {
        let columns = vec![Vec::new(); Series::of(fact).len()];
        Self { fact, names: Interner::default(), places: Vec::new(), columns }
    }

    pub(super) fn add_fact(&mut self, at: i64, names: &[impl AsRef<str>], values: &Values) {
        let first = Series::of(self.fact)[0] as usize;
        for (series, value) in values.iter() {
            let column = &mut self.columns[series as usize - first];
            column.resize(self.places.len(), Part::default());
            column.push(Part::single(value));
        }
        let mut keys = [0; DIMENSIONS_MAX];
        for (key, name) in keys.iter_mut().zip(names) {
            *key = self.names.number(name.as_ref());
        }
        self.places.push(CellKey { at, keys });
    }

    /// Adds the cells of a row of [`GroupingSet::full`].
    pub(super) fn add_hour(&mut self, aggregate: &'a Aggregate) -> Result {
        let sections = Sections::of(aggregate, GroupingSet::full(self.fact))?;
        let before = self.places.len();
        for (series, column) in Series::of(self.fact).iter().zip(&mut self.columns) {
            let mut parts = Vec::new();
            sections.read_parts(*series, &mut parts)?;
            if !parts.is_empty() {
                column.resize(before, Part::default());
                column.append(&mut parts);
            }
        }
        let place = |quarter: &u8| CellKey {
            at: aggregate.began_at + i64::from(*quarter) * QUARTER_MS,
            keys: [0; DIMENSIONS_MAX],
        };
        self.places.extend(sections.quarters.iter().map(place));
        for (position, dimension) in Dimension::of(self.fact).iter().enumerate() {
            let keys = sections.keys(*dimension)?;
            let numbers: Vec<u32> = keys.names.iter().map(|name| self.names.number(name)).collect();
            for (place, index) in self.places[before..].iter_mut().zip(keys.indexes) {
                place.keys[position] = numbers[index];
            }
        }
        Ok(())
    }

    /// A row for each hour or day that has entries. The bytes do not depend on the order of the entries.
    pub(super) fn aggregates(&self, set: GroupingSet) -> Vec<Aggregate> {
        let ranked = self.names.ranked();
        let all = Dimension::of(self.fact);
        let positions: Vec<usize> =
            set.dimensions.iter().filter_map(|own| all.iter().position(|it| it == own)).collect();
        let grain_ms = if set.level == Level::Hour { QUARTER_MS } else { set.level.ms() };
        let in_set = |(entry, place): (usize, &CellKey)| {
            let mut keys = [0; DIMENSIONS_MAX];
            for (key, position) in keys.iter_mut().zip(&positions) {
                *key = ranked.ranks[place.keys[*position] as usize];
            }
            KeyedEntry { place: CellKey { at: floor(place.at, grain_ms), keys }, entry }
        };
        let mut entries: Vec<KeyedEntry> = self.places.iter().enumerate().map(in_set).collect();
        entries.sort_unstable();
        let row_of = |entry: &KeyedEntry| floor(entry.place.at, set.level.ms());
        let rows = entries.chunk_by(|one, other| row_of(one) == row_of(other));
        rows.map(|row| self.encode(set, row_of(&row[0]), row, &ranked.texts)).collect()
    }

    fn encode(&self, set: GroupingSet, began_at: i64, entries: &[KeyedEntry], names: &[&str]) -> Aggregate {
        let cells: Vec<&[KeyedEntry]> = entries.chunk_by(|one, other| one.place == other.place).collect();
        let places = || cells.iter().map(|cell| &cell[0].place);
        let quarters: Vec<u8> = places().map(|place| ((place.at - began_at) / QUARTER_MS) as u8).collect();
        let mut encoder = Encoder::new(&quarters);
        for position in 0..set.dimensions.len() {
            let mut used: Vec<u32> = places().map(|place| place.keys[position]).collect();
            used.sort_unstable();
            used.dedup();
            let own_names: Vec<&str> = used.iter().map(|rank| names[*rank as usize]).collect();
            let indexes = places().map(|place| used.partition_point(|rank| *rank < place.keys[position]));
            encoder.add_keys(&own_names, indexes);
        }
        for (series, column) in Series::of(self.fact).iter().zip(&self.columns) {
            let has_distribution = series.has_distribution();
            let cells = if column.is_empty() { &[] } else { &cells[..] };
            encoder.add_series(cells.iter().map(|cell| tally_of(cell, column, has_distribution)));
        }
        encoder.finish(began_at)
    }
}

/// Adds up a cell's values of one series. A single value needs no separate distribution.
fn tally_of(cell: &[KeyedEntry], column: &[Part<'_>], has_distribution: bool) -> Tally {
    let mut tally = Tally::default();
    for keyed in cell {
        if let Some(part) = column.get(keyed.entry) {
            tally.add(*part, has_distribution && (cell.len() > 1 || part.count > 1));
        }
    }
    tally
}
