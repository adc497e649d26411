//! Nobody gives a right that they lack. Nor do they change a user who has one, since they could then sign in as that user.

use crate::Caller;
use crate::{Problem, Result};
use messages::accounts::domains;
use messages::organisation::assignments::{ASSIGNMENTS_MAX, Assignment};
use messages::organisation::permissions::{Grants, Organisation};
use messages::organisation::rights::Right;
use messages::organisation::roles::BuiltInRole;
use messages::staff::users::User;
use messages::wording;

impl Caller {
    /// Refuses rights that the caller does not hold in the same places.
    pub fn check_may_grant(&self, grants: &Grants) -> Result {
        let Some(right) = self.permissions.grants().first_missing(grants) else { return Ok(()) };
        let right = right.word();
        let message = wording!(
            "cannot_grant",
            "this involves the right '{right}' where you do not have it yourself: ask an administrator",
            right
        );
        Err(Problem::forbidden(message).about(right))
    }

    /// An assignment from a request, checked against the account and against the caller's own rights.
    pub async fn grantable(&self, assignment: Assignment) -> Result<Assignment> {
        let organisation = self.organisation().await?;
        let given = Assignment { is_from_group: false, ..assignment };
        let assignment = organisation.checked(given, &self.domain_ids().await?)?;
        self.check_may_grant(&organisation.grants_of(&assignment))?;
        Ok(assignment)
    }

    /// The same for a user's assignments, without those that groups give. Those in `present` are not checked again,
    /// because one of their teams or queues may have been deleted since.
    pub async fn all_grantable(
        &self,
        given: Vec<Assignment>,
        present: &[Assignment],
    ) -> Result<Vec<Assignment>> {
        messages::base::limits::count("roles", given.len(), ASSIGNMENTS_MAX)?;
        let mut assignments = Vec::new();
        for assignment in given.into_iter().filter(|assignment| !assignment.is_from_group) {
            let checked =
                if present.contains(&assignment) { assignment } else { self.grantable(assignment).await? };
            if !assignments.contains(&checked) {
                assignments.push(checked);
            }
        }
        Ok(assignments)
    }

    async fn domain_ids(&self) -> Result<Vec<String>> {
        let all = domains::list(self.store(), &self.user.account).await?;
        Ok(all.into_iter().map(|domain| domain.id).collect())
    }

    /// Refuses a user who is in a domain whose people the caller does not manage, or who has a right that the caller lacks.
    pub fn check_may_manage(&self, organisation: &Organisation, user: &User) -> Result {
        let (own, grants) = (self.permissions.grants(), organisation.grants(user));
        self.check_may_grant(&grants)?;
        if own.has_wherever(Right::ManagePeople, &grants)
            && user.domains.iter().all(|domain| own.has(Right::ManagePeople, domain))
        {
            return Ok(());
        }
        Err(Problem::forbidden(wording!(
            "person_elsewhere",
            "this person is also in a workspace whose people you do not manage: ask an administrator"
        )))
    }

    /// A user who chooses leads or members decides whose work a lead sees, and so must see everybody's.
    pub fn check_may_arrange_teams(&self, organisation: &Organisation) -> Result {
        let of_all_teams = Assignment::for_domain(BuiltInRole::TeamLead.word(), &self.domain.id);
        self.check_may_grant(&organisation.grants_of(&of_all_teams))
    }
}
