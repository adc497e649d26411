//! What the import of one record has done.

use crate::Wording;

/// What has become of a record.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Outcome {
    Created,
    Updated,
    #[default]
    Unchanged,
    /// It has changes that were left out, because it was changed or erased here.
    Kept,
}

/// The result of a record's import.
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Imported {
    /// Its id here; empty if it was erased, or is only previewed.
    pub id: String,
    pub outcome: Outcome,
    /// What was left out or changed on the way.
    pub warnings: Vec<Wording>,
    /// The number of a case.
    pub number: i64,
    /// Whether a case gets a new state or other values.
    pub has_new_values: bool,
    /// The ids in the other system of the messages that a case lacked; an empty one for a message without an id.
    pub new_message_ids: Vec<String>,
}

impl Imported {
    /// The result for a record that must not come back.
    pub(super) fn erased(what: &str) -> Self {
        let warning = format!("the {what} was erased here, and is not imported again").into();
        Self { outcome: Outcome::Kept, warnings: vec![warning], ..Self::default() }
    }
}
