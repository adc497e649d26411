//! Parses the IDs in requests, and suggests the nearest one for a misspelling.

use serde::Serialize;
use serde::de::DeserializeOwned;
use web_base::{Problem, Result};

/// Up to this many valid names, an error lists them all.
const LISTED_MAX: usize = 12;

/// The error message for an unknown name.
pub(super) fn refusal<'a>(what: &str, given: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    let (given, known) = (format!("{given:.80}"), Vec::from_iter(known));
    if known.len() <= LISTED_MAX {
        return format!("'{given}' is not a known {what}: give one of {}", known.join(", "));
    }
    let likeness = |name: &str| strsim::jaro_winkler(&given.to_lowercase(), &name.to_lowercase());
    let nearest = known.into_iter().max_by(|one, other| likeness(one).total_cmp(&likeness(other)));
    format!("'{given}' is not a known {what}: the nearest is '{}'", nearest.unwrap_or_default())
}

/// The words of an enumeration's variants.
pub(super) fn words<T: Serialize>(all: &[T]) -> Vec<String> {
    all.iter().filter_map(|one| Some(serde_json::to_value(one).ok()?.as_str()?.to_owned())).collect()
}

/// The variant with a word.
pub fn read<T: Serialize + DeserializeOwned>(what: &str, given: &str, all: &[T]) -> Result<T> {
    serde_json::from_value(given.into())
        .map_err(|_| Problem::invalid(refusal(what, given, words(all).iter().map(String::as_str))))
}

pub(super) fn read_all<T: Serialize + DeserializeOwned>(
    what: &str,
    given: impl IntoIterator<Item: AsRef<str>>,
    all: &[T],
) -> Result<Vec<T>> {
    given.into_iter().map(|word| read(what, word.as_ref(), all)).collect()
}
