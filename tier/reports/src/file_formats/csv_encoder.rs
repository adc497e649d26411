//! Writes CSV files, with protection against formula injection.

use super::{Cell, Column, Encoder, Heading, Kind, Reader, Separator, formula_injection, rfc_3339};
use jiff::tz::TimeZone;

/// Without it Excel does not read UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

pub(super) struct CsvEncoder {
    separator: Separator,
    reader: Reader,
    zone: TimeZone,
    lines: csv::Writer<Vec<u8>>,
    has_table: bool,
}

fn lines(separator: Separator, head: &str) -> csv::Writer<Vec<u8>> {
    let delimiter = match separator {
        Separator::Comma => b',',
        Separator::Semicolon => b';',
        Separator::Tab => b'\t',
    };
    let mut builder = csv::WriterBuilder::new();
    builder.delimiter(delimiter).terminator(csv::Terminator::CRLF).flexible(true).from_writer(head.into())
}

impl CsvEncoder {
    pub(super) fn new(separator: Separator, reader: Reader, zone: TimeZone) -> Self {
        let head = if reader == Reader::Program { "" } else { BYTE_ORDER_MARK };
        Self { separator, reader, zone, lines: lines(separator, head), has_table: false }
    }

    fn write(&mut self, cells: Vec<String>) {
        self.lines.write_record(cells).expect("memory does not fail");
    }

    fn text(&self, text: &str) -> String {
        if self.separator == Separator::Comma {
            formula_injection::guard(text)
        } else {
            formula_injection::guard_commas_too(text)
        }
    }

    fn decimal(&self, digits: String) -> String {
        if self.separator == Separator::Semicolon { digits.replace('.', ",") } else { digits }
    }

    fn title(&self, Column { title, kind }: &Column) -> String {
        let unit = match (self.reader, kind) {
            (Reader::Person(_), Kind::Duration) => " (s)",
            (Reader::Person(_), Kind::Share) => " (%)",
            _ => "",
        };
        self.text(title) + unit
    }

    fn cell(&self, cell: &Cell) -> String {
        match (cell, self.reader) {
            (Cell::Empty, _) => String::new(),
            (Cell::Text(text), _) => self.text(text),
            (Cell::Count(count), _) => count.to_string(),
            (Cell::Flag(flag), _) => flag.to_string(),
            (Cell::Day(day), _) => day.to_string(),
            (Cell::Time(time), Reader::Program) => rfc_3339(*time, &self.zone),
            (Cell::Number(number) | Cell::Duration(number) | Cell::Share(number), Reader::Program) => {
                self.decimal(number.to_string())
            }
            (Cell::Time(time), _) => self.zone.to_datetime(*time).strftime("%Y-%m-%d %H:%M:%S").to_string(),
            (Cell::Number(number), _) => self.decimal(format!("{number:.2}")),
            (Cell::Duration(ms), _) => self.decimal(format!("{:.1}", ms / 1_000.0)),
            (Cell::Share(share), _) => self.decimal(format!("{:.1}", share * 100.0)),
        }
    }
}

impl Encoder for CsvEncoder {
    /// A further table follows an empty line and its title.
    fn start_table(&mut self, heading: &Heading) {
        if std::mem::replace(&mut self.has_table, true) {
            self.write(vec![String::new(); 2]);
            self.write(vec![self.text(&heading.title)]);
        }
        self.write(heading.columns.iter().map(|column| self.title(column)).collect());
    }

    fn add(&mut self, cells: &[Cell]) {
        self.write(cells.iter().map(|cell| self.cell(cell)).collect());
    }

    fn take(&mut self) -> Vec<u8> {
        let written = std::mem::replace(&mut self.lines, lines(self.separator, ""));
        written.into_inner().expect("memory does not fail")
    }

    fn finish(mut self: Box<Self>) -> Vec<u8> {
        self.take()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Language;

    /// Writes a row with the second 02:30 of the night in which summer time ends.
    fn written(separator: Separator, reader: Reader) -> String {
        let mut file = Box::new(CsvEncoder::new(separator, reader, TimeZone::get("Europe/Madrid").unwrap()));
        let columns = [
            ("=a", Kind::Text),
            ("b", Kind::Duration),
            ("c", Kind::Share),
            ("d", Kind::Time),
            ("e", Kind::Count),
        ];
        let columns = columns.map(|(title, kind)| Column::new(title, kind)).into();
        file.start_table(&Heading { title: String::new(), columns });
        let head = file.take();
        let time = Cell::Time("2026-10-25T01:30:00.25Z".parse().unwrap());
        file.add(&[Cell::text("x,=1;=2"), Cell::Duration(34_912.0), Cell::Share(0.529), time, Cell::Empty]);
        String::from_utf8([head, file.finish()].concat()).unwrap()
    }

    #[test]
    fn a_person_in_spain_gets_what_excel_reads_there() {
        assert_eq!(
            written(Separator::Semicolon, Reader::Person(Language::from_code("es").unwrap())),
            "\u{feff}'=a;b (s);c (%);d;e\r\n\"x,'=1;'=2\";34,9;52,9;2026-10-25 02:30:00;\r\n"
        );
    }

    #[test]
    fn a_program_gets_exact_values() {
        assert_eq!(
            written(Separator::Comma, Reader::Program),
            "'=a,b,c,d,e\r\n\"x,=1;'=2\",34912,0.529,2026-10-25T02:30:00.250+01:00,\r\n"
        );
    }
}
