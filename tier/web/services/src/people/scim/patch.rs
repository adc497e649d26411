//! Applies the operations of a PATCH request to a resource's attributes.

use super::attribute::{Attribute, DataType};
use super::failure::{Result, ScimType};
use super::filter::Filter;
use super::operation::{Action, Operation};
use super::values::{self, Object, as_list, is_primary};
use serde_json::Value;

/// The attributes after all operations.
pub(super) fn apply(root: &Attribute, attributes: Object, operations: &[Operation]) -> Result<Object> {
    let mut resource = Value::Object(attributes);
    for operation in operations {
        apply_one(&mut resource, operation)?;
    }
    // An operation removes a value by making it null. This drops those, and the lists and objects that are left empty.
    values::read_resource(root, &resource)
}

fn apply_one(resource: &mut Value, operation: &Operation) -> Result {
    let Operation { action, target, value } = operation;
    let Some(attribute) = target.path.last() else { return Ok(()) };
    let place = target.path.iter().fold(resource, |parent, step| &mut parent[step.name]);
    if attribute.is_list {
        let mut entries = as_list(place).to_vec();
        change_list(attribute, &mut entries, operation)?;
        values::check_length(attribute, &entries)?;
        *place = Value::Array(entries);
    } else if *action != Action::Remove {
        set(attribute, place, value)?;
    } else if attribute.is_required {
        return Err(
            ScimType::Mutability.because(format!("'{}' is required, and cannot be removed", attribute.name))
        );
    } else {
        *place = Value::Null;
    }
    Ok(())
}

/// Sets a single value. An object changes only the sub-attributes that it names.
fn set(attribute: &Attribute, place: &mut Value, value: &Value) -> Result {
    match value {
        Value::Object(fields) if attribute.data_type == DataType::Complex => {
            for (name, value) in fields {
                if let Some(sub_attribute) = attribute.sub_attribute(name) {
                    set(sub_attribute, &mut place[sub_attribute.name], value)?;
                }
            }
        }
        _ => *place = values::read(attribute, value)?.unwrap_or_default(),
    }
    Ok(())
}

fn change_list(list: &Attribute, entries: &mut Vec<Value>, operation: &Operation) -> Result {
    let Operation { action, target, value } = operation;
    if target.filter.is_some() || target.sub_attribute.is_some() {
        return change_selected(list, entries, operation);
    }
    let given = values::read_entries(list, value)?;
    match action {
        Action::Replace => *entries = given,
        Action::Remove if value.is_null() => entries.clear(),
        Action::Remove => entries.retain(|entry| !given.iter().any(|part| includes(entry, part))),
        Action::Add => {
            for entry in given {
                if !entries.contains(&entry) {
                    entries.push(entry);
                    let added = entries.len() - 1;
                    keep_one_primary(entries, added);
                }
            }
        }
    }
    Ok(())
}

/// Whether an entry has all the sub-attributes of another.
fn includes(entry: &Value, part: &Value) -> bool {
    part.as_object().into_iter().flatten().all(|(name, value)| entry[name] == *value)
}

fn change_selected(list: &Attribute, entries: &mut Vec<Value>, operation: &Operation) -> Result {
    let Operation { action, target, value } = operation;
    let is_selected = |entry: &Value| target.filter.as_ref().is_none_or(|filter| filter.matches(entry));
    if *action == Action::Remove && target.sub_attribute.is_none() {
        entries.retain(|entry| !is_selected(entry));
        return Ok(());
    }
    if *action != Action::Remove && !entries.iter().any(is_selected) {
        let entry = new_entry(*action, target.filter.as_ref()).filter(is_selected);
        let no_target =
            || ScimType::NoTarget.because(format!("no entry of '{}' matches the filter", list.name));
        entries.push(entry.ok_or_else(no_target)?);
    }
    let selected: Vec<usize> = (0..entries.len()).filter(|at| is_selected(&entries[*at])).collect();
    for at in selected {
        let entry = &mut entries[at];
        match (action, target.sub_attribute) {
            (Action::Remove, Some(sub_attribute)) => entry[sub_attribute.name] = Value::Null,
            (_, Some(sub_attribute)) => set(sub_attribute, &mut entry[sub_attribute.name], value)?,
            (_, None) => {
                for given in values::read_entries(list, value)? {
                    set(list, entry, &given)?;
                }
            }
        }
        keep_one_primary(entries, at);
    }
    Ok(())
}

/// The entry that a filter describes, for a list that has none.
///
/// The standard refuses to replace a missing entry, but Entra ID sets a first address by replacing
/// `emails[type eq "work"].value`. So a replacement may make an entry of a usual type, or a primary one.
fn new_entry(action: Action, filter: Option<&Filter>) -> Option<Value> {
    let mut entry = Object::new();
    for (attribute, value) in filter.map(Filter::equalities).unwrap_or_default() {
        let is_usual = attribute.canonical_values.iter().any(|usual| value == usual);
        if action == Action::Replace && !is_usual && attribute.name != "primary" {
            return None;
        }
        entry.insert(attribute.name.to_owned(), value.clone());
    }
    (filter.is_none() || !entry.is_empty()).then_some(Value::Object(entry))
}

/// If a changed entry is the primary one, no other is.
fn keep_one_primary(entries: &mut [Value], changed: usize) {
    if !is_primary(&entries[changed]) {
        return;
    }
    for (at, entry) in entries.iter_mut().enumerate() {
        if at != changed && is_primary(entry) {
            entry["primary"] = Value::Bool(false);
        }
    }
}
