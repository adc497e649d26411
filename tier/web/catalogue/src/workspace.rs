//! Where things are read from.

use messages::Store;
use messages::accounts::domains::Domain;
use web_base::Caller;

/// One of the caller's account's workspaces. Reading it checks no right.
#[derive(Clone, Copy)]
pub struct Workspace<'a> {
    pub(crate) caller: &'a Caller,
    pub(crate) domain: &'a Domain,
    /// Without this a kind may leave its references out, and so need no cluster.
    pub(crate) needs_references: bool,
    /// The ids of the companies to read. An account may have too many to read all.
    pub(crate) companies: &'a [String],
}

impl<'a> Workspace<'a> {
    /// For the names and ids of things.
    pub fn of(caller: &'a Caller, domain: &'a Domain) -> Self {
        Self { caller, domain, needs_references: false, companies: &[] }
    }

    pub(crate) fn with_references(self) -> Self {
        Self { needs_references: true, ..self }
    }

    pub(crate) fn store(self) -> &'a Store {
        self.caller.store()
    }

    pub(crate) fn id(self) -> &'a str {
        &self.domain.id
    }

    pub(crate) fn account(self) -> &'a str {
        &self.domain.account
    }
}
