//! The list of a domain's people. It is searched and sorted here, since the two databases differ on accents and case.

use super::fold;
use super::password_links::INVITATION_MS;
use crate::accounts::cluster_config::{self, Kind};
use crate::accounts::domains::Domain;
use crate::base::limits;
use crate::sql::Json;
use crate::staff::users::Role;
use crate::{Db, Result};
use serde::{Deserialize, Serialize};
use std::collections::HashMap;
use ts_rs::TS;

words! {
    /// The state of a person's sign-in.
    #[derive(TS)]
    #[ts(rename = "PersonState")]
    pub enum State {
        Active = "active",
        Invited = "invited",
        /// The invitation was not used in time.
        Expired = "expired",
        /// Neither invited nor ever signed in.
        New = "new",
        /// An agent that no user works as.
        NoSignIn = "no_sign_in",
        Disabled = "disabled",
    }
}

words! {
    /// The column by which people are sorted.
    #[derive(TS)]
    #[ts(rename = "PeopleOrder")]
    pub enum Order { Name = "name", Role = "role", Queues = "queues", State = "state" }
}

/// A row of the list.
#[derive(Debug, Clone, Default, Serialize, TS)]
#[ts(rename = "ListedPerson")]
#[allow(missing_docs)]
pub struct Person {
    /// The user's id; without a user, the agent's.
    pub id: String,
    /// The user's name; without a user, the agent's.
    pub name: String,
    /// Empty without a user.
    pub email: String,
    /// Absent without a user.
    pub role: Option<Role>,
    /// Empty without a desk in this domain.
    pub agent: String,
    /// The user's extension or number, as it was typed; optional.
    pub phone: String,
    /// The desk's queues.
    pub queues: Vec<String>,
    pub state: State,
    pub signed_in_at: Option<i64>,
}

/// The people to list, and their order. An empty field matches everything.
#[derive(Debug, Clone, Default, Deserialize, TS)]
#[serde(default)]
#[ts(rename = "PeopleFilter")]
pub struct Filter {
    /// Words that are each in the name, the address or a queue's name.
    pub search: String,
    /// The members of this queue.
    pub queue: String,
    /// Those who are not members of this queue.
    pub outside: String,
    /// Users of this role.
    pub role: Option<Role>,
    /// People in this state.
    pub state: Option<State>,
    /// Equal rows go by name.
    pub order: Order,
    /// Reverses the order.
    pub descending: bool,
}

record! {
    pub struct UserRow {
        id: String,
        name: String,
        email: String,
        role: Role,
        agent: String,
        typed_phone: String,
        domains: Json<Vec<String>>,
        disabled: bool,
        invited_at: Option<i64>,
        signed_in_at: Option<i64>,
    }
}

record! {
    pub struct AgentRow { id: String, name: String, queues: Json<Vec<String>> }
}

impl UserRow {
    fn state(&self, now: i64) -> State {
        match self.invited_at {
            _ if self.disabled => State::Disabled,
            _ if self.signed_in_at.is_some() => State::Active,
            Some(at) if now < at + INVITATION_MS => State::Invited,
            Some(_) => State::Expired,
            None => State::New,
        }
    }
}

/// The users who have a domain, and its agents without a user.
async fn all(db: &Db, domain: &Domain) -> Result<Vec<Person>> {
    let sql = format!(
        "SELECT {} FROM resource r WHERE domain = $1 AND kind = 'agent' AND deleted = 0",
        AgentRow::columns("r")
    );
    let agents: Vec<AgentRow> = db.all(&sql, args![domain.id]).await?;
    let mut agents: HashMap<String, AgentRow> = agents.into_iter().map(|row| (row.id.clone(), row)).collect();
    let sql = format!("SELECT {} FROM staff WHERE account = $1", UserRow::columns("staff"));
    let (mut people, now) = (Vec::new(), db.now());
    for user in db.all::<UserRow>(&sql, args![domain.account]).await? {
        let desk = agents.remove(&user.agent);
        if desk.is_none() && user.role != Role::Administrator && !user.domains.contains(&domain.id) {
            continue;
        }
        let desk = desk.unwrap_or_default();
        people.push(Person {
            state: user.state(now),
            id: user.id,
            name: user.name,
            email: user.email,
            role: Some(user.role),
            agent: desk.id,
            phone: user.typed_phone,
            queues: desk.queues.0,
            signed_in_at: user.signed_in_at,
        });
    }
    people.extend(agents.into_values().map(|agent| Person {
        id: agent.id.clone(),
        name: agent.name,
        agent: agent.id,
        queues: agent.queues.0,
        state: State::NoSignIn,
        ..Person::default()
    }));
    Ok(people)
}

/// The folded names of queues, by their ids.
struct QueueNames(HashMap<String, String>);

impl QueueNames {
    fn of<'a>(&'a self, person: &'a Person) -> impl Iterator<Item = &'a str> {
        person.queues.iter().filter_map(|id| self.0.get(id)).map(String::as_str)
    }
}

impl Filter {
    fn admits(&self, person: &Person) -> bool {
        (self.queue.is_empty() || person.queues.contains(&self.queue))
            && !person.queues.contains(&self.outside)
            && self.role.is_none_or(|role| person.role == Some(role))
            && self.state.is_none_or(|state| person.state == state)
    }
}

fn has_words(person: &Person, queues: &QueueNames, words: &str) -> bool {
    let (name, email) = (fold(&person.name), fold(&person.email));
    words.split_whitespace().all(|word| {
        name.contains(word) || email.contains(word) || queues.of(person).any(|queue| queue.contains(word))
    })
}

/// The people that a filter admits, in its order.
pub async fn find(db: &Db, domain: &Domain, filter: &Filter) -> Result<Vec<Person>> {
    let words = fold(&limits::name("name", &filter.search)?);
    let queues = cluster_config::list(db, &domain.id, Kind::Queue).await?;
    let queues = QueueNames(queues.into_iter().map(|queue| (queue.id, fold(&queue.name))).collect());
    let mut people = all(db, domain).await?;
    people.retain(|person| filter.admits(person) && (words.is_empty() || has_words(person, &queues, &words)));
    people.sort_by_cached_key(|person| (fold(&person.name), person.id.clone()));
    match filter.order {
        Order::Name => {}
        Order::Role => people.sort_by_key(|person| person.role),
        Order::Queues => people.sort_by_cached_key(|person| queues.of(person).min().map(str::to_owned)),
        Order::State => people.sort_by_key(|person| (person.state, person.signed_in_at)),
    }
    if filter.descending {
        people.reverse();
    }
    Ok(people)
}
