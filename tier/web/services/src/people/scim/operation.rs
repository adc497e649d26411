//! Reads the operations of a PATCH request (RFC 7644, 3.5.2).

use super::attribute::{Attribute, Mutability};
use super::failure::{Result, ScimType};
use super::parser::{Target, parse_target};
use super::schemas;
use super::values::{as_list, field};
use serde_json::Value;

const OPERATIONS_MAX: usize = 5_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    Add,
    Replace,
    Remove,
}

#[derive(Debug, Clone)]
pub(super) struct Operation {
    pub(super) action: Action,
    pub(super) target: Target,
    /// Null if the request has none.
    pub(super) value: Value,
}

impl Operation {
    /// Whether it changes one of a resource's own attributes, or a part of that.
    pub(super) fn changes(&self, name: &str) -> bool {
        self.target.path.first().is_some_and(|attribute| attribute.name == name)
    }
}

/// An operation without a path becomes one for each attribute of its value.
pub(super) fn read_all(root: &'static Attribute, request: &Value) -> Result<Vec<Operation>> {
    let listed = field(request, "Operations").as_array().map_or(&[][..], Vec::as_slice);
    check_count(listed)?;
    let mut operations = Vec::new();
    for operation in listed {
        let (action, value) = (read_action(operation)?, field(operation, "value"));
        match field(operation, "path") {
            Value::String(path) if !path.is_empty() => {
                operations.extend(with_path(root, action, path, value)?)
            }
            Value::String(_) | Value::Null => operations.extend(without_path(root, action, value)?),
            _ => return Err(ScimType::InvalidPath.because("'path' must be a text")),
        }
    }
    Ok(operations)
}

/// Those of a request's operations that can be read, each of them taken apart as far as possible.
pub(super) fn read_leniently(root: &'static Attribute, request: &Value) -> Result<Vec<Operation>> {
    let listed = as_list(field(request, "Operations"));
    check_count(listed)?;
    let mut operations = Vec::new();
    for operation in listed {
        let Ok(action) = read_action(operation) else { continue };
        operations.extend(
            settings(operation)
                .into_iter()
                .filter_map(|(path, value)| with_path(root, action, path, value).ok()?),
        );
    }
    Ok(operations)
}

/// The paths of an operation that has not been checked, each with its value.
pub(super) fn settings(operation: &Value) -> Vec<(&str, &Value)> {
    let value = field(operation, "value");
    match field(operation, "path").as_str() {
        Some(path) if !path.is_empty() => vec![(path, value)],
        _ if is_removal(operation) => Vec::new(),
        _ => value.as_object().into_iter().flatten().map(|(path, value)| (path.as_str(), value)).collect(),
    }
}

pub(super) fn is_removal(operation: &Value) -> bool {
    matches!(read_action(operation), Ok(Action::Remove))
}

/// Whether a path is that of one of a resource's own attributes.
pub(super) fn names(root: &'static Attribute, path: &str, name: &str) -> bool {
    schemas::resolve(root, path.trim()).is_some_and(|path| path[0].name == name)
}

fn check_count(listed: &[Value]) -> Result {
    if (1..=OPERATIONS_MAX).contains(&listed.len()) {
        return Ok(());
    }
    Err(ScimType::InvalidSyntax
        .because(format!("'Operations' must be a list of 1 to {OPERATIONS_MAX} operations")))
}

fn read_action(operation: &Value) -> Result<Action> {
    let has_value =
        operation.as_object().into_iter().flatten().any(|(key, _)| key.eq_ignore_ascii_case("value"));
    match field(operation, "op").as_str().unwrap_or_default().to_ascii_lowercase().as_str() {
        "add" | "replace" if !has_value => {
            Err(ScimType::InvalidValue.because("add and replace need a 'value'"))
        }
        "add" => Ok(Action::Add),
        "replace" => Ok(Action::Replace),
        "remove" => Ok(Action::Remove),
        _ => Err(ScimType::InvalidSyntax.because("'op' must be add, replace or remove")),
    }
}

fn is_read_only(target: &Target) -> bool {
    target
        .path
        .iter()
        .chain(&target.sub_attribute)
        .any(|attribute| attribute.mutability == Mutability::ReadOnly)
}

fn with_path(
    root: &'static Attribute,
    action: Action,
    path: &str,
    value: &Value,
) -> Result<Option<Operation>> {
    match parse_target(root, path)? {
        Some(target) if is_read_only(&target) => {
            Err(ScimType::Mutability.because(format!("'{path}' is read-only")))
        }
        Some(target) => Ok(Some(Operation { action, target, value: value.clone() })),
        // A company's own extension must not hold up a deactivation in the same request.
        None if schemas::has_schema(path) => Ok(None),
        None => Err(ScimType::InvalidPath.because(format!("there is no attribute '{path}': see /Schemas"))),
    }
}

/// As in a whole resource, unknown and read-only attributes are passed over: Okta repeats a group's `id` here.
fn without_path(root: &'static Attribute, action: Action, value: &Value) -> Result<Vec<Operation>> {
    if action == Action::Remove {
        return Err(ScimType::NoTarget.because("remove needs a 'path'"));
    }
    let Value::Object(attributes) = value else {
        return Err(ScimType::InvalidValue.because("without a 'path', the 'value' must be an object"));
    };
    let mut operations = Vec::new();
    for (path, value) in attributes {
        let target = parse_target(root, path)?.filter(|target| !is_read_only(target));
        operations.extend(target.map(|target| Operation { action, target, value: value.clone() }));
    }
    Ok(operations)
}
