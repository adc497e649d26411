//! The endpoints for single people, and their list.

use super::changes::editor;
use super::changes::{self, PersonChange};
use super::form::{self, OriginalPerson, SubmittedUser};
use super::users::{self as user_calls, Extras};
use messages::accounts::cluster_config;
use messages::content::pictures;
use messages::organisation::assignments::Assignment;
use messages::organisation::rights::Right;
use messages::staff::people::list::{self, Filter, Person};
use messages::staff::people::onboarding::{self, FirstSteps};
use messages::staff::people::{self, Language};
use messages::staff::phones;
use messages::staff::users::{self, User};
use messages::staff::{oidc_subjects, second_factor};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::cluster::domain_of;
use web_services::people::Desk;

/// Rows of a page.
const PAGE: usize = 50;

requests! {
    pub struct ListPeople {
        filter: Filter,
        /// From 0.
        page: usize,
    }

    pub struct SavePerson {
        /// Absent: the agent stays without a user. Its `agent` is not read.
        user: Option<User>,
        /// The user's further roles, without those that groups give. Absent: they stay.
        assignments: Option<Vec<Assignment>>,
        /// Empty: none; absent: it stays.
        team: Option<String>,
        /// The agent that had no user so far; optional.
        agent: String,
        /// Absent: the person has no desk in this domain, and a previous one is deleted.
        desk: Option<Desk>,
        /// Empty: a new user has none, and that of another stays.
        password: String,
        language: Option<Language>,
        /// The user's extension or number. Empty: none; absent: it stays.
        phone: Option<String>,
        /// Unbinds the user from the identity provider.
        reset_sso: bool,
        /// With this, only the values that differ from it are stored, so the form undoes no later change.
        original: Option<OriginalPerson>,
    }

    pub(crate) struct AddQueues {
        names: Vec<String>,
    }
}

answers! {
    pub struct PeoplePage {
        rows: Vec<Person>,
        /// The number of all that the filter admits.
        total: usize,
        /// The wanted page, or else the last.
        page: usize,
    }

    pub struct PersonName {
        id: String,
        name: String,
        email: String,
    }

    #[derive(Default)]
    pub struct PersonDetails {
        pub user: Option<User>,
        pub desk: Option<Desk>,
        pub language: Option<Language>,
        pub phone: String,
        /// The id of the user's picture; empty without one.
        picture: String,
        /// Whether the user is bound to a person at the identity provider.
        sso: bool,
        pub(crate) has_second_factor: bool,
        /// Whether the caller may change this person.
        may_change: bool,
    }

    pub(crate) struct AddedQueues {
        added: usize,
    }
}

/// The user or agent that an id in the list refers to.
pub(crate) enum UserOrAgent {
    User(User),
    /// An agent that no user works as.
    Agent(cluster_config::Resource),
}

impl UserOrAgent {
    pub(crate) async fn of(caller: &Caller, id: &str) -> Result<Self> {
        if !id.starts_with("agent_") {
            let user = users::get(caller.store(), &caller.user.account, id).await?;
            let is_known = caller.permissions.grants().has_for_account(Right::ManagePeople)
                || caller.organisation().await?.has_domain(&user, &caller.domain.id);
            return if is_known { Ok(Self::User(user)) } else { Err(web_base::Problem::unknown("user")) };
        }
        caller.check_id(id)?;
        let agent = cluster_config::get(caller.store(), id).await?;
        if agent.id.is_empty() || agent.deleted {
            return Err(web_base::Problem::unknown("user"));
        }
        Ok(Self::Agent(agent))
    }

    pub(crate) fn name(&self) -> &str {
        match self {
            Self::User(user) => &user.name,
            Self::Agent(agent) => &agent.name,
        }
    }

    /// The agent, in any domain; empty without one.
    pub(crate) fn agent(&self) -> &str {
        match self {
            Self::User(user) => &user.agent,
            Self::Agent(agent) => &agent.id,
        }
    }
}

pub(crate) async fn first_steps(caller: &Caller, _: Nothing) -> Result<FirstSteps> {
    Ok(onboarding::of(caller.store(), &caller.domain.id).await?)
}

/// The people that a filter admits, of those whom the caller may see.
pub async fn find(caller: &Caller, filter: Filter) -> Result<Vec<Person>> {
    let filter = Filter { within: Some(caller.people_area()), ..filter };
    Ok(list::find(caller.store(), &caller.domain, &filter).await?)
}

pub(crate) async fn list(caller: &Caller, request: ListPeople) -> Result<PeoplePage> {
    let people = find(caller, request.filter).await?;
    let total = people.len();
    let page = request.page.min(total.saturating_sub(1) / PAGE);
    Ok(PeoplePage { rows: people.into_iter().skip(page * PAGE).take(PAGE).collect(), total, page })
}

/// All that a filter admits, for choosers and for a selection beyond one page.
pub(crate) async fn names(caller: &Caller, filter: Filter) -> Result<Vec<PersonName>> {
    let people = find(caller, filter).await?;
    Ok(people.into_iter().map(|Person { id, name, email, .. }| PersonName { id, name, email }).collect())
}

pub async fn get(caller: &Caller, Id { id }: Id) -> Result<PersonDetails> {
    let (user_or_agent, cluster) = (UserOrAgent::of(caller, &id).await?, caller.admin_cluster());
    let is_here = domain_of(user_or_agent.agent()) == caller.domain.id;
    let desk = if is_here { editor(caller, &cluster).desk(user_or_agent.agent()).await? } else { None };
    let user = if let UserOrAgent::User(user) = user_or_agent { Some(user) } else { None };
    let area = caller.people_area();
    let is_in_team = area.has_team(user.as_ref().map_or("", |user| &user.team));
    if !is_in_team && !desk.as_ref().is_some_and(|desk| area.has_any_queue(&desk.queues)) {
        return Err(web_base::auth::access::outside_area());
    }
    let manages_people = caller.has(Right::ManagePeople);
    let Some(user) = user else {
        return Ok(PersonDetails { desk, may_change: manages_people, ..PersonDetails::default() });
    };
    let may_change = manages_people && caller.check_may_manage(&caller.organisation().await?, &user).is_ok();
    let has_second_factor = second_factor::state(caller.store(), &user.id).await?.is_on;
    let language = people::profile(caller.store(), &user.id).await?.language();
    let sso = oidc_subjects::bound_users(caller.store(), &user.account).await?.contains(&user.id);
    let phone = phones::of_user(caller.store(), &user.id).await?.typed;
    let picture = pictures::of_user(caller.store(), &user.id).await?;
    Ok(PersonDetails { user: Some(user), desk, language, phone, picture, sso, has_second_factor, may_change })
}

/// Returns the person's id in the list.
pub(crate) async fn save(caller: &Caller, request: SavePerson) -> Result<Id> {
    let SavePerson { user, assignments, team, agent, desk, password, language, phone, reset_sso, original } =
        request;
    caller.check_id(&agent)?;
    let Some(user) = user else {
        let desk = form::desk_change(original.as_ref(), Some(desk.unwrap_or_default()))?;
        return Ok(Id { id: changes::save_agent(caller, &agent, desk).await? });
    };
    let former = user_calls::former(caller, &user.id).await?;
    let assignments = match assignments {
        Some(given) => Some(caller.all_grantable(given, &former.assignments).await?),
        None => None,
    };
    let desk = form::desk_change(original.as_ref(), desk)?;
    let submitted = SubmittedUser { user, assignments, team, original };
    let change = PersonChange {
        user: &|stored| submitted.applied_to(stored),
        agent,
        desk,
        password,
        phone,
        extras: Extras { reset_sso, language, ..Extras::default() },
    };
    Ok(Id { id: changes::save(caller, former, change).await? })
}

/// Deletes an agent. A user is never deleted, so that the audit log keeps its names.
pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    caller.check_id(&id)?;
    let cluster = caller.admin_cluster();
    editor(caller, &cluster).remove_desk(&id).await?;
    Ok(Nothing {})
}

pub(crate) async fn add_queues(caller: &Caller, request: AddQueues) -> Result<AddedQueues> {
    let cluster = caller.admin_cluster();
    Ok(AddedQueues { added: editor(caller, &cluster).add_queues(&request.names).await? })
}
