//! An assignment gives a user or an API key a role for some scope.

use serde::{Deserialize, Serialize};

/// The most assignments of one user.
pub const ASSIGNMENTS_MAX: usize = 50;
/// The most ids of one assignment. A supervisor's queues must fit in a token.
pub const IDS_MAX: usize = 200;

words! {
    /// What an assignment's ids name.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RoleScope")]
    pub enum Scope {
        Domains = "domains",
        Queues = "queues",
        Teams = "teams",
        /// All domains, present and future. It has no ids.
        Account = "account",
    }
}

/// A role, and where it is held.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "RoleAssignment")]
pub struct Assignment {
    /// The id of a built-in role or of one of the account's own.
    pub role: String,
    /// The kind of its ids.
    pub scope: Scope,
    /// The domains, queues or teams.
    pub ids: Vec<String>,
    /// Whether a group of the identity provider gives it. Then only provisioning takes it away.
    pub is_from_group: bool,
}

impl Assignment {
    /// A role for one whole domain.
    #[must_use]
    pub fn for_domain(role: &str, domain: &str) -> Self {
        Self { role: role.to_owned(), ids: vec![domain.to_owned()], ..Self::default() }
    }

    /// A role for the whole account.
    #[must_use]
    pub fn for_account(role: &str) -> Self {
        Self { role: role.to_owned(), scope: Scope::Account, ..Self::default() }
    }
}
