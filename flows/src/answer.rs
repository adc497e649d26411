//! A customer's answer, read as people type it.

use crate::facts::Value;
use crate::format::{Expected, Question};
use crate::plain::{plain, words};
use unicode_normalization::UnicodeNormalization;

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
        Expected::Number => {
            let (min, max) = (question.min.unwrap_or(f64::MIN), question.max.unwrap_or(f64::MAX));
            let digits = only(digit_runs(&normal, "-.,' ").filter_map(number))?;
            let number = digits.parse::<f64>().ok().filter(|number| (min..=max).contains(number))?;
            Some(digits.parse().map_or(Value::Fraction(number), Value::Whole))
        }
        Expected::Email => {
            let words = normal.split(|sign: char| sign.is_whitespace() || "<>()[],;:\"".contains(sign));
            let candidates = words.map(|word| word.trim_end_matches(['.', '!', '?']));
            candidates.filter(|word| word.contains('@')).find_map(addresses.email).map(Value::Text)
        }
        Expected::Phone => {
            digit_runs(&normal, "+()-./ ").find_map(|run| (addresses.phone)(run, country)).map(Value::Text)
        }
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

/// The one choice whose label is in a short text, or has all its words. A negation would turn the sense.
fn mentioned(labels: &[&str], text: &str) -> Option<usize> {
    const WORDS_MAX: usize = 8;
    const NEGATIONS: [&str; 8] = ["no", "not", "t", "dont", "nicht", "kein", "pas", "nao"];
    const WORD_MIN: usize = 4;
    let typed = words(text);
    let is_negated = |label: &[String]| {
        typed.iter().any(|word| NEGATIONS.contains(&word.as_str()) && !label.contains(word))
    };
    let fits = |label: &[String]| {
        let has_label = !label.is_empty() && typed.windows(label.len()).any(|part| part == label);
        let is_part =
            typed.iter().all(|word| label.contains(word)) && typed.iter().any(|word| word.len() >= WORD_MIN);
        (has_label || is_part) && !is_negated(label)
    };
    only((0..labels.len()).filter(|at| typed.len() <= WORDS_MAX && fits(&words(labels[*at]))))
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
            ("2 bikes", ""),
            ("0", ""),
            ("5", ""),
            ("?", ""),
            ("", ""),
        ];
        check(&Question { expects: Expected::Choice, choices, ..Question::default() }, &table);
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
            ("many", ""),
        ];
        check(&Question { expects: Expected::Number, min: Some(-10.0), ..Question::default() }, &table);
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
