//! A user's rights to reports.

use super::{Content, defaults, saved};
use crate::{Language, Rights};
use messages::accounts::domains::Domain;
use messages::staff::users::{Role, User};
use messages::{Db, Error, Result};

words! {
    /// The facts that a user's reports count.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReportScope")]
    pub enum Scope {
        /// Those of the user's agent.
        Own = "own",
        /// Those of the queues that a supervisor is bound to.
        Queues = "queues",
        Domain = "domain",
    }
}

/// A user who has access to a domain.
#[derive(Debug, Clone, Copy)]
pub struct Reader<'a> {
    /// The user.
    pub user: &'a User,
    /// The domain.
    pub domain: &'a Domain,
}

/// A default or saved report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Named {
    /// Its name.
    pub name: String,
    /// What it shows.
    pub content: Content,
}

impl Reader<'_> {
    /// The facts that the user's reports count.
    #[must_use]
    pub fn scope(self) -> Scope {
        match self.user.role {
            Role::Agent => Scope::Own,
            Role::Supervisor if !self.user.queues.is_empty() => Scope::Queues,
            Role::Supervisor | Role::Administrator => Scope::Domain,
        }
    }

    /// The same for the engine. An agent without a desk in the domain has no facts.
    #[must_use]
    pub fn rights(self) -> Rights {
        let whole = Rights::whole(&self.domain.id);
        match self.scope() {
            Scope::Own => Rights { agent: Some(self.user.agent.clone()), ..whole },
            Scope::Queues => Rights { queues: Some(self.user.queues.0.clone()), ..whole },
            Scope::Domain => whole,
        }
    }

    /// Whether the user may list rows, which name customers. An agent needs the own history for that.
    #[must_use]
    pub fn may_list_rows(self) -> bool {
        self.user.role > Role::Agent || self.domain.settings.own_history
    }

    /// The default reports that are of use to the user. The first is the one to open with.
    #[must_use]
    pub fn defaults(self, language: Language) -> Vec<defaults::Entry> {
        let mut entries = defaults::all(language);
        entries.retain(|entry| entry.audience.has(self.user.role) && self.may_open(&entry.content));
        entries
    }

    /// A default or saved report that the user may open.
    pub async fn find(self, db: &Db, id: &str, language: Language) -> Result<Named> {
        let named = match defaults::find(id, language) {
            Some(entry) => Named { name: entry.name.to_owned(), content: entry.content },
            None => {
                let draft = saved::get(db, &self.domain.id, self.user, id).await?.draft;
                Named { name: draft.name, content: draft.definition.content }
            }
        };
        if self.may_open(&named.content) { Ok(named) } else { Err(Error::Unknown("saved report")) }
    }

    /// Whether the user may open a report of this kind.
    #[must_use]
    pub fn may_open(self, content: &Content) -> bool {
        self.may_list_rows() || !matches!(content, Content::Rows(_))
    }
}
