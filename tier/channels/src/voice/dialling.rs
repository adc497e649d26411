//! Converts numbers to and from a PBX's format, and validates the prefixes that may be dialled.

use crate::connector::phone_numbers;
use rlibphonenumber::{PhoneNumber, PhoneNumberFormat};
use store::{Error, Result, validation as limits};

const PREFIX_MAX: usize = 16;
const PREFIXES_MAX: usize = 300;

words! {
    /// The form in which a PBX wants a number.
    pub enum DialFormat {
        /// As in +34600111222.
        Plus = "plus",
        /// As in 0034600111222.
        Zeros = "zeros",
        /// As in 34600111222.
        Digits = "digits",
        /// As a phone in the country of the touchpoint's number dials it.
        National = "national",
    }
}

impl DialFormat {
    /// A number in this form. `own` is the touchpoint's. An extension stays as it is.
    pub(super) fn write(self, number: &str, own: &str) -> String {
        let Some(digits) = number.strip_prefix('+') else { return number.to_owned() };
        match self {
            Self::Plus => number.to_owned(),
            Self::Zeros => format!("00{digits}"),
            Self::Digits => digits.to_owned(),
            Self::National => from_home(number, own).unwrap_or_else(|| format!("00{digits}")),
        }
    }

    /// A number from the PBX in E.164, if it is a valid one; else as it came.
    pub(super) fn read(self, number: &str, own: &str) -> String {
        let home = PhoneNumber::parse(own, None).ok().and_then(|own| own.get_region_code());
        let with_plus = |digits: &str| PhoneNumber::parse(format!("+{digits}").as_str(), None).ok();
        let national = PhoneNumber::parse(number, home).ok();
        // In Germany, 4915112345678 is no national number, because it lacks the 0 that all of those start with.
        let is_written_nationally = |reading: &PhoneNumber| {
            from_home(&reading.to_string(), own).is_some_and(|written| written == number)
        };
        let readings = [
            number.strip_prefix("00").and_then(with_plus),
            Some(number).filter(|_| self == Self::Digits).and_then(with_plus),
            national.clone().filter(is_written_nationally),
            with_plus(number).filter(|_| home.is_some()),
            national,
        ];
        let has_letters = number.contains(char::is_alphabetic);
        let valid = readings.into_iter().flatten().find(|reading| !has_letters && reading.is_valid());
        valid.map_or_else(|| number.to_owned(), |valid| valid.to_string())
    }
}

fn from_home(number: &str, own: &str) -> Option<String> {
    let home = PhoneNumber::parse(own, None).ok()?.get_region_code()?;
    let number = PhoneNumber::parse(number, None).ok()?;
    let written = if number.get_region_code() == Some(home) {
        number.format_as(PhoneNumberFormat::National)
    } else {
        number.format_out_of_country_calling_number(home)
    };
    // For a country with several international prefixes, the library leaves the plus.
    Some(written.replace('+', "00").chars().filter(char::is_ascii_digit).collect())
}

/// Prefixes as people type them: in lines, with commas, or one after the other.
pub(super) fn prefixes(lines: &[String]) -> Result<Vec<String>> {
    let apart: Vec<String> = phone_numbers::entries(lines).map(with_commas).collect();
    let mut prefixes: Vec<String> = phone_numbers::entries(&apart).map(prefix).collect::<Result<_>>()?;
    prefixes.sort();
    prefixes.dedup();
    limits::count("prefixes", prefixes.len(), PREFIXES_MAX)?;
    Ok(prefixes)
}

/// One without its country code would bar nothing, since numbers are compared in E.164.
pub(super) fn barred_prefixes(lines: &[String]) -> Result<Vec<String>> {
    let prefixes = prefixes(lines)?;
    match prefixes.iter().find(|prefix| !prefix.starts_with('+')) {
        None => Ok(prefixes),
        Some(typed) => Err(Error::invalid(wording!(
            "no_barred_prefix",
            "the barred prefix '{typed}' needs its country code: it looks like +34 803",
            typed
        ))),
    }
}

/// A space is within a prefix, as in `+34 6`, unless another international one starts after it. Words are not split
/// off, or `not +34803` would allow that range.
fn with_commas(entry: &str) -> String {
    if has_words(entry) {
        return entry.to_owned();
    }
    let entry = entry.replace(" +", ",+");
    if entry.starts_with("00") { entry.replace(" 00", ",00") } else { entry }
}

fn has_words(text: &str) -> bool {
    text.contains(|sign: char| sign.is_alphabetic() && !sign.eq_ignore_ascii_case(&'x'))
}

/// A hyphen only joins groups of digits. Anywhere else it is meant as a minus, and must not be dropped.
fn has_minus(typed: &str) -> bool {
    let ends_group = |sign: char| sign.is_ascii_alphanumeric() || sign == ')';
    typed.match_indices('-').any(|(at, _)| !typed[..at].ends_with(ends_group))
}

fn prefix(typed: &str) -> Result<String> {
    let typed = limits::name("name", typed)?;
    if has_minus(&typed) {
        return Err(Error::invalid(wording!(
            "minus_in_prefix",
            "'{typed}' is not a prefix: to exclude a range, list it under the barred prefixes, without a minus",
            typed
        )));
    }
    let bare = typed.replace([' ', '-', '.', '(', ')'], "");
    // People end a pattern as dial plans do.
    let bare = bare.trim_end_matches(['*', 'x', 'X', '…']);
    let prefix = bare.strip_prefix("00").map_or(bare.to_owned(), |rest| format!("+{rest}"));
    let rest = prefix.strip_prefix(['+', '*', '#']).unwrap_or(&prefix);
    let may_be_name = !prefix.starts_with('+') && !typed.contains(' ');
    let fits = |byte: u8| byte.is_ascii_digit() || may_be_name && byte.is_ascii_alphabetic();
    if (1..=PREFIX_MAX).contains(&prefix.len()) && rest.bytes().all(fits) {
        return Ok(prefix);
    }
    Err(Error::invalid(wording!(
        "no_dial_prefix",
        "'{typed}' is not a prefix of a number or an extension: it looks like +34, +34 6 or 2",
        typed
    )))
}
