//! Reads an import's file slice by slice, and maps its cells to known columns.

mod columns;
mod errors;
mod header;
mod record;

pub use columns::{Assigned, Column};
pub(super) use columns::{FIELD_PREFIX, word_of};
pub(super) use csv_reader::cell::tidy;
pub use header::Heading;
pub(super) use record::Record;

use super::{Kind, Options};
use csv_reader::{Delimiter, Encoding, QuoteError, Quoting, Row};
use messages::base::limits;
use reports::file_formats::formula_injection;
use serde::{Deserialize, Serialize};
use web_base::{Problem, Result};

const FILE_BYTES_MAX: u32 = 100_000_000;
/// Bytes of a slice, and so of a row. In base64 they fit a request.
pub(super) const SLICE_BYTES: usize = 128_000;
pub(super) const COLUMNS_MAX: usize = 500;

/// A place between two rows, with all that is needed to read on from it.
#[derive(Debug, Clone, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "ImportCursor")]
pub struct Cursor {
    /// The bytes before it.
    pub(super) offset: u32,
    /// The lines before it.
    lines: u32,
    /// The rows of data before it.
    pub(super) rows: u32,
    encoding: Encoding,
    delimiter: Delimiter,
    titles: Vec<String>,
}

/// The rows of a slice.
pub struct Slice {
    pub(super) records: Vec<Record>,
    pub(super) notes: Vec<Problem>,
    pub next: Cursor,
}

/// A file of some kind and size.
pub struct Sheet {
    kind: Kind,
    options: Options,
    assigned: Assigned,
    size: u32,
}

impl Sheet {
    pub fn new(kind: Kind, options: Options, size: u64) -> Result<Self> {
        let size = u32::try_from(size).ok().filter(|size| *size <= FILE_BYTES_MAX);
        let size = size.ok_or_else(|| errors::too_large(FILE_BYTES_MAX / 1_000_000))?;
        Ok(Self { kind, options, assigned: Assigned::new(), size })
    }

    pub fn with_columns(self, assigned: Assigned) -> Self {
        Self { assigned, ..self }
    }

    pub(super) fn ends_at(&self, cursor: &Cursor) -> bool {
        cursor.offset >= self.size
    }

    /// Reads the first whole rows of `bytes`, which start at the cursor. Without one, it reads up to the header's end.
    pub fn read(&self, bytes: &[u8], cursor: Option<Cursor>) -> Result<Slice> {
        let slice = match cursor {
            Some(cursor) => self.rows(bytes, cursor)?,
            None => self.header(bytes)?,
        };
        if slice.next.rows > self.kind.file_rows_max() {
            return Err(errors::too_many_rows(self.kind.file_rows_max()));
        }
        if slice.next.rows == 0 && self.ends_at(&slice.next) {
            return Err(errors::no_rows());
        }
        Ok(slice)
    }

    fn columns(&self, cursor: &Cursor) -> Result<Vec<Option<Column>>> {
        limits::count("columns", cursor.titles.len(), COLUMNS_MAX)?;
        columns::named(self.kind, self.options, &self.assigned, &cursor.titles)
    }

    fn rows(&self, bytes: &[u8], mut cursor: Cursor) -> Result<Slice> {
        let columns = self.columns(&cursor)?;
        let is_last = cursor.offset as usize + bytes.len() >= self.size as usize;
        let text = cursor.encoding.whole_lines(bytes, is_last);
        let (mut records, mut notes) = (Vec::new(), Vec::new());
        let mut read = 0;
        while read < text.len() && records.len() < self.kind.part_rows_max() {
            let line = cursor.lines.saturating_add(1);
            let row = match Row::read(&text[read..], cursor.delimiter, Quoting::Strict) {
                Ok(row) => row,
                Err(QuoteError::Unclosed) if !is_last => break,
                Err(QuoteError::Unclosed) => return Err(errors::open_quote(line)),
                Err(QuoteError::Stray) => return Err(errors::stray_quote(line)),
            };
            read += row.length;
            cursor.lines = cursor.lines.saturating_add(row.lines);
            let cells = texts(&row);
            // Files that were joined repeat their header.
            if cells.is_empty() || cells == cursor.titles {
                continue;
            }
            if notes.is_empty() && row.cells().any(|cell| str::from_utf8(cell).is_err()) {
                notes.push(errors::read_as_windows(line));
            }
            if !row.is_ended {
                notes.push(errors::no_line_end(line));
            }
            records.push(Record::new(self.kind, line, &row, cells, &columns));
        }
        if read == 0 {
            return Err(errors::endless_row(cursor.lines.saturating_add(1), SLICE_BYTES / 1_000));
        }
        cursor.offset = cursor.offset.saturating_add(cursor.encoding.length_of(&text[..read]));
        cursor.rows = cursor.rows.saturating_add(records.len() as u32);
        Ok(Slice { records, notes, next: cursor })
    }
}

/// The texts of a row, without the empty ones at its end.
fn texts(row: &Row) -> Vec<String> {
    let mut texts: Vec<String> = row.cells().map(cell_text).collect();
    texts.truncate(texts.iter().rposition(|text| !text.is_empty()).map_or(0, |last| last + 1));
    texts
}

fn cell_text(cell: &[u8]) -> String {
    let text = csv_reader::cell::decode(cell);
    // Exports write `="007"` to keep a spreadsheet from dropping the zeros.
    let kept = text.strip_prefix("=\"").and_then(|rest| rest.strip_suffix('"'));
    tidy(&kept.map_or_else(|| formula_injection::unguard(&text), str::to_owned))
}
