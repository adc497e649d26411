//! The endpoints that change many people's desks at once: their queues, skills and capacity.

use super::bulk::{LeftOut, PEOPLE_MAX, look_up};
use super::changes::editor;
use super::changes::{undo_if_refused, with_agent};
use super::person::UserOrAgent;
use super::users::{self as user_calls, Extras};
use futures::future::join_all;
use messages::base::limits;
use messages::staff::users::User;
use messages::wording;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::requests;
use web_base::cluster::domain_of;
use web_base::{Problem, Result};
use web_services::people::{Desk, PeopleEditor, Skill};

/// The queues that an agent can be in, and the skills that it can have.
const LISTED_MAX: usize = 64;

requests! {
    pub(crate) struct PeopleAndQueues {
        people: BTreeSet<String>,
        queues: BTreeSet<String>,
    }

    pub(crate) struct PeopleAndSkills {
        people: BTreeSet<String>,
        /// These are added, or get this level. Other skills stay.
        set: Vec<Skill>,
        /// The names of the skills to take away.
        remove: Vec<String>,
    }

    pub(crate) struct PeopleAndCapacity {
        people: BTreeSet<String>,
        /// In points. Absent: all 100.
        capacity: Option<u32>,
    }
}

/// What a change does with a person who has no desk in the domain.
#[derive(Clone, Copy, PartialEq)]
enum WithoutDesk {
    GetsOne,
    IsPassedOver,
    IsLeftOut,
}

pub(crate) async fn join(caller: &Caller, request: PeopleAndQueues) -> Result<Vec<LeftOut>> {
    check_queues(caller, &request.queues)?;
    let join = |desk: &mut Desk| {
        let new: Vec<String> =
            request.queues.iter().filter(|id| !desk.queues.contains(id)).cloned().collect();
        desk.queues.extend(new);
    };
    change_desks(caller, &request.people, WithoutDesk::GetsOne, &join).await
}

pub(crate) async fn leave(caller: &Caller, request: PeopleAndQueues) -> Result<Vec<LeftOut>> {
    check_queues(caller, &request.queues)?;
    let leave = |desk: &mut Desk| desk.queues.retain(|queue| !request.queues.contains(queue));
    change_desks(caller, &request.people, WithoutDesk::IsPassedOver, &leave).await
}

fn check_queues(caller: &Caller, queues: &BTreeSet<String>) -> Result {
    limits::count("queues", queues.len(), LISTED_MAX)?;
    queues.iter().try_for_each(|queue| caller.check_id(queue))
}

pub(crate) async fn set_skills(caller: &Caller, request: PeopleAndSkills) -> Result<Vec<LeftOut>> {
    limits::count("skills", request.set.len().max(request.remove.len()), LISTED_MAX)?;
    let change = |desk: &mut Desk| {
        desk.skills.retain(|skill| !request.remove.contains(&skill.name));
        request.set.iter().for_each(|skill| desk.set_skill(skill));
    };
    change_desks(caller, &request.people, WithoutDesk::IsLeftOut, &change).await
}

pub(crate) async fn set_capacity(caller: &Caller, request: PeopleAndCapacity) -> Result<Vec<LeftOut>> {
    change_desks(caller, &request.people, WithoutDesk::IsLeftOut, &|desk| desk.capacity = request.capacity)
        .await
}

type Change<'a> = &'a (dyn Fn(&mut Desk) + Sync);

async fn change_desks(
    caller: &Caller,
    ids: &BTreeSet<String>,
    without_desk: WithoutDesk,
    change: Change<'_>,
) -> Result<Vec<LeftOut>> {
    let gets_changed = |person: &UserOrAgent| {
        without_desk == WithoutDesk::GetsOne || domain_of(person.agent()) == caller.domain.id
    };
    let (people, others): (Vec<_>, Vec<_>) =
        look_up(caller, ids, PEOPLE_MAX).await?.into_iter().partition(gets_changed);
    let mut left_out = Vec::new();
    if without_desk == WithoutDesk::IsLeftOut {
        let problem = Problem::wrong(wording!(
            "person_without_desk",
            "this person has no desk: add them to a queue first"
        ));
        left_out.extend(others.iter().map(|person| LeftOut::new(person.name(), &problem)));
    }
    let cluster = caller.admin_cluster();
    let editor = editor(caller, &cluster);
    let mut changes = Vec::new();
    for person in &people {
        changes.push(change_desk(caller, &editor, person, change));
    }
    let outcomes = join_all(changes).await;
    for (person, outcome) in people.iter().zip(outcomes) {
        if let Err(problem) = outcome {
            left_out.push(LeftOut::new(person.name(), &problem));
        }
    }
    Ok(left_out)
}

async fn change_desk(
    caller: &Caller,
    editor: &PeopleEditor<'_>,
    person: &UserOrAgent,
    change: Change<'_>,
) -> Result {
    if let UserOrAgent::User(user) = person {
        caller.check_may_manage(&caller.organisation().await?, user)?;
    }
    let saved = editor.save_desk(person.agent(), person.name(), change).await?;
    if let UserOrAgent::User(user) = person
        && user.agent != saved.agent
    {
        let domains = user_calls::own_domains(caller).await?;
        let give_desk = |stored: User| -> Result<User> {
            user_calls::within_account(caller, &domains, with_agent(stored, &user.agent, &saved.agent)?)
        };
        let stored = user_calls::store(caller, &user.id, &give_desk, Extras::default()).await;
        undo_if_refused(editor, Some(&saved), stored).await?;
    }
    Ok(())
}
