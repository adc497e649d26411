//! Addresses of contacts, and their normal forms.

use crate::{Error, Result, limits};
use unicode_normalization::UnicodeNormalization;

words! {
    /// The kind of an address.
    pub enum Kind {
        /// The customer's id in the company's own systems.
        Id = "id",
        Phone = "phone",
        Email = "email",
    }
}

record! {
    /// An address as it is compared, and as it was typed.
    pub struct Address { pub kind: Kind, pub normal: String, pub typed: String }
}

impl Address {
    /// Reads an address. `country` (`ES`) completes national phone numbers, and may be empty.
    pub fn read(kind: Kind, text: &str, country: &str) -> Result<Self> {
        let typed = limits::required("address", text)?;
        let normal = match kind {
            Kind::Id => Ok(text.trim().to_owned()),
            Kind::Email => email(&typed).ok_or("is no e-mail address: it looks like name@example.com"),
            Kind::Phone => {
                phone(&typed, country).ok_or("is no complete phone number: it looks like +34 600 111 222")
            }
        };
        Ok(Self {
            kind,
            normal: normal.map_err(|problem| Error::Invalid(format!("'{typed}' {problem}")))?,
            typed,
        })
    }

    /// Reads an address of unknown kind.
    #[must_use]
    pub fn guess(text: &str, country: &str) -> Option<Self> {
        [Kind::Email, Kind::Phone, Kind::Id].into_iter().find_map(|kind| Self::read(kind, text, country).ok())
    }
}

/// An optional country code, in capitals.
pub fn country(text: &str) -> Result<String> {
    let code = limits::name("country", text)?.to_uppercase();
    if code.is_empty() || code.parse::<phonenumber::country::Id>().is_ok() {
        return Ok(code);
    }
    Err(Error::Invalid(format!("'{code}' is no country code: it looks like ES, GB or US")))
}

fn email(typed: &str) -> Option<String> {
    let lower = typed.nfc().collect::<String>().to_lowercase();
    let bare = lower
        .strip_suffix('>')
        .and_then(|rest| rest.rsplit_once('<'))
        .map_or(lower.as_str(), |(_, bare)| bare);
    let bare = bare.trim_start_matches("mailto:");
    let (user, host) = bare.split_once('@')?;
    let host_is_whole =
        host.contains('.') && !host.contains('@') && host.split('.').all(|label| !label.is_empty());
    (!user.is_empty() && host_is_whole && !bare.contains([' ', '<', '>', ',', ';'])).then(|| bare.to_owned())
}

/// The digits of a text that is written like a phone number, with their plus.
pub(crate) fn dialled(text: &str) -> Option<String> {
    let plain: String = text.nfkc().collect();
    let plain = plain.trim_start_matches("tel:");
    let plain = if plain.starts_with('+') { plain.replace("(0)", "") } else { plain.to_owned() };
    let kept: String =
        plain.chars().filter(|c| !" ()./-\u{2010}\u{2012}\u{2013}\u{2212}".contains(*c)).collect();
    let digits = kept.strip_prefix('+').unwrap_or(&kept);
    (!digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())).then_some(kept)
}

fn phone(typed: &str, country: &str) -> Option<String> {
    let dialled = dialled(typed).filter(|dialled| (7..=18).contains(&dialled.len()))?;
    let dialled = dialled.strip_prefix("00").map_or_else(|| dialled.clone(), |rest| format!("+{rest}"));
    let country = country.parse().ok().filter(|_| !dialled.starts_with('+'));
    Some(phonenumber::parse(country, dialled).ok()?.format().mode(phonenumber::Mode::E164).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notations_have_one_normal_form() {
        for (kind, country, normal, notations) in [
            (
                Kind::Phone,
                "ES",
                "+34600111222",
                &[
                    "600 11 12 22",
                    "0034 600-111-222",
                    "\u{202a}+34\u{a0}600111222\u{202c}",
                    "tel:+34600111222",
                    "＋３４600111222",
                ][..],
            ),
            (Kind::Phone, "GB", "+442079460000", &["020 7946 0000", "+44 (0)20 7946 0000"]),
            (Kind::Phone, "GB", "+390612345678", &["+39 06 1234 5678"]),
            (Kind::Phone, "US", "+12025550123", &["(202) 555-0123", "1 202.555.0123"]),
            (
                Kind::Email,
                "",
                "ana@example.com",
                &[" Ana@Example.COM\r\n", "Ana <ana@example.com>", "mailto:ana@example.com"],
            ),
        ] {
            for typed in notations {
                assert_eq!(
                    Address::read(kind, typed, country).map(|address| address.normal),
                    Ok(normal.into()),
                    "{typed}"
                );
            }
        }
    }

    #[test]
    fn a_refusal_gives_an_example() {
        for (kind, typed) in [
            (Kind::Phone, "600111222"),
            (Kind::Phone, "3.46E+10"),
            (Kind::Email, "ana@example"),
            (Kind::Email, "a@b.c, d@e.f"),
        ] {
            assert!(
                Address::read(kind, typed, "").unwrap_err().to_string().contains("looks like"),
                "{typed}"
            );
        }
    }
}
