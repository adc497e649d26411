//! Builds the CSV or Excel attachment of a report e-mail.

use super::locale_format::LocaleFormat;
use super::{EmailRequest, TileResult};
use crate::exports::Listing;
use crate::file_formats::{self, Format, Style, TitledResult};
use crate::library::{Content, Named, RowList};
use crate::schedules::Attachment;
use channels::email::AttachedFile;
use messages::staff::people::fold;
use messages::{Result, Store};
use texts::text;

/// The most rows of a list that are attached.
const ROWS_MAX: usize = 20_000;
/// In base64 it stays below 10 MB, the default limit of many mail servers.
const BYTES_MAX: usize = 7_000_000;
/// The most characters of the report's name that go into the file name.
const NAME_MAX: usize = 40;

/// An e-mail's file, if it has one, and what the e-mail must say about it.
#[derive(Default)]
pub(super) struct Attached {
    pub(super) file: Option<AttachedFile>,
    pub(super) remark: Option<String>,
}

struct Written {
    bytes: Vec<u8>,
    /// The number of its rows, if further ones are left out.
    truncated_at: Option<usize>,
}

pub(super) async fn attach(
    store: &Store,
    order: &EmailRequest<'_>,
    report: &Named,
    results: &[TileResult],
) -> Result<Attached> {
    let plan = &order.schedule.plan;
    let format = match plan.attachment {
        Attachment::Excel => Format::Xlsx,
        Attachment::Csv => Format::Csv,
        Attachment::None => return Ok(Attached::default()),
    };
    let style =
        Style { format, separator: plan.separator, reader: file_formats::Reader::Person(order.language) };
    let Written { bytes, truncated_at } = match &report.content {
        Content::Rows(list) => of_rows(store, order, &report.name, list, style).await?,
        _ => of_results(&report.name, results, style)?,
    };
    if bytes.len() > BYTES_MAX {
        let text = text!("report_email.file_too_large");
        return Ok(Attached { file: None, remark: Some(order.translate(text).to_owned()) });
    }
    let remark = truncated_at.map(|rows| {
        let rows = LocaleFormat(order.language).number(rows as f64, 0);
        text!("report_email.file_truncated").fill(order.language, &[("rows", &rows)])
    });
    let name =
        format!("{}_{}_{}.{}", stem(&report.name), order.period.from, order.period.to, style.extension());
    Ok(Attached { file: Some(AttachedFile { name, media_type: style.media_type(), bytes }), remark })
}

async fn of_rows(
    store: &Store,
    order: &EmailRequest<'_>,
    title: &str,
    list: &RowList,
    style: Style,
) -> Result<Written> {
    let listing = Listing {
        list: list.rows,
        query: list.query(&order.view()),
        rights: order.owner.rights(),
        style,
        title: title.to_owned(),
        origin: order.pages.to_owned(),
    };
    let mut excerpt = listing.clone().excerpt(store, ROWS_MAX).await?;
    if excerpt.bytes.len() > BYTES_MAX {
        // Rows differ in length, so it aims a tenth lower.
        let fitting = excerpt.rows * BYTES_MAX / excerpt.bytes.len() * 9 / 10;
        excerpt = listing.excerpt(store, fitting).await?;
    }
    Ok(Written { truncated_at: excerpt.is_truncated.then_some(excerpt.rows), bytes: excerpt.bytes })
}

fn of_results(name: &str, results: &[TileResult], style: Style) -> Result<Written> {
    let tables: Vec<TitledResult<'_>> = results
        .iter()
        .map(|TileResult { tile, shown }| TitledResult {
            title: if tile.title.is_empty() { name } else { &tile.title },
            result: &shown.result,
        })
        .collect();
    let cut = tables.iter().find(|table| table.result.is_truncated);
    Ok(Written {
        bytes: file_formats::write_results(&tables, style)?,
        truncated_at: cut.map(|table| table.result.rows.len()),
    })
}

/// Reduces a report's name to characters that every e-mail client and file system accepts.
fn stem(name: &str) -> String {
    let folded = fold(name);
    let words: Vec<&str> =
        folded.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.is_empty() { "report".to_owned() } else { format!("{:.NAME_MAX$}", words.join("-")) }
}
