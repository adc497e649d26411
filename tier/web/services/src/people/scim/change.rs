//! What the writes of users and groups share.

use super::failure::{Result, ScimType};
use super::operation::{self, Operation};
use super::resources::Resources;
use super::schemas::ResourceType;
use super::values::{Object, as_list, field, text};
use messages::Tx;
use messages::accounts::audit;
use messages::base::limits;
use messages::organisation::provisioning::lookup::Lookup;
use serde_json::Value;

/// The body of a request that writes.
pub(super) enum Change {
    /// A whole resource, of POST or PUT.
    Whole(Value),
    Patch(Vec<Operation>),
}

impl Change {
    pub(super) fn whole(resource_type: ResourceType, body: Value) -> Result<Self> {
        let schema = resource_type.root().name;
        let mut listed = as_list(field(&body, "schemas")).iter().filter_map(Value::as_str);
        if !listed.any(|one| one.eq_ignore_ascii_case(schema)) {
            return Err(ScimType::InvalidSyntax.because(format!("'schemas' must list {schema}")));
        }
        Ok(Self::Whole(body))
    }

    pub(super) fn patch(resource_type: ResourceType, body: &Value) -> Result<Self> {
        Ok(Self::Patch(operation::read_all(resource_type.root(), body)?))
    }
}

/// Refuses a name that another resource has, and texts that are too long for an index. A new resource has no id.
pub(super) async fn check_names(
    resources: &Resources,
    tx: &Tx,
    resource_type: ResourceType,
    id: &str,
    attributes: &Object,
) -> Result {
    let attribute = resource_type.unique_name();
    let name = text(attributes, attribute);
    limits::length(attribute, name, limits::NAME_MAX)?;
    limits::length("externalId", text(attributes, "externalId"), limits::NAME_MAX)?;
    if resources.find(tx, resource_type, Lookup::Name(name)).await?.iter().any(|other| other != id) {
        return Err(ScimType::Uniqueness.because(format!("the {attribute} '{name}' is in use already")));
    }
    Ok(())
}

/// Adds an entry to the audit log, in the name of the key.
pub(super) async fn record(resources: &Resources, tx: &Tx, action: &str, subject: &str) -> Result {
    Ok(audit::add(tx, &resources.caller.user, action, subject, "OK").await?)
}
