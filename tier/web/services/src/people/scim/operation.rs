//! Reads the operations of a PATCH request (RFC 7644, 3.5.2).

use super::attribute::{Attribute, Mutability};
use super::failure::{Result, ScimType};
use super::parser::{Target, parse_target};
use super::schemas;
use super::values::field;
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

/// An operation without a path becomes one for each attribute of its value.
pub(super) fn read_all(root: &'static Attribute, request: &Value) -> Result<Vec<Operation>> {
    let listed = field(request, "Operations").as_array();
    let Some(listed) = listed.filter(|listed| (1..=OPERATIONS_MAX).contains(&listed.len())) else {
        let detail = format!("'Operations' must be a list of 1 to {OPERATIONS_MAX} operations");
        return Err(ScimType::InvalidSyntax.because(detail));
    };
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
