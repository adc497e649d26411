//! Teams. Their members are set with the people.

use crate::call::Call;
use crate::errors::unknown_reference;
use crate::operation::{Identified, NoContent};
use crate::paging::{Page, Paging, Unfiltered};
use crate::values::{NoInput, Optional, inputs, outputs};
use messages::organisation::teams as stored;
use messages::sql::Json;
use web_base::api::{Id, Nothing};
use web_base::{Problem, Result};
use web_staff::organisation::teams::{self, ListedTeam};

outputs! {
    /// A set of people with leads. A person's `team_id` makes them a member.
    pub(crate) struct Team {
        id: String,
        name: String,
        /// The people who lead it, and so see its members' work.
        lead_ids: Vec<String>,
        /// Its members who are not disabled.
        member_count: i64,
    }
}

inputs! {
    pub(crate) struct NewTeam {
        /// No other team of the workspace may have it.
        name: String,
        #[serde(default)]
        lead_ids: Optional<Vec<String>>,
    }

    /// The fields that are left out stay as they are.
    #[derive(Default)]
    #[serde(default)]
    pub(crate) struct TeamChanges {
        name: Optional<String>,
        /// Replaces the leads.
        lead_ids: Optional<Vec<String>>,
    }
}

impl Identified for Team {
    fn id(&self) -> String {
        self.id.clone()
    }
}

async fn visible(call: &Call) -> Result<Vec<Team>> {
    let team = |ListedTeam { team, members, .. }| Team {
        id: team.id,
        name: team.name,
        lead_ids: team.leads.0,
        member_count: members,
    };
    Ok(teams::list(&call.caller, Nothing {}).await?.into_iter().map(team).collect())
}

pub(crate) async fn list(call: &Call, query: Unfiltered) -> Result<Page<Team>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    Ok(paging.page_of_all(visible(call).await?, Team::id))
}

pub(crate) async fn read(call: &Call, id: &str) -> Result<Team> {
    visible(call).await?.into_iter().find(|team| team.id == id).ok_or_else(|| Problem::unknown("team"))
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Team> {
    read(call, call.id()).await
}

/// Changes the locked team, or a new one if the id is empty.
async fn save(call: &Call, id: &str, changes: TeamChanges) -> Result<Team> {
    let (tx, mut team) = teams::begin_change(&call.caller, id).await?;
    team.name = changes.name.or(team.name);
    team.leads = Json(changes.lead_ids.or(team.leads.0));
    let id = stored::save(&tx, team).await.map_err(unknown_reference)?;
    call.commit(tx, &id).await?;
    read(call, &id).await
}

pub(crate) async fn create(call: &Call, new: NewTeam) -> Result<Team> {
    save(call, "", TeamChanges { name: Optional(Some(new.name)), lead_ids: new.lead_ids }).await
}

pub(crate) async fn update(call: &Call, changes: TeamChanges) -> Result<Team> {
    let team = read(call, call.id()).await?;
    save(call, &team.id, changes).await
}

pub(crate) async fn delete(call: &Call, _: NoInput) -> Result<NoContent> {
    teams::delete(&call.caller, Id { id: call.id().to_owned() }).await?;
    Ok(NoContent)
}
