//! The signature of Twilio's webhooks, by the auth token or by the shared key of a Webhooks Rule.

use super::Twilio;
use crate::Webhook;
use base64::prelude::{BASE64_STANDARD, Engine};
use hyper::HeaderMap;
use outside::{Cause, Fault, http};
use ring::hmac;
use std::collections::BTreeSet;

pub(super) const HEADER: &str = "x-twilio-signature";
/// Present if a shared key has signed, as in `key=ID,algorithm=HMAC_SHA256`.
const SETTINGS_HEADER: &str = "x-twilio-webhooks-signature-settings";
/// Twilio's forms have a few dozen fields, and a text of up to 1,600 characters.
const FORM_FIELDS_MAX: usize = 1_000;
const FORM_BYTES_MAX: usize = 512 << 10;

pub(super) fn verify(twilio: &Twilio, webhook: &Webhook<'_>) -> Result<(), Fault> {
    check_size(webhook.body)?;
    let (key, key_name) = signing_key(twilio, &webhook.head.headers)?;
    let signature = webhook.head.headers.get(HEADER);
    let signature = signature.and_then(|value| BASE64_STANDARD.decode(value).ok()).unwrap_or_default();
    let query = webhook.head.uri.query().map(|query| format!("?{query}")).unwrap_or_default();
    let is_signed = |address: &String| {
        hmac::verify(&key, signed_text(address, webhook.body).as_bytes(), &signature).is_ok()
    };
    if spellings(&format!("{}{query}", twilio.hook_address)).iter().any(is_signed) {
        return Ok(());
    }
    Err(Cause::Signature.with(format!(
        "X-Twilio-Signature is missing, or not made with the {key_name} and the URL under Install"
    )))
}

/// The key that a webhook claims to be signed with, and its name for an error.
fn signing_key(twilio: &Twilio, headers: &HeaderMap) -> Result<(hmac::Key, &'static str), Fault> {
    let settings = headers.get(SETTINGS_HEADER).and_then(|value| value.to_str().ok()).unwrap_or_default();
    if settings.is_empty() {
        let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, twilio.token.as_bytes());
        return Ok((key, "auth token"));
    }
    let Some(secret) = &twilio.shared_key else {
        return Err(Cause::Signature.with("the webhook is signed with a shared key: enter its secret"));
    };
    let named = settings.split(',').find_map(|setting| setting.trim().strip_prefix("algorithm="));
    let algorithm = match named.map(str::to_ascii_uppercase).as_deref() {
        None | Some("HMAC_SHA1") => hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY,
        Some("HMAC_SHA256") => hmac::HMAC_SHA256,
        Some(_) => return Err(Cause::Signature.with("unknown algorithm: choose HMAC_SHA256 at Twilio")),
    };
    Ok((hmac::Key::new(algorithm, secret.as_bytes()), "shared key"))
}

/// A form has to be parsed and sorted to verify its signature, so its size is checked first.
fn check_size(body: &[u8]) -> Result<(), Fault> {
    if body.len() > FORM_BYTES_MAX || body.split(|byte| *byte == b'&').count() > FORM_FIELDS_MAX {
        let kib = FORM_BYTES_MAX >> 10;
        return Err(
            Cause::Unreadable.with(format!("the form has more than {FORM_FIELDS_MAX} fields or {kib} KiB"))
        );
    }
    Ok(())
}

/// The text that Twilio signs: the URL, then each distinct field and value, sorted.
#[must_use]
pub fn signed_text(address: &str, body: &[u8]) -> String {
    let fields: BTreeSet<_> = form_urlencoded::parse(body).collect();
    fields.into_iter().fold(address.to_owned(), |text, (name, value)| text + &name + &value)
}

/// Twilio signs the URL with or without its port.
fn spellings(address: &str) -> Vec<String> {
    let Ok(uri) = http::target(address) else { return Vec::new() };
    let (scheme, host) = (uri.scheme_str().unwrap_or_default(), uri.host().unwrap_or_default());
    let port = uri.port_u16().unwrap_or(if scheme == "https" { 443 } else { 80 });
    let rest = uri.path_and_query().map_or("", |rest| rest.as_str());
    vec![format!("{scheme}://{host}{rest}"), format!("{scheme}://{host}:{port}{rest}")]
}
