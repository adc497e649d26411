//! A filter (RFC 7644, 3.4.2.2), and whether a resource matches it.

use super::attribute::{Attribute, DataType};
use super::schemas::Path;
use super::values::as_list;
use jiff::Timestamp;
use serde_json::Value;
use std::cmp::Ordering;

/// A comparison. `ne` is the negation of `eq`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Operator {
    Equal,
    Contains,
    StartsWith,
    EndsWith,
    Greater,
    GreaterOrEqual,
    Less,
    LessOrEqual,
}

#[derive(Debug, Clone)]
pub(super) enum Filter {
    And(Vec<Filter>),
    /// Without parts it matches nothing.
    Or(Vec<Filter>),
    Not(Box<Filter>),
    Present(Path),
    Compare(Path, Operator, Value),
    /// One entry of a list matches the inner filter.
    Entry(Path, Box<Filter>),
}

impl Filter {
    pub(super) fn matches(&self, resource: &Value) -> bool {
        match self {
            Self::And(parts) => parts.iter().all(|part| part.matches(resource)),
            Self::Or(parts) => parts.iter().any(|part| part.matches(resource)),
            Self::Not(inner) => !inner.matches(resource),
            Self::Present(path) => values_at(resource, path).into_iter().any(|value| *value != ""),
            Self::Compare(path, operator, wanted) => path.last().is_some_and(|attribute| {
                values_at(resource, path).into_iter().any(|value| operator.holds(attribute, value, wanted))
            }),
            Self::Entry(path, inner) => {
                values_at(resource, path).into_iter().any(|entry| inner.matches(entry))
            }
        }
    }

    /// Whether it reads one of a resource's own attributes.
    pub(super) fn reads(&self, name: &str) -> bool {
        match self {
            Self::And(parts) | Self::Or(parts) => parts.iter().any(|part| part.reads(name)),
            Self::Not(inner) => inner.reads(name),
            Self::Present(path) | Self::Compare(path, ..) | Self::Entry(path, _) => {
                path.first().is_some_and(|attribute| attribute.name == name)
            }
        }
    }

    /// The attributes that must equal a value for it to match. It may have further conditions.
    pub(super) fn equalities(&self) -> Vec<(&'static Attribute, &Value)> {
        match self {
            Self::And(parts) => parts.iter().flat_map(Self::equalities).collect(),
            Self::Compare(path, Operator::Equal, value) if path.len() == 1 => vec![(path[0], value)],
            _ => Vec::new(),
        }
    }

    /// The text that an attribute must equal for it to match.
    pub(super) fn required_text(&self, name: &str) -> Option<&str> {
        self.equalities().into_iter().find(|(attribute, _)| attribute.name == name)?.1.as_str()
    }

    /// The text that the `value` of one of a list's entries must equal for it to match.
    pub(super) fn required_entry(&self, list: &str) -> Option<&str> {
        match self {
            Self::And(parts) => parts.iter().find_map(|part| part.required_entry(list)),
            Self::Compare(path, Operator::Equal, value) => {
                path.iter().map(|step| step.name).eq([list, "value"]).then(|| value.as_str())?
            }
            Self::Entry(path, inner) if path.len() == 1 && path[0].name == list => {
                inner.required_text("value")
            }
            _ => None,
        }
    }
}

fn values_at<'a>(resource: &'a Value, path: &[&Attribute]) -> Vec<&'a Value> {
    let mut values = vec![resource];
    for attribute in path {
        values = values.into_iter().flat_map(|value| as_list(&value[attribute.name])).collect();
    }
    values
}

impl Operator {
    fn holds(self, attribute: &Attribute, value: &Value, wanted: &Value) -> bool {
        let (Some(value), Some(wanted)) = (value.as_str(), wanted.as_str()) else {
            return self == Self::Equal && value == wanted;
        };
        if attribute.data_type == DataType::DateTime
            && let (Ok(value), Ok(wanted)) = (value.parse::<Timestamp>(), wanted.parse::<Timestamp>())
        {
            return self.admits(value.cmp(&wanted));
        }
        if attribute.is_case_exact {
            self.holds_for_texts(value, wanted)
        } else {
            self.holds_for_texts(&value.to_lowercase(), &wanted.to_lowercase())
        }
    }

    fn holds_for_texts(self, value: &str, wanted: &str) -> bool {
        match self {
            Self::Contains => value.contains(wanted),
            Self::StartsWith => value.starts_with(wanted),
            Self::EndsWith => value.ends_with(wanted),
            _ => self.admits(value.cmp(wanted)),
        }
    }

    fn admits(self, order: Ordering) -> bool {
        match self {
            Self::Equal | Self::Contains | Self::StartsWith | Self::EndsWith => order.is_eq(),
            Self::Greater => order.is_gt(),
            Self::GreaterOrEqual => order.is_ge(),
            Self::Less => order.is_lt(),
            Self::LessOrEqual => order.is_le(),
        }
    }
}
