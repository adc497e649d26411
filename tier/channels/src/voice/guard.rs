//! The guard against fraud. It alone makes a [`Dialable`], which is needed to dial a number and to count its call.

use super::{Settings, emergency};
use rlibphonenumber::PhoneNumberType::PremiumRate;
use rlibphonenumber::{PHONE_NUMBER_UTIL, PhoneNumber, Region};
use store::Wording;

/// The longest number that is taken for an extension where no prefixes are given.
const EXTENSION_DIGITS_MAX: usize = 5;
/// A prefix without `+` allows numbers up to this length, which is shorter than any international number.
const SHORT_LENGTH_MAX: usize = 6;
/// Such a prefix also allows numbers that are at most this much longer than itself.
const LENGTH_AFTER_PREFIX_MAX: usize = 3;
/// A prefix names a costly range if it has this many digits after its country code, as `+34803` and `+1876` have.
const RANGE_DIGITS: usize = 3;
/// Numbers for televoting, which the library does not know as premium-rate.
const TELEVOTING: [&str; 3] = ["+34905", "+34907", "+49137"];
/// Europe's directory services start with it. They are billed at a premium rate, and connect to any other number.
const DIRECTORY: &str = "118";

/// Who has chosen a number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChosenBy {
    /// An agent, for this one call. Nobody else can reach an emergency number.
    Agent,
    /// A setting or a program: an agent's own phone, a flow's step, a test call, or a callback that the API has booked.
    Setting,
    /// A caller, whose number may be forged. It must be a whole number, and is never premium-rate.
    Caller,
}

/// A number that the guard has allowed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Dialable {
    number: String,
    is_emergency: bool,
}

impl Dialable {
    /// The number in E.164, or the extension.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.number
    }

    /// Whether it is a number of the public network, and no extension.
    #[must_use]
    pub fn is_outside(&self) -> bool {
        self.number.starts_with('+')
    }

    /// Whether it goes ahead of all limits.
    #[must_use]
    pub fn is_emergency(&self) -> bool {
        self.is_emergency
    }
}

/// The reason why a number may not be dialled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Forbidden {
    /// No prefix allows it.
    NotAllowed,
    /// It leads back to the line.
    OwnNumber,
    /// It starts with a barred prefix.
    Barred,
    /// It is billed at a premium rate, and no prefix names its range.
    PremiumRate,
    /// It is in a country that shares the code of an allowed one, and no prefix names its area.
    OtherCountry,
    /// It is an emergency number that the prefixes do not list, or that no agent has chosen.
    Emergency,
}

impl Forbidden {
    /// What the person who wanted the number is told.
    #[must_use]
    pub fn wording(self, number: &str) -> Wording {
        match self {
            Self::NotAllowed => wording!(
                "forbidden_number",
                "this line may not dial {number}: ask an administrator to allow its prefix",
                number
            ),
            Self::OwnNumber => wording!(
                "own_number",
                "this line may not dial {number}, which is one of its own: use another number",
                number
            ),
            Self::Barred => wording!(
                "barred_number",
                "this line may not dial {number}, because an administrator has barred its prefix: use another number",
                number
            ),
            Self::PremiumRate => wording!(
                "premium_number",
                "this line may not dial {number}, which is a premium-rate number: ask an administrator to allow its range",
                number
            ),
            Self::OtherCountry => wording!(
                "other_country_number",
                "this line may not dial {number}, whose country only shares the code of an allowed one: ask an administrator to allow its area code",
                number
            ),
            Self::Emergency => wording!(
                "emergency_number",
                "this line may not dial the emergency number {number}: in an emergency, use another phone",
                number
            ),
        }
    }
}

impl Settings {
    /// Decides whether a number in E.164, or an extension, may be dialled.
    pub fn permit(&self, number: &str, chosen_by: ChosenBy) -> Result<Dialable, Forbidden> {
        let is_emergency = self.is_emergency(number);
        if is_emergency {
            if chosen_by != ChosenBy::Agent || !self.prefixes.iter().any(|prefix| prefix == number) {
                return Err(Forbidden::Emergency);
            }
        } else if !number.is_empty() && self.is_own(number) {
            return Err(Forbidden::OwnNumber);
        } else if number.starts_with('+') {
            self.check_outside(number, chosen_by)?;
        } else {
            self.check_extension(number, chosen_by)?;
        }
        Ok(Dialable { number: number.to_owned(), is_emergency })
    }

    /// The extension that plays music. It needs no prefix, since only those who set the prefixes can choose it.
    #[must_use]
    pub fn dialable_music(&self) -> Dialable {
        Dialable { number: self.music.clone(), is_emergency: false }
    }

    /// Whether a number calls for help in the country of the line's number.
    #[must_use]
    pub fn is_emergency(&self, number: &str) -> bool {
        emergency::is_number(number, self.home())
    }

    fn home(&self) -> Option<Region> {
        PhoneNumber::parse(&self.number, None).ok()?.get_region_code()
    }

    fn check_outside(&self, number: &str, chosen_by: ChosenBy) -> Result<(), Forbidden> {
        let matching = self.prefixes.iter().filter(|prefix| number.starts_with(*prefix));
        let prefix_length = matching.map(String::len).max().ok_or(Forbidden::NotAllowed)?;
        if self.barred_prefixes.iter().any(|prefix| number.starts_with(prefix)) {
            return Err(Forbidden::Barred);
        }
        let parsed = PhoneNumber::parse(number, None).ok().filter(|_| is_digits(&number[1..]));
        let parsed = parsed.ok_or(Forbidden::NotAllowed)?;
        // Any other spelling, such as one with a trunk zero, could slip past a barred prefix.
        if parsed.to_string() != number {
            return Err(Forbidden::NotAllowed);
        }
        let names_range = prefix_length >= format!("+{}", parsed.country_code).len() + RANGE_DIGITS;
        if is_premium_rate(number, &parsed) && (!names_range || chosen_by == ChosenBy::Caller) {
            return Err(Forbidden::PremiumRate);
        }
        // A bare plus allows every country.
        if prefix_length > 1 && !names_range && self.is_in_other_country(&parsed) {
            return Err(Forbidden::OtherCountry);
        }
        Ok(())
    }

    /// A code stands for its main country, and for the line's own. Carriers bill Canada like the United States.
    fn is_in_other_country(&self, number: &PhoneNumber) -> bool {
        let main = PHONE_NUMBER_UTIL.get_region_for_country_code(number.country_code);
        let region = number.get_region_code();
        region.is_some() && ![main, self.home(), Some(Region::CA)].contains(&region)
    }

    /// A prefix without `+` is for extensions: to a trunk that reads digits as international, `2` would open Somalia.
    fn check_extension(&self, number: &str, chosen_by: ChosenBy) -> Result<(), Forbidden> {
        let allows = |prefix: &&String| {
            let is_short = number.len() <= SHORT_LENGTH_MAX.max(prefix.len() + LENGTH_AFTER_PREFIX_MAX);
            number.starts_with(*prefix) && (is_short || is_extension(number))
        };
        let prefix_length = self.prefixes.iter().filter(allows).map(String::len).max();
        let is_allowed = prefix_length.is_some() || self.prefixes.is_empty() && is_extension(number);
        if !is_allowed || chosen_by == ChosenBy::Caller {
            return Err(Forbidden::NotAllowed);
        }
        let is_directory = number.starts_with(DIRECTORY) && number.len() >= EXTENSION_DIGITS_MAX;
        if is_directory && prefix_length.unwrap_or(0) < DIRECTORY.len() {
            return Err(Forbidden::PremiumRate);
        }
        Ok(())
    }
}

/// Networks ignore digits after a complete number, so one that is not valid is also tried without its last digits.
fn is_premium_rate(number: &str, parsed: &PhoneNumber) -> bool {
    let is_premium = |number: &PhoneNumber| number.get_type() == PremiumRate;
    let mut shortened = (1..number.len()).filter_map(|end| PhoneNumber::parse(&number[..end], None).ok());
    TELEVOTING.iter().any(|range| number.starts_with(range))
        || is_premium(parsed)
        || !parsed.is_valid() && shortened.any(|number| is_premium(&number))
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// A few digits that do not start with the `0` of an outside line, or an account's name.
fn is_extension(number: &str) -> bool {
    let digits = number.bytes().filter(u8::is_ascii_digit).count();
    let is_name = number.starts_with(|sign: char| sign.is_ascii_alphabetic());
    digits <= EXTENSION_DIGITS_MAX && (is_name || is_digits(number) && !number.starts_with('0'))
}
