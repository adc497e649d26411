//! Describes the path and query parameters in OpenAPI.

use super::schemas::reference;
use crate::reporting_api::jobs::LISTS;
use reports::rows::LIMIT_MAX;
use reports::{Dimension, Language};
use serde::Serialize;
use serde_json::{Map, Value, json};

fn text() -> Value {
    json!({ "type": "string" })
}

fn integer() -> Value {
    json!({ "type": "integer" })
}

fn day() -> Value {
    json!({ "type": "string", "format": "date" })
}

fn array(items: Value) -> Value {
    json!({ "type": "array", "items": items })
}

fn choice(words: &[impl Serialize]) -> Value {
    json!({ "type": "string", "enum": words })
}

fn in_path(name: &str, about: &str, schema: Value) -> Value {
    json!({ "name": name, "in": "path", "required": true, "description": about, "schema": schema })
}

fn in_query(name: &str, about: &str, schema: Value) -> Value {
    json!({ "name": name, "in": "query", "description": about, "schema": schema })
}

fn filter(dimension: Dimension) -> Value {
    let values = match dimension {
        Dimension::Queue | Dimension::Agent | Dimension::Touchpoint => "IDs or names",
        Dimension::Team | Dimension::Flow | Dimension::Bot | Dimension::Company | Dimension::SlaPolicy => {
            "IDs"
        }
        _ => "values, as they appear in rows",
    };
    let about =
        format!("{}: include only the data with one of these {values}.", dimension.title(Language::ENGLISH));
    in_query(dimension.word(), &about, array(text()))
}

/// All parameters by name.
pub(super) fn all() -> Map<String, Value> {
    let limit = json!({ "type": "integer", "minimum": 1, "maximum": LIMIT_MAX });
    let mut group_by =
        in_query("group_by", "Groupings that replace the report's own.", array(reference("Dimension")));
    group_by["explode"] = false.into();
    let own = [
        in_path("name", "The ID or the name of a default or shared report.", text()),
        in_path("list", "The data set, by our name or by Talkdesk's.", choice(&LISTS.map(|(name, _)| name))),
        in_path("id", "The ID of the job or conversation.", text()),
        in_path("number", "The message's number.", integer()),
        in_path("position", "The file's position in its message, from 0.", integer()),
        in_query("from", "The first day.", day()),
        in_query("to", "The last day, included.", day()),
        in_query("span", "Replaces `from` and `to`. The default is the report's own.", reference("Span")),
        in_query("zone", "An IANA name, such as Europe/Madrid. By default the report's own, or UTC.", text()),
        in_query("time", "Whether times are in calendar or business hours.", reference("Time")),
        group_by,
        in_query("format", "JSON by default. A file has all rows.", reference("Format")),
        in_query(
            "separator",
            "The CSV separator. With semicolons, numbers have decimal commas.",
            reference("Separator"),
        ),
        in_query("cursor", "The `next` of the previous page. The other parameters stay the same.", text()),
        in_query("limit", "The maximum number of rows in a page. The default is 100.", limit),
        in_query("after", "The `next` of the previous page.", integer()),
        in_query("language", "The language of titles and formulas.", choice(Language::STAFF)),
    ];
    let named = |parameter: Value| (parameter["name"].as_str().unwrap_or_default().to_owned(), parameter);
    own.into_iter().chain(Dimension::ALL.iter().copied().map(filter)).map(named).collect()
}
