//! The documents in which the server describes itself (RFC 7644, 4).

use super::attribute::Attribute;
use super::query::PAGE_MAX;
use super::schemas::{self, ResourceType};
use serde_json::{Value, json};

pub(super) fn configuration(base: &str) -> Value {
    json!({
        "schemas": ["urn:ietf:params:scim:schemas:core:2.0:ServiceProviderConfig"],
        "patch": { "supported": true },
        "bulk": { "supported": false, "maxOperations": 0, "maxPayloadSize": 0 },
        "filter": { "supported": true, "maxResults": PAGE_MAX },
        "changePassword": { "supported": false },
        "sort": { "supported": false },
        "etag": { "supported": false },
        "authenticationSchemes": [{
            "type": "oauthbearertoken",
            "name": "API key",
            "description": "An API key with the role Provisioning, sent as a bearer token.",
            "primary": true,
        }],
        "meta": { "resourceType": "ServiceProviderConfig", "location": format!("{base}/ServiceProviderConfig") },
    })
}

pub(super) fn resource_types(base: &str) -> Vec<Value> {
    let describe = |resource_type: ResourceType| {
        let (name, root) = (resource_type.name(), resource_type.root());
        let extensions: Vec<Value> =
            schemas::extensions(root).map(|one| json!({ "schema": one.name, "required": false })).collect();
        json!({
            "schemas": ["urn:ietf:params:scim:schemas:core:2.0:ResourceType"],
            "id": name,
            "name": name,
            "description": root.description,
            "endpoint": format!("/{}", resource_type.endpoint()),
            "schema": root.name,
            "schemaExtensions": extensions,
            "meta": { "resourceType": "ResourceType", "location": format!("{base}/ResourceTypes/{name}") },
        })
    };
    ResourceType::ALL.map(describe).into()
}

pub(super) fn all_schemas(base: &str) -> Vec<Value> {
    let mut all: Vec<Value> = ResourceType::ALL.map(|one| schema(base, one.name(), one.root())).into();
    let enterprise = ResourceType::User.root().sub_attribute(schemas::ENTERPRISE_SCHEMA);
    all.extend(enterprise.map(|extension| schema(base, "EnterpriseUser", extension)));
    all
}

fn schema(base: &str, name: &str, root: &Attribute) -> Value {
    let own =
        root.sub_attributes.iter().filter(|one| !schemas::is_common(one) && !schemas::has_schema(one.name));
    json!({
        "schemas": ["urn:ietf:params:scim:schemas:core:2.0:Schema"],
        "id": root.name,
        "name": name,
        "description": root.description,
        "attributes": own.map(Attribute::definition).collect::<Vec<_>>(),
        "meta": { "resourceType": "Schema", "location": format!("{base}/Schemas/{}", root.name) },
    })
}
