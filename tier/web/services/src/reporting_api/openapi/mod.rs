//! The API's description in OpenAPI 3.1. Measures, dimensions and columns come from the tables of `reports`.

mod parameters;
mod schemas;

use self::schemas::reference;
use super::BASE;
use super::client::{AT_ONCE_MAX, REQUESTS_MAX};
use axum::response::Response;
use reports::file_formats::{Format, Reader, Separator, Style};
use serde_json::{Value, json};
use web_base::http::{self, Request};

/// It needs no key: it says nothing about a domain.
pub(super) async fn description(request: Request) -> Response {
    let about = format!(
        "The reports of one workspace, limited to what the API key may read. Durations are in milliseconds, rates are \
         fractions of 1, times follow RFC 3339, and null means that a value is not known. Responses may gain new \
         fields. A key can make {REQUESTS_MAX} requests per minute, and {AT_ONCE_MAX} at a time."
    );
    http::reply(&json!({
        "openapi": "3.1.0",
        "info": { "title": "Centralita reporting API", "version": "1", "description": about },
        "servers": [{ "url": format!("{}{BASE}", request.tier.url) }],
        "security": [{ "key": [] }],
        "paths": paths(),
        "components": {
            "securitySchemes": { "key": { "type": "http", "scheme": "bearer" } },
            "parameters": parameters::all(),
            "schemas": schemas::all(),
        },
    }))
}

fn as_json(schema: &str) -> Value {
    json!({ "application/json": { "schema": reference(schema) } })
}

/// Adds the media types that the `format` parameter can request.
fn or_file(mut content: Value) -> Value {
    for (format, separator) in
        [(Format::Csv, Separator::Comma), (Format::Csv, Separator::Tab), (Format::Xlsx, Separator::Comma)]
    {
        let media_type = Style { format, separator, reader: Reader::Program }.media_type();
        content[media_type.trim_end_matches("; charset=utf-8")] = json!({});
    }
    content
}

struct Operation {
    id: &'static str,
    summary: &'static str,
    /// The names of its parameters, as in [`parameters::all`].
    parameters: Vec<&'static str>,
    response: Value,
}

impl Operation {
    fn new(id: &'static str, summary: &'static str, parameters: &[&[&'static str]], response: Value) -> Self {
        Self { id, summary, parameters: parameters.concat(), response }
    }

    fn described(self, status: &str) -> Value {
        let parameter = |name: &&str| json!({ "$ref": format!("#/components/parameters/{name}") });
        json!({
            "operationId": self.id,
            "summary": self.summary,
            "parameters": Vec::from_iter(self.parameters.iter().map(parameter)),
            "responses": {
                status: { "description": self.summary, "content": self.response },
                "default": {
                    "description": "An error. After status 429 or 503, the same request may succeed later.",
                    "content": as_json("Refusal"),
                },
            },
        })
    }

    fn get(self) -> Value {
        json!({ "get": self.described("200") })
    }

    fn post(self, body: &str, status: &str) -> Value {
        let mut operation = self.described(status);
        operation["requestBody"] = json!({ "required": true, "content": as_json(body) });
        json!({ "post": operation })
    }
}

fn paths() -> Value {
    use super::parameters::{FILE, PERIOD, filter_names};
    let filters = &filter_names();
    let rows = |id, summary, own, page| {
        Operation::new(
            id,
            summary,
            &[own, PERIOD, FILE, &["cursor", "limit"], filters],
            or_file(as_json(page)),
        )
        .get()
    };
    json!({
        "/dictionary": Operation::new(
            "getDictionary", "The data sets, measures, dimensions and columns, with their meanings",
            &[&["language"]], as_json("Dictionary"),
        ).get(),
        "/reports": Operation::new(
            "listReports", "The default and the shared reports", &[], as_json("Library"),
        ).get(),
        "/reports/{name}": Operation::new(
            "getReport", "A report's figures",
            &[&["name"], PERIOD, FILE, &["time", "group_by"], filters], or_file(as_json("Answer")),
        ).get(),
        "/dashboards/{name}": Operation::new(
            "getDashboard", "The figures of a dashboard's tiles",
            &[&["name"], PERIOD, &["time"], filters], as_json("Dashboard"),
        ).get(),
        "/questions": Operation::new(
            "ask", "Any measures of a data set, grouped and filtered", &[FILE], or_file(as_json("Answer")),
        ).post("Question", "200"),
        "/rows/contacts": rows("listContacts", "A row for each segment", &[], "ContactPage"),
        "/rows/traffic": rows("listTraffic", "A row for each message, without its text", &[], "TrafficPage"),
        "/rows/{name}": rows("listRows", "The rows of a shared list", &["name"], "Page"),
        "/reports/{list}/jobs": Operation::new(
            "createJob", "A new job for a list's file", &[&["list"]], as_json("Job"),
        ).post("JobRequest", "202"),
        "/reports/{list}/jobs/{id}": Operation::new(
            "getJob", "A job's status", &[&["list", "id"]], as_json("Job"),
        ).get(),
        "/reports/{list}/files/{id}": Operation::new(
            "getJobFile", "The file of a job that is done", &[&["list", "id"]], or_file(as_json("JobFile")),
        ).get(),
        "/conversations/{id}": Operation::new(
            "getConversation", "A conversation with a page of its messages, by the ID in its link",
            &[&["id", "after", "zone"]], as_json("Conversation"),
        ).get(),
        "/conversations/{id}/messages/{number}/files/{position}": Operation::new(
            "getMessageFile", "A message's file", &[&["id", "number", "position"]], json!({ "*/*": {} }),
        ).get(),
    })
}
