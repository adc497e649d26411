//! The example's rules, and the simulated services that they reach through real connections.

mod customers;
mod directory;
pub(crate) mod help_desk;
mod page;
pub(crate) mod team_chat;
mod tickets;

#[cfg(debug_assertions)]
pub(crate) use page::SimulatedSheet;

use super::company::DOMAIN;
use messages::automations::connections;
use messages::automations::rules::definitions;
use messages::encryption;
use web_base::http::Request;
use web_base::{Problem, Result, Tier};

const AUTHOR: &str = "Ana";

/// Its connections have a path for their address, and its rules name them.
#[derive(serde::Deserialize)]
struct Company {
    connections: Vec<connections::Change>,
    rules: Vec<definitions::Change>,
}

/// What the services remember, until the process ends.
pub(super) struct Services {
    /// Their one credential, which is new at each start.
    secret: String,
    customers: customers::Customers,
    tickets: tickets::Tickets,
    posts: team_chat::Posts,
}

impl Default for Services {
    fn default() -> Self {
        Self {
            secret: encryption::token(),
            customers: customers::Customers::default(),
            tickets: tickets::Tickets::default(),
            posts: team_chat::Posts::default(),
        }
    }
}

impl Services {
    fn check_token(&self, request: &Request) -> Result {
        self.check_secret(request.header("authorization").strip_prefix("Bearer ").unwrap_or_default())
    }

    fn check_secret(&self, given: &str) -> Result {
        let is_right = encryption::hash(given) == encryption::hash(&self.secret);
        is_right
            .then_some(())
            .ok_or_else(|| Problem::unauthenticated("the simulated service has another credential"))
    }
}

fn company() -> Result<Company> {
    serde_json::from_str(include_str!("company.json")).map_err(Problem::invalid)
}

/// Gives a new company its connections and rules.
pub(super) async fn set_up(tier: &Tier, services: &Services) -> Result {
    let Company { connections, rules } = company()?;
    let mut tx = tier.store.begin().await?;
    let mut ids = std::collections::BTreeMap::new();
    for connection in connections {
        let name = connection.name.clone();
        ids.insert(
            name,
            connections::save(&mut tx, DOMAIN, served_here(tier, services, connection)?).await?.id,
        );
    }
    for mut change in rules {
        for connection in change.rule.actions.iter_mut().filter_map(|action| action.connection_mut()) {
            *connection = ids.get(connection).cloned().unwrap_or_default();
        }
        if let Some(problem) = definitions::save(&mut tx, DOMAIN, AUTHOR, change).await?.problems.first() {
            return Err(Problem::invalid(format!("a rule of the example is invalid: {problem}")));
        }
    }
    Ok(tx.commit().await?)
}

/// Gives the connections that still lead to a simulated service this start's port and credential.
pub(super) async fn reconnect(tier: &Tier, services: &Services) -> Result {
    let stored = connections::list(&tier.store, DOMAIN).await?;
    let mut tx = tier.store.begin().await?;
    for simulated in company()?.connections {
        let leads_there = |one: &&connections::Connection| {
            one.service == simulated.service && address(&one.settings).ends_with(address(&simulated.settings))
        };
        for one in stored.iter().filter(leads_there) {
            let mut settings = one.settings.0.clone();
            settings.insert("address".to_owned(), address(&simulated.settings).into());
            let change = connections::Change {
                id: one.id.clone(),
                name: one.name.clone(),
                service: one.service,
                settings,
                credentials: simulated.credentials.clone(),
                shows_records: one.shows_records,
            };
            connections::save(&mut tx, DOMAIN, served_here(tier, services, change)?).await?;
        }
    }
    Ok(tx.commit().await?)
}

fn address(settings: &outside::form::Values) -> &str {
    settings.get("address").and_then(|address| address.as_str()).unwrap_or_default()
}

/// Completes a connection whose address is a path.
fn served_here(
    tier: &Tier,
    services: &Services,
    mut change: connections::Change,
) -> Result<connections::Change> {
    let whole = format!("{}{}", tier.url, address(&change.settings));
    change.settings.insert("address".to_owned(), whole.into());
    change.credentials.values_mut().for_each(|credential| credential.clone_from(&services.secret));
    Ok(change)
}
