//! Agents become people with the role of an agent, and without an invitation.

use super::item::{Item, Stored};
use super::queues::Queues;
use crate::Result;
use crate::api_client::{Refusable, encoded};
use crate::records::{Agent, Thing};
use crate::run::Run;
use crate::state::Fingerprint;
use hyper::Method;
use serde::{Deserialize, Serialize};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// By the ids of their agents in the source.
pub(crate) type People = BTreeMap<String, Person>;

#[derive(Clone, Default, Deserialize)]
pub(crate) struct Person {
    id: String,
    name: String,
    pub(super) email: String,
    pub(super) agent_id: Option<String>,
    queue_ids: BTreeSet<String>,
}

/// What a later run may change. The e-mail address is not among it, because it decides who can sign in as the person.
#[derive(Serialize)]
struct Details<'a> {
    name: &'a str,
    queue_ids: &'a BTreeSet<String>,
}

#[derive(Deserialize)]
struct Found {
    data: Vec<Person>,
}

impl Person {
    fn stored(&self) -> Stored {
        Stored::new(&self.id, &Details { name: &self.name, queue_ids: &self.queue_ids })
    }
}

pub(crate) async fn load(run: &Run<'_>, agents: &[Agent], queues: &Queues) -> Result<People> {
    let api = &run.workspace.api;
    let present: Vec<Person> = api.list("/people").await?;
    let mut people = People::new();
    for Agent { id, name, email, group_ids, is_administrator } in agents {
        let own = match run.remembered_key(Thing::Person, id) {
            Some(key) => present.iter().find(|person| person.id == key),
            None => present.iter().find(|person| person.email.eq_ignore_ascii_case(email)),
        };
        let queue_ids = group_ids.iter().filter_map(|group| Some(queues.get(group)?.id.clone())).collect();
        let details = Details { name, queue_ids: &queue_ids };
        let item = Item {
            thing: Thing::Person,
            id,
            name,
            target: format!("the person {email}"),
            wanted: Fingerprint::of(&details),
            present: own.map(Person::stored),
            obstacle: None,
        };
        let write = async || {
            let person: Refusable<Person> = match own {
                Some(own) => api.offer(Method::PATCH, &format!("/people/{}", own.id), &details).await?,
                None => create(run, email, &details).await?,
            };
            Ok(person.map(|person| person.stored()))
        };
        if run.bring(item, write).await? && run.options.is_dry_run {
            people.insert(id.clone(), Person { email: email.clone(), ..Person::default() });
        }
        if *is_administrator {
            let remark = "was an administrator, and an import gives nobody that role: decide under People";
            run.remark(Thing::Person, id, name, remark)?;
        }
        if own.is_some_and(|own| own.agent_id.is_none()) {
            run.remark(Thing::Person, id, name, "has no desk here, so their cases get no owner")?;
        }
    }
    let present: Vec<Person> = api.list("/people").await?;
    for (agent, key) in run.remembered_keys(Thing::Person) {
        people.extend(present.iter().find(|person| person.id == key).map(|person| (agent, person.clone())));
    }
    Ok(people)
}

async fn create(run: &Run<'_>, email: &str, details: &Details<'_>) -> Result<Refusable<Person>> {
    let api = &run.workspace.api;
    let new =
        json!({ "name": details.name, "email": email, "role": "agent", "queue_ids": details.queue_ids });
    let refusal = match api.offer(Method::POST, "/people", &new).await? {
        Ok(person) => return Ok(Ok(person)),
        Err(refusal) => refusal,
    };
    // If the first answer was lost, the repeated request has found the address taken.
    let Found { mut data } = api.get(&format!("/people?email={}", encoded(email))).await?;
    Ok(data.pop().ok_or(refusal))
}
