//! Reads addresses from spreadsheet cells, in which a phone number or an id may have been reformatted as a number.

use super::{Address, Kind, phone};
use crate::{Error, Result};
use rlibphonenumber::PhoneNumber;

/// Without a country, a shorter number is more likely a national one than one that lost its plus.
const INTERNATIONAL_DIGITS_MIN: usize = 11;
/// Google Contacts writes this between the values of one cell.
const GOOGLE_SEPARATOR: &str = " ::: ";

/// An address of a cell.
#[derive(Debug)]
#[allow(missing_docs)]
pub struct Reading {
    pub address: Address,
    /// Whether it is a phone number whose plus was put back.
    pub has_lost_plus: bool,
}

/// The addresses of a cell: one in each line, and those that have none of `,;|` also between these.
pub fn read(kind: Kind, cell: &str, country: &str) -> Result<Vec<Reading>> {
    let plain = |address| Reading { address, has_lost_plus: false };
    let mut readings = Vec::new();
    for line in cell
        .lines()
        .flat_map(|line| line.split(GOOGLE_SEPARATOR))
        .map(str::trim)
        .filter(|line| !line.is_empty())
    {
        check_not_rounded(line)?;
        if kind == Kind::Phone {
            for text in parts(without_decimals(line)) {
                readings.push(number(text.trim_start_matches('\''), country)?);
            }
            continue;
        }
        match Address::read(kind, line, country) {
            Err(_) if kind == Kind::Email && line.matches('@').count() > 1 => {
                for text in parts(line) {
                    readings.push(plain(Address::read(kind, text, country)?));
                }
            }
            whole => readings.push(plain(whole?)),
        }
    }
    Ok(readings)
}

/// The extension or number in a cell, without what a spreadsheet added to it.
pub fn extension(cell: &str) -> Result<&str> {
    check_not_rounded(cell)?;
    let text = without_decimals(cell.trim_start_matches('\''));
    match text.split_once(['.', ',']) {
        Some((whole, fraction))
            if is_digits(whole)
                && is_digits(fraction)
                && (fraction.len() < 3 || fraction.starts_with("000")) =>
        {
            let typed = format!("{text:.40}");
            Err(Error::invalid(wording!(
                "import_decimals",
                "'{typed}' looks like a number with decimals: write only the digits that are dialled",
                typed
            )))
        }
        _ => Ok(text),
    }
}

fn check_not_rounded(text: &str) -> Result {
    if !is_rounded(text) {
        return Ok(());
    }
    let typed = format!("{text:.40}");
    Err(Error::invalid(wording!(
        "import_rounded",
        "'{typed}' has lost digits in a spreadsheet: format the column as text, and fill it again",
        typed
    )))
}

fn parts(line: &str) -> impl Iterator<Item = &str> {
    line.split([',', ';', '|']).map(str::trim).filter(|part| !part.is_empty())
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// As `3.46E+10`.
fn is_rounded(text: &str) -> bool {
    let Some((mantissa, exponent)) = text.split_once(['E', 'e']) else { return false };
    match mantissa.split_once(['.', ',']) {
        Some((whole, fraction)) => {
            is_digits(whole) && is_digits(fraction) && is_digits(exponent.trim_start_matches('+'))
        }
        None => is_digits(mantissa) && exponent.strip_prefix('+').is_some_and(is_digits),
    }
}

/// `34600111222.0` without its end, which would read as one more digit.
#[must_use]
pub fn without_decimals(text: &str) -> &str {
    match text.split_once(['.', ',']) {
        // Three zeros may be the last group of a short number.
        Some((whole, "000")) if whole.len() <= 3 => text,
        Some((whole, "0" | "00" | "000" | "000000")) if is_digits(whole.trim_start_matches('+')) => whole,
        _ => text,
    }
}

/// A number that may have lost its plus, or its first zeros.
fn number(text: &str, country: &str) -> Result<Reading> {
    let region = phone::region(country);
    let as_typed =
        || Address::read(Kind::Phone, text, country).map(|address| Reading { address, has_lost_plus: false });
    let Some(digits) = phone::dialled(text).filter(|dialled| !dialled.starts_with('+')) else {
        return as_typed();
    };
    let valid = |text: &str, region| {
        phone::read(text, region).filter(PhoneNumber::is_valid).map(|number| number.to_string())
    };

    let national = valid(text, region);
    let is_dialled_so = national.as_deref().and_then(phone::national_digits).is_some_and(|own| own == digits);
    if is_dialled_so || national.is_some() && digits.starts_with('0') {
        return as_typed();
    }
    // Only where the zero is a part of the number, as in Italy.
    let with_zero =
        || valid(&format!("0{digits}"), region).filter(|normal| normal.ends_with(&format!("0{digits}")));
    let national = national.or_else(with_zero);
    let abroad = match digits.strip_prefix("00") {
        Some(rest) => valid(&format!("+{rest}"), None),
        None if digits.len() >= INTERNATIONAL_DIGITS_MIN => valid(&format!("+{digits}"), None),
        None if region.is_some() && (national.is_some() || phone::read(text, region).is_none()) => {
            valid(&format!("+{digits}"), None)
        }
        None => None,
    };
    let (normal, has_lost_plus) = match (national, abroad) {
        (Some(national), Some(abroad)) if national != abroad => {
            return Err(Error::invalid(wording!(
                "import_two_numbers",
                "'{text}' may be {national} or {abroad}: write it with its +, in a column formatted as text",
                text,
                national,
                abroad
            )));
        }
        (Some(national), _) => (national, false),
        (None, Some(abroad)) => (abroad, true),
        (None, None) => return as_typed(),
    };
    Ok(Reading { address: Address { kind: Kind::Phone, typed: normal.clone(), normal }, has_lost_plus })
}
