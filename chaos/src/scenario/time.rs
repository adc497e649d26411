//! Durations and clock offsets in scenario files.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::time::Duration;

/// Leaves room for sums, and for a clock that is a year off.
const TIME_MAX: Duration = Duration::from_secs(1_000 * 86_400);

/// A duration: `"1m30s"`, or a number of seconds.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "toml::Value", into = "String")]
pub struct Span(pub Duration);

/// A duration with a sign.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "toml::Value", into = "String")]
pub struct Offset {
    pub is_negative: bool,
    pub size: Span,
}

impl Span {
    pub const fn seconds(count: u64) -> Self {
        Self(Duration::from_secs(count))
    }

    pub fn parse(text: &str) -> Result<Self, String> {
        let duration = simulator::duration::parse_or_seconds(text)?;
        if duration > TIME_MAX {
            return Err(format!("'{text}' is too long: the most is 1000d"));
        }
        Ok(Self(Duration::from_millis(duration.as_millis() as u64)))
    }
}

impl Offset {
    pub fn microseconds(self) -> i64 {
        let size = self.size.0.as_micros() as i64;
        if self.is_negative { -size } else { size }
    }
}

fn text_of(value: toml::Value) -> String {
    match value {
        toml::Value::String(text) => text,
        seconds => seconds.to_string(),
    }
}

impl TryFrom<toml::Value> for Span {
    type Error = String;

    fn try_from(value: toml::Value) -> Result<Self, String> {
        Self::parse(&text_of(value))
    }
}

impl TryFrom<toml::Value> for Offset {
    type Error = String;

    fn try_from(value: toml::Value) -> Result<Self, String> {
        let text = text_of(value);
        let unsigned = text.trim().strip_prefix('-');
        Ok(Self { is_negative: unsigned.is_some(), size: Span::parse(unsigned.unwrap_or(&text))? })
    }
}

/// Go reads this form too, so Chaos Mesh does.
impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.as_millis() {
            ms @ 1..1_000 => write!(f, "{ms}ms"),
            ms => write!(f, "{}s", ms as f64 / 1_000.0),
        }
    }
}

impl fmt::Display for Offset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", if self.is_negative { "-" } else { "+" }, self.size)
    }
}

impl From<Span> for String {
    fn from(span: Span) -> Self {
        span.to_string()
    }
}

impl From<Offset> for String {
    fn from(offset: Offset) -> Self {
        offset.to_string()
    }
}
