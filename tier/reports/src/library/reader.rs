//! Decides which reports and data a user may see.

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
        /// Only the user's own work.
        Own = "own",
        /// Only the queues that a supervisor is limited to.
        Queues = "queues",
        Domain = "domain",
    }
}

/// A user who has access to a domain.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Reader<'a> {
    pub user: &'a User,
    pub domain: &'a Domain,
}

/// A default or saved report.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Named {
    pub name: String,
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

    /// The scope as limits for queries. A user without an agent in the domain sees no data of their own.
    #[must_use]
    pub fn rights(self) -> Rights {
        let whole = Rights::whole(&self.domain.id);
        match self.scope() {
            Scope::Own => Rights { agent: Some(self.user.agent.clone()), ..whole },
            Scope::Queues => Rights { queues: Some(self.user.queues.0.clone()), ..whole },
            Scope::Domain => whole,
        }
    }

    /// Lists show customers' names, so agents may open them only if they may see their own history.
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
