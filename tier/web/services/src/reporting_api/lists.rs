//! The endpoint for the lists of contacts and messages, either paged by cursor or as one file.

use super::client::Client;
use super::exports::ExportPermit;
use super::library;
use super::parameters::{FILE, PERIOD, Parameters, filter_names};
use axum::extract::Path;
use axum::response::Response;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::encryption::Key;
use reports::exports::Listing;
use reports::file_formats::{ListCells, Reader, Style};
use reports::library::Content;
use reports::rows::{self, LIMIT_MAX, List, RowQuery};
use reports::{Language, Period};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use web_base::http::Request;
use web_base::{Problem, Result};

const PAGING: &[&str] = &["cursor", "limit"];

/// The content of a cursor. It keeps the period, since a span such as "yesterday" moves at midnight.
#[derive(Serialize, Deserialize)]
struct Position {
    period: Period,
    after: String,
}

/// Cursors are encrypted for one key and one request, because only the first page is audited.
struct Cursors {
    key: Key,
    place: String,
}

impl Cursors {
    fn new(client: &Client, list: &str, parameters: &Parameters) -> Self {
        let place = format!("{} {list} {}", client.key.id, parameters.without(PAGING));
        Self { key: client.store().tickets.derive("report cursors"), place }
    }

    fn encrypt(&self, position: &Position) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(self.key.encrypt_json(&self.place, position))
    }

    fn decrypt(&self, cursor: &str) -> Result<Position> {
        let encrypted = BASE64_URL_SAFE_NO_PAD.decode(cursor).unwrap_or_default();
        self.key.decrypt_json(&self.place, encrypted).map_err(|_| {
            Problem::invalid(
                "this cursor belongs to another request: give the 'next' of the previous page, unchanged, with the same \
                 key and parameters",
            )
        })
    }
}

#[derive(Serialize, JsonSchema)]
pub(super) struct Page<Row> {
    period: Period,
    /// Oldest first. A page can be short or empty and still have a `next`.
    rows: Vec<Row>,
    /// The cursor of the next page. It is null on the last page.
    next: Option<String>,
}

pub(super) async fn rows(Path(name): Path<String>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "rows").await?;
    let parameters = Parameters::of(&request, &[PERIOD, FILE, PAGING, &filter_names()])?;
    let entry = library::find(&client, &name).await?;
    let Content::Rows(own) = &entry.content else { return Err(entry.wrong_route()) };
    let period = parameters.days()?.period(client.store().now(), Some(entry.span), &entry.zone)?;
    let mut query = RowQuery {
        filters: [own.filters.clone(), parameters.filters(&client).await?].concat(),
        limit: parameters.number("limit", 1, LIMIT_MAX)?,
        hides_customers: !client.reads_customers(),
        ..RowQuery::new(period)
    };
    let cursor = parameters.get("cursor")?;
    if let Some(style) = parameters.file()? {
        if cursor.is_some() || query.limit.is_some() {
            return Err(Problem::invalid("a file has all rows: leave out 'cursor' and 'limit'"));
        }
        return file(&client, &entry.id, own.rows, query, style).await;
    }
    let cursors = Cursors::new(&client, &entry.id, &parameters);
    let Some(cursor) = cursor else {
        let subject = subject(&entry.id, &query.period);
        return client.audited("reporting/rows", &subject, page(&client, own.rows, query, cursors)).await;
    };
    let Position { period, after } = cursors.decrypt(cursor)?;
    query.period = period;
    query.cursor = Some(after);
    page(&client, own.rows, query, cursors).await
}

fn subject(name: &str, period: &Period) -> String {
    format!("{name}, {}/{}", period.from, period.to)
}

async fn page(client: &Client, list: List, query: RowQuery, cursors: Cursors) -> Result<Response> {
    let found = rows::page(client.store(), &client.rights(), list, &query, Language::ENGLISH).await?;
    let (period, cells) = (query.period, ListCells::new(list, Reader::Program, &client.tier.url));
    let zone = period.time_zone()?;
    let rows = found.rows.into_iter().map(|row| cells.record(row, &zone)).collect();
    let next = found.next.map(|after| cursors.encrypt(&Position { period: period.clone(), after }));
    client.reply(Page { period, rows, next }).await
}

/// All rows of a query, within the key's current rights.
pub(super) async fn file(
    client: &Client,
    name: &str,
    list: List,
    query: RowQuery,
    style: Style,
) -> Result<Response> {
    let subject = subject(name, &query.period);
    let listing = Listing {
        list,
        query: RowQuery { hides_customers: !client.reads_customers(), ..query },
        rights: client.rights(),
        style,
        title: name.to_owned(),
        origin: client.tier.url.clone(),
    };
    let send = async {
        ExportPermit::take(&client.tier, &client.domain.account, &client.key.id)
            .await?
            .send_list(listing)
            .await
    };
    client.audited("reporting/file", &subject, send).await
}
