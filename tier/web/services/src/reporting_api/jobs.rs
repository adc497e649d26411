//! The endpoints for export jobs, modelled on Talkdesk's: create a job, poll until it is done, and download the file.

use super::client::Client;
use super::parameters::Parameters;
use super::{BASE, lists, names};
use axum::extract::Path;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use jiff::Timestamp;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use reports::exports::jobs::{self, ExportRequest, Job, KEPT_MS};
use reports::file_formats::{Format, Reader, Separator, Style, rfc_3339};
use reports::rows::List;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tonic::Code;
use web_base::http::{self, BODY_MAX, Request};
use web_base::{Problem, Result};

/// Our names for the lists, followed by Talkdesk's.
pub(super) const LISTS: [(&str, List); 4] = [
    ("contacts", List::Legs),
    ("traffic", List::Traffic),
    ("messaging_contacts", List::Legs),
    ("messaging_traffic", List::Traffic),
];

fn list(name: &str) -> Result<List> {
    let found = LISTS.iter().find(|(known, _)| *known == name).map(|(_, list)| *list);
    found.ok_or_else(|| {
        let message = names::refusal("data set of a job", name, LISTS.map(|(known, _)| known));
        Problem::new(Code::NotFound, "UNKNOWN", message)
    })
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct JobRequest {
    /// The default is CSV.
    #[serde(default)]
    format: Format,
    #[serde(default)]
    separator: Separator,
    /// An IANA name. The default is UTC.
    timezone: Option<String>,
    timespan: TimespanRequest,
    /// Ignored. It is accepted because Talkdesk's clients send it.
    #[serde(default, rename = "name")]
    _name: String,
}

#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(inline)]
struct TimespanRequest {
    /// A time in RFC 3339, or a time or a day in the job's time zone.
    from: String,
    /// Written like `from`. A time is excluded, and a day is included.
    to: String,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct Timespan {
    #[schemars(extend("format" = "date-time"))]
    from: String,
    #[schemars(extend("format" = "date-time"))]
    to: String,
}

/// Unix milliseconds of a time with an offset, or of a time or day in the zone.
fn parse_time(text: &str, zone: &TimeZone, of_day: fn(Date) -> Option<Date>) -> Result<i64> {
    let local = match Date::strptime("%Y-%m-%d", text) {
        Ok(day) => of_day(day).map(DateTime::from),
        Err(_) => text.parse().ok(),
    };
    let time = text.parse().ok().or_else(|| zone.to_timestamp(local?).ok());
    time.map(Timestamp::as_millisecond).ok_or_else(|| {
        Problem::invalid(format!(
            "'{text:.40}' is not a time: write it as 2026-10-25T09:00:00+01:00, or as 2026-10-25"
        ))
    })
}

impl JobRequest {
    fn export(self, list: List) -> Result<ExportRequest> {
        let Self { format, separator, timezone, timespan, .. } = self;
        let name = timezone.unwrap_or_else(|| "UTC".to_owned());
        let zone = reports::time_zone(&name)?;
        let within = parse_time(&timespan.from, &zone, Some)?..parse_time(&timespan.to, &zone, |day| {
            day.tomorrow().ok()
        })?;
        if within.is_empty() {
            return Err(Problem::invalid("the timespan is empty: give a 'from' that is before its 'to'"));
        }
        Ok(ExportRequest { list, format, separator, zone: name, within })
    }
}

#[derive(Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(inline)]
enum Status {
    Processing,
    Done,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Job")]
pub(super) struct JobResponse {
    id: String,
    /// A job is done once the events of its timespan have been stored.
    status: Status,
    format: Format,
    timezone: String,
    timespan: Timespan,
    #[schemars(extend("format" = "date-time"))]
    created_at: String,
    #[schemars(extend("format" = "date-time"))]
    expires_at: String,
    /// The path of its file, once it is done.
    file: Option<String>,
}

async fn show(client: &Client, name: &str, job: Job) -> Result<JobResponse> {
    let is_done = job.is_done(client.store(), &client.domain.id).await?;
    let Job { id, export, made_at } = job;
    let zone = reports::time_zone(&export.zone)?;
    let time = |unix_ms| rfc_3339(Timestamp::from_millisecond(unix_ms).unwrap_or_default(), &zone);
    Ok(JobResponse {
        status: if is_done { Status::Done } else { Status::Processing },
        format: export.format,
        timespan: Timespan { from: time(export.within.start), to: time(export.within.end) },
        timezone: export.zone,
        created_at: time(made_at),
        expires_at: time(made_at + KEPT_MS),
        file: is_done.then(|| format!("{BASE}/reports/{name}/files/{id}")),
        id,
    })
}

pub(super) async fn create(Path(name): Path<String>, mut request: Request) -> Result<Response> {
    let client = Client::of(&request, "job").await?;
    Parameters::of(&request, &[])?;
    request.sender = client.sender();
    let list = list(&name)?;
    let export = request.read::<JobRequest>(BODY_MAX).await?.export(list)?;
    let tx = client.store().begin().await?;
    let job = jobs::create(&tx, &client.key, export).await?;
    tx.commit().await?;
    let location = [(header::LOCATION, format!("{BASE}/reports/{name}/jobs/{}", job.id))];
    Ok((StatusCode::ACCEPTED, location, http::reply(&show(&client, &name, job).await?)).into_response())
}

pub(super) async fn poll(Path((name, id)): Path<(String, String)>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "job").await?;
    Parameters::of(&request, &[])?;
    let job = jobs::get(client.store(), &client.key, list(&name)?, &id).await?;
    Ok(http::reply(&show(&client, &name, job).await?))
}

pub(super) async fn file(Path((name, id)): Path<(String, String)>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "job_file").await?;
    Parameters::of(&request, &[])?;
    let job = jobs::get(client.store(), &client.key, list(&name)?, &id).await?;
    if !job.is_done(client.store(), &client.domain.id).await? {
        return Err(Problem::new(
            Code::FailedPrecondition,
            "CONFLICT",
            "this job is processing: poll until it is done",
        ));
    }
    let ExportRequest { list, format, separator, .. } = job.export;
    let style = Style { format, separator, reader: Reader::Program };
    lists::file(&client, &name, list, job.export.query()?, style).await
}
