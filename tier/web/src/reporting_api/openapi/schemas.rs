//! The descriptions of requests and answers.

use crate::reporting_api::parameters::TIMES;
use reports::file_formats::{self, Column, Format, Kind, ListCells, Reader, Separator};
use reports::rows::{ColumnEntry, List};
use reports::{DataSet, Dimension, GROUPINGS_MAX, Language, Measure, Span};
use serde::Serialize;
use serde_json::{Map, Value, json};
use strum::VariantArray;

pub(super) fn reference(name: &str) -> Value {
    json!({ "$ref": format!("#/components/schemas/{name}") })
}

pub(super) fn text() -> Value {
    json!({ "type": "string" })
}

pub(super) fn integer() -> Value {
    json!({ "type": "integer" })
}

fn flag() -> Value {
    json!({ "type": "boolean" })
}

pub(super) fn day() -> Value {
    json!({ "type": "string", "format": "date" })
}

fn time() -> Value {
    json!({ "type": "string", "format": "date-time" })
}

pub(super) fn array(items: Value) -> Value {
    json!({ "type": "array", "items": items })
}

pub(super) fn choice(words: &[impl Serialize]) -> Value {
    json!({ "type": "string", "enum": words })
}

fn or_null(mut schema: Value) -> Value {
    schema["type"] = json!([schema["type"], "null"]);
    schema
}

fn about(description: &str, mut schema: Value) -> Value {
    schema["description"] = description.into();
    schema
}

/// An object with all these fields.
fn object(properties: Value) -> Value {
    object_but(&[], properties)
}

/// An object with these fields, of which some are optional.
fn object_but(optional: &[&str], properties: Value) -> Value {
    let names = properties.as_object().into_iter().flat_map(Map::keys);
    let required: Vec<&String> = names.filter(|name| !optional.contains(&name.as_str())).collect();
    json!({ "type": "object", "required": required, "properties": properties })
}

fn field(Column { title, kind }: Column, description: &str) -> (String, Value) {
    let schema = match kind {
        Kind::Text => text(),
        Kind::Count => integer(),
        Kind::Number | Kind::Duration | Kind::Share => json!({ "type": "number" }),
        Kind::Flag => flag(),
        Kind::Time => time(),
        Kind::Day => day(),
    };
    (title, about(description, or_null(schema)))
}

/// The fields that an answer's row can have.
fn figures(dimensions: &[Dimension]) -> Value {
    let mut fields = Map::new();
    for &dimension in dimensions {
        let columns = file_formats::result_columns(&[dimension], &[], Reader::Program);
        fields.extend(columns.into_iter().map(|column| field(column, dimension.title(Language::ENGLISH))));
    }
    for (column, measure) in
        file_formats::result_columns(&[], Measure::ALL, Reader::Program).into_iter().zip(Measure::ALL)
    {
        fields.extend([field(column, measure.formula(Language::ENGLISH))]);
    }
    json!({ "type": "object", "properties": fields })
}

fn row(list: List) -> Value {
    let described = |(column, entry): (Column, ColumnEntry)| {
        let remark =
            if entry.is_personal { " Null for a key without access to customers' data." } else { "" };
        field(column, &format!("{}. {}{remark}", entry.title, entry.about))
    };
    let columns = ListCells::new(list, Reader::Program, "").columns().to_vec();
    object(Value::Object(columns.into_iter().zip(list.columns(Language::ENGLISH)).map(described).collect()))
}

fn page(row: Value) -> Value {
    object(json!({
        "period": reference("Period"),
        "rows": about("Oldest first. A page may be short or empty, and still have a next.", array(row)),
        "next": about("The cursor of the next page; null at the end.", or_null(text())),
    }))
}

fn query() -> Value {
    let period = json!({ "from": day(), "to": day(), "span": reference("Span"), "zone": text() });
    object_but(
        &["groupings", "filters", "time", "compares"],
        json!({
            "data_set": reference("DataSet"),
            "measures": array(reference("Measure")),
            "groupings": { "type": "array", "items": reference("Dimension"), "maxItems": GROUPINGS_MAX },
            "filters": array(object(json!({ "dimension": reference("Dimension"), "values": array(text()) }))),
            "period": { "type": "object", "description": "Either from and to, or a span.", "properties": period },
            "time": reference("Time"),
            "compares": about("Whether the answer has the former period too.", flag()),
        }),
    )
}

fn result() -> Value {
    let (period, totals, rows) = (reference("Period"), reference("Totals"), array(reference("Row")));
    object_but(
        &["former"],
        json!({
            "report": about("The id of the report, or a question's data set.", text()),
            "as_of": about("Every change before this time is counted.", or_null(time())),
            "is_complete": about("False while these days are still being added up, as after an upgrade.", flag()),
            "is_cut": about("Whether rows were left out for their number. The totals are whole.", flag()),
            "period": period,
            "totals": totals,
            "rows": rows,
            "former": object(json!({ "period": period, "totals": totals, "rows": rows })),
        }),
    )
}

fn dictionary() -> Value {
    let dimensions = array(reference("Dimension"));
    let columns = array(object(json!({
        "id": text(), "title": text(), "about": text(), "kind": text(), "dimension": or_null(text()),
        "is_personal": flag(), "is_brief": flag(),
    })));
    object(json!({
        "data_sets": array(object(json!({
            "id": reference("DataSet"), "title": text(), "about": text(),
            "measures": array(reference("Measure")), "dimensions": dimensions,
        }))),
        "measures": array(object(json!({
            "id": reference("Measure"), "title": text(), "formula": text(), "unit": text(), "good": text(),
            "has_business_time": flag(), "adds_up": flag(), "list": text(), "dimensions": dimensions,
        }))),
        "dimensions": array(object(json!({
            "id": reference("Dimension"), "title": text(), "is_time": flag(),
            "values": array(object(json!({ "id": text(), "name": text() }))),
        }))),
        "spans": array(object(json!({ "id": reference("Span"), "title": text() }))),
        "leg_columns": columns,
        "traffic_columns": columns,
    }))
}

fn job_request() -> Value {
    let timespan = object(json!({
        "from": about("A time in RFC 3339, or a time or a day in the timezone.", text()),
        "to": about("The same. A time is excluded, a day included.", text()),
    }));
    object_but(
        &["format", "separator", "timezone", "name"],
        json!({
            "format": about("CSV by default.", reference("Format")),
            "separator": reference("Separator"),
            "timezone": about("An IANA name; UTC by default.", text()),
            "timespan": timespan,
            "name": about("Not read.", text()),
        }),
    )
}

fn job() -> Value {
    object(json!({
        "id": text(),
        "status": about("Done once the events of its timespan have been stored.", choice(&["processing", "done"])),
        "format": reference("Format"),
        "timezone": text(),
        "timespan": object(json!({ "from": time(), "to": time() })),
        "created_at": time(),
        "expires_at": time(),
        "file": about("The path of its file, once it is done.", or_null(text())),
    }))
}

fn conversation() -> Value {
    let (named, optional) = (or_null(object(json!({ "id": text(), "name": text() }))), or_null(text()));
    object(json!({
        "id": text(), "channel": text(), "direction": text(),
        "touchpoint": named, "queue": named, "agent": named,
        "customer": object(json!({
            "id": text(), "name": optional, "unverified_name": optional, "visitor": integer(),
        })),
        "subject": optional, "started_at": time(), "ended_at": or_null(time()),
        "outcome": optional, "disposition": optional, "tags": array(text()),
        "messages": array(reference("Message")),
        "next": about("The after of the next page; null at the end.", or_null(integer())),
    }))
}

fn message() -> Value {
    let (optional, texts) = (or_null(text()), array(text()));
    object(json!({
        "number": integer(), "sent_at": time(),
        "kind": about("text, earlier (as with an outside bot), notice, note, aside or event.", text()),
        "author": about("customer, agent, bot or system.", text()),
        "name": optional, "text": optional, "event": optional, "rating": or_null(integer()),
        "delivery": optional, "is_redacted": flag(),
        "mail": or_null(object(json!({ "subject": text(), "from": text(), "to": texts, "cc": texts, "bcc": texts }))),
        "cards": array(object(json!({ "kind": text(), "title": optional, "lines": texts, "link": optional }))),
        "files": array(object(json!({ "name": text(), "media_type": text(), "size": integer(), "path": optional }))),
    }))
}

fn listed_report() -> Value {
    let kind = choice(&["report", "dashboard", "rows"]);
    object(json!({ "id": text(), "name": text(), "kind": kind, "is_default": flag(), "path": text() }))
}

fn tile() -> Value {
    let unfiltered = about("The request's filters that its data set lacks.", array(reference("Dimension")));
    object(json!({ "title": text(), "unfiltered": unfiltered, "answer": reference("Answer") }))
}

fn refusal() -> Value {
    object(json!({
        "reason": about("Such as INVALID, UNAUTHENTICATED, FORBIDDEN, UNKNOWN or TOO_MANY.", text()),
        "message": about("The fault and its remedy.", text()),
        "about": text(), "code": text(), "values": { "type": "object" },
    }))
}

/// By their names.
pub(super) fn all() -> Value {
    let any_row = json!({ "anyOf": [reference("Contact"), reference("Traffic")] });
    json!({
        "DataSet": choice(DataSet::ALL),
        "Measure": choice(Measure::ALL),
        "Dimension": choice(Dimension::ALL),
        "Span": choice(Span::ALL),
        "Time": choice(TIMES),
        "Format": choice(Format::VARIANTS),
        "Separator": choice(Separator::VARIANTS),
        "Period": object(json!({ "from": day(), "to": day(), "zone": text() })),
        "Dictionary": dictionary(),
        "Library": object(json!({ "reports": array(listed_report()) })),
        "Question": query(),
        "Answer": result(),
        "Row": about("The keys of its groupings, and its measures.", figures(Dimension::ALL)),
        "Totals": about("The measures of all facts. A mean is no mean of the rows' means.", figures(&[])),
        "Dashboard": object(json!({ "dashboard": text(), "tiles": array(tile()) })),
        "Contact": row(List::Legs),
        "Traffic": row(List::Traffic),
        "ContactPage": page(reference("Contact")),
        "TrafficPage": page(reference("Traffic")),
        "Page": page(any_row.clone()),
        "JobRequest": job_request(),
        "Job": job(),
        "JobFile": object(json!({ "rows": array(any_row) })),
        "Conversation": conversation(),
        "Message": message(),
        "Refusal": refusal(),
    })
}
