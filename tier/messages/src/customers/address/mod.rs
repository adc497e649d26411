//! Addresses of contacts, and their normal forms.

pub mod email;
pub(crate) mod phone;
pub mod spreadsheet_cell;

pub use channels::AddressKind as Kind;

use crate::base::limits;
use crate::{Error, Result};

record! {
    /// An address as it is compared, and as it was typed.
    #[derive(ts_rs::TS)]
    pub struct Address { pub kind: Kind, pub normal: String, pub typed: String }
}

impl Address {
    /// Reads an address. `country` (`ES`) completes national phone numbers, and may be empty.
    pub fn read(kind: Kind, text: &str, country: &str) -> Result<Self> {
        let typed = limits::required("address", text)?;
        let normal = match kind {
            Kind::Id | Kind::User => text.trim().to_owned(),
            Kind::Email => email::normal(&typed).ok_or_else(|| {
                Error::invalid(wording!(
                    "no_email",
                    "'{typed}' is no e-mail address: it looks like name@example.com",
                    typed
                ))
            })?,
            Kind::Phone => match phone::read(&typed, phone::region(country)) {
                Some(number) => number.to_string(),
                None if country.is_empty() && typed.starts_with(|c: char| c.is_ascii_digit() || c == '(') => {
                    return Err(Error::invalid(wording!(
                        "national_phone",
                        "'{typed}' is no complete phone number while no Country is set: it looks like +34 600 111 222",
                        typed
                    )));
                }
                None => {
                    return Err(Error::invalid(wording!(
                        "no_phone",
                        "'{typed}' is no complete phone number: it looks like +34 600 111 222",
                        typed
                    )));
                }
            },
        };
        Ok(Self { kind, normal, typed })
    }

    /// The second normal form of a phone number that has two; of any other address, its only one.
    ///
    /// Neither replaces the other, since a provider must be answered at the form that it gave.
    #[must_use]
    pub fn other_form(&self) -> String {
        let other = phone::other_form(&self.normal).filter(|_| self.kind == Kind::Phone);
        other.unwrap_or_else(|| self.normal.clone())
    }

    /// Whether both are forms of one address.
    #[must_use]
    pub fn is_same(&self, other: &Self) -> bool {
        self.kind == other.kind && (self.normal == other.normal || self.other_form() == other.normal)
    }

    /// Reads an address of unknown kind. A number with letters around it, such as `C-612345678`, is an id.
    #[must_use]
    pub fn guess(text: &str, country: &str) -> Option<Self> {
        let id = Self::read(Kind::Id, text, "").ok()?;
        if let Some(normal) = email::normal(&id.typed) {
            return Some(Self { kind: Kind::Email, normal, ..id });
        }
        Some(match phone::guess(&id.typed, phone::region(country)) {
            Some(number) => Self { kind: Kind::Phone, normal: number.to_string(), ..id },
            None => id,
        })
    }
}

/// An optional country code, in capitals.
pub fn country(text: &str) -> Result<String> {
    let code = limits::name("country", text)?.to_uppercase();
    if code.is_empty() || phone::region(&code).is_some() {
        return Ok(code);
    }
    Err(Error::invalid(wording!(
        "no_country",
        "'{code}' is no country code: it looks like ES, GB or US",
        code
    )))
}
