//! The endpoints that list a planner's people and their requests.

use messages::organisation::rights::Right::ManagePlanning;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};
use workforce::requests::lists::{self, List, Requests};
use workforce::schedules::people::{self, Member};

requests! {
    pub(crate) struct ScheduleRequestFilter {
        list: List,
        /// A part of a person's name.
        search: String,
    }
}

answers! {
    pub(crate) struct LeavePerson {
        agent: String,
        name: String,
    }
}

pub(super) async fn managed_people(caller: &Caller) -> Result<Vec<Member>> {
    Ok(people::of_area(caller.store(), &caller.domain.id, &caller.area(ManagePlanning)).await?)
}

pub(super) async fn get(caller: &Caller, filter: ScheduleRequestFilter) -> Result<Requests> {
    let mut members = managed_people(caller).await?;
    lists::keep_named(&mut members, &filter.search)?;
    Ok(lists::of_people(caller.store(), &caller.domain.id, &members, filter.list).await?)
}

pub(super) async fn choices(caller: &Caller, _: Nothing) -> Result<Vec<LeavePerson>> {
    let members = managed_people(caller).await?.into_iter();
    Ok(members.map(|member| LeavePerson { agent: member.agent, name: member.name }).collect())
}
