//! A connection, opened with its credentials.

use async_trait::async_trait;
use automations::{Environment, Outcome};
use messages::automations::connections::{self, Connection, health};
use outside::{Fault, Vault};
use web_base::problem::store_fault;
use web_base::{Result, Tier};

pub struct Opened<'a> {
    tier: &'a Tier,
    stored: Connection,
    pub connection: automations::Connection,
}

impl<'a> Opened<'a> {
    pub fn of(tier: &'a Tier, stored: &Connection) -> Result<Self> {
        Ok(Self { tier, stored: stored.clone(), connection: stored.open(&tier.store)? })
    }

    pub fn outside(&self) -> Environment<'_> {
        Environment { http: self.tier.to_providers(), vault: self, now: self.tier.store.now() }
    }

    /// An error as it may be stored and shown.
    pub fn redact(&self, fault: Fault) -> Fault {
        fault.redacted(&self.connection.credentials)
    }

    /// Records the outcome of a look-up in the connection's health, and pauses the connection if asked to.
    pub async fn note(&self, fault: Option<&Fault>) -> Result {
        self.pause_if_asked(fault).await?;
        Ok(health::note(&self.tier.store, &self.stored.id, fault).await?)
    }

    pub async fn pause_if_asked(&self, fault: Option<&Fault>) -> Result {
        let Some(Outcome::Paused(fault)) = fault.cloned().map(Outcome::of_repeatable) else { return Ok(()) };
        let tx = self.tier.store.begin().await?;
        connections::pause(&tx, &self.stored.id, tx.now() + fault.wait_ms).await?;
        Ok(tx.commit().await?)
    }
}

#[async_trait]
impl Vault for Opened<'_> {
    fn owner(&self) -> Option<&str> {
        Some(&self.stored.id)
    }

    async fn replace(&self, name: &str, former: &str, new: &str) -> std::result::Result<(), Fault> {
        let replace = async {
            let tx = self.tier.store.begin().await?;
            connections::replace_credential(&tx, &self.stored, name, Some(former), new).await?;
            tx.commit().await
        };
        replace.await.map_err(store_fault)
    }
}
