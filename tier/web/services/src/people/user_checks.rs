//! The changes of a user that a caller may make.

use messages::organisation::permissions::Organisation;
use messages::staff::users::User;
use messages::wording;
use web_base::Caller;
use web_base::{Problem, Result};

/// Refuses a change that is beyond the caller's rights. `former` has no id if the user is new.
pub fn check_change(caller: &Caller, organisation: &Organisation, former: &User, user: &User) -> Result {
    if !former.id.is_empty() {
        caller.check_may_manage(organisation, former)?;
    }
    if user.team != former.team {
        check_move(caller, organisation, former, &user.team)?;
    }
    caller.check_may_manage(organisation, user)
}

/// Refuses a move into a team, or with the empty id out of all, unless both teams are of the caller's domain.
pub fn check_move(caller: &Caller, organisation: &Organisation, user: &User, team: &str) -> Result {
    caller.check_may_arrange_teams(organisation)?;
    let is_here =
        |team: &str| team.is_empty() || organisation.domain_of_team(team) == Some(&caller.domain.id);
    if !is_here(team) {
        return Err(Problem::unknown("team"));
    }
    if !is_here(&user.team) {
        return Err(Problem::wrong(wording!(
            "team_elsewhere",
            "this person is in a team of another workspace: remove them there first"
        )));
    }
    Ok(())
}
