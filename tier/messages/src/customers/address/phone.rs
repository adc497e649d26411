//! Phone numbers, as libphonenumber reads them. A number displays in its normal form, E.164.

use rlibphonenumber::{
    NumberLengthType, PHONE_NUMBER_UTIL, PhoneNumber, PhoneNumberFormat, PhoneNumberType, Region,
};
use unicode_normalization::UnicodeNormalization;

const PUNCTUATION: &str = " ()[]./-\u{ad}\u{2010}\u{2012}\u{2013}\u{2014}\u{2015}\u{2060}\u{2212}\u{30fc}";

/// The calling codes after which a zero is a part of the number, such as Italy's.
const CODES_WITH_ZERO: [i32; 6] = [39, 225, 229, 241, 242, 378];

/// The numbering plan of a country code such as `ES`.
pub(crate) fn region(country: &str) -> Option<Region> {
    country.parse().ok().filter(|region| PHONE_NUMBER_UTIL.get_country_code_for_region(*region).is_some())
}

/// A number whose length is possible in its country. It may follow a label, and have an extension.
pub(crate) fn read(typed: &str, region: Option<Region>) -> Option<PhoneNumber> {
    let plain: String = typed.nfkc().collect();
    let written = &plain[plain.find(|c: char| c == '+' || c.is_numeric())?..];
    // The library panics at a `tel:` that follows this parameter of a URI.
    if is_date(written) || written.contains(";phone-context") {
        return None;
    }
    let number = parse(written, region)?;
    let normal = number.to_string();
    // With two trunk prefixes the normal form would itself read as another number.
    let is_settled = parse(&normal, None).is_some_and(|again| again.to_string() == normal);
    (is_settled && !has_stray_zero(&number) && letters_belong(written, region, &number)).then_some(number)
}

/// The number of a text that may be something else: it has only digits and their punctuation.
pub(crate) fn guess(typed: &str, region: Option<Region>) -> Option<PhoneNumber> {
    let dialled = dialled(typed)?;
    // PBXs write `00` for the plus, even where no country is set.
    let abroad = || read(&format!("+{}", dialled.strip_prefix("00")?), None).filter(PhoneNumber::is_valid);
    read(typed, region).or_else(abroad)
}

fn parse(written: &str, region: Option<Region>) -> Option<PhoneNumber> {
    let number = PhoneNumber::parse(written, region).ok()?;
    (number.is_possible_with_reason() == Ok(NumberLengthType::IsPossible)).then_some(number)
}

/// Where a digit is missing, the library counts the trunk zero to reach a possible length.
fn has_stray_zero(number: &PhoneNumber) -> bool {
    let code = number.country_code;
    number.to_string().starts_with(&format!("+{code}0"))
        && !CODES_WITH_ZERO.contains(&code)
        && !number.is_valid()
}

/// The other normal form of the same phone. Brazil put a 9 before its mobile numbers, and WhatsApp still names older
/// accounts without it. Fixed lines start with 2 to 5.
pub(crate) fn other_form(normal: &str) -> Option<String> {
    let (area, local) = normal.strip_prefix("+55")?.split_at_checked(2)?;
    match (local.len(), local.as_bytes()) {
        (8, [b'6'..=b'9', ..]) => Some(format!("+55{area}9{local}")),
        (9, [b'9', b'6'..=b'9', ..]) => Some(format!("+55{area}{}", &local[1..])),
        _ => None,
    }
}

/// The library dials letters, so `030 123456 home` would gain four digits. They belong to an extension or to a
/// service number such as `1-800-FLOWERS`.
fn letters_belong(written: &str, region: Option<Region>, number: &PhoneNumber) -> bool {
    use PhoneNumberType::{PremiumRate, SharedCost, TollFree};
    let Some((before, _)) = written.split_once(char::is_alphabetic) else { return true };
    match parse(before, region) {
        Some(whole) => number.extension.is_some() && whole.to_string() == number.to_string(),
        None => matches!(number.get_type(), TollFree | SharedCost | PremiumRate),
    }
}

/// A date has the length of a number in many countries.
fn is_date(written: &str) -> bool {
    let is_year = |part: &str| part.len() == 4 && matches!(part.parse(), Ok(1900..2100_u16));
    let is_day_or_month = |part: &str| part.len() <= 2 && matches!(part.parse(), Ok(1..=31_u8));
    ['/', '.', '-'].into_iter().any(|separator| match written.split(separator).collect::<Vec<_>>()[..] {
        [first, middle, last] if is_day_or_month(middle) => {
            is_year(first) && is_day_or_month(last) || is_day_or_month(first) && is_year(last)
        }
        _ => false,
    })
}

/// The digits of a text, from any script, in ASCII.
pub(crate) fn digits(text: &str) -> String {
    if text.is_ascii() {
        return text.chars().filter(char::is_ascii_digit).collect();
    }
    PHONE_NUMBER_UTIL.normalize_digits_only(text)
}

/// The digits of a text that is written like a phone number or a part of one, with their plus.
pub(crate) fn dialled(text: &str) -> Option<String> {
    let plain: String = text.nfkc().filter(|c| !PUNCTUATION.contains(*c)).collect();
    let plain = plain.trim_start_matches("tel:");
    let (plus, rest) = plain.split_at(usize::from(plain.starts_with('+')));
    let digits = digits(rest);
    (!digits.is_empty() && digits.len() == rest.chars().count()).then(|| format!("{plus}{digits}"))
}

/// The digits that dial a normal form within its country.
pub(crate) fn national_digits(normal: &str) -> Option<String> {
    Some(digits(&parse(normal, None)?.format_as(PhoneNumberFormat::National)))
}
