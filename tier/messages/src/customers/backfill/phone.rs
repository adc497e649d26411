//! The right form of a stored phone number.
//!
//! The country that completed a number is not stored. Its traces are the calling code of the stored form, and the
//! countries that the account has today. Where they leave a choice, the number is unreadable: a guess could be a
//! stranger's number.

use crate::customers::address::Address;
use crate::customers::address::phone::{dialled, read};
use rlibphonenumber::{PHONE_NUMBER_UTIL, PhoneNumber, Region};
use std::collections::BTreeSet;

/// `None` if the typed text is no number, or may be several.
pub(super) fn right_form(stored: &Address, countries: &[Region]) -> Option<String> {
    let mut settings = countries.iter().copied().map(Some).chain([None]);
    if settings.any(|region| is_read_as_stored(stored, region)) {
        return Some(stored.normal.clone());
    }
    let digits = dialled(&stored.typed).unwrap_or_default();
    if stored.typed.contains(['+', '＋']) {
        // A trunk prefix in brackets is also written in countries that have none.
        let number = read(&stored.typed, None).or_else(|| read(&stored.typed.replace("(0)", ""), None));
        number.map(|number| number.to_string())
    } else if let Some(rest) = digits.strip_prefix("00") {
        after_two_zeros(stored, rest, countries)
    } else {
        national(stored, &digits, countries)
    }
}

fn is_read_as_stored(stored: &Address, region: Option<Region>) -> bool {
    read(&stored.typed, region).is_some_and(|number| number.to_string() == stored.normal)
}

/// Two zeros were taken for a plus, though they may start a longer prefix such as Australia's `0011`.
fn after_two_zeros(stored: &Address, rest: &str, countries: &[Region]) -> Option<String> {
    let as_plus = read(&format!("+{rest}"), None);
    let readings =
        countries.iter().filter_map(|region| read(&stored.typed, Some(*region))).chain(as_plus.clone());
    let valid: BTreeSet<String> =
        readings.filter(PhoneNumber::is_valid).map(|number| number.to_string()).collect();
    if valid.is_empty() { as_plus.map(|number| number.to_string()) } else { only(valid) }
}

/// The calling code of the stored form is right; digits after it may be lost.
fn national(stored: &Address, digits: &str, countries: &[Region]) -> Option<String> {
    let stored_digits = stored.normal.trim_start_matches('+');
    // A number from abroad follows the prefix that dials out of the country.
    let follows_exit = digits.strip_suffix(stored_digits).is_some_and(|exit| !exit.is_empty());
    if follows_exit && read(&stored.normal, None).is_some_and(|number| number.is_valid()) {
        return Some(stored.normal.clone());
    }
    // No calling code is the start of another.
    let code = PHONE_NUMBER_UTIL
        .get_supported_calling_codes()
        .find(|code| stored_digits.starts_with(&code.to_string()))?;
    let mut readings = BTreeSet::new();
    for region in countries {
        let number = read(&stored.typed, Some(*region)).filter(|number| number.country_code == code);
        if number.is_some() || PHONE_NUMBER_UTIL.get_country_code_for_region(*region) == Some(code) {
            readings.insert(number.map(|number| number.to_string()));
        }
    }
    if readings.is_empty() { in_former_country(stored, code) } else { only(readings)? }
}

/// The account no longer has the country, so only a valid number replaces the stored one.
fn in_former_country(stored: &Address, code: i32) -> Option<String> {
    let mut sharing = PHONE_NUMBER_UTIL.get_regions_for_country_calling_code(code)?;
    if sharing.any(|region| is_read_as_stored(stored, Some(region))) {
        return Some(stored.normal.clone());
    }
    let number = read(&stored.typed, PHONE_NUMBER_UTIL.get_region_for_country_code(code))?;
    (number.country_code == code && number.is_valid()).then(|| number.to_string())
}

fn only<T: Ord>(mut readings: BTreeSet<T>) -> Option<T> {
    readings.pop_first().filter(|_| readings.is_empty())
}
