//! Finds a phone number among other words and numbers.

use super::vocabulary::{COURTESY, OTHER_ADDRESS, Words};
use super::{Phone, Reader, Reading, address_qualifiers, only};
use crate::text_normalisation::words;

const DIGITS_MIN: usize = 6;
/// Some countries allow shorter numbers, but most such answers are only a part of one.
const SURE_DIGITS_MIN: usize = 8;
/// After this many digits, a bracket or a dash between spaces starts a remark.
const COMPLETE_DIGITS: usize = 9;
const EXTENSIONS: Words = Words("x ext extension durchwahl dw poste interno int ramal");

pub(super) fn read(reader: &Reader<'_>, text: &str) -> Option<Reading<String>> {
    let lines: Vec<&str> = text
        .lines()
        .filter(|line| reader.is_in_question("fax") || !line.to_lowercase().starts_with("fax"))
        .collect();
    let text = &lines.join("\n");
    let runs = runs(text);
    let long: Vec<&str> = runs.iter().copied().filter(|run| digits(run).len() >= DIGITS_MIN).collect();
    let found: Vec<(&str, Phone)> = long.iter().filter_map(|run| Some((*run, parse(reader, run)?))).collect();
    let (run, phone) =
        only(found.iter().filter(|(_, phone)| phone.is_valid)).or_else(|| only(found.iter()))?;
    let (before, after) = text.split_once(run)?;

    let has_doubt = words(text).iter().any(|word| reader.raises_doubt(word));
    // Without digits, an "x" is a kiss.
    let has_extension = words(after) != ["x"]
        && words(after).iter().any(|word| EXTENSIONS.has(word.trim_end_matches(char::is_numeric)));
    let introduction = words(before.rsplit(char::is_numeric).next()?);
    let is_attached =
        before.trim_end_matches('-').ends_with(char::is_alphabetic) || after.starts_with(char::is_alphabetic);
    let is_clear = !(has_doubt || has_extension || is_attached || OTHER_ADDRESS.has_any(&introduction));
    let may_be_foreign =
        !run.contains('+') && !run.starts_with("00") && address_qualifiers::names_country(text);
    let is_clear =
        is_clear && !may_be_foreign && !is_date(run) && address_qualifiers::are_clear(reader, before, after);
    let is_whole =
        !has_unclear_end(run, after) && !before.contains('+') && digits(run).len() >= SURE_DIGITS_MIN;
    Some(Reading::new(
        phone.normal.clone(),
        phone.is_valid
            && long.iter().all(|other| other == run || is_named_otherwise(text, other))
            && is_clear
            && is_whole,
    ))
}

/// Whether the word before some digits says that they are no phone number.
fn is_named_otherwise(text: &str, run: &str) -> bool {
    text.split_once(run)
        .and_then(|(before, _)| words(before).pop())
        .is_some_and(|word| OTHER_ADDRESS.has(&word))
}

fn is_date(run: &str) -> bool {
    let groups: Vec<&str> = run.split(['.', '/', '-']).collect();
    matches!(groups[..], [day, month, year] if day.len() <= 2 && month.len() <= 2 && year.len() == 4)
}

fn digits(text: &str) -> Vec<char> {
    text.chars().filter(char::is_ascii_digit).collect()
}

/// The stretches of digits with their punctuation.
fn runs(text: &str) -> Vec<&str> {
    let stretches = text.split(|sign: char| !sign.is_ascii_digit() && !"+()-./ ".contains(sign));
    let mut runs = Vec::new();
    for stretch in stretches {
        let separators =
            ["(", " - ", " / ", ". ", "+"].into_iter().flat_map(|sign| stretch.match_indices(sign));
        let end =
            separators.map(|(at, _)| at).filter(|at| digits(&stretch[..*at]).len() >= COMPLETE_DIGITS).min();
        let (first, rest) = stretch.split_at(end.unwrap_or(stretch.len()));
        runs.extend([first, rest]);
    }
    let runs = runs.into_iter().map(|run| run.trim_end_matches(|sign: char| !sign.is_ascii_digit()));
    runs.map(|run| run.trim_start_matches([' ', '.', '-', '/', ')'])).collect()
}

fn parse(reader: &Reader<'_>, run: &str) -> Option<Phone> {
    let digits = digits(run);
    if digits.iter().all(|digit| *digit == digits[0]) {
        return None;
    }
    let read = |number: &str| (reader.addresses.phone)(number, &reader.facts.country);
    run.strip_prefix("00").and_then(|rest| read(&format!("+{rest}"))).or_else(|| read(run))
}

/// Where numbers differ in length, the 9 of "030 1234567 9 bis 17 Uhr" could be dialled too. So could the 12 of
/// "030 1234567 - 12".
fn has_unclear_end(run: &str, after: &str) -> bool {
    let groups: Vec<&str> = run.split(' ').collect();
    let rest = words(after.trim_start().lines().next().unwrap_or_default());
    let is_hours = |group: &str| {
        group
            .trim_start_matches('(')
            .split_once('-')
            .is_some_and(|(from, to)| from.len() <= 2 && to.len() <= 2)
    };
    let has_open_bracket = run.rfind('(').filter(|at| *at > DIGITS_MIN) > run.rfind(')');
    if has_open_bracket || matches!(groups[..], [_, .., last] if is_hours(last)) {
        return true;
    }
    let may_be_hour =
        matches!(groups[..], [.., _, last] if last.split(['-', '.']).all(|part| part.len() <= 2));
    let is_in_pairs = groups.iter().skip(1).all(|group| group.len() <= 2);
    let goes_on = after.trim_start_matches(' ').starts_with(|sign: char| sign.is_alphabetic() || sign == ':');
    let has_only_digits_left = !rest.is_empty() && !rest.concat().contains(char::is_alphabetic);
    has_only_digits_left
        || may_be_hour && !is_in_pairs && goes_on && !rest.iter().all(|word| COURTESY.has(word))
}
