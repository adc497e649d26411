//! The spellings in which names and queries are compared.

use crate::base::folding::fold;
use unicode_normalization::UnicodeNormalization;

/// A text folded, and also as passports write it if that differs: `muller` and `mueller`.
pub(super) fn spellings(text: &str) -> Vec<String> {
    let mut passport: String = text.to_lowercase().nfc().collect();
    for (letter, pair) in [('ä', "ae"), ('ö', "oe"), ('ü', "ue"), ('ø', "oe"), ('å', "aa")] {
        passport = passport.replace(letter, pair);
    }
    let mut spellings = vec![fold(text), fold(&passport)];
    spellings.dedup();
    spellings
}

/// Whether a folded letter is of a script that needs no space between the parts of a name.
pub(crate) fn is_unspaced(letter: char) -> bool {
    matches!(letter,
        '\u{e00}'..='\u{eff}' // Thai and Lao
        | '\u{1000}'..='\u{109f}' // Burmese
        | '\u{1780}'..='\u{17ff}' // Khmer
        | '\u{3005}'..='\u{3007}' | '\u{3041}'..='\u{30ff}' // Japanese
        | '\u{3400}'..='\u{9fff}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}' // Han
        | '\u{ac00}'..='\u{d7a3}' // Korean
    )
}
