//! Values that are only one end of a range, and labels that are ranges.

use super::Language;
use super::vocabulary::Words;
use crate::text_normalisation::words;

/// An answer that ends with one of these after its value has been cut off.
const OPEN_ENDS: Words = Words("to of for with and de del con y bis zu mit und au avec et di e com ate");

/// Whether the word before a value makes it the start or the end of a range, as in "to 6" and "da venerdì".
pub(super) fn is_bound(word: &str, language: Language) -> bool {
    let bounds = match language {
        Language::English => "to from until till",
        Language::Spanish => "a hasta desde",
        Language::German => "bis ab von",
        Language::French => "a des jusqu",
        Language::Italian => "a da dal fino",
        Language::Portuguese => "ate desde",
    };
    Words(bounds).has(word)
}

/// Whether a text stops where more should follow, as "6 to" and "3 April -" do.
pub(super) fn is_open(text: &str) -> bool {
    let text = text.trim_end();
    // "30,-" is a round amount.
    let has_dash = text.ends_with('-') && !text.ends_with(",-") && !text.ends_with(".-");
    has_dash || text.ends_with('+') || words(text).last().is_some_and(|word| OPEN_ENDS.has(word))
}

/// Whether a label such as "3-5" or "6 or more" includes a number. `numbers` are those in the label.
pub(super) fn includes(label: &str, numbers: &[u64], number: u64) -> bool {
    let own = words(label);
    let joins = |word: &String| Words("to a bis").has(word);
    let has_joint = label.contains(['-', '–']) || own.iter().any(joins);
    let is_open_ended =
        label.contains('+') || own.last().is_some_and(|word| Words("more mas mehr plus piu mais").has(word));
    match *numbers {
        [from, to] => has_joint && from < number && number < to,
        // A far greater number is more likely the answer to another question.
        [from] => is_open_ended && from < number && number <= from.saturating_mul(3),
        _ => false,
    }
}
