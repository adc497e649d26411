//! Validated numbers and names. No other user input can reach a SIP address or header.

use std::fmt;

const NUMBER_BYTES_MAX: usize = 64;
const NAME_CHARS_MAX: usize = 64;
/// The longest number that is taken for an extension where no prefixes are given.
const EXTENSION_DIGITS_MAX: usize = 5;
/// A prefix without `+` allows numbers up to this length, which is shorter than any international number.
const SHORT_LENGTH_MAX: usize = 6;
/// Such a prefix also allows numbers that are at most this much longer than itself.
const LENGTH_AFTER_PREFIX_MAX: usize = 3;

/// A number to dial: an optional `+`, then letters, digits and `*#._-`, at most 64 in all.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Number(String);

/// The text is not a valid [`Number`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("a number has an optional +, then up to 64 digits, letters or *#._-")]
pub struct InvalidNumber;

impl Number {
    /// Checks a text, and changes nothing of it.
    pub fn new(text: &str) -> Result<Self, InvalidNumber> {
        let signs = text.strip_prefix('+').unwrap_or(text);
        let is_sign = |byte: u8| byte.is_ascii_alphanumeric() || b"*#._-".contains(&byte);
        let is_number = !signs.is_empty() && text.len() <= NUMBER_BYTES_MAX && signs.bytes().all(is_sign);
        is_number.then(|| Self(text.to_owned())).ok_or(InvalidNumber)
    }

    /// As it is dialled.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// A prefix without `+` is for extensions: to a trunk that reads digits as international, `2` would open Somalia.
    fn is_under(&self, prefix: &str) -> bool {
        let is_short = self.0.len() <= SHORT_LENGTH_MAX.max(prefix.len() + LENGTH_AFTER_PREFIX_MAX);
        self.0.starts_with(prefix) && (self.is_outside() || is_short || self.is_extension())
    }

    /// Whether it is a number of the public network, and no extension.
    pub(crate) fn is_outside(&self) -> bool {
        self.0.starts_with('+')
    }

    /// A few digits that do not start with the `0` of an outside line, or an account's name.
    fn is_extension(&self) -> bool {
        let is_short =
            self.0.len() <= EXTENSION_DIGITS_MAX && self.0.bytes().all(|byte| byte.is_ascii_digit());
        let digits = self.0.bytes().filter(u8::is_ascii_digit).count();
        let is_name =
            self.0.starts_with(|sign: char| sign.is_ascii_alphabetic()) && digits <= EXTENSION_DIGITS_MAX;
        (is_short && !self.0.starts_with('0')) || is_name
    }
}

impl fmt::Display for Number {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// A name that a phone shows: one line of at most 64 characters.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Name(String);

impl Name {
    /// Drops characters that could break out of the name's quotes. `None` if nothing is left.
    pub fn new(text: &str) -> Option<Self> {
        let words =
            text.split(|sign: char| sign.is_whitespace() || sign.is_control() || "\"\\<>".contains(sign));
        let line = words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ");
        let short: String = line.chars().take(NAME_CHARS_MAX).collect();
        (!short.is_empty()).then(|| Self(short.trim_end().to_owned()))
    }

    /// As it is shown.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// A caller ID, as a phone shows it. That of an incoming call comes from the network, and is not verified.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Caller {
    /// Incoming: `None` if withheld. Outgoing: `None` shows the account's number.
    pub number: Option<Number>,
    /// The name beside it.
    pub name: Option<Name>,
}

/// The prefixes of numbers that may be dialled. An empty list allows extensions alone: up to five digits, the first of
/// which is no `0`, or an account's name such as `ana`. A prefix without `+` allows short numbers alone.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Prefixes {
    prefixes: Vec<String>,
    exception: Option<Number>,
}

impl Prefixes {
    /// Empty entries are dropped: they would allow everything.
    pub fn new(prefixes: impl IntoIterator<Item = impl Into<String>>) -> Self {
        let prefixes = prefixes.into_iter().map(Into::into).filter(|prefix: &String| !prefix.is_empty());
        Self { prefixes: prefixes.collect(), exception: None }
    }

    /// Allows one number more, and none that only starts with it.
    pub fn and(self, exception: Option<Number>) -> Self {
        Self { exception, ..self }
    }

    /// Whether the number may be dialled, as it is written.
    pub fn allows(&self, number: &Number) -> bool {
        match self.prefixes.as_slice() {
            _ if self.exception.as_ref() == Some(number) => true,
            [] => number.is_extension(),
            prefixes => prefixes.iter().any(|prefix| number.is_under(prefix)),
        }
    }
}
