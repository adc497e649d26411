//! Validates touchpoints' phone numbers, and finds a number's country.

use rlibphonenumber::{PHONE_NUMBER_UTIL, PhoneNumber, Region};
use store::{Error, Result, validation as limits};

const SHORT_CODE_DIGITS: std::ops::RangeInclusive<usize> = 3..=8;

/// Converts a number that an administrator has entered to E.164.
pub(crate) fn international(typed: &str) -> Result<String> {
    let typed = limits::required("number", typed)?;
    let written = typed.strip_prefix("00").map_or(typed.clone(), |rest| format!("+{rest}"));
    match PhoneNumber::parse(&written, None) {
        Ok(number) if number.is_possible_with_reason().is_ok() => Ok(number.to_string()),
        _ => Err(Error::invalid(wording!(
            "no_phone",
            "'{typed}' is not a complete phone number: it looks like +34 600 111 222",
            typed
        ))),
    }
}

/// Whether a number is a short code, which has no country.
pub(crate) fn is_short_code(number: &str) -> bool {
    SHORT_CODE_DIGITS.contains(&number.len()) && number.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether a number is in a country, such as `US`.
pub(crate) fn is_in(number: &str, country: &str) -> bool {
    let region = PhoneNumber::parse(number, None).ok().and_then(|number| number.get_region_code());
    region.is_some() && region == country.parse().ok()
}

/// A country's calling code, with its plus.
pub(crate) fn calling_code(country: &str) -> Option<String> {
    let region: Region = country.parse().ok()?;
    PHONE_NUMBER_UTIL.get_country_code_for_region(region).map(|code| format!("+{code}"))
}

/// The entries of a list as people type it: in lines, or with commas.
pub(crate) fn entries(lines: &[String]) -> impl Iterator<Item = &str> {
    lines.iter().flat_map(|line| line.split([',', ';'])).map(str::trim).filter(|entry| !entry.is_empty())
}
