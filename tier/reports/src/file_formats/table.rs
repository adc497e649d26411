//! Tables of typed cells, which every format writes in its own way.

use jiff::Timestamp;
use jiff::civil::Date;

/// A typed value in a table.
#[derive(Debug, Clone, PartialEq)]
pub enum Cell {
    /// Not known.
    Empty,
    /// Always treated as text, even if it looks like a number or a formula.
    Text(String),
    /// A whole number.
    Count(i64),
    /// A number with a fraction.
    Number(f64),
    /// Milliseconds.
    Duration(f64),
    /// A fraction of 1.
    Share(f64),
    /// Yes or no.
    Flag(bool),
    /// A moment.
    Time(Timestamp),
    /// A day of the calendar.
    Day(Date),
}

impl Cell {
    /// A text; an empty one is not known.
    pub fn text(text: impl Into<String>) -> Self {
        Some(text.into()).filter(|text| !text.is_empty()).map_or(Self::Empty, Self::Text)
    }

    /// A moment in Unix milliseconds.
    #[must_use]
    pub fn time(unix_ms: i64) -> Self {
        Timestamp::from_millisecond(unix_ms).map_or(Self::Empty, Self::Time)
    }
}

/// The kind of a column's cells.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "as the variants of Cell")]
pub enum Kind {
    Text,
    Count,
    Number,
    Duration,
    Share,
    Flag,
    Time,
    Day,
}

/// The title and type of a table's column.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Column {
    /// Its title for people, or its name for programs.
    pub title: String,
    pub kind: Kind,
}

impl Column {
    /// Creates a column.
    pub fn new(title: impl Into<String>, kind: Kind) -> Self {
        Self { title: title.into(), kind }
    }
}

/// A table's title and columns.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Heading {
    /// The name of its sheet.
    pub title: String,
    pub columns: Vec<Column>,
}

/// A streaming writer for one file format. It buffers bytes only until they are taken.
pub(crate) trait Encoder: Send {
    /// Starts a table.
    fn start_table(&mut self, heading: &Heading);
    /// Adds a row to it.
    fn add(&mut self, cells: &[Cell]);
    /// The bytes since the last call.
    fn take(&mut self) -> Vec<u8>;
    /// The remaining bytes.
    fn finish(self: Box<Self>) -> Vec<u8>;
}
