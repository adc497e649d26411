//! The endpoints for teams. Their members are set with the people.

use crate::done;
use crate::people::form::{merge_list, merge_value};
use messages::Tx;
use messages::base::limits;
use messages::organisation::rights::Right;
use messages::organisation::teams::{self, LEADS_MAX, Team};
use messages::staff::users;
use std::collections::HashMap;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub struct SaveTeam {
        team: Team,
        /// The team as the form showed it. With this, only the differences are stored.
        original: Option<Team>,
    }
}

answers! {
    pub struct ListedTeam {
        #[serde(flatten)]
        pub team: Team,
        /// In the order of `leads`.
        pub(crate) lead_names: Vec<String>,
        /// The number of its members who are not disabled.
        pub members: i64,
    }
}

/// The teams whose people the caller may see, by name.
pub async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedTeam>> {
    let (store, account) = (caller.store(), &caller.user.account);
    let mut teams = teams::list(store, &caller.domain.id).await?;
    if !caller.has(Right::ManageTeams) {
        let area = caller.people_area();
        teams.retain(|team| area.has_team(&team.id));
    }
    let sizes = teams::sizes(store, account).await?;
    let leads: Vec<&String> = teams.iter().flat_map(|team| team.leads.iter()).collect();
    let names: HashMap<String, String> = users::names(store, &leads).await?;
    let listed = |team: Team| ListedTeam {
        lead_names: team.leads.iter().map(|id| names.get(id).cloned().unwrap_or_default()).collect(),
        members: sizes.get(&team.id).copied().unwrap_or(0),
        team,
    };
    Ok(teams.into_iter().map(listed).collect())
}

/// Begins the change of a team, and returns the locked team. The empty id gives a new one.
pub async fn begin_change(caller: &Caller, id: &str) -> Result<(Tx, Team)> {
    caller.check_may_arrange_teams(&caller.organisation().await?)?;
    let tx = caller.store().begin().await?;
    let team = if id.is_empty() {
        Team { account: caller.user.account.clone(), domain: caller.domain.id.clone(), ..Team::default() }
    } else {
        teams::lock(&tx, &caller.domain.id, id).await?
    };
    Ok((tx, team))
}

pub(crate) async fn save(caller: &Caller, SaveTeam { team, original }: SaveTeam) -> Result<Id> {
    let (tx, mut stored) = begin_change(caller, &team.id).await?;
    match original.filter(|_| !team.id.is_empty()) {
        Some(shown) => {
            limits::count("leads", team.leads.len(), LEADS_MAX)?;
            merge_value(&mut stored.name, &shown.name, &team.name);
            merge_list(&mut stored.leads.0, &shown.leads.0, &team.leads.0);
        }
        None => stored = Team { name: team.name, leads: team.leads, ..stored },
    }
    let id = teams::save(&tx, stored).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    caller.check_may_arrange_teams(&caller.organisation().await?)?;
    let tx = caller.store().begin().await?;
    teams::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}
