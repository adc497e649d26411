//! Checks the routing invariants against a domain's events and the responses that its callers received.

use super::acknowledged_work;
use crate::connection::Client;
use anyhow::{Context, Result, anyhow};
use client::Picture;
use proto::v1;
use routing::settings::DomainSettings;
use routing::{Channel, Points};
use simulator::checker::model::{AgentFacts, Call, Event, Rank};
use simulator::checker::{self, Facts, History, Verdict};
use std::str::FromStr;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// A longer past, of earlier runs, is left out. The checker then checks less at first.
const PAST_MAX: u64 = 100_000;
/// Time for some node to give all events.
const READ_MAX: Duration = Duration::from_secs(120);

/// A domain, and the length of its record before the run.
pub struct Subject {
    domain: String,
    past: u64,
}

impl Subject {
    pub async fn note(client: &Client, domain: &str) -> Result<Self> {
        Ok(Self { domain: domain.to_owned(), past: client.picture(domain, (0, 0)).await?.header.sequence })
    }

    pub async fn judge(&self, client: &Client, calls: Vec<Call>) -> Result<Verdict> {
        let picture = client.picture(&self.domain, (0, 0)).await?;
        let mut after = if self.past <= PAST_MAX { 0 } else { self.past };
        let (began, mut place) = (Instant::now(), 0);
        let events = loop {
            match self.read(client, place, after, picture.header.sequence).await {
                Ok(events) => break events,
                Err(error) if is_compacted(&error) && after == 0 => after = self.past,
                Err(error) if began.elapsed() > READ_MAX => return Err(error),
                Err(_) => sleep(Duration::from_millis(250)).await,
            }
            place += 1;
        };
        let live = picture.conversations.iter().map(|one| id(&one.id)).collect::<Result<_>>()?;
        let (facts, first_sequence) = (facts(&self.domain, &picture)?, after + 1);
        Ok(checker::check(&History {
            facts,
            events,
            first_sequence,
            calls,
            notices: Vec::new(),
            live: Some(live),
        }))
    }

    async fn read(&self, client: &Client, place: usize, after: u64, until: u64) -> Result<Vec<Event>> {
        let mut events = Vec::new();
        let read = acknowledged_work::read(client, place, &self.domain, after, |event| {
            events.push(checker::from_wire(&event))
        });
        let last = timeout(READ_MAX, read).await.context("no answer in time")??;
        anyhow::ensure!(last >= until, "a node has its events up to {last}, of {until}");
        Ok(events.into_iter().collect::<Result<_, _>>()?)
    }
}

fn is_compacted(error: &anyhow::Error) -> bool {
    error.downcast_ref::<tonic::Status>().is_some_and(|status| status.code() == tonic::Code::OutOfRange)
}

fn id<Id: FromStr>(text: &str) -> Result<Id> {
    text.parse().map_err(|_| anyhow!("'{text}' is not understood: is the cluster of a later release?"))
}

fn channel(channel: v1::Channel) -> Result<Channel> {
    id(&channel.as_str_name().trim_start_matches("CHANNEL_").to_lowercase())
}

/// The loads leave ranks, capacities, channels and caps at their defaults.
fn facts(domain: &str, picture: &Picture) -> Result<Facts> {
    let defaults = DomainSettings::default().weights;
    let weights = Channel::ALL.into_iter().map(|channel| (channel, u32::from(defaults[channel.index()].0)));
    let mut facts = Facts {
        domain: id(domain)?,
        rank: Rank::Priority,
        weights: weights.collect(),
        wrap_up_hold: None,
        agents: [].into(),
    };
    let settings = picture.header.domain.iter().flat_map(|domain| &domain.settings);
    for weight in settings.flat_map(|settings| &settings.weights) {
        facts.weights.insert(channel(weight.channel())?, weight.points);
    }
    for agent in &picture.agents {
        let queues = agent.settings.iter().flat_map(|settings| &settings.queues);
        let known = AgentFacts {
            capacity: Points::AGENT_MAX.0.into(),
            queues: queues.map(|queue| id(queue)).collect::<Result<_>>()?,
            channels: Channel::ALL.into(),
            caps: [].into(),
        };
        facts.agents.insert(id(&agent.id)?, known);
    }
    Ok(facts)
}
