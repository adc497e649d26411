//! Applies the shared text folding to the names of people and queues, ignoring surrounding spaces.

/// A name as searches compare it: in lower case, without accents, and with the letters that any keyboard has.
#[must_use]
pub fn fold(name: &str) -> String {
    crate::base::folding::fold(name.trim())
}
