//! The counts of a run, and the table in which it compares both sides.

use crate::records::Thing;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Outcome {
    Created,
    Updated,
    Unchanged,
    /// It differs from the source, and stays as it is here.
    Kept,
    #[serde(rename = "refused")]
    LeftOut,
}

const OUTCOMES: [&str; 5] = ["New", "Updated", "Unchanged", "Kept", "Left out"];

impl Outcome {
    pub(crate) fn word(self) -> String {
        OUTCOMES[self as usize].to_lowercase()
    }
}

#[derive(Default)]
pub(crate) struct Counts {
    /// In the source. For a small set it is the sum of the outcomes.
    pub(crate) there: Option<u64>,
    pub(crate) here: u64,
    outcomes: [u64; OUTCOMES.len()],
}

#[derive(Default)]
pub(crate) struct Report {
    counts: BTreeMap<Thing, Counts>,
    /// The lines that this run has added to the file of skipped things.
    pub(crate) skipped_lines: u64,
}

impl Report {
    pub(crate) fn of(&mut self, thing: Thing) -> &mut Counts {
        self.counts.entry(thing).or_default()
    }

    pub(crate) fn count(&mut self, thing: Thing, outcome: Outcome) {
        self.of(thing).outcomes[outcome as usize] += 1;
    }

    /// A dry run reads no records of the large sets, so it has no outcomes for them.
    pub(crate) fn print(&self, source: &str, is_dry_run: bool) {
        let print_row = |title: &str, cells: Vec<String>| {
            println!("{title:<12}{}", cells.iter().map(|cell| format!("{cell:>11}")).collect::<String>());
        };
        println!();
        print_row("", [source, "Here"].iter().chain(&OUTCOMES).map(ToString::to_string).collect());
        for (thing, counts) in &self.counts {
            let mut numbers = vec![counts.there.unwrap_or(counts.outcomes.iter().sum()), counts.here];
            if !is_dry_run || counts.there.is_none() {
                numbers.extend(counts.outcomes);
            }
            print_row(thing.words().1, numbers.iter().map(u64::to_string).collect());
        }
        if !is_dry_run {
            println!(
                "{source} does not count what was deleted there. Here, that is among what was left out."
            );
        }
        println!();
    }
}
