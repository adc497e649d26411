//! Spare capacity: the conversations that an agent can still be offered, by the cluster's capacity rules.
//!
//! Skills, exclusions and reservations depend on the conversation, and are ignored.

use channels::Channel;
use proto::v1::admin_client::AdminClient;
use proto::v1::{self, channel_rule::Effect, intent::Intent};
use std::collections::BTreeMap;
use web_base::Result;
use web_base::cluster::{Cluster, directory};

/// The capacity of an agent that has none of its own.
const POINTS_MAX: u32 = 100;

/// An agent's work, and its room for more.
#[derive(Debug, Clone, Default, PartialEq, serde::Serialize, ts_rs::TS)]
#[ts(rename = "AgentLoad")]
pub struct Load {
    /// Includes those that are only offered.
    conversations: usize,
    points: u32,
    capacity: u32,
    /// The spare capacity for each of the agent's channels, if only that channel came. None while the agent is
    /// unavailable.
    places: BTreeMap<Channel, u32>,
}

impl Load {
    /// Whether an available agent has no room for a conversation of any channel.
    pub fn is_full(&self) -> bool {
        self.conversations > 0 && !self.places.is_empty() && self.places.values().all(|count| *count == 0)
    }
}

/// A conversation that an agent has, or that rings there.
struct Work {
    channel: v1::Channel,
    points: u32,
}

/// The reason why an agent cannot start a conversation.
#[derive(Debug, PartialEq, Eq)]
pub enum Shortage {
    /// It does not handle the channel.
    Channel,
    /// It lacks points, and its domain allows no overdraft.
    Points { needed: u32, free: u32 },
}

/// A domain's rules of capacity.
pub struct Rules(v1::DomainSettings);

impl Rules {
    pub async fn fetch(cluster: &Cluster, domain: &str) -> Result<Self> {
        let request = &v1::GetDomainRequest { domain: domain.to_owned() };
        let get = |node| async move { AdminClient::new(node).get_domain(request.clone()).await };
        Ok(Self(cluster.client.call(domain, get).await?.settings.unwrap_or_default()))
    }

    pub fn load(&self, agent: &v1::Agent) -> Load {
        let settings = agent.settings.clone().unwrap_or_default();
        let work = work_of(agent);
        let takes = |weight: &&v1::domain_settings::Weight| {
            is_available(agent)
                && (settings.channels.is_empty() || settings.channels.contains(&weight.channel))
        };
        let mut places = BTreeMap::new();
        for weight in self.0.weights.iter().filter(takes) {
            let is_paced = agent.paced_until_us.is_some();
            let count = if is_paced { 0 } else { self.places(&settings, &work, weight) };
            places.insert(directory::channel(weight.channel()), count);
        }
        let capacity = settings.capacity.unwrap_or(POINTS_MAX);
        Load { conversations: work.len(), points: agent.load, capacity, places }
    }

    pub fn shortage(&self, agent: &v1::Agent, channel: Channel) -> Option<Shortage> {
        let settings = agent.settings.clone().unwrap_or_default();
        let weight = self.0.weights.iter().find(|weight| directory::channel(weight.channel()) == channel)?;
        if !settings.channels.is_empty() && !settings.channels.contains(&weight.channel) {
            return Some(Shortage::Channel);
        }
        let (needed, free) = (weight.points, self.free_points(&settings, &work_of(agent), weight.channel()));
        (self.0.overdraft == Some(false) && free < needed).then_some(Shortage::Points { needed, free })
    }

    fn free_points(&self, agent: &v1::AgentSettings, work: &[Work], channel: v1::Channel) -> u32 {
        let is_in_the_way =
            |one: &&Work| self.is_interruptible(channel) || !self.is_interruptible(one.channel);
        let taken = work.iter().filter(is_in_the_way).map(|one| one.points).sum();
        agent.capacity.unwrap_or(POINTS_MAX).saturating_sub(taken)
    }

    fn places(&self, agent: &v1::AgentSettings, work: &[Work], weight: &v1::domain_settings::Weight) -> u32 {
        let channel = weight.channel();
        if work.iter().any(|one| one.points > 0 && self.blocks(channel, one.channel)) {
            return 0;
        }
        let by_points = self.free_points(agent, work, channel) / weight.points.max(1);
        let same = work.iter().filter(|one| one.channel == channel).count() as u32;
        let cap = agent.caps.iter().find(|cap| cap.channel() == channel);
        let by_cap = cap.map_or(u32::MAX, |cap| cap.conversations.saturating_sub(same));
        let by_rule = if self.blocks(channel, channel) { 1 } else { u32::MAX };
        by_points.min(by_cap).min(by_rule)
    }

    fn is_interruptible(&self, channel: v1::Channel) -> bool {
        self.0.interruptible().any(|one| one == channel)
    }

    /// The last rule about the two decides.
    fn blocks(&self, channel: v1::Channel, during: v1::Channel) -> bool {
        let mut rules = self.0.channel_rules.iter().flat_map(|all| &all.rules);
        let last = rules.rfind(|rule| {
            rule.channels().any(|one| one == channel) && rule.during().any(|one| one == during)
        });
        last.is_some_and(|rule| rule.effect() == Effect::Block)
    }
}

fn work_of(agent: &v1::Agent) -> Vec<Work> {
    let held = agent.holdings.iter().map(|one| Work { channel: one.channel(), points: one.weight });
    let ringing = agent.offers.iter().map(|one| Work { channel: one.channel(), points: one.weight });
    held.chain(ringing).collect()
}

/// Whether an agent is signed on, and takes offers.
pub fn is_available(agent: &v1::Agent) -> bool {
    let intent = agent.intent.as_ref().and_then(|intent| intent.intent.as_ref());
    agent.lease == "live" && matches!(intent, Some(Intent::Available(_)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use v1::Channel::{Chat, Email, Voice};

    fn defaults() -> Rules {
        let weight = |(channel, points): (v1::Channel, u32)| v1::domain_settings::Weight {
            channel: channel.into(),
            points,
        };
        let weights = [(Chat, 25), (Voice, 51), (Email, 20)].map(weight).into();
        Rules(v1::DomainSettings { weights, ..Default::default() })
    }

    fn agent(work: &[(v1::Channel, u32)]) -> v1::Agent {
        let holding = |&(channel, weight): &(v1::Channel, u32)| v1::Holding {
            channel: channel.into(),
            weight,
            ..Default::default()
        };
        v1::Agent {
            lease: "live".to_owned(),
            intent: Some(v1::Intent { intent: Some(Intent::Available(Default::default())) }),
            holdings: work.iter().map(holding).collect(),
            ..Default::default()
        }
    }

    /// For chats, calls and e-mails.
    fn places(rules: &Rules, agent: &v1::Agent) -> Vec<u32> {
        rules.load(agent).places.into_values().collect()
    }

    #[test]
    fn points_and_caps_bound_the_places() {
        let rules = defaults();
        assert_eq!(places(&rules, &agent(&[])), [4, 1, 5]);
        assert_eq!(places(&rules, &agent(&[(Chat, 25); 5])), [0, 0, 0]);
        let mut ben = agent(&[]);
        ben.offers.push(v1::Offer { channel: Chat.into(), weight: 25, ..Default::default() });
        let caps = vec![v1::agent_settings::Cap { channel: Chat.into(), conversations: 1 }];
        ben.settings = Some(v1::AgentSettings { capacity: Some(60), caps, ..Default::default() });
        assert_eq!(places(&rules, &ben), [0, 0, 1]);
        ben.lease = "lost".to_owned();
        assert!(places(&rules, &ben).is_empty());
    }

    #[test]
    fn interruptible_work_takes_no_room_from_other_work() {
        let mut rules = defaults();
        rules.0.interruptible = vec![Email.into()];
        assert_eq!(places(&rules, &agent(&[(Email, 20); 5])), [4, 1, 0]);
        assert_eq!(places(&rules, &agent(&[(Email, 20), (Voice, 51)])), [1, 0, 1]);
    }

    #[test]
    fn the_last_rule_about_two_channels_decides() {
        let rule = |effect: Effect, channels: &[v1::Channel], during: v1::Channel| v1::ChannelRule {
            effect: effect.into(),
            channels: channels.iter().copied().map(i32::from).collect(),
            during: vec![during.into()],
        };
        let mut rules = defaults();
        let listed = vec![
            rule(Effect::Block, &[Chat, Email], Voice),
            rule(Effect::Allow, &[Email], Voice),
            rule(Effect::Block, &[Chat], Chat),
        ];
        rules.0.channel_rules = Some(v1::ChannelRules { rules: listed });
        assert_eq!(places(&rules, &agent(&[(Voice, 51)])), [0, 0, 2]);
        assert_eq!(places(&rules, &agent(&[(Chat, 0)])), [1, 1, 5]);
    }
}
