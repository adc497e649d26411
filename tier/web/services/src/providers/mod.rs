//! The tier's side of providers such as Twilio and Meta: opening one with its credentials, and serving its requests.

pub mod file_links;
pub mod template_cache;
pub mod webhooks;

use async_trait::async_trait;
use channels::VerifiedWebhook;
use channels::incoming::{Event, Report, Status};
use channels::{Provider, Setup, Transport};
use messages::Store;
use messages::touchpoints::credentials;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::form::Credentials;
use outside::{Fault, Vault};
use std::sync::Arc;
use web_base::problem::store_fault;
use web_base::{Problem, Result, Tier};

pub struct Opened {
    pub provider: Box<dyn Provider>,
    pub credentials: Credentials,
}

impl Opened {
    /// Fails for a touchpoint without a provider.
    pub async fn of(tier: &Tier, touchpoint_config: &TouchpointConfig) -> Result<Self> {
        let Transport::Provider(open) = touchpoint_config.connector()?.transport else {
            return Err(Problem::unknown("touchpoint"));
        };
        let credentials = credentials::get(&tier.store, &touchpoint_config.touchpoint).await?;
        let provider = open(Setup {
            settings: touchpoint_config.settings.own.clone(),
            credentials: credentials.clone(),
            vault: Arc::new(StoredCredentials {
                store: tier.store.clone(),
                touchpoint: touchpoint_config.touchpoint.clone(),
            }),
            http: Arc::clone(tier.to_providers()),
            hook_address: hook_address(tier, touchpoint_config),
        })?;
        Ok(Self { provider, credentials })
    }

    /// A verified webhook's events, with their errors as they may be stored.
    pub fn events(&self, webhook: &VerifiedWebhook) -> std::result::Result<Vec<Event>, Fault> {
        let mut events = self.provider.read(webhook)?;
        for event in &mut events {
            if let Event::Status(Report { status: Status::Failed(fault), .. }) | Event::Alert { fault, .. } =
                event
            {
                *fault = self.redact(fault.clone());
            }
        }
        Ok(events)
    }

    /// An error as it may be stored and shown.
    pub fn redact(&self, fault: Fault) -> Fault {
        fault.redacted(&self.credentials)
    }

    /// The refusal of a user's request that needed the provider. Pages do not repeat it by themselves.
    pub fn problem(&self, fault: Fault) -> Problem {
        let Fault { cause, detail, .. } = self.redact(fault);
        Problem::new(tonic::Code::FailedPrecondition, "PROVIDER", detail).about(cause.word())
    }
}

/// The address that a touchpoint's provider calls.
pub fn hook_address(tier: &Tier, touchpoint_config: &TouchpointConfig) -> String {
    let is_shared = touchpoint_config
        .connector()
        .is_ok_and(|connector| connector.hook.is_some_and(|hook| hook.shared.is_some()));
    format!(
        "{}/hooks/{}",
        tier.customers_url(),
        if is_shared { &touchpoint_config.connector } else { &touchpoint_config.public_key }
    )
}

/// A touchpoint's credentials in the store.
struct StoredCredentials {
    store: Store,
    touchpoint: String,
}

#[async_trait]
impl Vault for StoredCredentials {
    fn owner(&self) -> Option<&str> {
        Some(&self.touchpoint)
    }

    async fn replace(&self, name: &str, former: &str, new: &str) -> std::result::Result<(), Fault> {
        let replace = async {
            let tx = self.store.begin().await?;
            credentials::replace(&tx, &self.touchpoint, name, Some(former), new).await?;
            tx.commit().await
        };
        replace.await.map_err(store_fault)
    }
}
