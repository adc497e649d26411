//! Writes rows as JSON objects.

use super::{Cell, Column, Encoder, Heading};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde::{Serialize, Serializer};
use std::sync::Arc;

/// A moment with its zone's offset, and with milliseconds if it has any.
#[must_use]
pub fn rfc_3339(time: Timestamp, zone: &TimeZone) -> String {
    let time = time.display_with_offset(zone.to_offset(time));
    let text = format!("{time:.3}");
    text.replacen(".000", "", 1)
}

/// A row that is written as an object, with a field for each column.
#[derive(Debug, Clone)]
pub struct Record {
    pub(super) columns: Arc<[Column]>,
    pub(super) cells: Vec<Cell>,
    pub(super) zone: TimeZone,
}

impl Serialize for Record {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let fields = self.columns.iter().zip(&self.cells);
        serializer.collect_map(fields.map(|(column, cell)| (&column.title, Field { cell, zone: &self.zone })))
    }
}

struct Field<'a> {
    cell: &'a Cell,
    zone: &'a TimeZone,
}

impl Serialize for Field<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.cell {
            Cell::Empty => serializer.serialize_none(),
            Cell::Text(text) => serializer.serialize_str(text),
            Cell::Count(count) => serializer.serialize_i64(*count),
            Cell::Duration(ms) if ms.fract() == 0.0 => serializer.serialize_i64(*ms as i64),
            Cell::Number(number) | Cell::Duration(number) | Cell::Share(number) => {
                serializer.serialize_f64(*number)
            }
            Cell::Flag(flag) => serializer.serialize_bool(*flag),
            Cell::Time(time) => serializer.serialize_str(&rfc_3339(*time, self.zone)),
            Cell::Day(day) => serializer.collect_str(day),
        }
    }
}

/// The file `{"rows": […]}`, with a line for each row.
pub(super) struct JsonEncoder {
    record: Record,
    bytes: Vec<u8>,
    has_row: bool,
}

impl JsonEncoder {
    pub(super) fn new(zone: TimeZone) -> Self {
        let record = Record { columns: Arc::default(), cells: Vec::new(), zone };
        Self { record, bytes: br#"{"rows":["#.into(), has_row: false }
    }
}

impl Encoder for JsonEncoder {
    fn start_table(&mut self, heading: &Heading) {
        self.record.columns = heading.columns.as_slice().into();
    }

    fn add(&mut self, cells: &[Cell]) {
        if std::mem::replace(&mut self.has_row, true) {
            self.bytes.push(b',');
        }
        self.bytes.push(b'\n');
        cells.clone_into(&mut self.record.cells);
        serde_json::to_writer(&mut self.bytes, &self.record).expect("memory does not fail");
    }

    fn take(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.bytes)
    }

    fn finish(self: Box<Self>) -> Vec<u8> {
        [&self.bytes[..], b"\n]}\n"].concat()
    }
}
