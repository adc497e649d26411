//! SMS and MMS. Keywords, countries and segments are the same with all providers; each has one module with a `Gateway`.

mod keywords;
pub mod segments;
mod settings;
pub mod twilio;

use crate::incoming::Event;
use crate::incoming::update::Update;
use crate::{
    AddressKind, Capabilities, Channel, Connector, FileKind, Outgoing, Provider, VerifiedWebhook, Webhook,
};
use async_trait::async_trait;
use outside::{Checklist, Download, Fault, form};
use settings::Settings;

/// The defaults, which each SMS provider's connector overrides.
const CONNECTOR: Connector = Connector {
    channel: Channel::Sms,
    capabilities: Capabilities {
        part_max: 1_600,
        has_segments: true,
        sends_files_apart: true,
        file_kinds: &[
            FileKind { endings: &["jpg", "jpeg", "png", "gif"], bytes_max: 5_000_000 },
            FileKind { endings: &["pdf", "vcf", "ics", "mp3", "amr", "mp4", "3gp"], bytes_max: 500_000 },
        ],
        agent_may_begin: true,
        address_kind: AddressKind::Phone,
        ..Capabilities::PLAIN
    },
    line: settings::line,
    refusals: settings::refusals,
    ..Connector::PLAIN
};

/// A provider's own formats.
#[async_trait]
trait Gateway: Send + Sync {
    fn verify(&self, webhook: &Webhook<'_>) -> Result<(), Fault>;
    fn read(&self, arrival: &VerifiedWebhook) -> Result<Vec<Update>, Fault>;
    async fn fetch(&self, address: &str) -> Result<Download, Fault>;
    /// Returns the message's id.
    async fn send(&self, from: &str, message: &Outgoing) -> Result<String, Fault>;
    /// Tests the set-up of a number, without changing it.
    async fn check(&self, number: &str, checklist: &mut Checklist) -> Result<(), Fault>;
}

/// A number at a gateway.
struct Number<G> {
    settings: Settings,
    gateway: G,
}

fn open(settings: &form::Values, gateway: impl Gateway + 'static) -> store::Result<Box<dyn Provider>> {
    Ok(Box::new(Number { settings: form::read(settings)?, gateway }))
}

#[async_trait]
impl<G: Gateway> Provider for Number<G> {
    fn verify(&self, webhook: &Webhook<'_>) -> Result<(), Fault> {
        self.gateway.verify(webhook)
    }

    fn read(&self, arrival: &VerifiedWebhook) -> Result<Vec<Event>, Fault> {
        let mut events = Vec::new();
        for update in self.gateway.read(arrival)? {
            let keyword = keywords::of(&self.settings.languages, self.settings.provider_answers, &update);
            events.extend(update.events(arrival.came_at));
            if let (Some(Event::Message(message)), Some(_)) = (events.last_mut(), &keyword) {
                message.keyword = keyword;
            }
        }
        Ok(events)
    }

    async fn fetch(&self, reference: &str) -> Result<Download, Fault> {
        self.gateway.fetch(reference).await
    }

    async fn send(&self, message: Outgoing) -> Result<Vec<String>, Fault> {
        Ok(vec![self.gateway.send(&self.settings.number, &message).await?])
    }

    async fn check(&self, checklist: &mut Checklist) -> Result<(), Fault> {
        self.gateway.check(&self.settings.number, checklist).await.map_err(Fault::repeatable)
    }
}
