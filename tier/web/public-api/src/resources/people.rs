//! People: users, with their desks. An agent that no user works as is not among them.

use super::roles::{NewRoleAssignment, RoleAssignment};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::Identified;
use crate::paging::{Page, Paging, list_query};
use crate::values::{NoInput, Optional, choices, inputs, non_empty, outputs};
use messages::organisation::assignments::Assignment;
use messages::sql::Json;
use messages::staff::people::list::{Filter, Person as ListedPerson, State};
use messages::staff::users::{self, Role, User};
use web_base::api::Id;
use web_base::{Problem, Result};
use web_services::people::{Desk, Skill as DeskSkill};
use web_staff::people::changes::{self as person_changes, DeskChange, PersonChange};
use web_staff::people::person::{self, PersonDetails};
use web_staff::people::users::Extras;

choices! {
    /// A person's main role. With `none` they have only their further roles.
    enum MainRole { Agent, Supervisor, Administrator, None }
}

outputs! {
    /// A person as a list shows them.
    pub(crate) struct PersonSummary {
        id: String,
        name: String,
        email: String,
        /// The extension or number at which they take calls.
        phone: Option<String>,
        role: MainRole,
        team_id: Option<String>,
        /// The id by which conversations and cases name them; `null` without a desk in this workspace.
        agent_id: Option<String>,
        /// The queues whose conversations they take.
        queue_ids: Vec<String>,
        /// A disabled person cannot sign in.
        disabled: bool,
    }

    /// A person who can sign in: an agent, a supervisor or an administrator.
    pub(crate) struct Person {
        #[serde(flatten)]
        summary: PersonSummary,
        further_roles: Vec<RoleAssignment>,
        /// The queues that the main role `supervisor` is limited to. Without any, it has all.
        supervised_queue_ids: Vec<String>,
        /// Whether they can take conversations in this workspace.
        has_desk: bool,
        /// The name that customers see; `null` without a desk.
        display_name: Option<String>,
        skills: Vec<Skill>,
        /// The points of work that they take at once; `null` without a desk.
        capacity: Option<u32>,
    }

    struct Skill {
        name: String,
        level: u32,
    }
}

list_query! {
    pub(crate) struct PeopleQuery {
        /// Words that are each in the name, the e-mail address, or the name of the team or of a queue.
        search: Optional<String>,
        /// The person with this e-mail address.
        email: Optional<String>,
        /// The person whom conversations and cases name by this id.
        agent_id: Optional<String>,
        /// The members of this team.
        team_id: Optional<String>,
        /// The members of this queue.
        queue_id: Optional<String>,
        /// The holders of this main or further role.
        role_id: Optional<String>,
        /// Only the disabled people, or only the others.
        disabled: Optional<bool>,
    }
}

inputs! {
    /// The person gets no password and no invitation. They sign in by single sign-on, or are invited from People.
    pub(crate) struct NewPerson {
        name: String,
        email: String,
        /// By default `agent`.
        #[serde(default)]
        role: Optional<MainRole>,
        #[serde(default)]
        further_roles: Optional<Vec<NewRoleAssignment>>,
        #[serde(default)]
        supervised_queue_ids: Optional<Vec<String>>,
        #[serde(default)]
        team_id: Optional<Option<String>>,
        #[serde(default)]
        phone: Optional<Option<String>>,
        /// By default an agent gets a desk, and so does anybody with a display name, queues, skills or a capacity.
        #[serde(default)]
        has_desk: Optional<bool>,
        /// By default the name.
        #[serde(default)]
        display_name: Optional<String>,
        #[serde(default)]
        queue_ids: Optional<Vec<String>>,
        #[serde(default)]
        skills: Optional<Vec<NewSkill>>,
        /// By default 100.
        #[serde(default)]
        capacity: Optional<Option<u16>>,
    }

    /// The fields that are left out stay as they are. A list replaces the present one.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct PersonChanges {
        name: Optional<String>,
        email: Optional<String>,
        role: Optional<MainRole>,
        further_roles: Optional<Vec<NewRoleAssignment>>,
        supervised_queue_ids: Optional<Vec<String>>,
        team_id: Optional<Option<String>>,
        phone: Optional<Option<String>>,
        /// Disabling ends the person's sessions and hands their conversations back.
        disabled: Optional<bool>,
        /// `false` deletes the desk. A display name, queues, skills or a capacity create a missing one.
        has_desk: Optional<bool>,
        display_name: Optional<String>,
        queue_ids: Optional<Vec<String>>,
        skills: Optional<Vec<NewSkill>>,
        /// `null` restores the default of 100.
        capacity: Optional<Option<u16>>,
    }

    struct NewSkill {
        name: String,
        level: u16,
    }
}

impl MainRole {
    fn of(role: Role) -> Self {
        match role {
            Role::Agent => Self::Agent,
            Role::Supervisor => Self::Supervisor,
            Role::Administrator => Self::Administrator,
            Role::None => Self::None,
        }
    }

    fn stored(self) -> Role {
        match self {
            Self::Agent => Role::Agent,
            Self::Supervisor => Role::Supervisor,
            Self::Administrator => Role::Administrator,
            Self::None => Role::None,
        }
    }
}

impl Identified for Person {
    fn id(&self) -> String {
        self.summary.id.clone()
    }
}

/// `None` for an agent without a user.
fn summary(person: ListedPerson) -> Option<PersonSummary> {
    Some(PersonSummary {
        role: MainRole::of(person.role?),
        id: person.id,
        name: person.name,
        email: person.email,
        phone: non_empty(&person.phone),
        team_id: non_empty(&person.team),
        agent_id: non_empty(&person.agent),
        queue_ids: person.queues,
        disabled: person.state == State::Disabled,
    })
}

pub(crate) async fn list(call: &Call, query: PeopleQuery) -> Result<Page<PersonSummary>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let filter = Filter {
        search: query.search.or_default(),
        queue: query.queue_id.or_default(),
        role: query.role_id.or_default(),
        team: query.team_id.0,
        ..Filter::default()
    };
    let mut people: Vec<PersonSummary> =
        person::find(&call.caller, filter).await?.into_iter().filter_map(summary).collect();
    if let Some(email) = query.email.0 {
        let id = users::find(call.store(), &email).await?.map(|user| user.id).unwrap_or_default();
        people.retain(|person| person.id == id);
    }
    if query.agent_id.0.is_some() {
        people.retain(|person| person.agent_id == query.agent_id.0);
    }
    if let Some(disabled) = query.disabled.0 {
        people.retain(|person| person.disabled == disabled);
    }
    Ok(paging.page_of_all(people, |person| person.id.clone()))
}

/// A person's user, desk and phone.
async fn stored(call: &Call, id: &str) -> Result<(User, Option<Desk>, String)> {
    let PersonDetails { user, desk, phone, .. } = person::get(&call.caller, Id { id: id.to_owned() }).await?;
    Ok((user.ok_or_else(|| Problem::unknown("user"))?, desk, phone))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Person> {
    let (user, desk, phone) = stored(call, id).await?;
    let has_desk = desk.is_some();
    let desk = desk.unwrap_or_default();
    Ok(Person {
        summary: PersonSummary {
            id: user.id,
            name: user.name,
            email: user.email,
            phone: non_empty(&phone),
            role: MainRole::of(user.role),
            team_id: non_empty(&user.team),
            agent_id: has_desk.then_some(user.agent),
            queue_ids: desk.queues,
            disabled: user.disabled,
        },
        further_roles: user.assignments.0.into_iter().map(RoleAssignment::from).collect(),
        supervised_queue_ids: user.queues.0,
        has_desk,
        display_name: non_empty(&desk.name),
        skills: desk.skills.into_iter().map(|DeskSkill { name, level }| Skill { name, level }).collect(),
        capacity: desk.capacity,
    })
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Person> {
    read(call, call.id()).await
}

pub(crate) async fn create(call: &Call, new: NewPerson) -> Result<Person> {
    let role = new.role.or(MainRole::Agent);
    let changes = PersonChanges {
        name: Optional(Some(new.name)),
        email: Optional(Some(new.email)),
        role: Optional(Some(role)),
        further_roles: new.further_roles,
        supervised_queue_ids: new.supervised_queue_ids,
        team_id: new.team_id,
        phone: new.phone,
        has_desk: Optional(new.has_desk.0.or((role == MainRole::Agent).then_some(true))),
        display_name: new.display_name,
        queue_ids: new.queue_ids,
        skills: new.skills,
        capacity: new.capacity,
        ..PersonChanges::default()
    };
    save(call, User::default(), changes).await
}

pub(crate) async fn update(call: &Call, changes: PersonChanges) -> Result<Person> {
    let (user, _, _) = stored(call, call.id()).await?;
    save(call, user, changes).await
}

/// Changes a person, or creates one if `former` has no id.
async fn save(call: &Call, former: User, mut changes: PersonChanges) -> Result<Person> {
    let name = changes.name.0.clone().unwrap_or_else(|| former.name.clone());
    let desk = desk_change(name, &mut changes)?;
    let assignments = match changes.further_roles.0.take() {
        Some(roles) => {
            let given = roles.into_iter().map(NewRoleAssignment::into_stored).collect();
            Some(call.caller.all_grantable(given, &former.assignments).await.map_err(unknown_reference)?)
        }
        None => None,
    };
    let phone = std::mem::take(&mut changes.phone).text();
    let change = PersonChange {
        user: &|stored| changed_user(stored, &changes, assignments.as_deref()),
        agent: String::new(),
        desk,
        password: String::new(),
        phone,
        extras: Extras { idempotent: call.idempotent.clone(), ..Extras::default() },
    };
    let id = person_changes::save(&call.caller, former, change).await.map_err(unknown_reference)?;
    read(call, &id).await
}

fn changed_user(user: User, changes: &PersonChanges, assignments: Option<&[Assignment]>) -> Result<User> {
    let role = changes.role.0.map_or(user.role, MainRole::stored);
    let queues = changes.supervised_queue_ids.0.clone();
    if role != Role::Supervisor && queues.as_ref().is_some_and(|ids| !ids.is_empty()) {
        return Err(Problem::invalid(
            "supervised_queue_ids: only the main role supervisor can be limited to queues",
        ));
    }
    Ok(User {
        name: changes.name.0.clone().unwrap_or(user.name),
        email: changes.email.0.clone().unwrap_or(user.email),
        role,
        queues: queues.map_or(user.queues, Json),
        disabled: changes.disabled.0.unwrap_or(user.disabled),
        assignments: assignments.map_or(user.assignments, |given| Json(given.to_vec())),
        team: changes.team_id.0.clone().map_or(user.team, Option::unwrap_or_default),
        ..user
    })
}

/// Takes the desk's fields out of the changes. A new desk gets the person's name.
fn desk_change(name: String, changes: &mut PersonChanges) -> Result<DeskChange> {
    let skill = |NewSkill { name, level }| DeskSkill { name, level: level.into() };
    let display_name = changes.display_name.0.take();
    let queues = changes.queue_ids.0.take();
    let skills: Option<Vec<DeskSkill>> =
        changes.skills.0.take().map(|skills| skills.into_iter().map(skill).collect());
    let capacity = changes.capacity.0.map(|capacity| capacity.map(u32::from));
    let needs_desk = display_name.is_some()
        || queues.as_ref().is_some_and(|ids| !ids.is_empty())
        || skills.as_ref().is_some_and(|skills| !skills.is_empty())
        || capacity.flatten().is_some();
    if changes.has_desk.0 == Some(false) {
        let refusal = "has_desk: a person without a desk has no display name, queues, skills or capacity";
        return if needs_desk { Err(Problem::invalid(refusal)) } else { Ok(DeskChange::Remove) };
    }
    let change = move |desk: &mut Desk| {
        if let Some(name) = &display_name {
            desk.name.clone_from(name);
        }
        if let Some(queues) = &queues {
            desk.queues.clone_from(queues);
        }
        if let Some(skills) = &skills {
            desk.skills.clone_from(skills);
        }
        desk.capacity = capacity.unwrap_or(desk.capacity);
    };
    let mut new = Desk { name, ..Desk::default() };
    change(&mut new);
    let is_wanted = needs_desk || changes.has_desk.0 == Some(true);
    Ok(DeskChange::Edit { change: Box::new(change), new: is_wanted.then_some(new) })
}
