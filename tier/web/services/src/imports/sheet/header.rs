//! The search for a file's header, under any delimiter. A title may be above it.

use super::{COLUMNS_MAX, Column, Cursor, FIELD_PREFIX, Sheet, Slice, columns, errors, texts};
use crate::imports::shown::shown;
use csv_reader::{Delimiter, Encoding, Quoting, Row};
use messages::base::limits;
use messages::customers::address::{Address, Kind};
use web_base::Result;

/// The lines that are not empty, among which the header is sought.
const LINES_MAX: usize = 30;
/// A date, which may be a title, has fewer digits.
const PHONE_DIGITS_MIN: usize = 9;

/// A column of the file, as the user sees it when assigning columns.
#[derive(serde::Serialize, ts_rs::TS)]
#[ts(rename = "ImportHeading")]
pub struct Heading {
    title: String,
    /// One of its first values.
    example: String,
    column: Option<Column>,
}

impl Sheet {
    pub(super) fn header(&self, bytes: &[u8]) -> Result<Slice> {
        let lines = self.first_lines(bytes)?;
        let next = self.known_header(&lines).ok_or_else(|| errors::no_header(self.kind))?.clone();
        let columns = self.columns(&next)?;
        let left_out = next.titles.iter().zip(&columns).filter(|(_, column)| column.is_none());
        let is_unknown = |title: &&str| !title.is_empty() && !self.assigned.contains_key(*title);
        let unknown: Vec<&str> = left_out.map(|(title, _)| title.as_str()).filter(is_unknown).collect();
        let notes = (!unknown.is_empty()).then(|| errors::columns_left_out(&unknown)).into_iter().collect();
        Ok(Slice { records: Vec::new(), notes, next })
    }

    /// The columns of the header, and the place after it. Without known titles, the widest line is offered.
    pub fn headings(&self, bytes: &[u8]) -> Result<(Vec<Heading>, Cursor)> {
        let lines = self.first_lines(bytes)?;
        let widest = || first_best(lines.iter(), |line| line.titles.len()).filter(|line| !is_data(line));
        let header = self.known_header(&lines).or_else(widest).ok_or_else(|| errors::no_header(self.kind))?;
        limits::count("columns", header.titles.len(), COLUMNS_MAX)?;
        let below =
            || lines.iter().filter(|line| line.delimiter == header.delimiter && line.offset > header.offset);
        let mut headings: Vec<Heading> = Vec::new();
        for (at, title) in header.titles.iter().enumerate() {
            if title.is_empty() || headings.iter().any(|heading| heading.title == *title) {
                continue;
            }
            let example = below().filter_map(|line| line.titles.get(at)).find(|cell| !cell.is_empty());
            headings.push(Heading {
                title: title.clone(),
                example: example.map(|cell| shown(cell)).unwrap_or_default(),
                column: columns::of_title(self.kind, self.options, &self.assigned, title),
            });
        }
        Ok((headings, header.clone()))
    }

    /// The first line with the most known columns.
    fn known_header<'a>(&self, lines: &'a [Cursor]) -> Option<&'a Cursor> {
        let possible = lines.iter().filter(|line| !is_data(line));
        first_best(possible, |line| columns::count_known(self.kind, &self.assigned, &line.titles))
    }

    /// Each of the first lines under each delimiter, read as if it were the header.
    fn first_lines(&self, bytes: &[u8]) -> Result<Vec<Cursor>> {
        let encoding = Encoding::of(bytes).map_err(errors::undecodable)?;
        let text = encoding.whole_lines(bytes, bytes.len() >= self.size as usize);
        let written =
            csv_reader::lines(&text).zip(0..).filter(|(line, _)| !text[line.clone()].trim_ascii().is_empty());
        let mut found = Vec::new();
        for (line, lines_before) in written.take(LINES_MAX) {
            for delimiter in Delimiter::ALL {
                let Ok(row) = Row::read(&text[line.start..], delimiter, Quoting::Strict) else { continue };
                let offset = encoding.length_of(&text[..line.start + row.length]);
                let lines = lines_before + row.lines;
                let mut titles = texts(&row);
                // One more than the limit is enough to refuse the file.
                titles.truncate(COLUMNS_MAX + 1);
                titles.shrink_to_fit();
                found.push(Cursor { offset, lines, rows: 0, encoding, delimiter, titles });
            }
        }
        Ok(found)
    }
}

/// The first line with the highest score above zero.
fn first_best<'a>(
    lines: impl Iterator<Item = &'a Cursor>,
    score: impl Fn(&Cursor) -> usize,
) -> Option<&'a Cursor> {
    lines.min_by_key(|line| std::cmp::Reverse(score(line))).filter(|line| score(line) > 0)
}

/// A line with an address is no header, even if it also has a label such as `Mobile`.
fn is_data(line: &Cursor) -> bool {
    let is_email = |cell: &str| {
        cell.contains('@') && !cell.contains(' ') && Address::read(Kind::Email, cell, "").is_ok()
    };
    let is_phone = |cell: &str| {
        cell.chars().all(|letter| letter.is_ascii_digit() || "+ ()-./".contains(letter))
            && cell.bytes().filter(u8::is_ascii_digit).count() >= PHONE_DIGITS_MIN
    };
    line.titles.iter().any(|cell| !cell.starts_with(FIELD_PREFIX) && (is_email(cell) || is_phone(cell)))
}
