//! The differences between two versions of a flow.

use crate::Flow;
use serde::Serialize;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The part of a flow that differs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowPart")]
#[allow(missing_docs)]
pub enum Part {
    /// Its own settings.
    Flow,
    Step,
    Case,
}

/// A setting that differs; without a field, a whole step or case that only one version has.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowDifference")]
#[allow(missing_docs)]
pub struct Difference {
    /// The kind of the part.
    pub part: Part,
    pub name: String,
    /// The field of the file, such as `text` or `exits.next`.
    pub field: String,
    /// The previous value; null if there was none.
    #[ts(type = "unknown")]
    pub before: Value,
    /// The new one.
    #[ts(type = "unknown")]
    pub after: Value,
}

/// The differences, by part and name. The order of steps is ignored.
#[must_use]
pub fn differences(before: &Flow, after: &Flow) -> Vec<Difference> {
    let (before, after) = (parts(before), parts(after));
    let mut found = Vec::new();
    for key in before.keys().chain(after.keys()).collect::<BTreeSet<_>>() {
        let [one, other] = [&before, &after].map(|parts| parts.get(key).unwrap_or(&Value::Null));
        collect("", one, other, &mut |field, before, after| {
            found.push(Difference { part: key.0, name: key.1.clone(), field, before, after });
        });
    }
    found
}

fn parts(flow: &Flow) -> BTreeMap<(Part, String), Value> {
    let own = Flow { steps: Vec::new(), cases: Vec::new(), ..flow.clone() };
    let steps = flow.steps.iter().map(|step| ((Part::Step, step.name.clone()), serde_json::json!(step)));
    let cases = flow.cases.iter().map(|case| ((Part::Case, case.name.clone()), serde_json::json!(case)));
    steps.chain(cases).chain([((Part::Flow, String::new()), serde_json::json!(own))]).collect()
}

fn collect(field: &str, before: &Value, after: &Value, found: &mut impl FnMut(String, Value, Value)) {
    match (before, after) {
        (Value::Object(one), Value::Object(other)) => {
            for key in one.keys().chain(other.keys()).collect::<BTreeSet<_>>() {
                let inner = if field.is_empty() { key.clone() } else { format!("{field}.{key}") };
                collect(&inner, &before[key], &after[key], found);
            }
        }
        _ if before != after => found(field.to_owned(), before.clone(), after.clone()),
        _ => {}
    }
}
