//! Lists and searches resources (RFC 7644, 3.4.2). An index narrows a search where it can; the filter decides.

use super::failure::Result;
use super::filter::Filter;
use super::parser::{UnknownAttribute, parse_filter};
use super::query::{PAGE_MAX, Query};
use super::resources::Resources;
use super::schemas::ResourceType;
use messages::organisation::provisioning::lookup::Lookup;
use serde_json::{Value, json};

pub(super) fn list_response(page: Vec<Value>, total: usize, start_index: usize) -> Value {
    let mut response = json!({
        "schemas": ["urn:ietf:params:scim:api:messages:2.0:ListResponse"],
        "totalResults": total,
        "startIndex": start_index,
        "itemsPerPage": page.len(),
    });
    response["Resources"] = Value::Array(page);
    response
}

/// One page of the resources of some types, which follow each other in the given order.
pub(super) async fn search(resources: &Resources, types: &[ResourceType], query: &Query) -> Result<Value> {
    let unknown = if types.len() == 1 { UnknownAttribute::IsRefused } else { UnknownAttribute::HasNoValue };
    let (mut page, mut total) = (Vec::new(), 0);
    for &resource_type in types {
        let ids = match &query.filter {
            Some(text) => {
                let filter = parse_filter(resource_type.root(), text, unknown)?;
                matching(resources, resource_type, &filter).await?
            }
            None => resources.find(resources.caller.store(), resource_type, Lookup::All).await?,
        };
        let skipped = (query.start_index - 1).saturating_sub(total);
        total += ids.len();
        let wanted: Vec<String> = ids.into_iter().skip(skipped).take(query.count - page.len()).collect();
        let projection = query.projection(resource_type);
        let found =
            resources.load(resource_type, &wanted, projection.returns(resource_type.memberships())).await?;
        page.extend(found.into_iter().map(|resource| projection.apply(resource)));
    }
    Ok(list_response(page, total, query.start_index))
}

/// The ids of the resources that match. One page of resources is in memory at a time.
async fn matching(
    resources: &Resources,
    resource_type: ResourceType,
    filter: &Filter,
) -> Result<Vec<String>> {
    let with_memberships = filter.reads(resource_type.memberships());
    let mut ids = Vec::new();
    for some in candidates(resources, resource_type, filter).await?.chunks(PAGE_MAX) {
        for resource in resources.load(resource_type, some, with_memberships).await? {
            if filter.matches(&resource) {
                ids.extend(resource["id"].as_str().map(str::to_owned));
            }
        }
    }
    Ok(ids)
}

async fn candidates(
    resources: &Resources,
    resource_type: ResourceType,
    filter: &Filter,
) -> Result<Vec<String>> {
    if let Some(id) = filter.required_text("id") {
        return Ok(vec![id.to_owned()]);
    }
    let by_name = filter.required_text(resource_type.unique_name()).map(Lookup::Name);
    let by_external_id = filter.required_text("externalId").map(Lookup::ExternalId);
    let by_email = filter.required_entry("emails").map(Lookup::Email);
    let lookup = by_name.or(by_external_id).or(by_email).unwrap_or(Lookup::All);
    resources.find(resources.caller.store(), resource_type, lookup).await
}
