//! The choices for a file.

use super::Encoder;
use super::csv_encoder::CsvEncoder;
use super::excel::ExcelEncoder;
use super::json_encoder::JsonEncoder;
use crate::Language;
use jiff::tz::TimeZone;
use strum::VariantArray;

words! {
    /// The format of a file.
    #[derive(ts_rs::TS, VariantArray)]
    #[ts(rename = "ReportFormat")]
    pub enum Format { Csv = "csv", Xlsx = "xlsx", Json = "json" }
}

words! {
    /// The separator of a CSV file.
    #[derive(ts_rs::TS, VariantArray)]
    #[ts(rename = "ReportSeparator")]
    pub enum Separator {
        Comma = "comma",
        /// With decimal commas, as Excel expects in most of Europe.
        Semicolon = "semicolon",
        Tab = "tab",
    }
}

/// The one who reads a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reader {
    /// Titles and words in a language, seconds and percent, local times, and a row of totals.
    Person(Language),
    /// The dictionary's names, ids, milliseconds, fractions and RFC 3339.
    Program,
}

impl Reader {
    /// The language of names such as "Visitor #12".
    #[must_use]
    pub fn language(self) -> Language {
        match self {
            Self::Person(language) => language,
            Self::Program => Language::ENGLISH,
        }
    }
}

/// All choices for a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Style {
    /// Its format.
    pub format: Format,
    /// Its separator, if it is CSV.
    pub separator: Separator,
    /// Its reader.
    pub reader: Reader,
}

impl Style {
    /// The end of the file's name, without the dot.
    #[must_use]
    pub fn extension(self) -> &'static str {
        match (self.format, self.separator) {
            (Format::Csv, Separator::Tab) => "tsv",
            (format, _) => format.word(),
        }
    }

    /// The file's media type.
    #[must_use]
    pub fn media_type(self) -> &'static str {
        match (self.format, self.separator) {
            (Format::Csv, Separator::Tab) => "text/tab-separated-values; charset=utf-8",
            (Format::Csv, _) => "text/csv; charset=utf-8",
            (Format::Xlsx, _) => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
            (Format::Json, _) => "application/json",
        }
    }

    /// The last bytes of a file that was given up. Only a CSV file can look whole without its end; the open quote stops a parser.
    #[must_use]
    pub fn failure_marker(self) -> &'static [u8] {
        if self.format == Format::Csv { b"\"ERROR: this file is incomplete. Export it again." } else { b"" }
    }

    pub(crate) fn encoder(self, zone: TimeZone) -> Box<dyn Encoder> {
        match self.format {
            Format::Csv => Box::new(CsvEncoder::new(self.separator, self.reader, zone)),
            Format::Xlsx => Box::new(ExcelEncoder::new(zone)),
            Format::Json => Box::new(JsonEncoder::new(zone)),
        }
    }
}
