//! Splits a text into rows and cells.

use serde::{Deserialize, Serialize};
use std::ops::Range;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// The character between two cells.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "lowercase")]
#[ts(rename = "ImportDelimiter")]
#[allow(missing_docs, reason = "the names say it all")]
#[repr(u8)]
pub enum Delimiter {
    Comma = b',',
    Semicolon = b';',
    Tab = b'\t',
    Bar = b'|',
}

impl Delimiter {
    /// The most common comes first.
    pub const ALL: [Self; 4] = [Self::Comma, Self::Semicolon, Self::Tab, Self::Bar];

    fn ends_cell(self, byte: u8) -> bool {
        byte == self as u8 || is_break(byte)
    }

    /// The bytes of a text up to the end of its cell.
    fn cell_length(self, text: &[u8]) -> usize {
        text.iter().position(|byte| self.ends_cell(*byte)).unwrap_or(text.len())
    }
}

/// How to treat quotes that break the rules of RFC 4180.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Quoting {
    /// Spaces around a quoted cell are ignored. A quote that may have joined cells or rows is an error.
    Strict,
    /// Never fails: text after a closing quote is added to its cell, and an unclosed quote takes the rest of the text.
    Lenient,
}

/// The reason why [`Quoting::Strict`] rejects a row.
#[derive(Debug, PartialEq, Eq)]
pub enum QuoteError {
    /// The text ends inside a quoted cell.
    Unclosed,
    /// More text follows a closing quote, so that quote may really be the opening one of a later cell.
    Stray,
}

/// One row, whose cells are not decoded yet.
#[derive(Debug, Default)]
pub struct Row {
    /// All cells share one buffer, so that a row of very many cells stays small.
    content: Vec<u8>,
    cell_ends: Vec<usize>,
    /// The bytes that it takes in the text, including its line break.
    pub length: usize,
    /// The lines that it spans: more than one if a quoted cell contains a line break.
    pub lines: u32,
    /// Whether a line break ends it.
    pub is_ended: bool,
}

impl Row {
    /// Reads the first row of a text.
    pub fn read(text: &[u8], delimiter: Delimiter, quoting: Quoting) -> Result<Self, QuoteError> {
        let mut row = Self::default();
        let mut rest = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
        loop {
            rest = row.read_cell(rest, delimiter, quoting)?;
            row.cell_ends.push(row.content.len());
            let Some(next_cell) = rest.strip_prefix(&[delimiter as u8]) else { break };
            rest = next_cell;
        }
        row.length = text.len() - rest.len() + break_length(rest);
        row.lines = lines(&text[..row.length]).count() as u32;
        row.is_ended = !rest.is_empty();
        Ok(row)
    }

    /// The cells, without their quotes. There is at least one.
    pub fn cells(&self) -> impl DoubleEndedIterator<Item = &[u8]> + ExactSizeIterator {
        self.cell_ends.iter().enumerate().map(|(index, end)| {
            let start = if index == 0 { 0 } else { self.cell_ends[index - 1] };
            &self.content[start..*end]
        })
    }

    /// Appends the content of a text's first cell, and returns the text after that cell.
    fn read_cell<'a>(
        &mut self,
        text: &'a [u8],
        delimiter: Delimiter,
        quoting: Quoting,
    ) -> Result<&'a [u8], QuoteError> {
        let is_strict = quoting == Quoting::Strict;
        let (literal, after_literal) = text.split_at(delimiter.cell_length(text));
        let spaces = text.iter().take_while(|byte| is_strict && **byte == b' ').count();
        let Some(quoted) = text[spaces..].strip_prefix(b"\"") else {
            self.content.extend_from_slice(literal);
            return Ok(after_literal);
        };
        let start = self.content.len();
        let Some(rest) = self.read_quoted(quoted) else {
            return if is_strict { Err(QuoteError::Unclosed) } else { Ok(&[]) };
        };
        let (trailing, after) = rest.split_at(delimiter.cell_length(rest));
        if !is_strict {
            self.content.extend_from_slice(trailing);
        } else if !trailing.trim_ascii().is_empty() {
            // Quotes that stay within one cell are part of its text, as in `"Pepe" García`.
            let is_within_cell = after.len() == after_literal.len();
            if !is_within_cell || self.content[start..].ends_with(b"\\") {
                return Err(QuoteError::Stray);
            }
            self.content.truncate(start);
            self.content.extend_from_slice(literal);
        }
        Ok(after)
    }

    /// Appends the text up to the closing quote, and returns what follows it. Without one, it appends all of the text.
    fn read_quoted<'a>(&mut self, mut text: &'a [u8]) -> Option<&'a [u8]> {
        while let Some(quote) = text.iter().position(|byte| *byte == b'"') {
            self.content.extend_from_slice(&text[..quote]);
            let rest = &text[quote + 1..];
            let Some(after_pair) = rest.strip_prefix(b"\"") else { return Some(rest) };
            self.content.push(b'"');
            text = after_pair;
        }
        self.content.extend_from_slice(text);
        None
    }
}

pub(crate) fn is_break(byte: u8) -> bool {
    matches!(byte, b'\r' | b'\n')
}

fn break_length(text: &[u8]) -> usize {
    if text.starts_with(b"\r\n") { 2 } else { text.len().min(1) }
}

/// The lines of a text, whether CR, LF or both end them.
pub fn lines(text: &[u8]) -> impl Iterator<Item = Range<usize>> {
    let mut next = 0;
    std::iter::from_fn(move || {
        let start = Some(next).filter(|start| *start < text.len())?;
        let end = start + text[start..].iter().take_while(|byte| !is_break(**byte)).count();
        next = end + break_length(&text[end..]);
        Some(start..end)
    })
}
