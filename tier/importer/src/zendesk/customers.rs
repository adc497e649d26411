//! Organisations and users.

use super::fields::{Definitions, NOTES};
use super::lists::{export_page, export_query};
use super::{Zendesk, or_default};
use crate::Result;
use crate::records::{Company, Contact, Entity, LeftOut, Thing, Values};
use crate::source::Page;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};

/// The most users that one request can name.
const IDS_MAX: usize = 100;
pub(super) const DELETED: &str =
    "it was deleted in Zendesk, and stays here only if an earlier run has brought it";

#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Role {
    EndUser,
    Agent,
    Admin,
    #[default]
    #[serde(other)]
    Unknown,
}

impl Role {
    pub(super) fn is_staff(self) -> bool {
        matches!(self, Self::Agent | Self::Admin)
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct User {
    /// Zendesk itself is the user -1.
    pub(super) id: i64,
    #[serde(deserialize_with = "or_default")]
    pub(super) name: String,
    pub(super) email: Option<String>,
    #[serde(deserialize_with = "or_default")]
    pub(super) role: Role,
    pub(super) role_type: Option<u8>,
    pub(super) suspended: Option<bool>,
    active: Option<bool>,
    phone: Option<String>,
    shared_phone_number: Option<bool>,
    external_id: Option<String>,
    organization_id: Option<u64>,
    details: Option<String>,
    notes: Option<String>,
    #[serde(deserialize_with = "or_default")]
    user_fields: Map<String, Value>,
    #[serde(skip)]
    identities: Vec<Identity>,
}

#[derive(Deserialize)]
struct Identity {
    user_id: i64,
    #[serde(rename = "type")]
    kind: String,
    value: Option<String>,
}

#[derive(Deserialize)]
struct Users {
    users: Vec<User>,
    #[serde(default, deserialize_with = "or_default")]
    identities: Vec<Identity>,
    after_cursor: Option<String>,
    end_of_stream: Option<bool>,
}

#[derive(Deserialize)]
struct Organization {
    id: u64,
    #[serde(deserialize_with = "or_default")]
    name: String,
    deleted_at: Option<String>,
    #[serde(default, deserialize_with = "or_default")]
    domain_names: Vec<String>,
    details: Option<String>,
    notes: Option<String>,
    #[serde(default, deserialize_with = "or_default")]
    organization_fields: Map<String, Value>,
}

#[derive(Deserialize)]
struct Organizations {
    organizations: Vec<Organization>,
    end_time: Option<u64>,
    end_of_stream: bool,
}

impl User {
    pub(super) fn is_active(&self) -> bool {
        self.active != Some(false)
    }

    /// A deleted user's addresses may belong to another person by now.
    pub(super) fn address(&self) -> Option<&String> {
        self.email.as_ref().filter(|_| self.is_active())
    }

    pub(super) fn contact(&self, fields: &Definitions) -> Contact {
        let mut contact = Contact { id: self.id.to_string(), name: self.name.clone(), ..Contact::default() };
        if !self.is_active() {
            return contact;
        }
        let is_shared = self.shared_phone_number == Some(true);
        if is_shared && self.phone.is_some() {
            contact
                .remarks
                .push("its phone number is left out, because Zendesk marks it as shared".to_owned());
        }
        if self.suspended == Some(true) {
            contact.remarks.push("it is suspended in Zendesk, and is not blocked here".to_owned());
        }
        Contact {
            emails: self.addresses(self.email.as_ref(), "email"),
            phones: self.addresses(self.phone.as_ref().filter(|_| !is_shared), "phone_number"),
            external_id: self.external_id.clone(),
            company_id: self.organization_id.map(|id| id.to_string()),
            values: values(fields, Entity::Contact, &self.user_fields, [&self.details, &self.notes]),
            ..contact
        }
    }

    fn addresses(&self, main: Option<&String>, kind: &str) -> Vec<String> {
        let others =
            self.identities.iter().filter(|one| one.kind == kind).filter_map(|one| one.value.as_ref());
        main.into_iter().chain(others.filter(|other| Some(*other) != main)).cloned().collect()
    }
}

impl Users {
    fn with_identities(self) -> impl Iterator<Item = User> {
        let mut by_user: BTreeMap<i64, Vec<Identity>> = BTreeMap::new();
        self.identities.into_iter().for_each(|one| by_user.entry(one.user_id).or_default().push(one));
        let complete =
            move |user: User| User { identities: by_user.remove(&user.id).unwrap_or_default(), ..user };
        self.users.into_iter().map(complete)
    }
}

fn values(
    fields: &Definitions,
    entity: Entity,
    own: &Map<String, Value>,
    notes: [&Option<String>; 2],
) -> Values {
    let notes: Vec<&str> = notes.into_iter().flatten().map(|text| text.trim()).collect();
    let notes = (NOTES.to_owned(), Value::from(notes.join("\n").trim()));
    fields.values(entity, own.clone().into_iter().chain([notes]))
}

/// This export has no cursors. It goes on from its last second, whose records it then repeats.
pub(super) async fn companies(zendesk: &Zendesk, cursor: Option<&str>) -> Result<Page<Company>> {
    let start: u64 = cursor.and_then(|cursor| cursor.parse().ok()).unwrap_or(0);
    let answer: Organizations =
        zendesk.client.get(&format!("incremental/organizations?start_time={start}")).await?;
    let mut page = export_page(cursor, answer.end_time.map(|time| time.to_string()), answer.end_of_stream)?;
    for one in answer.organizations {
        if one.deleted_at.is_some() {
            page.left_out.push(LeftOut::new(Thing::Company, one.id, "", DELETED));
            continue;
        }
        let values =
            values(&zendesk.fields, Entity::Company, &one.organization_fields, [&one.details, &one.notes]);
        page.records.push(Company {
            id: one.id.to_string(),
            name: one.name,
            email_domains: one.domain_names,
            values,
        });
    }
    Ok(page)
}

pub(super) async fn contacts(zendesk: &Zendesk, cursor: Option<&str>) -> Result<Page<Contact>> {
    let path = format!("incremental/users/cursor?{}&include=identities", export_query(cursor));
    let mut answer: Users = zendesk.client.get(&path).await?;
    let mut page = export_page(cursor, answer.after_cursor.take(), answer.end_of_stream == Some(true))?;
    for user in answer.with_identities().filter(|user| !user.role.is_staff()) {
        if user.is_active() {
            page.records.push(user.contact(&zendesk.fields));
        } else {
            page.left_out.push(LeftOut::new(Thing::Contact, user.id, "", DELETED));
        }
    }
    Ok(page)
}

/// The users with these ids, as far as Zendesk still has them.
pub(super) async fn users(zendesk: &Zendesk, ids: BTreeSet<i64>) -> Result<BTreeMap<i64, User>> {
    let ids: Vec<String> = ids.iter().filter(|id| **id > 0).map(i64::to_string).collect();
    let mut users = BTreeMap::new();
    for ids in ids.chunks(IDS_MAX) {
        let path = format!("users/show_many?include=identities&include_deleted=true&ids={}", ids.join(","));
        let answer: Users = zendesk.client.get(&path).await?;
        users.extend(answer.with_identities().map(|user| (user.id, user)));
    }
    Ok(users)
}
