//! Creates, changes and deletes groups. A change of members touches only the rows of those members.

use super::change::{self, Change};
use super::failure::{Result, ScimType};
use super::filter::Filter;
use super::operation::{Action, Operation};
use super::patch;
use super::resources::{Resources, group_attributes};
use super::schemas::ResourceType;
use super::values::{self, Object, as_list, field, text};
use messages::Tx;
use messages::organisation::provisioning::groups::{self, Group};
use messages::organisation::provisioning::members;
use serde_json::Value;
use std::collections::HashSet;

const MEMBERS: &str = "members";
/// The members that one entry of the audit log names.
const AUDITED_MAX: usize = 200;

/// Creates a group if there is no id, and otherwise changes it. Returns the id.
pub(super) async fn save(resources: &Resources, id: Option<&str>, change: Change) -> Result<String> {
    let root = ResourceType::Group.root();
    let tx = resources.caller.store().begin().await?;
    let former = match id {
        Some(id) => groups::lock(&tx, resources.account(), id).await?,
        None => {
            tx.exclusively("users").await?;
            Group { account: resources.account().to_owned(), ..Group::default() }
        }
    };
    let editor = match change {
        Change::Whole(mut resource) => {
            let listed = take_members(&mut resource)?;
            let group = store(resources, &tx, former, &values::read_resource(root, &resource)?).await?;
            let mut editor = MemberEditor::new(resources, &tx, group);
            editor.replace(&listed).await?;
            editor
        }
        Change::Patch(operations) => {
            let (of_members, others): (Vec<Operation>, Vec<Operation>) =
                operations.into_iter().partition(|operation| operation.target.path[0].name == MEMBERS);
            let attributes = patch::apply(root, group_attributes(&former), &others)?;
            let mut editor =
                MemberEditor::new(resources, &tx, store(resources, &tx, former, &attributes).await?);
            for operation in &of_members {
                editor.apply(operation).await?;
            }
            editor
        }
    };
    let id = editor.finish().await?;
    tx.commit().await?;
    Ok(id)
}

pub(super) async fn delete(resources: &Resources, id: &str) -> Result {
    let tx = resources.caller.store().begin().await?;
    let group = groups::lock(&tx, resources.account(), id).await?;
    groups::delete(&tx, &group).await?;
    change::record(resources, &tx, "scim/delete-group", &group.name).await?;
    Ok(tx.commit().await?)
}

async fn store(resources: &Resources, tx: &Tx, former: Group, attributes: &Object) -> Result<Group> {
    change::check_names(resources, tx, ResourceType::Group, &former.id, attributes).await?;
    let (name, external_id) = (text(attributes, "displayName"), text(attributes, "externalId"));
    if former.id.is_empty() {
        change::record(resources, tx, "scim/create-group", name).await?;
    } else if former.name != name {
        change::record(resources, tx, "scim/change-group", &format!("{}, {name}", former.name)).await?;
    } else if former.external_id != external_id {
        change::record(resources, tx, "scim/change-group", name).await?;
    }
    Ok(groups::save(tx, Group { name: name.to_owned(), external_id: external_id.to_owned(), ..former })
        .await?)
}

/// Takes the members out of a whole resource, and returns their ids.
fn take_members(resource: &mut Value) -> Result<Vec<String>> {
    let ids = member_ids(field(resource, MEMBERS))?;
    if let Value::Object(fields) = resource {
        fields.retain(|name, _| !name.eq_ignore_ascii_case(MEMBERS));
    }
    Ok(ids)
}

fn member_ids(members: &Value) -> Result<Vec<String>> {
    let id = |member: &Value| field(member, "value").as_str().map(str::to_owned);
    let ids: Option<Vec<String>> = as_list(members).iter().map(id).collect();
    ids.ok_or_else(|| {
        ScimType::InvalidValue.because("each member must be an object with a user's id as its 'value'")
    })
}

/// Changes the members of one locked group, and collects the changes for the audit log.
struct MemberEditor<'a> {
    resources: &'a Resources,
    tx: &'a Tx,
    group: Group,
    added: Vec<String>,
    removed: Vec<String>,
}

impl<'a> MemberEditor<'a> {
    fn new(resources: &'a Resources, tx: &'a Tx, group: Group) -> Self {
        Self { resources, tx, group, added: Vec::new(), removed: Vec::new() }
    }

    async fn apply(&mut self, Operation { action, target, value }: &Operation) -> Result {
        if target.sub_attribute.is_some() {
            return Err(
                ScimType::Mutability.because("a member cannot be changed: remove it, and add another")
            );
        }
        let listed = member_ids(value)?;
        match (action, &target.filter) {
            (Action::Add, _) => self.add(&listed).await,
            (Action::Replace, None) => self.replace(&listed).await,
            (Action::Remove, None) if value.is_null() => self.replace(&[]).await,
            // Entra ID names the members to remove in the value.
            (Action::Remove, None) => self.remove(&listed).await,
            (Action::Remove, Some(filter)) => {
                let selected = self.selected(filter).await?;
                self.remove(&selected).await
            }
            (Action::Replace, Some(filter)) => {
                let selected = self.selected(filter).await?;
                if selected.is_empty() {
                    return Err(ScimType::NoTarget.because("no member matches the filter"));
                }
                self.remove(&selected).await?;
                self.add(&listed).await
            }
        }
    }

    async fn selected(&self, filter: &Filter) -> Result<Vec<String>> {
        let mut memberships = match filter.required_text("value") {
            Some(user) => members::of_users(self.tx, &[user.to_owned()]).await?,
            None => members::of_groups(self.tx, std::slice::from_ref(&self.group.id)).await?,
        };
        memberships.retain(|one| one.group == self.group.id && filter.matches(&self.resources.member(one)));
        Ok(memberships.into_iter().map(|membership| membership.user).collect())
    }

    async fn add(&mut self, users: &[String]) -> Result {
        let added = members::add(self.tx, &self.group.account, &self.group.id, users).await?;
        self.added.extend(added);
        Ok(())
    }

    async fn remove(&mut self, users: &[String]) -> Result {
        let removed = members::remove(self.tx, &self.group.id, users).await?;
        self.removed.extend(removed);
        Ok(())
    }

    async fn replace(&mut self, users: &[String]) -> Result {
        let kept: HashSet<&String> = users.iter().collect();
        let mut leaving = members::ids(self.tx, std::slice::from_ref(&self.group.id)).await?;
        leaving.retain(|user| !kept.contains(user));
        self.remove(&leaving).await?;
        self.add(users).await
    }

    /// Writes the audit log, and returns the group's id.
    async fn finish(self) -> Result<String> {
        for (action, users) in [("scim/remove-members", &self.removed), ("scim/add-members", &self.added)] {
            for some in users.chunks(AUDITED_MAX) {
                let subject = format!("{}, {}", self.group.name, some.join(", "));
                change::record(self.resources, self.tx, action, &subject).await?;
            }
        }
        Ok(self.group.id)
    }
}
