//! Downloads a report as a file.

use super::{check_may_list_rows, reader_of};
use axum::response::Response;
use messages::base::limits;
use messages::organisation::rights::Right;
use reports::exports::Listing;
use reports::file_formats::{Format, Reader, Separator, Style};
use reports::rows::{List, RowQuery};
use reports::{Language, Query};
use serde::Deserialize;
use strum::VariantArray;
use web_base::Caller;
use web_base::Result;
use web_base::audit;
use web_base::http::{Input, Request};
use web_services::reporting_api::{ExportPermit, read_word};

/// The parameter `request`.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Wanted {
    #[serde(rename = "question")]
    Query(Query),
    Legs(RowQuery),
    Traffic(RowQuery),
}

impl Wanted {
    /// Its part of the audit log's entry.
    fn subject(&self) -> String {
        let (name, period) = match self {
            Self::Query(question) => (question.data_set.word(), &question.period),
            Self::Legs(query) => ("contacts", &query.period),
            Self::Traffic(query) => ("traffic", &query.period),
        };
        format!(", {name}, {}/{}", period.from, period.to)
    }
}

pub async fn download(request: Request) -> Result<Response> {
    let caller = Caller::of(&request).await?;
    caller.require_any(&[Right::ViewOwnReports, Right::ViewReports])?;
    let wanted: Result<Wanted> = Input::parse(request.query("request").as_bytes()).and_then(Input::read);
    let subject = format!("{}{}", caller.domain.id, wanted.as_ref().map(Wanted::subject).unwrap_or_default());
    let send = async { file(&caller, wanted?, style(&request)?, &request.query("title")).await };
    audit::record(caller.store(), &caller.audit_actor(), "reports/file", &subject, send).await
}

fn style(request: &Request) -> Result<Style> {
    let given =
        |name, usual: &str| Some(request.query(name)).filter(|word| !word.is_empty()).unwrap_or(usual.into());
    Ok(Style {
        format: read_word("format", &given("format", "csv"), Format::VARIANTS)?,
        separator: read_word("separator", &given("separator", "comma"), Separator::VARIANTS)?,
        reader: Reader::Person(Language::from_code(&request.query("language")).unwrap_or_default()),
    })
}

async fn file(caller: &Caller, wanted: Wanted, style: Style, title: &str) -> Result<Response> {
    let (rights, language) = (reader_of(caller).rights(), style.reader.language());
    let title = limits::name("title", title)?;
    let title_or = |usual: &str| if title.is_empty() { usual.to_owned() } else { title.clone() };
    let (list, query, data_set) = match wanted {
        Wanted::Legs(query) => (List::Legs, query, reports::DataSet::Legs),
        Wanted::Traffic(query) => (List::Traffic, query, reports::DataSet::Traffic),
        Wanted::Query(question) => {
            let turn = ExportPermit::take(&caller.tier, &caller.user.account, &caller.user.id).await?;
            let answer = reports::run_query_within(
                caller.store(),
                &rights,
                &question,
                language,
                ExportPermit::RESULT_ROWS_MAX,
            )
            .await?;
            return turn.send_result(&title_or(question.data_set.title(language)), answer, style).await;
        }
    };
    check_may_list_rows(caller)?;
    let title = title_or(data_set.title(language));
    let listing = Listing { list, query, rights, style, title, origin: caller.tier.url.clone() };
    ExportPermit::take(&caller.tier, &caller.user.account, &caller.user.id).await?.send_list(listing).await
}
