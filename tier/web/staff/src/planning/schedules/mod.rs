//! The planners' endpoints for contracts and schedules. A right for some queues or teams covers their members.

mod contracts;
mod reading;
mod writing;

use super::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::{ManagePlanning, ViewPlanning};
use messages::organisation::teams;
use web_base::Caller;
use web_base::Result;
use web_base::api::answers;
use workforce::schedules::people::Member;

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPlanning, ManagePlanning]:
            "planning/contracts" => contracts::list,
            "planning/schedules/week" => reading::week,
            "planning/schedules/preparation" => reading::preparation,
            "planning/schedules/coverage" => reading::coverage,
            "planning/schedules/changes" => reading::changes;
        [ManagePlanning]:
            "planning/contracts/save" => contracts::save,
            "planning/contracts/delete" => contracts::delete,
            "planning/contracts/assign" => contracts::assign,
            "planning/schedules/generate" => writing::generate,
            "planning/schedules/outcome" => writing::outcome,
            "planning/schedules/save" => writing::save,
            "planning/schedules/publish" => writing::publish,
            "planning/schedules/discard" => writing::discard;
    },
    not_audited: &[
        "planning/contracts",
        "planning/schedules/week",
        "planning/schedules/preparation",
        "planning/schedules/coverage",
        "planning/schedules/changes",
        "planning/schedules/outcome",
    ],
    audit_subjects: &[
        ("planning/contracts/save", "/contract/name"),
        ("planning/contracts/assign", "/contract"),
        ("planning/contracts/assign", "/agents"),
        ("planning/schedules/", "/week"),
    ],
    with_large_body: &[],
};

answers! {
    pub(crate) struct ScheduledTeam {
        id: String,
        name: String,
    }
}

async fn teams_of(caller: &Caller, members: &[Member]) -> Result<Vec<ScheduledTeam>> {
    let mut teams = teams::list(caller.store(), &caller.domain.id).await?;
    teams.retain(|team| members.iter().any(|member| member.team == team.id));
    Ok(teams.into_iter().map(|team| ScheduledTeam { id: team.id, name: team.name }).collect())
}

/// The agents among some members whom the caller may not schedule.
fn read_only<'a>(caller: &Caller, members: impl Iterator<Item = &'a Member>) -> Vec<String> {
    let managed = caller.area(ManagePlanning);
    members.filter(|member| !member.is_in(&managed)).map(|member| member.agent.clone()).collect()
}
