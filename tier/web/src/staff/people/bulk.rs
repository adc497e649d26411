//! The endpoints that change many people at once. One person's refusal does not stop the others, and a repeat changes
//! nothing.

use super::person::{UserOrAgent, editor};
use super::users::{self as user_calls, Extras};
use crate::api::{answers, requests};
use crate::cluster::domain_of;
use crate::people::{PeopleEditor, SavedDesk};
use crate::problem::Refusal;
use crate::staff::Caller;
use crate::{Problem, Result};
use futures::future::join_all;
use messages::base::limits;
use messages::staff::users::{Role, User};
use messages::wording;
use std::collections::BTreeSet;

/// People of one request.
const PEOPLE_MAX: usize = 50;
/// The queues that an agent can be in.
const QUEUES_MAX: usize = 64;

requests! {
    pub(crate) struct SomePeople {
        /// Their ids in the list.
        people: BTreeSet<String>,
    }

    pub(crate) struct PeopleAndQueues {
        people: BTreeSet<String>,
        queues: BTreeSet<String>,
    }

    pub(crate) struct PeopleAndRole {
        people: BTreeSet<String>,
        role: Role,
    }
}

answers! {
    /// A person whom a change has left out.
    pub(crate) struct LeftOut {
        name: String,
        refusal: Refusal,
    }
}

impl LeftOut {
    fn new(user_or_agent: &UserOrAgent, problem: &Problem) -> Self {
        Self { name: user_or_agent.name().to_owned(), refusal: problem.refusal() }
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

#[derive(Clone, Copy, PartialEq)]
enum Membership {
    Join,
    Leave,
}

/// Those without a desk get one.
pub(crate) async fn join(caller: &Caller, request: PeopleAndQueues) -> Result<Vec<LeftOut>> {
    change_queues(caller, request, Membership::Join).await
}

pub(crate) async fn leave(caller: &Caller, request: PeopleAndQueues) -> Result<Vec<LeftOut>> {
    change_queues(caller, request, Membership::Leave).await
}

async fn change_queues(caller: &Caller, request: PeopleAndQueues, way: Membership) -> Result<Vec<LeftOut>> {
    limits::count("queues", request.queues.len(), QUEUES_MAX)?;
    request.queues.iter().try_for_each(|queue| caller.check_id(queue))?;
    let mut people = look_up(caller, &request.people, PEOPLE_MAX).await?;
    if way == Membership::Leave {
        people.retain(|user_or_agent| domain_of(user_or_agent.agent()) == caller.domain.id);
    }
    let cluster = caller.cluster(Role::Administrator)?;
    let editor = editor(caller, &cluster);
    let mut changes = Vec::new();
    for user_or_agent in &people {
        changes.push(change_desk(caller, &editor, user_or_agent, &request.queues, way));
    }
    let outcomes = join_all(changes).await;
    let mut left_out = Vec::new();
    for (user_or_agent, outcome) in people.iter().zip(outcomes) {
        match outcome {
            Ok(saved) => editor.await_desk(&saved).await?,
            Err(problem) => left_out.push(LeftOut::new(user_or_agent, &problem)),
        }
    }
    Ok(left_out)
}

async fn change_desk(
    caller: &Caller,
    editor: &PeopleEditor<'_>,
    user_or_agent: &UserOrAgent,
    queues: &BTreeSet<String>,
    way: Membership,
) -> Result<SavedDesk> {
    let saved = editor.save_desk(user_or_agent.agent(), user_or_agent.name(), |desk| match way {
        Membership::Leave => desk.queues.retain(|queue| !queues.contains(queue)),
        Membership::Join => {
            let new: Vec<String> =
                queues.iter().filter(|queue| !desk.queues.contains(queue)).cloned().collect();
            desk.queues.extend(new);
        }
    });
    let saved = saved.await?;
    if let UserOrAgent::User(user) = user_or_agent
        && user.agent != saved.agent
    {
        let user =
            user_calls::within_account(caller, User { agent: saved.agent.clone(), ..user.clone() }).await?;
        user_calls::store(caller, &user, Extras::default()).await?;
    }
    Ok(saved)
}

pub(crate) async fn set_role(caller: &Caller, request: PeopleAndRole) -> Result<Vec<LeftOut>> {
    change_users(caller, &request.people, |user| user.set_role(request.role)).await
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
            left_out.push(LeftOut::new(&user_or_agent, &problem));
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
    user_calls::store(caller, &user, Extras::default()).await.map(drop)
}
