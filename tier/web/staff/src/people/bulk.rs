//! The endpoints that change many people at once. One person's refusal does not stop the others, and a repeat changes
//! nothing.

use super::person::UserOrAgent;
use super::users::{self as user_calls, Extras};
use messages::base::limits;
use messages::organisation::assignments::{ASSIGNMENTS_MAX, Assignment};
use messages::staff::users::{self, Role, User};
use messages::wording;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::problem::Refusal;
use web_base::{Problem, Result};
use web_services::people::user_checks::check_move;

/// People of one request.
pub(super) const PEOPLE_MAX: usize = 50;

requests! {
    pub(crate) struct SomePeople {
        /// Their ids in the list.
        people: BTreeSet<String>,
    }

    pub(crate) struct PeopleAndTeam {
        pub people: BTreeSet<String>,
        /// Empty for none.
        pub team: String,
    }

    pub(crate) struct PeopleAndAssignment {
        people: BTreeSet<String>,
        assignment: Assignment,
    }

    pub(crate) struct PeopleAndRole {
        people: BTreeSet<String>,
        role: Role,
    }
}

answers! {
    /// A person or a queue that a change has left out.
    pub(crate) struct LeftOut {
        name: String,
        refusal: Refusal,
    }
}

impl LeftOut {
    pub(super) fn new(name: &str, problem: &Problem) -> Self {
        Self { name: name.to_owned(), refusal: problem.refusal() }
    }
}

pub(crate) async fn look_up(caller: &Caller, ids: &BTreeSet<String>, max: usize) -> Result<Vec<UserOrAgent>> {
    limits::count("people", ids.len(), max)?;
    let mut people = Vec::new();
    for id in ids {
        people.push(UserOrAgent::of(caller, id).await?);
    }
    Ok(people)
}

pub(crate) fn has_no_sign_in() -> Problem {
    Problem::wrong(wording!("no_sign_in", "this agent has no sign-in: give it an e-mail address first"))
}

pub(crate) async fn set_role(caller: &Caller, request: PeopleAndRole) -> Result<Vec<LeftOut>> {
    change_users(caller, &request.people, |user| user.set_role(request.role)).await
}

pub(crate) async fn add_role(caller: &Caller, request: PeopleAndAssignment) -> Result<Vec<LeftOut>> {
    let assignment = caller.grantable(request.assignment).await?;
    let add = |user: &mut User| {
        if !user.assignments.contains(&assignment) {
            user.assignments.0.push(assignment.clone());
        }
    };
    change_users(caller, &request.people, add).await
}

/// Takes a further role away for any scope, unless a group gives it.
pub(crate) async fn remove_role(caller: &Caller, request: PeopleAndAssignment) -> Result<Vec<LeftOut>> {
    let stays = |held: &Assignment| held.is_from_group || held.role != request.assignment.role;
    change_users(caller, &request.people, |user| user.assignments.0.retain(stays)).await
}

/// A team gives its members no right, so this does not need their rights.
pub(crate) async fn set_team(caller: &Caller, request: PeopleAndTeam) -> Result<Vec<LeftOut>> {
    check_move(caller, &caller.organisation().await?, &User::default(), &request.team)?;
    let mut left_out = Vec::new();
    for user_or_agent in look_up(caller, &request.people, PEOPLE_MAX).await? {
        if let Err(problem) = move_to_team(caller, &user_or_agent, &request.team).await {
            left_out.push(LeftOut::new(user_or_agent.name(), &problem));
        }
    }
    Ok(left_out)
}

async fn move_to_team(caller: &Caller, user_or_agent: &UserOrAgent, team: &str) -> Result {
    let UserOrAgent::User(user) = user_or_agent else { return Err(has_no_sign_in()) };
    let organisation = caller.organisation().await?;
    let mut tx = caller.store().begin().await?;
    let user = users::lock(&tx, &user.account, &user.id).await?;
    check_move(caller, &organisation, &user, team)?;
    users::save(&mut tx, &User { team: team.to_owned(), ..user }).await?;
    Ok(tx.commit().await?)
}

pub(crate) async fn disable(caller: &Caller, request: SomePeople) -> Result<Vec<LeftOut>> {
    change_users(caller, &request.people, |user| user.disabled = true).await
}

pub(crate) async fn enable(caller: &Caller, request: SomePeople) -> Result<Vec<LeftOut>> {
    change_users(caller, &request.people, |user| user.disabled = false).await
}

async fn change_users(
    caller: &Caller,
    ids: &BTreeSet<String>,
    change: impl Fn(&mut User) + Sync,
) -> Result<Vec<LeftOut>> {
    let mut left_out = Vec::new();
    for user_or_agent in look_up(caller, ids, PEOPLE_MAX).await? {
        if let Err(problem) = change_user(caller, &user_or_agent, &change).await {
            left_out.push(LeftOut::new(user_or_agent.name(), &problem));
        }
    }
    Ok(left_out)
}

async fn change_user(
    caller: &Caller,
    user_or_agent: &UserOrAgent,
    change: &(dyn Fn(&mut User) + Sync),
) -> Result {
    let UserOrAgent::User(former) = user_or_agent else { return Err(has_no_sign_in()) };
    let mut user = former.clone();
    change(&mut user);
    if user == *former {
        return Ok(());
    }
    // "Select all" must not lock the administrator out.
    if user.id == caller.user.id {
        return Err(Problem::wrong(wording!("own_user", "this is you: change yourself in your own form")));
    }
    let change_stored = |mut stored: User| -> Result<User> {
        change(&mut stored);
        limits::count("roles", stored.assignments.len(), ASSIGNMENTS_MAX)?;
        Ok(stored)
    };
    user_calls::store(caller, &user.id, &change_stored, Extras::default()).await.map(drop)
}
