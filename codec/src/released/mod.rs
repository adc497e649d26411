//! Format 1, which release 2d9a98c wrote: plain bincode, in which a structure has no length.
//!
//! Today's types read it, since `shapes.txt` lists the fields that each had then. This module goes, together with
//! `routing::released` and `actors::meta::released`, when data of that release need not open any more.

mod digest;

pub use digest::digest;

use crate::Writer;
use serde::Serialize;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The version byte of its records.
pub const VERSION: u8 = 1;

type Names = Vec<&'static str>;

/// Field names by type and variant (empty for a structure). Types of different modules may share a name.
static SHAPES: LazyLock<BTreeMap<(&str, &str), Vec<Names>>> = LazyLock::new(|| {
    let mut shapes = BTreeMap::<_, Vec<Names>>::new();
    for line in include_str!("shapes.txt").lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split(' ');
        let path = words.next().unwrap_or_default();
        shapes.entry(path.split_once("::").unwrap_or((path, ""))).or_default().push(words.collect());
    }
    shapes
});

fn shapes(name: &'static str, variant: &'static str) -> &'static [Names] {
    SHAPES.get(&(name, variant)).map_or(&[], Vec::as_slice)
}

/// Whether the release wrote this record.
#[must_use]
pub fn wrote(record: &[u8]) -> bool {
    record.first() == Some(&VERSION)
}

/// The record that the release made of a value, for hashes that it took of records. Not for enums that have lost variants.
#[must_use]
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    let mut writer = Writer::for_record(VERSION);
    writer.push(value);
    writer.into_record()
}

/// How many of a structure's fields the release stored: all, if it is not listed.
pub(crate) fn stored_fields(name: &'static str, variant: &'static str, fields: &[&str]) -> usize {
    let matching = shapes(name, variant).iter().filter(|then| fields.starts_with(then));
    matching.map(Vec::len).max().unwrap_or(fields.len())
}

/// Today's number of a stored variant; `None` if the enum has it no more.
pub(crate) fn variant_today(name: &'static str, stored: u32, variants: &[&str]) -> Option<u32> {
    match shapes(name, "*").first() {
        Some(then) => number_of(then.get(stored as usize)?, variants),
        None => Some(stored),
    }
}

/// The number that a variant had in the release.
fn variant_then(name: &'static str, today: u32, variant: &str) -> u32 {
    shapes(name, "*").first().map_or(today, |then| number_of(variant, then).unwrap_or(u32::MAX))
}

fn number_of(variant: &str, variants: &[&str]) -> Option<u32> {
    (0..).zip(variants).find_map(|(number, name)| (*name == variant).then_some(number))
}

/// Picks the fields that the release had out of those that a structure writes today.
#[derive(Debug, Default)]
pub(crate) struct FieldFilter {
    shapes: &'static [Names],
    position: usize,
}

impl FieldFilter {
    pub(crate) fn of(name: &'static str, variant: &'static str) -> Self {
        Self { shapes: shapes(name, variant), position: 0 }
    }

    /// Whether the release had the next field.
    pub(crate) fn admits(&mut self, key: &str) -> bool {
        self.position += 1;
        self.shapes.is_empty() || self.shapes.iter().any(|then| then.get(self.position - 1) == Some(&key))
    }
}
