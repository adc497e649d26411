//! The keys of a phone's keypad (DTMF).

use serde::{Deserialize, Serialize};
use std::fmt;

/// In the order of their event codes (RFC 4733, section 3.2).
const KEYS: &str = "0123456789*#ABCD";
/// The same row by row, as on the keypad.
const KEYPAD: &str = "123A456B789C*0#D";

/// A key. `Debug` hides it, because it may be part of a PIN.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "char", into = "char")]
pub struct Key(u8);

impl Key {
    /// Reads a digit, `*`, `#`, or a letter from A to D.
    #[must_use]
    pub fn from_char(character: char) -> Option<Self> {
        KEYS.find(character.to_ascii_uppercase()).map(|code| Self(code as u8))
    }

    /// The character on the key.
    #[must_use]
    pub fn to_char(self) -> char {
        char::from(KEYS.as_bytes()[usize::from(self.0)])
    }

    /// Reads an event code. Those from 16 on are other signals, such as a fax's.
    #[must_use]
    pub fn from_code(code: u8) -> Option<Self> {
        (usize::from(code) < KEYS.len()).then_some(Self(code))
    }

    pub(crate) fn code(self) -> u8 {
        self.0
    }

    /// The key in a row and a column of the keypad, both from 0 to 3.
    pub(crate) fn at(row: usize, column: usize) -> Self {
        Self::from_char(char::from(KEYPAD.as_bytes()[4 * row + column])).expect("the keypad has only keys")
    }

    pub(crate) fn row_and_column(self) -> (usize, usize) {
        let place = KEYPAD.find(self.to_char()).expect("the keypad has every key");
        (place / 4, place % 4)
    }
}

impl TryFrom<char> for Key {
    type Error = &'static str;

    fn try_from(character: char) -> Result<Self, Self::Error> {
        Self::from_char(character).ok_or("a key is a digit, *, #, or a letter from A to D")
    }
}

impl From<Key> for char {
    fn from(key: Key) -> Self {
        key.to_char()
    }
}

impl fmt::Debug for Key {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Key(..)")
    }
}
