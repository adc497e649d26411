//! The list of a domain's people. It is searched and sorted here, since the two databases differ on accents and case.

use super::fold;
use super::password_links::INVITATION_MS;
use crate::accounts::cluster_config::{self, Kind};
use crate::accounts::domains::Domain;
use crate::base::limits;
use crate::organisation::area::Area;
use crate::organisation::permissions::Organisation;
use crate::organisation::roles::BuiltInRole;
use crate::organisation::teams;
use crate::sql::Json;
use crate::staff::users::{Role, User};
use crate::{Db, Result};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashMap, HashSet};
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
    pub enum Order { Name = "name", Role = "role", Team = "team", Queues = "queues", State = "state" }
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
    /// The ids of the further roles, and `team_lead` for one who leads a team.
    pub further_roles: Vec<String>,
    /// Empty without one.
    pub team: String,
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
    /// Words that are each in the name, the address, or the name of the team or a queue.
    pub search: String,
    /// The members of this queue.
    pub queue: String,
    /// Those who are not members of this queue.
    pub outside: String,
    /// The holders of the role with this id.
    pub role: String,
    /// The members of this team; with the empty id, those who are in none.
    pub team: Option<String>,
    /// The people that the reader may see; without it, all.
    #[serde(skip)]
    pub within: Option<Area>,
    /// People in this state.
    pub state: Option<State>,
    /// Equal rows go by name.
    pub order: Order,
    /// Reverses the order.
    pub descending: bool,
}

record! {
    pub struct UserRow {
        typed_phone: String,
        invited_at: Option<i64>,
        signed_in_at: Option<i64>,
    }
}

record! {
    pub struct AgentRow { id: String, name: String, queues: Json<Vec<String>> }
}

impl UserRow {
    fn state(&self, user: &User, now: i64) -> State {
        match self.invited_at {
            _ if user.disabled => State::Disabled,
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
    let columns = format!("{}, {}", User::columns("staff"), UserRow::columns("staff"));
    let sql = format!("SELECT {columns} FROM staff WHERE account = $1 AND is_deleted = 0");
    let organisation = Organisation::of(db, &domain.account).await?;
    let leads: HashSet<String> =
        teams::list(db, &domain.id).await?.into_iter().flat_map(|team| team.leads.0).collect();
    let (mut people, now) = (Vec::new(), db.now());
    for (user, row) in db.all::<(User, UserRow)>(&sql, args![domain.account]).await? {
        if !organisation.has_domain(&user, &domain.id) {
            continue;
        }
        let desk = agents.remove(&user.agent).unwrap_or_default();
        let assigned = user.assignments.iter().map(|assignment| assignment.role.as_str());
        let of_lead = leads.contains(&user.id).then_some(BuiltInRole::TeamLead.word());
        let further_roles: BTreeSet<&str> = assigned.chain(of_lead).collect();
        people.push(Person {
            state: row.state(&user, now),
            further_roles: further_roles.into_iter().map(str::to_owned).collect(),
            id: user.id,
            name: user.name,
            email: user.email,
            role: Some(user.role),
            team: user.team,
            agent: desk.id,
            phone: row.typed_phone,
            queues: desk.queues.0,
            signed_in_at: row.signed_in_at,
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

/// The folded names of queues and teams, by their ids.
struct Names(HashMap<String, String>);

impl Names {
    fn of_team(&self, person: &Person) -> &str {
        self.0.get(&person.team).map_or("", String::as_str)
    }

    fn of_queues<'a>(&'a self, person: &'a Person) -> impl Iterator<Item = &'a str> {
        person.queues.iter().filter_map(|id| self.0.get(id)).map(String::as_str)
    }
}

impl Person {
    fn holds(&self, role: &str) -> bool {
        let is_main = self.role.is_some_and(|main| main.word() == role);
        match Role::from_word(role) {
            Some(Role::None) => is_main && self.further_roles.is_empty(),
            _ => is_main || self.further_roles.iter().any(|further| further == role),
        }
    }

    /// Whether the person is in one of an area's teams or queues.
    #[must_use]
    pub fn is_within(&self, area: &Area) -> bool {
        area.has_team(&self.team) || area.has_any_queue(&self.queues)
    }
}

impl Filter {
    fn admits(&self, person: &Person) -> bool {
        (self.queue.is_empty() || person.queues.contains(&self.queue))
            && !person.queues.contains(&self.outside)
            && (self.role.is_empty() || person.holds(&self.role))
            && self.team.as_ref().is_none_or(|team| person.team == *team)
            && self.within.as_ref().is_none_or(|area| person.is_within(area))
            && self.state.is_none_or(|state| person.state == state)
    }
}

fn has_words(person: &Person, names: &Names, words: &str) -> bool {
    let (name, email) = (fold(&person.name), fold(&person.email));
    words.split_whitespace().all(|word| {
        let own = [name.as_str(), email.as_str(), names.of_team(person)];
        own.into_iter().chain(names.of_queues(person)).any(|text| text.contains(word))
    })
}

/// The people that a filter admits, in its order.
pub async fn find(db: &Db, domain: &Domain, filter: &Filter) -> Result<Vec<Person>> {
    let words = fold(&limits::name("name", &filter.search)?);
    let queues = cluster_config::list(db, &domain.id, Kind::Queue).await?;
    let queues = queues.into_iter().map(|queue| (queue.id, fold(&queue.name)));
    let teams = teams::list(db, &domain.id).await?.into_iter().map(|team| (team.id, fold(&team.name)));
    let names = Names(queues.chain(teams).collect());
    let mut people = all(db, domain).await?;
    people.retain(|person| filter.admits(person) && (words.is_empty() || has_words(person, &names, &words)));
    people.sort_by_cached_key(|person| (fold(&person.name), person.id.clone()));
    match filter.order {
        Order::Name => {}
        Order::Role => people.sort_by_key(|person| person.role),
        Order::Team => people.sort_by_cached_key(|person| names.of_team(person).to_owned()),
        Order::Queues => people.sort_by_cached_key(|person| names.of_queues(person).min().map(str::to_owned)),
        Order::State => people.sort_by_key(|person| (person.state, person.signed_in_at)),
    }
    if filter.descending {
        people.reverse();
    }
    Ok(people)
}
