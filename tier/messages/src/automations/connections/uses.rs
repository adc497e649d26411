//! The rules and the published flows that use connections.

use crate::self_service::flows as stored_flows;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx};
use flows::rule::Rule;

/// A rule or a flow.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "ConnectionUser")]
#[allow(missing_docs)]
pub struct User {
    pub id: String,
    pub name: String,
}

record! {
    pub struct StoredRule { id: String, name: String, content: Json<Rule> }
}

/// A domain's rules and published flows.
pub struct Uses {
    rules: Vec<StoredRule>,
    flows: Vec<stored_flows::Bound>,
}

impl Uses {
    /// Reads them once, for all connections.
    pub async fn of(db: &Db, domain: &str) -> Result<Self> {
        let sql =
            format!("SELECT {} FROM rule r WHERE domain = $1 ORDER BY LOWER(name)", StoredRule::columns("r"));
        Ok(Self { rules: db.all(&sql, args![domain]).await?, flows: stored_flows::bound(db, domain).await? })
    }

    /// The rules that use a connection, whether they are enabled or not.
    #[must_use]
    pub fn rules(&self, connection: &str) -> Vec<User> {
        let uses = |rule: &&StoredRule| {
            rule.content.actions.iter().any(|action| action.connection() == Some(connection))
        };
        self.rules
            .iter()
            .filter(uses)
            .map(|rule| User { id: rule.id.clone(), name: rule.name.clone() })
            .collect()
    }

    /// The published flows that use a connection.
    #[must_use]
    pub fn flows(&self, connection: &str) -> Vec<User> {
        let users = self.flows.iter().filter(|flow| flow.uses(connection));
        users.map(|flow| User { id: flow.id.clone(), name: flow.name.clone() }).collect()
    }
}

pub(super) async fn check_unused(tx: &Tx, domain: &str, id: &str) -> Result {
    stored_flows::check_unused(tx, domain, id).await?;
    match Uses::of(tx, domain).await?.rules(id).first() {
        Some(User { name, .. }) => Err(Error::conflict(wording!(
            "used_by_rule",
            "the rule '{name}' uses this: change that rule first",
            name
        ))),
        None => Ok(()),
    }
}
