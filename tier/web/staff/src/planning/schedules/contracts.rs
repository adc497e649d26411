//! The endpoints for contracts, and for who has which.

use super::{ScheduledTeam, read_only, teams_of};
use crate::done;
use crate::planning::visible_area;
use messages::accounts::audit::changes::Target;
use messages::organisation::rights::Right::ManagePlanning;
use messages::wording;
use std::collections::BTreeSet;
use web_base::Caller;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::{Problem, Result};
use workforce::schedules::contracts::{self, NamedContract};
use workforce::schedules::people::{self, Member};

requests! {
    pub(crate) struct SaveContract {
        contract: NamedContract,
    }

    /// What is absent stays as it is.
    pub(crate) struct AssignContract {
        agents: BTreeSet<String>,
        contract: Option<String>,
        is_left_out: Option<bool>,
    }
}

answers! {
    pub(crate) struct ContractList {
        contracts: Vec<NamedContract>,
        people: Vec<Member>,
        teams: Vec<ScheduledTeam>,
        /// The agents whom the user may only see.
        read_only: Vec<String>,
        may_change_contracts: bool,
    }
}

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<ContractList> {
    let people = people::of_area(caller.store(), &caller.domain.id, &visible_area(caller)).await?;
    Ok(ContractList {
        contracts: contracts::list(caller.store(), &caller.domain.id).await?,
        teams: teams_of(caller, &people).await?,
        read_only: read_only(caller, people.iter()),
        may_change_contracts: caller.area(ManagePlanning).is_whole,
        people,
    })
}

fn check_plans_everybody(caller: &Caller) -> Result {
    if caller.area(ManagePlanning).is_whole {
        return Ok(());
    }
    Err(Problem::forbidden(wording!(
        "contract_shared",
        "contracts are shared by all teams: ask a planner of the whole workspace to change them"
    )))
}

pub(super) async fn save(caller: &Caller, SaveContract { contract }: SaveContract) -> Result<Id> {
    check_plans_everybody(caller)?;
    let tx = caller.store().begin().await?;
    let id = contracts::save(&tx, &caller.domain.id, contract).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    check_plans_everybody(caller)?;
    let tx = caller.store().begin().await?;
    contracts::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}

pub(super) async fn assign(caller: &Caller, request: AssignContract) -> Result<Nothing> {
    let domain = &caller.domain.id;
    let mut members = people::of_area(caller.store(), domain, &caller.area(ManagePlanning)).await?;
    members.retain(|member| request.agents.contains(&member.agent));
    if members.len() < request.agents.len() {
        return Err(Problem::unknown("agent"));
    }
    let tx = caller.store().begin().await?;
    if let Some(contract) = &request.contract {
        people::set_contract(&tx, domain, &members, contract).await?;
    }
    if let Some(is_left_out) = request.is_left_out {
        people::set_left_out(&tx, domain, &members, is_left_out).await?;
    }
    for member in &members {
        let new = people::Member {
            contract: request.contract.as_ref().unwrap_or(&member.contract).clone(),
            is_left_out: request.is_left_out.unwrap_or(member.is_left_out),
            ..member.clone()
        };
        caller.note_change(Target { kind: "agent", id: &member.agent, name: &member.name }, member, &new);
    }
    done(tx).await
}
