//! Stands in for `web::imports`, and reads a file in slices as an import does.

#[path = "../../../../../tier/web/services/src/imports/sheet/mod.rs"]
mod sheet;

use sheet::Sheet;

/// Far less than an import's, so that short inputs are cut at many places too.
const SLICE_BYTES: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    People,
    Contacts,
    Templates,
    Cases,
    Queues,
}

impl Kind {
    fn file_rows_max(self) -> u32 {
        1_000
    }

    fn part_rows_max(self) -> usize {
        10
    }
}

#[derive(Clone, Copy)]
pub struct Options {
    keep_columns: bool,
}

mod shown {
    pub fn shown(text: &str) -> String {
        format!("{text:.80}")
    }
}

pub fn read(file: &[u8]) {
    // One kind for each input, since the search for the header takes most of the time.
    let kind = [Kind::People, Kind::Contacts, Kind::Templates, Kind::Cases, Kind::Queues][file.len() % 5];
    let options = Options { keep_columns: file.len().is_multiple_of(2) };
    let Ok(sheet) = Sheet::new(kind, options, file.len() as u64) else { return };
    let Ok(header) = sheet.read(file, None) else {
        let _ = sheet.headings(file);
        return;
    };
    let whole = names(&sheet, file, header.next.clone(), sheet::SLICE_BYTES);
    if let Some(sliced) = names(&sheet, file, header.next, SLICE_BYTES) {
        assert_eq!(Some(sliced), whole, "the rows depend on where the slices end");
    }
}

/// The line and the name of each row; `None` if the file is refused.
fn names(
    sheet: &Sheet,
    file: &[u8],
    mut cursor: sheet::Cursor,
    slice_bytes: usize,
) -> Option<Vec<(u32, String)>> {
    let mut names = Vec::new();
    while !sheet.ends_at(&cursor) {
        let start = cursor.offset as usize;
        let slice = sheet.read(&file[start..file.len().min(start + slice_bytes)], Some(cursor)).ok()?;
        assert!(slice.next.offset as usize > start, "the import would never end");
        names.extend(slice.records.iter().map(|record| (record.line, record.label())));
        cursor = slice.next;
    }
    Some(names)
}
