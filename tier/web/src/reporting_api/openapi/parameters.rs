//! The descriptions of parameters.

use super::schemas::{array, choice, day, integer, reference, text};
use crate::reporting_api::jobs::LISTS;
use reports::rows::LIMIT_MAX;
use reports::{Dimension, Language};
use serde_json::{Map, Value, json};

fn in_path(name: &str, about: &str, schema: Value) -> Value {
    json!({ "name": name, "in": "path", "required": true, "description": about, "schema": schema })
}

fn in_query(name: &str, about: &str, schema: Value) -> Value {
    json!({ "name": name, "in": "query", "description": about, "schema": schema })
}

fn filter(dimension: Dimension) -> Value {
    let values = match dimension {
        Dimension::Queue | Dimension::Agent | Dimension::Touchpoint => "ids or names",
        Dimension::Flow | Dimension::Bot => "ids",
        _ => "values, as a row has them",
    };
    let about = format!("{}: only the facts with one of these {values}.", dimension.title(Language::ENGLISH));
    in_query(dimension.word(), &about, array(text()))
}

/// By their names.
pub(super) fn all() -> Map<String, Value> {
    let limit = json!({ "type": "integer", "minimum": 1, "maximum": LIMIT_MAX });
    let mut group_by =
        in_query("group_by", "Groupings in place of the report's own.", array(reference("Dimension")));
    group_by["explode"] = false.into();
    let own = [
        in_path("name", "The id or the name of a default or shared report.", text()),
        in_path("list", "The data set, by our name or by Talkdesk's.", choice(&LISTS.map(|(name, _)| name))),
        in_path("id", "The id.", text()),
        in_path("number", "The message's number.", integer()),
        in_path("position", "The file's place in its message, from 0.", integer()),
        in_query("from", "The first day.", day()),
        in_query("to", "The last day, included.", day()),
        in_query("span", "In place of from and to. Without all three, the report's own.", reference("Span")),
        in_query("zone", "An IANA name, such as Europe/Madrid. By default the report's own, or UTC.", text()),
        in_query("time", "The clock of waits and replies.", reference("Time")),
        group_by,
        in_query("format", "JSON by default. A file has all rows.", reference("Format")),
        in_query("separator", "That of CSV. The semicolon brings decimal commas.", reference("Separator")),
        in_query("cursor", "The next of the page before. The other parameters stay the same.", text()),
        in_query("limit", "Rows of a page at most; 100 by default.", limit),
        in_query("after", "The next of the page before.", integer()),
        in_query("language", "The language of titles and formulas.", choice(Language::STAFF)),
    ];
    let named = |parameter: Value| (parameter["name"].as_str().unwrap_or_default().to_owned(), parameter);
    own.into_iter().chain(Dimension::ALL.iter().copied().map(filter)).map(named).collect()
}
