//! Lists and finds the reports that an API key can open: the default ones, and those that users have shared.

use super::client::Client;
use super::parameters::Parameters;
use super::{BASE, names};
use axum::response::Response;
use reports::library::{Content, defaults, saved};
use reports::{Language, Span};
use schemars::JsonSchema;
use serde::Serialize;
use tonic::Code;
use web_base::http::{self, Request};
use web_base::{Problem, Result};

pub(super) struct Entry {
    pub(super) id: String,
    pub(super) name: String,
    is_default: bool,
    pub(super) span: Span,
    /// Empty if it has none of its own.
    pub(super) zone: String,
    pub(super) content: Content,
}

impl Entry {
    fn kind(&self) -> &'static str {
        match self.content {
            Content::Report(_) => "report",
            Content::Dashboard { .. } => "dashboard",
            Content::Rows(_) => "rows",
        }
    }

    fn path(&self) -> String {
        let folder = match self.content {
            Content::Report(_) => "reports",
            Content::Dashboard { .. } => "dashboards",
            Content::Rows(_) => "rows",
        };
        format!("{BASE}/{folder}/{}", self.id)
    }

    /// The error for a request to the wrong endpoint, such as for a dashboard under `/reports`.
    pub(super) fn wrong_route(&self) -> Problem {
        Problem::invalid(format!("'{}' is of the kind '{}': ask for {}", self.name, self.kind(), self.path()))
    }
}

fn default_entries() -> Vec<Entry> {
    let entry = |defaults::Entry { id, name, span, content, .. }| Entry {
        id: id.to_owned(),
        name: name.to_owned(),
        is_default: true,
        span,
        zone: String::new(),
        content,
    };
    defaults::all_for_programs().into_iter().map(entry).collect()
}

async fn entries(client: &Client) -> Result<Vec<Entry>> {
    let mut entries = default_entries();
    for saved::Saved { draft, .. } in saved::all(client.store(), &client.domain.id).await? {
        let saved::Draft { id, name, is_shared, definition, .. } = draft;
        let saved::Definition { span, zone, content } = definition;
        if is_shared {
            entries.push(Entry { id, name, is_default: false, span, zone, content });
        }
    }
    Ok(entries)
}

/// A report by its ID, or else by its name.
pub(super) async fn find(client: &Client, wanted: &str) -> Result<Entry> {
    if let Some(entry) = default_entries().into_iter().find(|entry| entry.id == wanted) {
        return Ok(entry);
    }
    let is_wanted = |entry: &Entry| entry.id == wanted || entry.name.to_lowercase() == wanted.to_lowercase();
    let (mut found, others): (Vec<_>, Vec<_>) = entries(client).await?.into_iter().partition(is_wanted);
    if found.len() > 1 {
        let ids: Vec<String> = found.into_iter().map(|entry| entry.id).collect();
        return Err(Problem::invalid(format!(
            "several reports have this name: give one of {}",
            ids.join(", ")
        )));
    }
    let by_current_name = || {
        let id = defaults::id_by_name(wanted)?;
        default_entries().into_iter().find(|entry| entry.id == id)
    };
    found.pop().or_else(by_current_name).ok_or_else(|| {
        let known =
            others.iter().map(|entry| if entry.is_default { &entry.id } else { &entry.name }.as_str());
        Problem::new(Code::NotFound, "UNKNOWN", names::refusal("default or shared report", wanted, known))
    })
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct ListedReport {
    id: String,
    name: String,
    #[schemars(extend("enum" = ["report", "dashboard", "rows"]))]
    kind: &'static str,
    is_default: bool,
    path: String,
}

#[derive(Serialize, JsonSchema)]
pub(super) struct Library {
    reports: Vec<ListedReport>,
}

pub(super) async fn list(request: Request) -> Result<Response> {
    let client = Client::of(&request, "library").await?;
    Parameters::of(&request, &[])?;
    let listed = |entry: Entry| ListedReport {
        kind: entry.kind(),
        path: entry.path(),
        id: entry.id,
        name: entry.name,
        is_default: entry.is_default,
    };
    Ok(http::reply(&Library { reports: entries(&client).await?.into_iter().map(listed).collect() }))
}

pub(super) async fn dictionary(request: Request) -> Result<Response> {
    Client::of(&request, "dictionary").await?;
    let language = Parameters::of(&request, &[&["language"]])?.word("language", Language::STAFF)?;
    Ok(http::reply(&reports::dictionary(language.unwrap_or_default())))
}
