//! Streams Excel files. Rows are compressed as they come, so the file is never held in memory or on disk.

mod xml;

use super::{Cell, Column, Encoder, Heading};
use jiff::tz::TimeZone;
use std::io::{self, Write};
use std::sync::mpsc::{self, Receiver, Sender};
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, ZipWriter};

/// Excel's limit, with the row of titles. Further rows go to a next sheet.
const ROWS_MAX: usize = 1 << 20;
/// Well below the 4 GiB from which a sheet would need ZIP64.
const SHEET_BYTES_MAX: usize = 2 << 30;
/// Excel allows 31, and a number may follow.
const NAME_MAX: usize = 25;

/// Passes the archive's bytes to a channel.
struct ChannelWriter(Sender<Vec<u8>>);

impl Write for ChannelWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // The receiver is gone if the export was aborted.
        let _ = self.0.send(bytes.to_vec());
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The sheet that is being written.
struct Sheet {
    title: String,
    columns: Vec<Column>,
    rows: usize,
    bytes: usize,
}

pub(super) struct ExcelEncoder {
    archive: ZipWriter<StreamWriter<ChannelWriter>>,
    written: Receiver<Vec<u8>>,
    zone: TimeZone,
    names: Vec<String>,
    sheet: Option<Sheet>,
    rows_max: usize,
}

impl ExcelEncoder {
    pub(super) fn new(zone: TimeZone) -> Self {
        let (sender, written) = mpsc::channel();
        let archive = ZipWriter::new_stream(ChannelWriter(sender));
        Self { archive, written, zone, names: Vec::new(), sheet: None, rows_max: ROWS_MAX }
    }

    fn start_part(&mut self, path: &str, xml: &str) {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(3));
        self.archive.start_file(path, options).expect("each part has its own path");
        self.write(xml);
    }

    fn write(&mut self, xml: &str) {
        self.archive.write_all(xml.as_bytes()).expect("the channel writer does not fail");
    }

    fn start_sheet(&mut self, title: String, columns: Vec<Column>) {
        self.names.push(free_name(&title, &self.names));
        self.start_part(&format!("xl/{}", xml::sheet_path(self.names.len())), &xml::sheet_head(&columns));
        self.sheet = Some(Sheet { title, columns, rows: 1, bytes: 0 });
    }

    fn end_sheet(&mut self) -> Option<Sheet> {
        let sheet = self.sheet.take()?;
        self.write(xml::SHEET_END);
        Some(sheet)
    }
}

impl Encoder for ExcelEncoder {
    fn start_table(&mut self, heading: &Heading) {
        self.end_sheet();
        self.start_sheet(heading.title.clone(), heading.columns.clone());
    }

    fn add(&mut self, cells: &[Cell]) {
        let is_full = |sheet: &Sheet| sheet.rows == self.rows_max || sheet.bytes >= SHEET_BYTES_MAX;
        if self.sheet.as_ref().is_some_and(is_full)
            && let Some(full) = self.end_sheet()
        {
            self.start_sheet(full.title, full.columns);
        }
        let sheet = self.sheet.as_mut().expect("rows follow their heading");
        sheet.rows += 1;
        let row = xml::row(sheet.rows, cells, &self.zone);
        sheet.bytes += row.len();
        self.write(&row);
    }

    fn take(&mut self) -> Vec<u8> {
        self.written.try_iter().collect::<Vec<_>>().concat()
    }

    fn finish(mut self: Box<Self>) -> Vec<u8> {
        self.end_sheet();
        let sheets = self.names.len();
        self.start_part("xl/workbook.xml", &xml::workbook(&self.names));
        self.start_part("xl/styles.xml", &xml::styles());
        self.start_part("xl/_rels/workbook.xml.rels", &xml::workbook_relations(sheets));
        self.start_part("_rels/.rels", &xml::package_relations());
        self.start_part("[Content_Types].xml", &xml::content_types(sheets));
        self.archive.finish().expect("the channel writer does not fail");
        self.written.try_iter().collect::<Vec<_>>().concat()
    }
}

/// A sheet's name by Excel's rules, which also reserve "History".
fn free_name(title: &str, taken: &[String]) -> String {
    let allowed = title.replace(|c: char| c.is_control() || "[]:*?/\\'".contains(c), " ");
    let name =
        Some(xml::cut(allowed.trim(), NAME_MAX).trim_end()).filter(|name| !name.is_empty()).unwrap_or("1");
    let is_free = |name: &String| {
        let mut taken = taken.iter().map(String::as_str).chain(["History"]);
        taken.all(|other| other.to_lowercase() != name.to_lowercase())
    };
    let numbered = (2..).map(|number| format!("{name} ({number})"));
    std::iter::once(name.to_owned()).chain(numbered).find(is_free).expect("numbers do not run out")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::file_formats::Kind;

    fn part(file: &[u8], path: &str) -> String {
        let mut archive = zip::ZipArchive::new(io::Cursor::new(file)).unwrap();
        io::read_to_string(archive.by_name(path).unwrap()).unwrap()
    }

    fn started(rows_max: usize) -> Box<ExcelEncoder> {
        let mut excel = Box::new(ExcelEncoder { rows_max, ..ExcelEncoder::new(TimeZone::UTC) });
        excel.start_table(&Heading {
            title: "Legs".to_owned(),
            columns: vec![Column::new("Part", Kind::Count)],
        });
        excel
    }

    #[test]
    fn a_full_sheet_is_continued_under_the_same_titles() {
        let mut excel = started(3);
        (1..=4).for_each(|count| excel.add(&[Cell::Count(count)]));
        let file = excel.finish();
        let second = part(&file, "xl/worksheets/sheet2.xml");
        assert!(second.contains(">Part<") && second.contains(r#"<c r="A2" s="3"><v>3</v>"#), "{second}");
        let workbook = part(&file, "xl/workbook.xml");
        assert!(workbook.contains("\"Legs (2)\"") && !workbook.contains("(3)"), "{workbook}");
    }

    #[test]
    fn rows_are_streamed_before_the_file_ends() {
        let mut excel = started(ROWS_MAX);
        (0..100_000).for_each(|count| excel.add(&[Cell::Count(count)]));
        let (early, rest) = (excel.take(), excel.finish());
        assert!(rest.len() < early.len() / 4, "{} after {}", rest.len(), early.len());
        assert!(part(&[early, rest].concat(), "xl/worksheets/sheet1.xml").contains("<v>99999</v>"));
    }

    #[test]
    fn names_follow_excels_rules() {
        let taken = ["Colas".to_owned()];
        for (title, name) in
            [("a/b: [c]?", "a b   c"), ("COLAS", "COLAS (2)"), ("history", "history (2)"), ("'*'", "1")]
        {
            assert_eq!(free_name(title, &taken), name);
        }
        assert_eq!(free_name(&"x".repeat(40), &taken).len(), NAME_MAX);
    }
}
