//! The settings of a WhatsApp number.

use super::customer;
use crate::connector::{line, phone_numbers};
use crate::meta::{self, Api};
use crate::{Line, SendRestrictions};
use outside::Cause;
use outside::form::{self, Control, Field, Values};
use serde::{Deserialize, Serialize};
use store::jobs::throttle::Rate;
use store::{Error, Result, validation as limits};

/// Meta's limit for one customer.
const CUSTOMER_RATE: Rate = Rate { every_us: 6_000_000, burst: 45 };
const PREFIX_DIGITS_MAX: usize = 8;

pub(super) const FORM: &[Field] = &[
    Field::new("number", "line.number", Control::Text).required(),
    Field::new("number_id", "whatsapp.number_id", Control::Text).hint("whatsapp.number_id_hint").required(),
    Field::new("account_id", "whatsapp.account_id", Control::Text).required(),
    meta::APP_ID_FIELD,
    meta::APP_SECRET_FIELD,
    Field::new(meta::TOKEN, "whatsapp.token", Control::Secret).hint("whatsapp.token_hint").required(),
    Field::new("messaging_account_id", "whatsapp.messaging_account_id", Control::Text)
        .hint("whatsapp.messaging_account_id_hint")
        .advanced(),
    Field::new("blocked", "whatsapp.blocked", Control::Lines).hint("whatsapp.blocked_hint").advanced(),
    line::RATE_FIELD,
    outside::rate_limits::CONNECTIONS_FIELD,
    line::SILENCE_FIELD,
    line::SERVER_FIELD,
    line::VERSION_FIELD,
];

#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Settings {
    pub(super) number: String,
    pub(super) number_id: String,
    pub(super) account_id: String,
    /// The account that pays, for a number that has several. May be empty.
    pub(super) messaging_account_id: String,
    pub(super) app_id: String,
    /// The prefixes of numbers to which nothing is sent.
    blocked: Vec<String>,
    per_second: u16,
    silence_hours: u16,
    #[serde(flatten)]
    pub(super) api: Api,
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            number: String::new(),
            number_id: String::new(),
            account_id: String::new(),
            messaging_account_id: String::new(),
            app_id: String::new(),
            blocked: ["+7978", "+53", "+98", "+850", "+963"].map(str::to_owned).into(),
            per_second: 70,
            silence_hours: 72,
            api: Api::default(),
        }
    }
}

pub(super) fn check(values: &Values) -> Result<Values> {
    let given: Settings = form::read(&form::filled(FORM, values))?;
    let blocked: Vec<String> = phone_numbers::entries(&given.blocked).map(prefix).collect::<Result<_>>()?;
    limits::count("prefixes", blocked.len(), 8 * limits::FIELDS_MAX)?;
    let messaging_account_id = match given.messaging_account_id.trim() {
        "" => String::new(),
        id => form::identifier("account ID", id, "102290129340398")?,
    };
    Ok(form::write(&Settings {
        number: phone_numbers::international(&given.number)?,
        number_id: form::identifier("phone number ID", &given.number_id, "106540352242922")?,
        account_id: form::identifier("account ID", &given.account_id, "102290129340398")?,
        app_id: form::identifier("app ID", &given.app_id, "1517776481860111")?,
        api: given.api.checked()?,
        messaging_account_id,
        blocked,
        ..given
    }))
}

fn prefix(typed: &str) -> Result<String> {
    let plain = typed.replace([' ', '-', '(', ')'], "");
    let digits = plain.trim_start_matches(['+', '0']);
    if (1..=PREFIX_DIGITS_MAX).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return Ok(format!("+{digits}"));
    }
    let typed = limits::name("name", typed)?;
    Err(Error::invalid(wording!(
        "no_prefix",
        "'{typed}' is not a prefix of a number: it looks like +53",
        typed
    )))
}

pub(super) fn line(values: &Values) -> Line {
    let Settings { number, number_id, per_second, silence_hours, .. } = form::stored(values);
    Line {
        link: format!("https://wa.me/{}", number.trim_start_matches('+')),
        addresses: vec![number, number_id],
        throttle: Some(line::throttle(values, per_second)),
        customer_rate: Some(CUSTOMER_RATE),
        silence_ms: line::silence_ms(silence_hours),
        ..Line::default()
    }
}

pub(super) fn refusals(values: &Values, address: &str) -> SendRestrictions {
    let Settings { blocked, .. } = form::stored(values);
    let number = customer::country(address)
        .and_then(phone_numbers::calling_code)
        .unwrap_or_else(|| address.to_owned());
    let is_blocked = blocked.iter().any(|prefix| number.starts_with(prefix));
    SendRestrictions { messages: is_blocked.then_some(Cause::BlockedCountry), files: None }
}
