//! Reads users and groups from the store, in the form that SCIM gives them.

use super::failure::Result;
use super::names;
use super::schemas::{self, ResourceType};
use super::values::Object;
use jiff::Timestamp;
use messages::Db;
use messages::organisation::provisioning::groups::{self, Group};
use messages::organisation::provisioning::lookup::Lookup;
use messages::organisation::provisioning::members::{self, Membership};
use messages::organisation::provisioning::scim_users::{self, ScimUser, creation_time};
use messages::staff::users::User;
use serde_json::{Value, json};
use std::collections::HashMap;
use web_base::Caller;
use web_base::Problem;

/// The users and groups of the account of one request's key.
pub(super) struct Resources {
    pub(super) caller: Caller,
    /// The address that ends in `/scim/v2`.
    pub(super) base: String,
}

/// What a resource is made of.
struct Parts {
    id: String,
    attributes: Object,
    created_at: i64,
    changed_at: i64,
}

impl Resources {
    pub(super) fn account(&self) -> &str {
        &self.caller.user.account
    }

    pub(super) fn location(&self, resource_type: ResourceType, id: &str) -> String {
        format!("{}/{}/{id}", self.base, resource_type.endpoint())
    }

    /// The ids that a lookup finds, oldest first.
    pub(super) async fn find(
        &self,
        db: &Db,
        resource_type: ResourceType,
        lookup: Lookup<'_>,
    ) -> Result<Vec<String>> {
        Ok(match resource_type {
            ResourceType::User => scim_users::find(db, self.account(), lookup).await?,
            ResourceType::Group => groups::find(db, self.account(), lookup).await?,
        })
    }

    pub(super) async fn get(
        &self,
        resource_type: ResourceType,
        id: &str,
        with_memberships: bool,
    ) -> Result<Value> {
        let found = self.load(resource_type, &[id.to_owned()], with_memberships).await?.pop();
        let what = if resource_type == ResourceType::User { "user" } else { "group" };
        Ok(found.ok_or_else(|| Problem::unknown(what))?)
    }

    /// Those of some resources that exist, oldest first.
    pub(super) async fn load(
        &self,
        resource_type: ResourceType,
        ids: &[String],
        with_memberships: bool,
    ) -> Result<Vec<Value>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let (store, account) = (self.caller.store(), self.account());
        let all: Vec<Parts> = match resource_type {
            ResourceType::User => {
                scim_users::load(store, account, ids).await?.into_iter().map(user_parts).collect()
            }
            ResourceType::Group => {
                groups::load(store, account, ids).await?.into_iter().map(group_parts).collect()
            }
        };
        let mut memberships =
            if with_memberships { self.memberships(resource_type, ids).await? } else { HashMap::new() };
        let mut resources = Vec::new();
        for mut parts in all {
            let entries = memberships.remove(&parts.id).unwrap_or_default();
            // Okta expects the list of members even if it is empty.
            if !entries.is_empty() || with_memberships && resource_type == ResourceType::Group {
                parts.attributes.insert(resource_type.memberships().to_owned(), Value::Array(entries));
            }
            resources.push(self.assemble(resource_type, parts));
        }
        Ok(resources)
    }

    /// The entries of `groups` or `members`, by the id of their resource.
    async fn memberships(
        &self,
        resource_type: ResourceType,
        ids: &[String],
    ) -> Result<HashMap<String, Vec<Value>>> {
        let mut entries: HashMap<String, Vec<Value>> = HashMap::new();
        if resource_type == ResourceType::Group {
            for membership in members::of_groups(self.caller.store(), ids).await? {
                let member = self.member(&membership);
                entries.entry(membership.group).or_default().push(member);
            }
        } else {
            for Membership { group, group_name, user, .. } in
                members::of_users(self.caller.store(), ids).await?
            {
                let location = self.location(ResourceType::Group, &group);
                let entry =
                    json!({ "value": group, "$ref": location, "display": group_name, "type": "direct" });
                entries.entry(user).or_default().push(entry);
            }
        }
        Ok(entries)
    }

    /// An entry of a group's `members`.
    pub(super) fn member(&self, Membership { user, user_name, .. }: &Membership) -> Value {
        let location = self.location(ResourceType::User, user);
        json!({ "value": user, "$ref": location, "display": user_name, "type": "User" })
    }

    fn assemble(&self, resource_type: ResourceType, parts: Parts) -> Value {
        let root = resource_type.root();
        let mut schema_ids = vec![root.name];
        schema_ids.extend(
            schemas::extensions(root).map(|one| one.name).filter(|id| parts.attributes.contains_key(*id)),
        );
        let mut resource = Value::Object(parts.attributes);
        resource["schemas"] = json!(schema_ids);
        resource["meta"] = json!({
            "resourceType": resource_type.name(),
            "created": time(parts.created_at),
            "lastModified": time(parts.changed_at),
            "location": self.location(resource_type, &parts.id),
        });
        resource["id"] = Value::String(parts.id);
        resource
    }
}

fn time(ms: i64) -> String {
    Timestamp::from_millisecond(ms).unwrap_or_default().to_string()
}

/// What the provider has sent. A user who was added manually gets attributes by which a provider can match it.
pub(super) fn user_attributes(user: &User, record: &ScimUser) -> Object {
    let mut attributes = record.attributes.0.clone();
    if record.staff.is_empty() {
        attributes.insert("userName".to_owned(), json!(user.email));
        attributes.insert("displayName".to_owned(), json!(user.name));
        attributes.insert("name".to_owned(), json!({ "formatted": user.name }));
        attributes
            .insert("emails".to_owned(), json!([{ "value": user.email, "type": "work", "primary": true }]));
    }
    if record.staff.is_empty() || record.is_name_made_up {
        names::add_missing_parts(&mut attributes);
    }
    // An administrator may have disabled or enabled the user since.
    if record.staff.is_empty() || attributes.contains_key("active") {
        attributes.insert("active".to_owned(), json!(!user.disabled));
    }
    attributes
}

fn user_parts((user, record): (User, ScimUser)) -> Parts {
    let created_at = if record.staff.is_empty() { creation_time(&user.id) } else { record.created_at };
    let attributes = user_attributes(&user, &record);
    Parts { id: user.id, attributes, created_at, changed_at: record.changed_at.max(created_at) }
}

/// A group's attributes, without its members.
pub(super) fn group_attributes(group: &Group) -> Object {
    let mut attributes = Object::new();
    attributes.insert("displayName".to_owned(), json!(group.name));
    if !group.external_id.is_empty() {
        attributes.insert("externalId".to_owned(), json!(group.external_id));
    }
    attributes
}

fn group_parts(group: Group) -> Parts {
    let attributes = group_attributes(&group);
    Parts { id: group.id, attributes, created_at: group.created_at, changed_at: group.changed_at }
}
