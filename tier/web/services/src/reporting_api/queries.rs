//! The endpoints that run reports, dashboards and ad hoc queries.

use super::client::Client;
use super::exports::ExportPermit;
use super::parameters::{self, FILE, PERIOD, Parameters, PeriodRequest, TIMES, filter_names};
use super::{library, names};
use axum::extract::Path;
use axum::response::Response;
use reports::file_formats::{self, ResultJson, Style};
use reports::library::{Content, Report, View};
use reports::{CustomMeasure, DataSet, Dimension, Filter, Language, Measure, Period, QueryResult, ROWS_MAX};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use web_base::Result;
use web_base::http::{BODY_MAX, Request};

async fn run_report(client: &Client, report: &Report, view: &View, rows_max: usize) -> Result<QueryResult> {
    let (store, rights) = (client.store(), client.rights());
    // A program needs the same columns for every period.
    let report = Report { fits_step: false, ..report.clone() };
    Ok(match report.ranking {
        Some(_) => report.show(store, &rights, view).await?.result,
        None => {
            reports::run_query_within(store, &rights, &report.query(view), view.language, rows_max).await?
        }
    })
}

async fn respond(
    client: &Client,
    name: &str,
    report: &Report,
    view: &View,
    file: Option<Style>,
) -> Result<Response> {
    let Some(style) = file else {
        return client
            .reply(file_formats::json(name, &run_report(client, report, view, ROWS_MAX).await?)?)
            .await;
    };
    let turn = ExportPermit::take(&client.tier, &client.domain.account, &client.key.id).await?;
    let result = run_report(client, report, view, ExportPermit::RESULT_ROWS_MAX).await?;
    turn.send_result(name, result, style).await
}

fn view(period: Period, parameters: &Parameters) -> Result<View> {
    Ok(View { time: parameters.word("time", TIMES)?, ..View::of(period, Language::ENGLISH) })
}

pub(super) async fn report(Path(name): Path<String>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "report").await?;
    let parameters = Parameters::of(&request, &[PERIOD, FILE, &["time", "group_by"], &filter_names()])?;
    let entry = library::find(&client, &name).await?;
    let Content::Report(mut report) = entry.content.clone() else { return Err(entry.wrong_route()) };
    let period = parameters.days()?.period(client.store().now(), Some(entry.span), &entry.zone)?;
    // Added to the report rather than the view, so that a filter which the data set lacks is rejected.
    report.filters.extend(parameters.filters(&client).await?);
    if let Some(words) = parameters.get("group_by")? {
        report.groupings = names::read_all("dimension", words.split_terminator(','), Dimension::ALL)?;
    }
    let file = parameters.file()?;
    // A file has no rows of the previous period, because a program may add up its columns.
    report.compares &= file.is_none();
    respond(&client, &entry.id, &report, &view(period, &parameters)?, file).await
}

#[derive(Serialize, JsonSchema)]
pub(super) struct Dashboard {
    dashboard: String,
    tiles: Vec<Tile>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct Tile {
    title: String,
    /// The request's filters that its data set lacks.
    unfiltered: Vec<Dimension>,
    #[serde(rename = "answer")]
    result: ResultJson,
}

pub(super) async fn dashboard(Path(name): Path<String>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "dashboard").await?;
    let parameters = Parameters::of(&request, &[PERIOD, &["time"], &filter_names()])?;
    let entry = library::find(&client, &name).await?;
    let Content::Dashboard { tiles: own } = &entry.content else { return Err(entry.wrong_route()) };
    let period = parameters.days()?.period(client.store().now(), Some(entry.span), &entry.zone)?;
    let view = View { filters: parameters.filters(&client).await?, ..view(period, &parameters)? };
    let mut tiles = Vec::new();
    // All tiles share one bound.
    let mut rows_left = ROWS_MAX;
    for tile in own {
        let result = run_report(&client, &tile.report, &view, rows_left).await?;
        rows_left = rows_left.saturating_sub(result.rows.len());
        tiles.push(Tile {
            title: tile.title.clone(),
            unfiltered: view.unfiltered(tile.report.data_set),
            result: file_formats::json(&entry.id, &result)?,
        });
    }
    client.reply(Dashboard { dashboard: entry.id, tiles }).await
}

/// A query for any measures of a data set.
// The IDs are read as strings, so that the error for a misspelt one can suggest the nearest.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Question")]
pub(super) struct QueryRequest {
    #[schemars(with = "DataSet")]
    data_set: String,
    #[schemars(with = "Vec<Measure>")]
    measures: Vec<String>,
    #[serde(default)]
    #[schemars(length(max = reports::CUSTOM_MEASURES_MAX))]
    custom_measures: Vec<CustomMeasure>,
    #[serde(default)]
    #[schemars(with = "Vec<Dimension>", length(max = reports::GROUPINGS_MAX))]
    groupings: Vec<String>,
    #[serde(default)]
    filters: Vec<FilterRequest>,
    /// Give either `from` and `to`, or a `span`.
    period: PeriodRequest,
    #[serde(default)]
    time: reports::Time,
    /// Whether the response also has the previous period.
    #[serde(default)]
    compares: bool,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(inline)]
struct FilterRequest {
    #[schemars(with = "Dimension")]
    dimension: String,
    values: Vec<String>,
}

impl FilterRequest {
    fn read(self) -> Result<Filter> {
        Ok(Filter {
            dimension: names::read("dimension", &self.dimension, Dimension::ALL)?,
            values: self.values,
        })
    }
}

pub(super) async fn query(mut request: Request) -> Result<Response> {
    let client = Client::of(&request, "question").await?;
    let file = Parameters::of(&request, &[FILE])?.file()?;
    request.sender = client.sender();
    let body: QueryRequest = request.read(BODY_MAX).await?;
    let data_set = names::read("data set", &body.data_set, DataSet::ALL)?;
    let filters = body.filters.into_iter().map(FilterRequest::read).collect::<Result<_>>()?;
    let report = Report {
        data_set,
        measures: names::read_all("measure", body.measures, Measure::ALL)?,
        groupings: names::read_all("dimension", body.groupings, Dimension::ALL)?,
        filters: parameters::with_ids(&client, filters).await?,
        custom_measures: body.custom_measures,
        time: body.time,
        compares: body.compares,
        ..Report::default()
    };
    let view = View::of(body.period.period(client.store().now(), None, "")?, Language::ENGLISH);
    respond(&client, data_set.word(), &report, &view, file).await
}
