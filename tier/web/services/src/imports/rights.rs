//! The checks of an importer's rights, which each row that changes something must pass.

use crate::people::user_checks::check_change;
use messages::organisation::permissions::Organisation;
use messages::organisation::rights::Right;
use messages::staff::users::User;
use web_base::Caller;
use web_base::Result;

/// The user or command that runs an import.
pub trait Importer: Sync {
    fn check_right(&self, right: Right) -> Result;

    /// `former` has no id if the user is new.
    fn check_user_change(&self, organisation: &Organisation, former: &User, user: &User) -> Result;

    /// Refuses an importer who may not choose the members and leads of teams.
    fn check_team_change(&self, organisation: &Organisation) -> Result;
}

impl Importer for Caller {
    fn check_right(&self, right: Right) -> Result {
        self.require(right)
    }

    fn check_user_change(&self, organisation: &Organisation, former: &User, user: &User) -> Result {
        check_change(self, organisation, former, user)
    }

    fn check_team_change(&self, organisation: &Organisation) -> Result {
        self.check_may_arrange_teams(organisation)
    }
}

/// The operator at the command line, who has the store itself and so may do everything.
pub(super) struct Operator;

impl Importer for Operator {
    fn check_right(&self, _: Right) -> Result {
        Ok(())
    }

    fn check_user_change(&self, _: &Organisation, _: &User, _: &User) -> Result {
        Ok(())
    }

    fn check_team_change(&self, _: &Organisation) -> Result {
        Ok(())
    }
}
