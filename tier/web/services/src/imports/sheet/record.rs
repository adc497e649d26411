//! A row's cells by their columns.

use super::{Column, errors};
use crate::imports::Kind;
use csv_reader::{Row, cell};
use web_base::{Problem, Result};

/// What databases and scripts write for an absent value.
const NULLS: [&str; 7] = ["NULL", "null", "\\N", "N/A", "n/a", "NaN", "-"];
/// What spreadsheets write for a formula that failed, or for a number in a narrow column.
const ERRORS: [&str; 9] =
    ["#N/A", "#N/D", "#NAME?", "#¿NOMBRE?", "#REF!", "#¡REF!", "#VALUE!", "#¡VALOR!", "#ERROR!"];

/// A row of data.
pub(in crate::imports) struct Record {
    pub(in crate::imports) line: u32,
    /// Those that are not empty, in known columns.
    cells: Vec<(Column, String)>,
    error: Option<Problem>,
}

impl Record {
    /// `texts` are the row's, without the empty ones at its end.
    pub(super) fn new(
        kind: Kind,
        line: u32,
        row: &Row,
        texts: Vec<String>,
        columns: &[Option<Column>],
    ) -> Self {
        // In Windows-1252 no word ends with the first half of a UTF-8 letter.
        let ends_within_character =
            matches!(row.cells().next_back().and_then(|cell| cell.last()), Some(0xc2 | 0xc3));
        let mut error = if texts.len() > columns.len() {
            Some(errors::surplus_cells(texts.len(), columns.len()))
        } else if !row.is_ended && (row.cells().len() < columns.len() || ends_within_character) {
            Some(errors::cut_off())
        } else {
            None
        };
        let mut cells = Vec::new();
        for ((column, text), bytes) in columns.iter().zip(texts).zip(row.cells()) {
            let Some(column) = column else { continue };
            if cell::is_garbled(bytes) {
                error.get_or_insert_with(|| errors::garbled(&text));
            } else if text.starts_with("#####") && text.bytes().all(|byte| byte == b'#')
                || ERRORS.contains(&text.as_str())
            {
                error.get_or_insert_with(|| errors::failed_formula(&text));
            }
            let is_free_text = kind == Kind::Templates || matches!(column, Column::Field(_) | Column::Text);
            let is_absent = text.is_empty() || !is_free_text && NULLS.contains(&text.as_str());
            if !is_absent {
                cells.push((column.clone(), text));
            }
        }
        Self { line, cells, error }
    }

    /// Refuses a row whose cells cannot be trusted.
    pub(in crate::imports) fn check(&self) -> Result {
        self.error.clone().map_or(Ok(()), Err)
    }

    /// The cells of all columns of this kind.
    pub(in crate::imports) fn all(&self, wanted: Column) -> impl Iterator<Item = &str> {
        self.cells.iter().filter(move |(column, _)| *column == wanted).map(|(_, text)| text.as_str())
    }

    /// A cell; empty if the file lacks its column.
    pub(in crate::imports) fn get(&self, column: Column) -> &str {
        self.all(column).next().unwrap_or_default()
    }

    /// The names and values of the row's fields.
    pub(in crate::imports) fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.cells.iter().filter_map(|(column, text)| match column {
            Column::Field(name) => Some((name.as_str(), text.as_str())),
            _ => None,
        })
    }

    /// The whole name. Beside a last name, `Nombre` is a first name.
    pub(in crate::imports) fn name(&self) -> String {
        let (name, first) = (self.get(Column::Name), self.get(Column::FirstName));
        let last = self.all(Column::LastName).collect::<Vec<_>>().join(" ");
        let is_whole = !name.is_empty() && (!first.is_empty() || name.ends_with(&format!(" {last}")));
        if is_whole {
            return name.to_owned();
        }
        format!("{name}{first} {last}").trim().to_owned()
    }

    /// The name, or else the first cell.
    pub(in crate::imports) fn label(&self) -> String {
        let first = || self.cells.first().map(|(_, text)| text.clone());
        Some(self.name()).filter(|name| !name.is_empty()).or_else(first).unwrap_or_default()
    }
}
