//! A touchpoint's provider, opened with its credentials.

use crate::{Problem, Result, Tier};
use channels::form::Credentials;
use channels::{Fault, Provider, Setup, Transport};
use messages::credentials;
use messages::entrances::Entrance;
use std::sync::Arc;

pub(crate) struct Opened {
    pub(crate) provider: Box<dyn Provider>,
    credentials: Credentials,
}

impl Opened {
    /// Fails for a touchpoint without a provider.
    pub(crate) async fn of(tier: &Tier, entrance: &Entrance) -> Result<Self> {
        let Transport::Provider(open) = entrance.connector()?.transport else {
            return Err(Problem::unknown("touchpoint"));
        };
        let credentials = credentials::get(&tier.store, &entrance.touchpoint).await?;
        let provider = open(Setup {
            settings: entrance.settings.own.clone(),
            credentials: credentials.clone(),
            http: Arc::clone(&tier.to_providers),
        })?;
        Ok(Self { provider, credentials })
    }

    /// A fault as it may be stored, logged and shown.
    pub(crate) fn redact(&self, fault: Fault) -> Fault {
        fault.redacted(&self.credentials)
    }
}
