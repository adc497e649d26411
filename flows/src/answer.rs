//! A customer's answer, read as people type it.

use crate::facts::Value;
use crate::format::{Expected, Question};
use crate::plain::{plain, words};
use unicode_normalization::UnicodeNormalization;

/// A greater number could be rounded.
const EXACT_MAX: f64 = 1e15;

/// The readers of addresses, which give their normal forms.
#[derive(Debug, Clone, Copy)]
pub struct Addresses {
    /// From one word.
    pub email: fn(&str) -> Option<String>,
    /// From a number and a country.
    pub phone: fn(&str, &str) -> Option<String>,
}

/// The value of an answer that fits its question.
pub(crate) fn read(question: &Question, text: &str, addresses: Addresses, country: &str) -> Option<Value> {
    let normal: String = text.nfkc().collect();
    match question.expects {
        Expected::Text => {
            Some(text.trim()).filter(|text| !text.is_empty()).map(|text| Value::Text(text.to_owned()))
        }
        Expected::Choice => {
            let labels: Vec<&str> = question.choices.iter().map(String::as_str).collect();
            let index = chosen(&labels, text).or_else(|| mentioned(&labels, text))?;
            Some(Value::Text(labels[index].to_owned()))
        }
        Expected::Code => code(&normal).map(|code| Value::Text(code.to_owned())),
        // A hyphen after a letter is no minus.
        Expected::Number if code(&normal).is_some_and(|code| code.contains('-')) => None,
        Expected::Number => {
            let (min, max) = (question.min.unwrap_or(-EXACT_MAX), question.max.unwrap_or(EXACT_MAX));
            let digits = only(digit_runs(&normal, "-.,' ").filter_map(number))?;
            let number = digits.parse::<f64>().ok().filter(|number| (min..=max).contains(number))?;
            Some(digits.parse().map_or(Value::Fraction(number), Value::Whole))
        }
        Expected::Email => {
            let words = normal.split(|sign: char| sign.is_whitespace() || "<>()[],;:\"".contains(sign));
            let candidates = words.map(|word| word.trim_end_matches(['.', '!', '?']));
            candidates.filter(|word| word.contains('@')).find_map(addresses.email).map(Value::Text)
        }
        Expected::Phone => digit_runs(&normal, "+()-./ ")
            .find_map(|run| {
                let international = || (addresses.phone)(&format!("+{}", run.strip_prefix("00")?), country);
                (addresses.phone)(run, country).or_else(international)
            })
            .map(Value::Text),
    }
}

/// The choice that a text is: by its label, or by its number. A mail may go on after that line.
pub(crate) fn chosen(labels: &[&str], text: &str) -> Option<usize> {
    let line = text.lines().find(|line| !line.trim().is_empty())?;
    let (typed, typed_words) = (plain(line), words(line));
    let by_label = labels.iter().position(|label| plain(label) == typed);
    let by_words =
        || only((0..labels.len()).filter(|at| !typed_words.is_empty() && words(labels[*at]) == typed_words));
    let by_number = || {
        let (first, rest) = typed_words.split_first()?;
        let index = first.parse::<usize>().ok()?.checked_sub(1).filter(|index| *index < labels.len())?;
        (rest.is_empty() || rest == words(labels[index])).then_some(index)
    };
    by_label.or_else(by_words).or_else(by_number)
}

/// The one choice that a text names with nothing but courtesy around it. Any other word may turn the sense.
fn mentioned(labels: &[&str], text: &str) -> Option<usize> {
    const COURTESY: &str = "please pls thanks thank you it its s is about the a my i d want need like would option number \
        por favor gracias es sobre el la un una mi quiero opcion merci bitte danke grazie obrigado";
    /// Letters of a word that names a longer label by itself.
    const WORD_MIN: usize = 4;
    let typed = words(text);
    let is_courtesy = |word: &String| COURTESY.split(' ').any(|known| known == word);
    let fits = |at: &usize, needs_whole: bool| {
        let label = words(labels[*at]);
        let (own, rest): (Vec<_>, Vec<_>) = typed.iter().partition(|word| label.contains(word));
        let is_whole = !label.is_empty() && label.iter().all(|word| typed.contains(word));
        let is_named = own.into_iter().any(|word| word.len() >= WORD_MIN && !is_courtesy(word));
        (is_whole || is_named && !needs_whole) && rest.into_iter().all(is_courtesy)
    };
    [true, false]
        .into_iter()
        .find_map(|needs_whole| only((0..labels.len()).filter(|at| fits(at, needs_whole))))
}

/// The one word with a digit, in the first line that has any.
fn code(text: &str) -> Option<&str> {
    let has_digit = |text: &&str| text.contains(|sign: char| sign.is_ascii_digit());
    let words = text.lines().find(has_digit)?.split_whitespace();
    only(words.filter(has_digit)).map(|word| word.trim_matches(|sign: char| !sign.is_alphanumeric()))
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

/// The stretches of a text that have digits, with these signs among them.
fn digit_runs<'a>(text: &'a str, signs: &'a str) -> impl Iterator<Item = &'a str> {
    let runs = text.split(|sign: char| !sign.is_ascii_digit() && !signs.contains(sign));
    let runs = runs.map(|run| run.trim_end_matches(|sign: char| !sign.is_ascii_digit()));
    runs.map(|run| run.trim_start_matches([' ', ',', '\''])).filter(|run| !run.is_empty())
}

/// A number as Rust reads it. A sign before exactly three digits groups thousands; another marks the fraction.
fn number(run: &str) -> Option<String> {
    let run = run.trim_start_matches(". ").trim_start_matches("- ");
    let (minus, run) = run.strip_prefix('-').map_or(("", run), |rest| ("-", rest));
    let signs: Vec<char> = run.chars().filter(|sign| !sign.is_ascii_digit()).collect();
    let mut groups: Vec<&str> = run.split(|sign: char| !sign.is_ascii_digit()).collect();
    let begins_thousands = (1..=3).contains(&groups[0].len()) && !groups[0].starts_with('0');
    let has_fraction = signs.last().is_some_and(|last| {
        let is_grouping = begins_thousands && groups[groups.len() - 1].len() == 3 && *last == signs[0];
        ".,".contains(*last) && !is_grouping
    });
    let fraction = if has_fraction { groups.pop() } else { None };
    let is_grouped =
        groups.len() == 1 || begins_thousands && groups[1..].iter().all(|group| group.len() == 3);
    if !is_grouped || signs.contains(&'-') {
        // It still counts, so that "3-4" is no answer.
        return Some(String::new());
    }
    let whole = format!("{minus}0{}", groups.concat());
    Some(fraction.map_or(whole.clone(), |fraction| format!("{whole}.{fraction}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const ADDRESSES: Addresses = Addresses {
        email: |text| Some(text.to_lowercase()),
        phone: |text, _| (text.len() > 8).then(|| text.replace(' ', "")),
    };

    fn check(question: &Question, table: &[(&str, &str)]) {
        for (typed, expected) in table {
            let value = read(question, typed, ADDRESSES, "");
            assert_eq!(value.map_or_else(String::new, |value| value.to_string()), *expected, "{typed}");
        }
    }

    #[test]
    fn a_choice_is_read_by_label_number_or_mention() {
        let choices = ["My order", "Reparación", "Order a part", "👍"].map(str::to_owned).into();
        let table = [
            ("my ORDER!", "My order"),
            (" reparacion", "Reparación"),
            ("2", "Reparación"),
            ("２.", "Reparación"),
            ("3) order a part", "Order a part"),
            ("\n1\n\nSent from my phone", "My order"),
            ("it's about my order", "My order"),
            ("part", "Order a part"),
            ("👍", "👍"),
            ("order", ""),
            ("not my order", ""),
            ("my order is fine, the bike is not", ""),
            ("2 bikes", ""),
            ("0", ""),
            ("5", ""),
            ("?", ""),
            ("", ""),
        ];
        check(&Question { expects: Expected::Choice, choices, ..Question::default() }, &table);
        let table = [
            ("no, thanks", "No"),
            ("Yes please!", "Yes"),
            ("there is no parcel", ""),
            ("No idea", ""),
            ("yes and no", ""),
        ];
        check(
            &Question {
                expects: Expected::Choice,
                choices: vec!["Yes".into(), "No".into()],
                ..Question::default()
            },
            &table,
        );
        assert_eq!(chosen(&["5", "2", "1"], "1"), Some(2));
    }

    #[test]
    fn a_number_is_read_with_the_signs_of_any_country() {
        let table = [
            ("12", "12"),
            ("about 12, I think.", "12"),
            ("Hi. 7 please", "7"),
            ("1,5", "1.5"),
            (".5", "0.5"),
            ("0.125", "0.125"),
            ("1.000", "1000"),
            ("1\u{a0}234,50 €", "1234.5"),
            ("$1,234.567", "1234.567"),
            ("1'000'000", "1000000"),
            ("-3", "-3"),
            ("-11", ""),
            ("3-4", ""),
            ("3 or 4", ""),
            ("3 4", ""),
            ("1.2.3", ""),
            ("ORD-5", ""),
            ("12345678901234567890", ""),
            ("many", ""),
        ];
        check(&Question { expects: Expected::Number, min: Some(-10.0), ..Question::default() }, &table);
    }

    #[test]
    fn a_code_keeps_its_letters_and_zeros() {
        let table = [
            ("It is #A-0042.", "A-0042"),
            ("Hi,\n00123\n\nMarta, tel. 600", "00123"),
            ("1 or 2", ""),
            ("where is it", ""),
        ];
        check(&Question { expects: Expected::Code, ..Question::default() }, &table);
    }

    #[test]
    fn an_address_is_found_in_a_sentence() {
        let table =
            [("It's <Eva@example.com>.", "eva@example.com"), ("mail: a@b.es!", "a@b.es"), ("none", "")];
        check(&Question { expects: Expected::Email, ..Question::default() }, &table);
        let table = [("after 5 call +34 600 111 222.", "+34600111222"), ("600", "")];
        check(&Question { expects: Expected::Phone, ..Question::default() }, &table);
    }
}
