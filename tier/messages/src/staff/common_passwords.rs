//! Recognises the passwords that an attacker tries first.

use crate::base::name_comparison::fold;
use passwords::analyzer::is_common_password;
use std::collections::BTreeSet;

/// Words that are likely here. The list of leaked passwords is mostly English.
const LIKELY_WORDS: &str = "centralita contraseña contrasena bienvenido bienvenida administrador callcenter contactcenter \
    primavera verano otoño invierno";
/// Any part of these is easy to guess, in either direction.
const SEQUENCES: [&str; 3] =
    ["01234567890123456789", "abcdefghijklmnopqrstuvwxyz", "qwertyuiopasdfghjklzxcvbnm"];
/// Around a common word, so many digits and signs are still a year, a count or a date.
const DECORATION_MAX: usize = 6;
/// All shorter words can be tried.
const WORD_MIN: usize = 4;

/// Whether it is a common password, apart from capitals, spaces, repetition, look-alike signs, and digits around it.
pub(super) fn is_common(password: &str) -> bool {
    if is_email_address(password) {
        return true;
    }
    let plain: String = fold(password).split_whitespace().collect();
    let word = plain.trim_matches(|sign: char| !sign.is_alphabetic());
    let is_decorated = plain.len() - word.len() <= DECORATION_MAX;
    let spelt = |one: char| word.replace('1', &one.to_string()).chars().map(letter_for).collect::<String>();
    let mut variations = BTreeSet::from([plain.clone()]);
    if is_decorated {
        variations.extend([word.to_owned(), spelt('i'), spelt('l')]);
    }
    variations.iter().any(|text| is_listed(without_repetition(text)) || is_sequence(text))
}

fn is_email_address(password: &str) -> bool {
    let ending = password.trim().split_once('@').and_then(|(_, domain)| domain.rsplit_once('.'));
    ending.is_some_and(|(_, ending)| ending.len() > 1 && ending.chars().all(|sign| sign.is_ascii_lowercase()))
}

fn without_repetition(text: &str) -> &str {
    let repeats = |part: &&str| part.repeat(text.len() / part.len()) == text;
    text.char_indices().skip(1).map(|(end, _)| &text[..end]).find(repeats).unwrap_or(text)
}

fn is_listed(text: &str) -> bool {
    text.len() < WORD_MIN
        || is_common_password(text)
        || LIKELY_WORDS.split(' ').any(|word| fold(word) == text)
}

fn is_sequence(text: &str) -> bool {
    let backwards: String = text.chars().rev().collect();
    SEQUENCES.iter().any(|sequence| sequence.contains(text) || sequence.contains(&backwards))
}

fn letter_for(sign: char) -> char {
    match sign {
        '@' | '4' => 'a',
        '3' => 'e',
        '!' => 'i',
        '0' => 'o',
        '$' | '5' => 's',
        '7' => 't',
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_passwords_and_their_variations_are_recognised() {
        for password in [
            "password1234",
            "Password123!",
            "P@ssw0rd2024",
            "1234567890",
            "qwertyuiop",
            "1q2w3e4r5t",
            "aaaaaaaaaaaa",
            "iloveyou123",
            "Summer2026!",
            "Welcome123!",
            "Contraseña123",
            "Centralita2027",
            "passwordpassword",
            "9876543210987",
            "abcdefghijklm",
            "pass word 2027",
            "rosa@cycles.example",
        ] {
            assert!(is_common(password), "{password}");
        }
        for password in ["correct horse battery", "another long one", "contraseña de Sam ✓", "x7#Lq9!vR2"]
        {
            assert!(!is_common(password), "{password}");
        }
    }
}
