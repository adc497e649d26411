//! The settings of an SMS number that are the same for all providers.

use super::keywords::{self, Language};
use crate::connector::{line, phone_numbers};
use crate::{Line, SendRestrictions};
use outside::Cause;
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

pub(super) const NUMBER_FIELD: Field =
    Field::new("number", "line.number", Control::Text).hint("sms.number_hint").required();
pub(super) const LANGUAGES_FIELD: Field =
    Field::new("languages", "sms.languages", Control::Rows { fields: keywords::FIELDS })
        .hint("sms.languages_hint")
        .advanced();
pub(super) const PROVIDER_ANSWERS_FIELD: Field =
    Field::new("provider_answers", "sms.provider_answers", Control::Checkbox)
        .hint("sms.provider_answers_hint")
        .advanced();
pub(super) const COUNTRIES_FIELD: Field =
    Field::new("allowed_countries", "sms.countries", Control::Lines).hint("sms.countries_hint");
pub(super) const MMS_FIELD: Field =
    Field::new("mms_countries", "sms.mms", Control::Lines).hint("sms.mms_hint").advanced();

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) number: String,
    pub(super) languages: Vec<Language>,
    /// Whether the provider replies to the standard keywords without notifying us, as Twilio does by default.
    pub(super) provider_answers: bool,
    /// The countries that it sends to. Empty means all.
    allowed_countries: Vec<String>,
    mms_countries: Vec<String>,
    per_second: u16,
    silence_hours: u16,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            number: String::new(),
            languages: Language::presets(),
            provider_answers: true,
            allowed_countries: Vec::new(),
            mms_countries: vec!["US".to_owned(), "CA".to_owned()],
            per_second: 10,
            silence_hours: 72,
        }
    }
}

/// Merges the common settings with a provider's own.
pub(super) fn joined(common: &Settings, own: &impl Serialize) -> Values {
    form::write(common).into_iter().chain(form::write(own)).collect()
}

impl Settings {
    pub(super) fn checked(values: &Values) -> Result<Self> {
        let given: Self = form::read(values)?;
        limits::count("languages", given.languages.len(), limits::FIELDS_MAX)?;
        let typed = given.number.trim();
        Ok(Self {
            number: if phone_numbers::is_short_code(typed) {
                typed.to_owned()
            } else {
                phone_numbers::international(typed)?
            },
            languages: given.languages.iter().map(Language::checked).collect::<Result<_>>()?,
            allowed_countries: countries(&given.allowed_countries)?,
            mms_countries: countries(&given.mms_countries)?,
            ..given
        })
    }
}

fn countries(lines: &[String]) -> Result<Vec<String>> {
    let mut countries: Vec<String> =
        phone_numbers::entries(lines).flat_map(str::split_whitespace).map(country).collect::<Result<_>>()?;
    countries.sort();
    countries.dedup();
    Ok(countries)
}

fn country(typed: &str) -> Result<String> {
    let code = limits::name("country", typed)?.to_uppercase();
    if phone_numbers::calling_code(&code).is_some() {
        return Ok(code);
    }
    Err(Error::invalid(wording!(
        "no_country",
        "'{code}' is not a country code: it looks like ES, GB or US",
        code
    )))
}

pub(super) fn line(values: &Values) -> Line {
    let Settings { number, per_second, silence_hours, .. } = form::stored(values);
    Line {
        addresses: vec![number],
        throttle: Some(line::throttle(values, per_second)),
        silence_ms: line::silence_ms(silence_hours),
        ..Line::default()
    }
}

pub(super) fn refusals(values: &Values, address: &str) -> SendRestrictions {
    let Settings { number, allowed_countries, mms_countries, .. } = form::stored(values);
    let has_mms = |number: &str| mms_countries.iter().any(|country| phone_numbers::is_in(number, country));
    let both_have_mms = (has_mms(&number) || phone_numbers::is_short_code(&number)) && has_mms(address);
    let is_allowed = allowed_countries.is_empty()
        || allowed_countries.iter().any(|country| phone_numbers::is_in(address, country));
    SendRestrictions {
        messages: (!is_allowed).then_some(Cause::BlockedCountry),
        files: (!both_have_mms).then_some(Cause::NoMms),
    }
}
