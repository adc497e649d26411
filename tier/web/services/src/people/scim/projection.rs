//! Chooses the attributes of a response, by `attributes` and `excludedAttributes` (RFC 7644, 3.9).

use super::attribute::Attribute;
use super::schemas::{self, Path, ResourceType};
use serde_json::Value;

const ALWAYS_RETURNED: [&str; 2] = ["schemas", "id"];

pub(super) struct Projection {
    /// `None`: all.
    included: Option<Vec<Path>>,
    excluded: Vec<Path>,
}

impl Projection {
    /// Unknown names are passed over.
    pub(super) fn new(resource_type: ResourceType, included: &[String], excluded: &[String]) -> Self {
        let resolve = |name: &str| schemas::resolve(resource_type.root(), name.trim());
        let is_optional = |path: &Path| !ALWAYS_RETURNED.contains(&path[0].name);
        let wanted = included.iter().map(String::as_str).chain(ALWAYS_RETURNED);
        Self {
            included: (!included.is_empty()).then(|| wanted.filter_map(resolve).collect()),
            excluded: excluded.iter().map(String::as_str).filter_map(resolve).filter(is_optional).collect(),
        }
    }

    /// Whether any part of one of a resource's own attributes is returned.
    pub(super) fn returns(&self, name: &str) -> bool {
        self.included.as_ref().is_none_or(|paths| paths.iter().any(|path| path[0].name == name))
            && !self.excluded.iter().any(|path| path.len() == 1 && path[0].name == name)
    }

    pub(super) fn apply(&self, mut resource: Value) -> Value {
        if let Some(paths) = &self.included {
            keep(&mut resource, &paths.iter().map(Vec::as_slice).collect::<Vec<_>>());
        }
        self.excluded.iter().for_each(|path| remove(&mut resource, path));
        resource
    }
}

/// Keeps what some paths lead to. Returns whether anything is left.
fn keep(value: &mut Value, paths: &[&[&Attribute]]) -> bool {
    match value {
        _ if paths.iter().any(|path| path.is_empty()) => true,
        Value::Array(entries) => {
            entries.retain_mut(|entry| keep(entry, paths));
            !entries.is_empty()
        }
        Value::Object(fields) => {
            fields.retain(|name, field| {
                let within = paths.iter().filter(|path| path[0].name == name.as_str());
                let rests: Vec<&[&Attribute]> = within.map(|path| &path[1..]).collect();
                keep(field, &rests)
            });
            !fields.is_empty()
        }
        _ => false,
    }
}

fn remove(value: &mut Value, path: &[&Attribute]) {
    match (value, path) {
        (Value::Array(entries), _) => entries.iter_mut().for_each(|entry| remove(entry, path)),
        (Value::Object(fields), [last]) => drop(fields.remove(last.name)),
        (Value::Object(fields), [first, rest @ ..]) => {
            if let Some(field) = fields.get_mut(first.name) {
                remove(field, rest);
            }
        }
        _ => {}
    }
}
