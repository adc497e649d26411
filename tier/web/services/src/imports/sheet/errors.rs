//! The messages for a file or a row that cannot be read, and the warnings about one that can.

use crate::imports::Kind;
use crate::imports::shown::shown;
use csv_reader::EncodingError;
use messages::wording;
use web_base::Problem;

pub(super) fn too_large(max: u32) -> Problem {
    Problem::wrong(wording!("import_too_large", "the file has more than {max} MB: split it", max))
}

pub(super) fn too_many_rows(max: u32) -> Problem {
    Problem::wrong(wording!("import_too_many_rows", "the file has more than {max} rows: split it", max))
}

pub(super) fn undecodable(error: EncodingError) -> Problem {
    match error {
        EncodingError::Workbook => workbook(),
        EncodingError::NotText => no_text(),
        EncodingError::Empty => no_rows(),
    }
}

fn workbook() -> Problem {
    Problem::wrong(wording!(
        "import_workbook",
        "the file is a workbook or an archive, such as .xlsx: save its sheet as CSV"
    ))
}

fn no_text() -> Problem {
    Problem::wrong(wording!(
        "import_no_text",
        "the file is no text in UTF-8, UTF-16 or Windows-1252: save it as CSV in UTF-8"
    ))
}

pub(super) fn no_rows() -> Problem {
    Problem::wrong(wording!("import_no_rows", "the file has no rows of data: put them below the header"))
}

pub(super) fn no_header(kind: Kind) -> Problem {
    Problem::wrong(match kind {
        Kind::People => wording!(
            "import_people_header",
            "the file has no header with the column email: start it with the line name,email,role,queues"
        ),
        Kind::Contacts => wording!(
            "import_contacts_header",
            "the file has no header with the column email, phone or id: start it with a line such as name,email,phone"
        ),
        Kind::Templates => wording!(
            "import_templates_header",
            "the file has no header with the columns name and text: start it with a line such as name,text"
        ),
        Kind::Cases => wording!(
            "import_cases_header",
            "the file has no header with the columns id, email and state: start it with a line such as id,subject,state,email,created,text"
        ),
        Kind::Queues => wording!(
            "import_queues_header",
            "the file has no header with the column name: start it with a line such as name,target_percent,target_seconds"
        ),
    })
}

pub(super) fn same_columns(first: &str, second: &str) -> Problem {
    let (first, second) = (shown(first), shown(second));
    Problem::wrong(wording!(
        "import_same_columns",
        "the columns '{first}' and '{second}' mean the same: remove one",
        first,
        second
    ))
}

pub(super) fn open_quote(line: u32) -> Problem {
    Problem::wrong(wording!(
        "import_open_quote",
        "line {line} opens quotes that are never closed: close them, or see whether the file is cut off",
        line
    ))
}

pub(super) fn stray_quote(line: u32) -> Problem {
    Problem::wrong(wording!(
        "import_stray_quote",
        "line {line} opens quotes that do not close at the end of their cell: close them, and double each quote within a text",
        line
    ))
}

pub(super) fn endless_row(line: u32, max: usize) -> Problem {
    Problem::wrong(wording!(
        "import_endless_row",
        "the row in line {line} does not end within {max} kB: see whether it opens quotes that are never closed",
        line,
        max
    ))
}

pub(super) fn surplus_cells(count: usize, max: usize) -> Problem {
    Problem::wrong(wording!(
        "import_surplus_cells",
        "it has {count} cells, and the header has {max}: put quotes around a cell with commas or semicolons",
        count,
        max
    ))
}

pub(super) fn cut_off() -> Problem {
    Problem::wrong(wording!(
        "import_cut_off",
        "the file ends within this row, so it may be cut off: save it again, or end the row with a line break"
    ))
}

pub(super) fn garbled(text: &str) -> Problem {
    let text = shown(text);
    Problem::wrong(wording!(
        "import_garbled",
        "'{text}' has characters in a wrong encoding: fix them, and save the file as CSV in UTF-8",
        text
    ))
}

pub(super) fn failed_formula(text: &str) -> Problem {
    let text = shown(text);
    Problem::wrong(wording!(
        "import_failed_formula",
        "'{text}' is a spreadsheet's error: type the value again, in a cell formatted as text",
        text
    ))
}

pub(super) fn columns_left_out(titles: &[&str]) -> Problem {
    let titles = shown(&titles.join(", "));
    Problem::wrong(wording!(
        "import_columns_left_out",
        "these columns are unknown, and are left out: {titles}",
        titles
    ))
}

pub(super) fn read_as_windows(line: u32) -> Problem {
    Problem::wrong(wording!(
        "import_read_as_windows",
        "the file is not in UTF-8, and is read as Windows-1252: check the accents, as in line {line}",
        line
    ))
}

pub(super) fn no_line_end(line: u32) -> Problem {
    Problem::wrong(wording!(
        "import_no_line_end",
        "the file ends without a line break: check that line {line} is whole",
        line
    ))
}
