//! Writes a table of data as plain text, with a bar between its columns. Tables that only lay out a page are left to the
//! caller, which writes their content as ordinary lines.

use super::sanitise::TABLE_STYLE;
use super::text::TextWriter;
use super::tokens::{Tag, Token, tokens};

const CELLS_MAX: usize = 20_000;
/// Spans beyond this column are ignored.
const SPANNED_COLUMNS_MAX: usize = 64;
/// In a wider table the columns are not aligned, since its lines would wrap anyway.
const ALIGNED_CHARS_MAX: usize = 100;
/// A longer cell in a customer's table is a column of prose.
const DATA_CELL_CHARS_MAX: usize = 200;
const BAR: &str = " | ";

struct Cell {
    text: String,
    columns: usize,
}

/// A table without another one in it. A place that a cell from a row above covers holds an empty cell.
#[derive(Default)]
pub(super) struct Table {
    /// Its caption, and any other text outside its cells.
    pub caption: String,
    rows: Vec<Vec<Cell>>,
}

impl Table {
    /// Reads the table that this tag of the document opens, if it holds data.
    pub fn read(html: &str, start: &Tag) -> Option<Self> {
        if matches!(start.get("role"), "presentation" | "none") {
            return None;
        }
        let is_agents = start.get("style") == TABLE_STYLE;
        let mut reader = Reader::default();
        for token in tokens(html.get(start.span.end..)?) {
            match &token {
                Token::Close(tag) if tag.is("table") => break,
                Token::Open(tag) if tag.is("table") || (tag.is("img") && !is_agents) => return None,
                _ if reader.cells.max(reader.rows.len()) > CELLS_MAX => return None,
                _ => reader.take(&token),
            }
        }
        let mut table = reader.finish();
        table.rows.retain(|row| filled(row) > 0);
        if is_agents {
            return Some(table);
        }
        table.remove_spacers();
        table.looks_like_data().then_some(table)
    }

    pub fn lines(&self) -> impl Iterator<Item = String> {
        let widths = self.widths();
        let is_aligned = widths.iter().map(|width| width + BAR.len()).sum::<usize>() <= ALIGNED_CHARS_MAX;
        self.rows.iter().map(move |row| {
            let padded = placed(row).map(|(column, cell)| {
                let spanned: usize = widths[column..column + cell.columns].iter().sum();
                let width = if is_aligned { spanned + BAR.len() * (cell.columns - 1) } else { 0 };
                format!("{:width$}", cell.text)
            });
            padded.collect::<Vec<_>>().join(BAR).trim_end().to_owned()
        })
    }

    /// The characters of each column's longest text. Cells that span several columns do not count.
    fn widths(&self) -> Vec<usize> {
        let mut widths = Vec::new();
        for (column, cell) in self.rows.iter().flat_map(|row| placed(row)) {
            widths.resize(widths.len().max(column + cell.columns), 0);
            if cell.columns == 1 {
                widths[column] = cell.text.chars().count().max(widths[column]);
            }
        }
        widths
    }

    /// Newsletters put empty columns between the others.
    fn remove_spacers(&mut self) {
        if self.rows.iter().flatten().any(|cell| cell.columns > 1) {
            return;
        }
        let widths = self.widths();
        for row in &mut self.rows {
            let mut widths = widths.iter();
            row.retain(|_| widths.next() != Some(&0));
        }
    }

    /// Rows such as "From:" and an address read better, and are recognised as headers, without a bar.
    fn looks_like_data(&self) -> bool {
        let is_labelled =
            |row: &Vec<Cell>| row.len() <= 2 && row.first().is_some_and(|cell| cell.text.ends_with(':'));
        self.rows.iter().filter(|row| row.len() > 1).count() > 1
            && self.rows.iter().any(|row| filled(row) > 1)
            && self.rows.iter().flatten().all(|cell| cell.text.chars().count() <= DATA_CELL_CHARS_MAX)
            && !self.rows.iter().all(is_labelled)
    }
}

fn filled(row: &[Cell]) -> usize {
    row.iter().filter(|cell| !cell.text.is_empty()).count()
}

/// Each cell with its first column.
fn placed(row: &[Cell]) -> impl Iterator<Item = (usize, &Cell)> {
    row.iter().scan(0, |next, cell| Some((std::mem::replace(next, *next + cell.columns), cell)))
}

#[derive(Default)]
struct Reader {
    rows: Vec<Vec<Cell>>,
    row: Vec<Cell>,
    /// The next free column of the row.
    column: usize,
    /// For each column, the first row that no cell from above covers.
    free_from: Vec<usize>,
    /// The content of the row's last cell, while that is open.
    content: Option<TextWriter>,
    outside: TextWriter,
    cells: usize,
}

impl Reader {
    fn take(&mut self, token: &Token) {
        match token {
            Token::Open(tag) if tag.is("tr") => return self.start_row(),
            Token::Close(tag) if tag.is_any(&["td", "th", "tr"]) => return self.end_cell(),
            Token::Open(tag) if tag.is_any(&["td", "th"]) => self.start_cell(tag),
            _ => {}
        }
        self.content.as_mut().unwrap_or(&mut self.outside).take(token);
    }

    fn start_cell(&mut self, tag: &Tag) {
        self.end_cell();
        while self.free_from.get(self.column).is_some_and(|free| *free > self.rows.len()) {
            self.push_cell(1);
        }
        let span = |name| tag.get(name).trim().parse::<usize>().unwrap_or(1).max(1);
        let columns = span("colspan").min(SPANNED_COLUMNS_MAX.saturating_sub(self.column)).max(1);
        let end = self.column + columns;
        if end <= SPANNED_COLUMNS_MAX {
            self.free_from.resize(self.free_from.len().max(end), 0);
            self.free_from[self.column..end].fill(self.rows.len().saturating_add(span("rowspan")));
        }
        self.push_cell(columns);
        self.content = Some(TextWriter::default());
    }

    fn push_cell(&mut self, columns: usize) {
        self.row.push(Cell { text: String::new(), columns });
        self.column += columns;
        self.cells += 1;
    }

    fn end_cell(&mut self) {
        if let (Some(content), Some(cell)) = (self.content.take(), self.row.last_mut()) {
            let text = content.finish();
            let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
            cell.text = lines.collect::<Vec<_>>().join("; ");
        }
    }

    /// A row without cells of its own still counts for the spans from above.
    fn start_row(&mut self) {
        self.end_cell();
        self.rows.push(std::mem::take(&mut self.row));
        self.column = 0;
    }

    fn finish(mut self) -> Table {
        self.start_row();
        Table { caption: self.outside.finish(), rows: self.rows }
    }
}
