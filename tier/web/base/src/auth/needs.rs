//! What a request needs of its caller. Every endpoint has to name one of these.

use crate::{Caller, Problem, Result};
use messages::organisation::rights::Right;
use messages::wording;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Needs {
    /// A session alone. The answer must have nothing of the workspace, since the user may have no role in it.
    OwnAccount,
    /// Any right in the workspace, for what all of its staff share.
    AnyRight,
    /// One of these rights. Without any, nobody is admitted.
    OneOf(&'static [Right]),
}

impl Caller {
    /// Whether any right is held in a domain. A role can have none there, if its scope is too narrow for them all.
    pub fn is_staff_of(&self, domain: &str) -> bool {
        Right::ALL.iter().any(|right| self.permissions.grants().has(*right, domain))
    }

    /// The same for the caller's own domain.
    pub fn is_staff(&self) -> bool {
        self.is_staff_of(&self.domain.id)
    }

    pub fn meets(&self, needs: Needs) -> bool {
        match needs {
            Needs::OwnAccount => true,
            Needs::AnyRight => self.is_staff(),
            Needs::OneOf(rights) => rights.iter().any(|right| self.has(*right)),
        }
    }

    /// Refuses a caller who does not meet the needs.
    pub fn check(&self, needs: Needs) -> Result {
        match needs {
            _ if self.meets(needs) => Ok(()),
            Needs::OneOf([first, ..]) => self.require(*first),
            _ => Err(Problem::forbidden(wording!(
                "no_domain",
                "you have no access to this workspace: ask an administrator"
            ))),
        }
    }
}
