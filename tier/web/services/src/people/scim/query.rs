//! The parameters of a search, from a request's address or from the body of `.search`.

use super::failure::{Result, ScimType};
use super::projection::Projection;
use super::schemas::ResourceType;
use super::values::{as_list, field};
use serde_json::Value;

/// The most resources of a page, and their number without `count`.
pub(super) const PAGE_MAX: usize = 200;
/// The most names in `attributes`, and in `excludedAttributes`.
const NAMES_MAX: usize = 200;

pub(super) struct Query {
    pub(super) filter: Option<String>,
    /// The first resource is 1.
    pub(super) start_index: usize,
    pub(super) count: usize,
    attributes: Vec<String>,
    excluded_attributes: Vec<String>,
}

impl Query {
    pub(super) fn of_address(query: &str) -> Result<Self> {
        Self::of_body(&form_urlencoded::parse(query.as_bytes()).collect())
    }

    pub(super) fn of_body(body: &Value) -> Result<Self> {
        let filter = match field(body, "filter") {
            Value::Null => None,
            Value::String(text) => Some(text.clone()).filter(|text| !text.is_empty()),
            _ => return Err(ScimType::InvalidFilter.because("'filter' must be a text")),
        };
        Ok(Self {
            filter,
            start_index: number(body, "startIndex")?.unwrap_or(1).max(1),
            count: number(body, "count")?.unwrap_or(PAGE_MAX).min(PAGE_MAX),
            attributes: names(body, "attributes")?,
            excluded_attributes: names(body, "excludedAttributes")?,
        })
    }

    pub(super) fn projection(&self, resource_type: ResourceType) -> Projection {
        Projection::new(resource_type, &self.attributes, &self.excluded_attributes)
    }

    /// Whether the request names the attributes that it wants back.
    pub(super) fn names_attributes(&self) -> bool {
        !self.attributes.is_empty()
    }
}

/// A negative number counts as 0.
fn number(body: &Value, name: &str) -> Result<Option<usize>> {
    let value = field(body, name);
    if value.is_null() {
        return Ok(None);
    }
    match value.as_i64().or_else(|| value.as_str()?.parse().ok()) {
        Some(number) => Ok(Some(usize::try_from(number).unwrap_or(0))),
        None => Err(ScimType::InvalidValue.because(format!("'{name}' must be a whole number"))),
    }
}

fn names(body: &Value, name: &str) -> Result<Vec<String>> {
    let texts = as_list(field(body, name)).iter().filter_map(Value::as_str);
    let all = texts.flat_map(|text| text.split(',')).filter(|name| !name.is_empty());
    let names: Vec<String> = all.take(NAMES_MAX + 1).map(str::to_owned).collect();
    if names.len() > NAMES_MAX {
        return Err(ScimType::InvalidValue.because(format!("'{name}' can have at most {NAMES_MAX} names")));
    }
    Ok(names)
}
