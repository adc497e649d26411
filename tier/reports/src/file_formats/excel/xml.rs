//! The parts of an Excel file (ECMA-376, SpreadsheetML) as XML.

use crate::file_formats::{Cell, Column, Kind};
use jiff::civil::DateTime;
use jiff::tz::{Offset, TimeZone};
use messages::DAY_MS;
use std::fmt::Write;

const PROLOG: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
const MAIN: &str = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
const RELATIONS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
const MEDIA: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml";

/// Excel's limit, in units of UTF-16.
const TEXT_MAX: usize = 32_767;
/// Excel's number of 1 January 1970.
const UNIX_DAY: f64 = 25_569.0;
const WIDTH_MAX: usize = 60;

pub(super) const SHEET_END: &str = "</sheetData></worksheet>";

/// A cell's format, by its place in [`styles`].
#[derive(Clone, Copy)]
enum CellStyle {
    Title = 1,
    Text,
    Count,
    Number,
    Duration,
    Share,
    Time,
    Day,
}

/// `quotePrefix` keeps a text from becoming a number or a formula when a reader edits it.
pub(super) fn styles() -> String {
    let formats = ["#,##0", "0.00", "[h]:mm:ss.0", "0.0%", "yyyy\\-mm\\-dd\\ hh:mm:ss", "yyyy\\-mm\\-dd"];
    let (mut codes, mut cell_styles) = (String::new(), String::new());
    // Lower IDs are Excel's own.
    for (id, code) in (164..).zip(formats) {
        codes += &format!(r#"<numFmt numFmtId="{id}" formatCode="{code}"/>"#);
        cell_styles += &format!(
            r#"<xf numFmtId="{id}" fontId="0" fillId="0" borderId="0" xfId="0" applyNumberFormat="1"/>"#
        );
    }
    format!(
        r#"{PROLOG}<styleSheet xmlns="{MAIN}"><numFmts count="{}">{codes}</numFmts>
<fonts count="2"><font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>
<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>
<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>
<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
<cellXfs count="{}"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>
<xf numFmtId="0" fontId="1" fillId="0" borderId="0" xfId="0" quotePrefix="1" applyFont="1"/>
<xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0" quotePrefix="1"/>{cell_styles}</cellXfs>
<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>"#,
        formats.len(),
        CellStyle::Day as usize + 1,
    )
}

/// A sheet up to its frozen row of titles.
pub(super) fn sheet_head(columns: &[Column]) -> String {
    let mut xml = format!(
        r#"{PROLOG}<worksheet xmlns="{MAIN}"><sheetViews><sheetView workbookViewId="0">
<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><cols>"#
    );
    for (place, column) in (1..).zip(columns) {
        let content = if matches!(column.kind, Kind::Text | Kind::Time) { 22 } else { 12 };
        let width = (column.title.chars().count() + 3).clamp(content, WIDTH_MAX);
        xml += &format!(r#"<col min="{place}" max="{place}" width="{width}" customWidth="1"/>"#);
    }
    xml += r#"</cols><sheetData><row r="1">"#;
    for (place, column) in columns.iter().enumerate() {
        push_text(&mut xml, &reference(place, 1), CellStyle::Title, &column.title);
    }
    xml + "</row>"
}

/// The row with a number, from 1.
pub(super) fn row(number: usize, cells: &[Cell], zone: &TimeZone) -> String {
    let mut xml = format!(r#"<row r="{number}">"#);
    for (place, cell) in cells.iter().enumerate() {
        let at = reference(place, number);
        match cell {
            Cell::Empty => {}
            Cell::Text(text) => push_text(&mut xml, &at, CellStyle::Text, text),
            Cell::Count(count) => push_number(&mut xml, &at, CellStyle::Count, *count as f64),
            Cell::Number(number) => push_number(&mut xml, &at, CellStyle::Number, *number),
            Cell::Duration(ms) => push_number(&mut xml, &at, CellStyle::Duration, ms / DAY_MS as f64),
            Cell::Share(share) => push_number(&mut xml, &at, CellStyle::Share, *share),
            Cell::Flag(flag) => xml += &format!(r#"<c r="{at}" t="b"><v>{}</v></c>"#, u8::from(*flag)),
            Cell::Time(time) => push_number(&mut xml, &at, CellStyle::Time, days(zone.to_datetime(*time))),
            Cell::Day(day) => push_number(&mut xml, &at, CellStyle::Day, days((*day).into())),
        }
    }
    xml + "</row>"
}

/// Excel stores a time as a number of days, without a time zone.
fn days(time: DateTime) -> f64 {
    let unix_ms = Offset::UTC.to_timestamp(time).unwrap_or_default().as_millisecond();
    UNIX_DAY + unix_ms as f64 / DAY_MS as f64
}

/// Such as `AB7`, for a column from 0.
fn reference(column: usize, row: usize) -> String {
    let mut reference = row.to_string();
    let mut rest = column + 1;
    while rest > 0 {
        reference.insert(0, char::from(b'A' + ((rest - 1) % 26) as u8));
        rest = (rest - 1) / 26;
    }
    reference
}

fn push_number(xml: &mut String, at: &str, style: CellStyle, number: f64) {
    let _ = write!(xml, r#"<c r="{at}" s="{}"><v>{number}</v></c>"#, style as u8);
}

/// The text is in its cell: a table of shared texts would grow with the file.
fn push_text(xml: &mut String, at: &str, style: CellStyle, text: &str) {
    let (style, text) = (style as u8, escaped(cut(text, TEXT_MAX)));
    let _ = write!(
        xml,
        r#"<c r="{at}" s="{style}" t="inlineStr"><is><t xml:space="preserve">{text}</t></is></c>"#
    );
}

/// Truncates a text to a number of UTF-16 units, which is how Excel counts.
pub(super) fn cut(text: &str, units_max: usize) -> &str {
    let mut units = 0;
    let surplus = text.char_indices().find(|(_, c)| {
        units += c.len_utf16();
        units > units_max
    });
    surplus.map_or(text, |(at, _)| &text[..at])
}

/// Excel reads `_x0007_` as a character that XML forbids, so a text that looks like that is escaped too.
fn escaped(text: &str) -> String {
    let mut xml = String::with_capacity(text.len());
    for (at, c) in text.char_indices() {
        match c {
            '&' => xml += "&amp;",
            '<' => xml += "&lt;",
            '>' => xml += "&gt;",
            '"' => xml += "&quot;",
            '\r' => xml += "&#13;",
            '\t' | '\n' => xml.push(c),
            '_' if starts_with_escape(&text[at..]) => xml += "_x005F_",
            '\0'..' ' | '\u{fffe}' | '\u{ffff}' => xml += &format!("_x{:04X}_", u32::from(c)),
            _ => xml.push(c),
        }
    }
    xml
}

fn starts_with_escape(text: &str) -> bool {
    matches!(text.as_bytes().first_chunk::<7>(), Some([b'_', b'x', digits @ .., b'_']) if digits.iter().all(u8::is_ascii_hexdigit))
}

/// The path of the sheet with a number, from 1, within `xl/`.
pub(super) fn sheet_path(number: usize) -> String {
    format!("worksheets/sheet{number}.xml")
}

pub(super) fn workbook(names: &[String]) -> String {
    let sheet = |(number, name): (usize, &String)| {
        format!(r#"<sheet name="{}" sheetId="{number}" r:id="rId{number}"/>"#, escaped(name))
    };
    let sheets: String = (1..).zip(names).map(sheet).collect();
    format!(
        r#"{PROLOG}<workbook xmlns="{MAIN}" xmlns:r="{RELATIONS}"><bookViews><workbookView/></bookViews><sheets>{sheets}</sheets></workbook>"#
    )
}

fn relation(number: usize, kind: &str, target: &str) -> String {
    format!(r#"<Relationship Id="rId{number}" Type="{RELATIONS}/{kind}" Target="{target}"/>"#)
}

fn relations(all: &str) -> String {
    format!(r#"{PROLOG}<Relationships xmlns="{PACKAGE}/relationships">{all}</Relationships>"#)
}

pub(super) fn package_relations() -> String {
    relations(&relation(1, "officeDocument", "xl/workbook.xml"))
}

pub(super) fn workbook_relations(sheets: usize) -> String {
    let all: String = (1..=sheets).map(|number| relation(number, "worksheet", &sheet_path(number))).collect();
    relations(&(all + &relation(sheets + 1, "styles", "styles.xml")))
}

pub(super) fn content_types(sheets: usize) -> String {
    let part = |path: &str, kind: &str| {
        format!(r#"<Override PartName="/xl/{path}" ContentType="{MEDIA}.{kind}+xml"/>"#)
    };
    let mut parts = part("workbook.xml", "sheet.main") + &part("styles.xml", "styles");
    parts.extend((1..=sheets).map(|number| part(&sheet_path(number), "worksheet")));
    format!(
        r#"{PROLOG}<Types xmlns="{PACKAGE}/content-types"><Default Extension="xml" ContentType="application/xml"/>
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>{parts}</Types>"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_lettered() {
        assert_eq!(
            [0, 25, 26, 701, 702].map(|column| reference(column, 7)),
            ["A7", "Z7", "AA7", "ZZ7", "AAA7"]
        );
    }

    #[test]
    fn a_text_cannot_break_its_file() {
        assert_eq!(escaped("<a & \"b\">\r\n"), "&lt;a &amp; &quot;b&quot;&gt;&#13;\n");
        assert_eq!(escaped("\u{7}\u{ffff} _x0041_ _x_"), "_x0007__xFFFF_ _x005F_x0041_ _x_");
        assert_eq!(cut("a😀b", 2), "a");
        assert_eq!(cut("a😀b", 4), "a😀b");
    }
}
