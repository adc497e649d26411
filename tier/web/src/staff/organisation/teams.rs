//! The endpoints for teams. Their members are set with the people.

use crate::Result;
use crate::api::{Id, Nothing, answers, requests};
use crate::staff::{Caller, done};
use messages::organisation::rights::Right;
use messages::organisation::teams::{self, Team};
use messages::staff::users;
use std::collections::HashMap;

requests! {
    pub(crate) struct SaveTeam {
        pub(crate) team: Team,
    }
}

answers! {
    pub(crate) struct ListedTeam {
        #[serde(flatten)]
        pub(crate) team: Team,
        /// In the order of `leads`.
        pub(crate) lead_names: Vec<String>,
        /// The number of its members who are not disabled.
        pub(crate) members: i64,
    }
}

/// The teams whose people the caller may see, by name.
pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<ListedTeam>> {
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

pub(crate) async fn save(caller: &Caller, SaveTeam { team }: SaveTeam) -> Result<Id> {
    caller.check_may_arrange_teams(&caller.organisation().await?)?;
    let team = Team { account: caller.user.account.clone(), domain: caller.domain.id.clone(), ..team };
    let tx = caller.store().begin().await?;
    let id = teams::save(&tx, team).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    caller.check_may_arrange_teams(&caller.organisation().await?)?;
    let tx = caller.store().begin().await?;
    teams::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}
