//! The languages that `languages.json` lists.

use crate::tables::{CODES, STAFF, STAFF_CODES};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::fmt;

/// A language, written as its code, such as `es`. Requests can name only staff languages. The default is English.
#[derive(Clone, Copy, Default, PartialEq, Eq, ts_rs::TS)]
#[ts(rename = "MailLanguage", type = "string")]
pub struct Language(pub(crate) usize);

impl Language {
    /// The language that has every text.
    pub const ENGLISH: Self = Self(0);
    /// The languages of the staff's screens, e-mails and reports.
    pub const STAFF: &[Self] = STAFF;
    /// The codes of the staff languages.
    pub const STAFF_CODES: &[&str] = STAFF_CODES;
    /// The codes of the chat widget's languages.
    pub const WIDGET_CODES: &[&str] = CODES;

    /// Finds a staff language.
    #[must_use]
    pub fn from_code(code: &str) -> Option<Self> {
        STAFF.iter().copied().find(|language| language.code() == code)
    }

    /// Finds a language of the chat widget, which has more languages than the staff's screens.
    #[must_use]
    pub fn from_widget_code(code: &str) -> Option<Self> {
        CODES.iter().position(|known| *known == code).map(Self)
    }

    /// The code that is stored and that the APIs use.
    #[must_use]
    pub fn code(self) -> &'static str {
        CODES[self.0]
    }
}

impl fmt::Debug for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.code())
    }
}

impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let code = String::deserialize(deserializer)?;
        Self::from_code(&code).ok_or_else(|| de::Error::unknown_variant(&code, STAFF_CODES))
    }
}
