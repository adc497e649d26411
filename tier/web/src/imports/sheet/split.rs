//! Rows and cells. The crate `csv` reads on past a quote that is never closed, and so joins rows without a word.

use serde::{Deserialize, Serialize};
use std::ops::Range;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "lowercase")]
#[ts(rename = "ImportDelimiter")]
#[repr(u8)]
pub(super) enum Delimiter {
    Comma = b',',
    Semicolon = b';',
    Tab = b'\t',
    Bar = b'|',
}

impl Delimiter {
    pub(super) const ALL: [Self; 4] = [Self::Comma, Self::Semicolon, Self::Tab, Self::Bar];

    fn ends_cell(self, byte: u8) -> bool {
        byte == self as u8 || is_break(byte)
    }

    /// The bytes of a text up to the end of its cell.
    fn cell_length(self, text: &[u8]) -> usize {
        text.iter().position(|byte| self.ends_cell(*byte)).unwrap_or(text.len())
    }
}

/// A row.
#[derive(Debug)]
pub(super) struct Cells {
    pub(super) cells: Vec<Vec<u8>>,
    /// Its bytes, with its line break.
    pub(super) length: usize,
    pub(super) lines: u32,
    /// Whether it has a line break.
    pub(super) is_ended: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Unsplit {
    OpenQuote,
    /// A quote is followed by more of its cell, so it may be the opening one of a later cell.
    StrayQuote,
}

pub(super) fn is_break(byte: u8) -> bool {
    matches!(byte, b'\r' | b'\n')
}

fn break_length(text: &[u8]) -> usize {
    if text.starts_with(b"\r\n") { 2 } else { text.len().min(1) }
}

/// The lines of a text, whether CR, LF or both end them.
pub(super) fn lines(text: &[u8]) -> impl Iterator<Item = Range<usize>> {
    let mut next = 0;
    std::iter::from_fn(move || {
        let start = Some(next).filter(|start| *start < text.len())?;
        let end = start + text[start..].iter().take_while(|byte| !is_break(**byte)).count();
        next = end + break_length(&text[end..]);
        Some(start..end)
    })
}

/// The first row of a text.
pub(super) fn row(text: &[u8], delimiter: Delimiter) -> Result<Cells, Unsplit> {
    let mut rest = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
    let mut cells = Vec::new();
    loop {
        let (content, after) = cell(rest, delimiter)?;
        cells.push(content);
        match after.strip_prefix(&[delimiter as u8]) {
            Some(next) => rest = next,
            None => {
                let length = text.len() - after.len() + break_length(after);
                let lines = lines(&text[..length]).count() as u32;
                return Ok(Cells { cells, length, lines, is_ended: !after.is_empty() });
            }
        }
    }
}

/// The content of a text's first cell, and the text from that cell's end.
fn cell(text: &[u8], delimiter: Delimiter) -> Result<(Vec<u8>, &[u8]), Unsplit> {
    let (plain, after_plain) = text.split_at(delimiter.cell_length(text));
    let blanks = text.iter().take_while(|byte| **byte == b' ').count();
    let Some(mut rest) = text[blanks..].strip_prefix(b"\"") else { return Ok((plain.to_vec(), after_plain)) };
    let mut content = Vec::new();
    loop {
        let quote = rest.iter().position(|byte| *byte == b'"').ok_or(Unsplit::OpenQuote)?;
        content.extend(&rest[..quote]);
        rest = &rest[quote + 1..];
        let Some(after_pair) = rest.strip_prefix(b"\"") else { break };
        content.push(b'"');
        rest = after_pair;
    }
    let (surplus, after) = rest.split_at(delimiter.cell_length(rest));
    if surplus.trim_ascii().is_empty() {
        return Ok((content, after));
    }
    // As in `"Pepe" García`, typed by hand.
    let is_within_cell = after.len() == after_plain.len() && !content.ends_with(b"\\");
    if is_within_cell { Ok((plain.to_vec(), after)) } else { Err(Unsplit::StrayQuote) }
}
