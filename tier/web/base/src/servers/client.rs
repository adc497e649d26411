//! One OpenAI-compatible server with its key.

use crate::Tier;
use bots::remote::{NoPauses, Server};
use tokio::time::Instant;

pub struct ServerClient<'a> {
    pub tier: &'a Tier,
    pub settings: bots::Settings,
    pub key: String,
    /// Empty for settings that are not stored.
    pub domain: String,
}

impl ServerClient<'_> {
    /// The server, for one request.
    pub fn until(&self, deadline: Instant) -> Server<'_> {
        Server {
            client: &self.tier.to_bots,
            settings: &self.settings,
            secret: &self.key,
            now: self.tier.store.now(),
            deadline,
            pauses: &NoPauses,
        }
    }

    /// Counts a request's outcome for the alert about failing servers.
    pub fn note(&self, purpose: &'static str, is_answered: bool) {
        self.tier.outside_servers.note(&self.domain, purpose, is_answered);
    }
}
