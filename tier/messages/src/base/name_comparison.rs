//! Applies the shared text folding to the names of people and queues, ignoring surrounding spaces.

use crate::{Error, Result, Wording};

/// A name as searches compare it: in lower case, without accents, and with the letters that any keyboard has.
#[must_use]
pub fn fold(name: &str) -> String {
    crate::base::folding::fold(name.trim())
}

/// Refuses a name that another of some items has, in any spelling. `items` are their ids and names, with or without the
/// one that is saved. That one may keep its name, because an earlier release may have stored a name twice.
pub fn require_unique<'a>(
    id: &str,
    name: &str,
    items: impl IntoIterator<Item = (&'a String, &'a String)>,
    refusal: Wording,
) -> Result {
    let name = fold(name);
    let namesakes: Vec<&String> =
        items.into_iter().filter(|(_, own)| fold(own) == name).map(|(id, _)| id).collect();
    if namesakes.is_empty() || namesakes.iter().any(|namesake| *namesake == id) {
        return Ok(());
    }
    Err(Error::conflict(refusal))
}
