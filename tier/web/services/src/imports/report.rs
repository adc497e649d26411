//! The report of an import: the outcome of each row.

use super::sheet::Record;
use super::shown::shown;
use messages::wording;
use ring::digest::{SHA256, digest};
use std::collections::HashMap;
use web_base::{Problem, Result};

/// A row of a file, and its effect.
#[derive(Debug)]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Row {
    /// Its first line in the file, from 1.
    pub line: u32,
    /// The name by which a reader knows it.
    pub name: String,
    pub outcome: Outcome,
    /// The values of the row that are left out, each with its reason.
    pub notes: Vec<Problem>,
    pub keys: Vec<Key>,
    /// Those of its keys that another person's row may have too.
    pub shared_keys: Vec<Key>,
}

/// The effect of a row.
#[derive(Debug)]
pub enum Outcome {
    /// It makes a record with these values.
    New(Vec<Change>),
    /// It changes these values.
    Changed(Vec<Change>),
    /// The record has its values already.
    Unchanged,
    /// It is left out.
    Bad(Problem),
}

/// A value that a row sets.
#[derive(Debug, Clone, serde::Serialize, ts_rs::TS)]
#[ts(rename = "ImportChange")]
#[allow(missing_docs, reason = "the names say it all")]
pub struct Change {
    /// The title of its column in an export.
    pub column: String,
    /// Empty if there was none.
    pub before: String,
    pub after: String,
}

/// The values that differ.
#[derive(Default)]
pub(super) struct Changes(Vec<Change>);

impl Changes {
    pub(super) fn compare(&mut self, column: &str, before: &str, after: &str) {
        if before != after {
            self.0.push(Change { column: column.to_owned(), before: shown(before), after: shown(after) });
        }
    }

    pub(super) fn outcome(self, is_new: bool) -> Outcome {
        match self.0 {
            changes if is_new => Outcome::New(changes),
            changes if changes.is_empty() => Outcome::Unchanged,
            changes => Outcome::Changed(changes),
        }
    }
}

impl Row {
    pub(super) fn of(record: &Record) -> Self {
        Self {
            line: record.line,
            name: shown(&record.label()),
            outcome: Outcome::Unchanged,
            notes: Vec::new(),
            keys: Vec::new(),
            shared_keys: Vec::new(),
        }
    }

    /// Notes the keys of the record that the row is about. Refuses the row if an earlier one had any of them.
    pub(super) fn claim(&mut self, keys: Vec<Key>, seen: &mut Seen) -> Result {
        let firsts = keys.iter().map(|key| *seen.0.entry(*key).or_insert(self.line));
        let first = firsts.min().filter(|first| *first < self.line);
        self.keys = keys;
        match first {
            Some(line) => Err(Problem::wrong(wording!(
                "import_repeat",
                "it repeats line {line}: join the two rows, or remove one; if they are not the same, give each its own name and address",
                line
            ))),
            None => Ok(()),
        }
    }

    /// A refusal concerns this row alone. A failure of the store or the cluster ends the import.
    pub(super) fn refuse(&mut self, problem: Problem) -> Result {
        if problem.is_transient() {
            return Err(problem);
        }
        self.notes.clear();
        self.outcome = Outcome::Bad(problem);
        Ok(())
    }

    pub(super) fn has_effect(&self) -> bool {
        matches!(self.outcome, Outcome::New(_) | Outcome::Changed(_))
    }
}

/// A hash of something that names a record, such as an e-mail address. It fits a number of JavaScript.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize, ts_rs::TS,
)]
#[ts(rename = "ImportKey")]
pub struct Key(#[ts(type = "number")] u64);

impl Key {
    pub(super) fn of(parts: &[&str]) -> Self {
        let hash = digest(&SHA256, parts.join("\0").as_bytes());
        let first = hash.as_ref().first_chunk().expect("a hash has 32 bytes");
        Self(u64::from_be_bytes(*first) >> (u64::BITS - f64::MANTISSA_DIGITS))
    }
}

/// The first line of each key.
#[derive(Default)]
pub struct Seen(pub HashMap<Key, u32>);
