//! What the writes of users and groups share.

use super::attribute::Attribute;
use super::failure::{Result, ScimType};
use super::operation::{self, Operation};
use super::patch;
use super::resources::Resources;
use super::schemas::ResourceType;
use super::values::{self, Object, as_list, field, text};
use messages::Tx;
use messages::accounts::audit;
use messages::accounts::audit::changes::Changes;
use messages::base::limits;
use messages::organisation::provisioning::lookup::Lookup;
use serde_json::Value;

/// The methods that change a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Put,
    Patch,
}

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

    pub(super) fn read(resource_type: ResourceType, verb: Verb, body: Value) -> Result<Self> {
        match verb {
            Verb::Put => Self::whole(resource_type, body),
            Verb::Patch => Ok(Self::Patch(operation::read_all(resource_type.root(), &body)?)),
        }
    }

    /// The same without the operations that cannot be read.
    pub(super) fn read_leniently(resource_type: ResourceType, verb: Verb, body: Value) -> Result<Self> {
        match verb {
            Verb::Put => Self::whole(resource_type, body),
            Verb::Patch => Ok(Self::Patch(operation::read_leniently(resource_type.root(), &body)?)),
        }
    }

    /// The same change, but each attribute whose new value is malformed keeps its present one.
    pub(super) fn without_malformed(mut self, root: &Attribute, present: &Object) -> Self {
        for attribute in root.sub_attributes.iter().filter(|attribute| attribute.is_stored()) {
            let name = attribute.name;
            match &mut self {
                Self::Patch(operations) => {
                    let own = Vec::from_iter(operations.iter().filter(|one| one.changes(name)).cloned());
                    if !own.is_empty() && patch::apply(root, present.clone(), &own).is_err() {
                        operations.retain(|one| !one.changes(name));
                    }
                }
                Self::Whole(resource) => {
                    if values::read(attribute, field(resource, name)).is_err()
                        && let Value::Object(fields) = resource
                    {
                        fields.retain(|key, _| !key.eq_ignore_ascii_case(name));
                        fields.extend(present.get(name).map(|value| (name.to_owned(), value.clone())));
                    }
                }
            }
        }
        self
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
    record_outcome(resources, tx, action, subject, "OK").await
}

/// The same with a user's old and new values.
pub(super) async fn record_changes(
    resources: &Resources,
    tx: &Tx,
    action: &str,
    subject: &str,
    changes: Changes,
) -> Result {
    Ok(audit::Entry::new(tx, &resources.caller.audit_actor(), action, subject).add(tx, "OK", changes).await?)
}

/// The same with the reason of a refusal as its outcome.
pub(super) async fn record_outcome(
    resources: &Resources,
    tx: &Tx,
    action: &str,
    subject: &str,
    outcome: &str,
) -> Result {
    Ok(audit::add(tx, &resources.caller.audit_actor(), action, subject, outcome).await?)
}
