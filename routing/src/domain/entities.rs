//! The entities of a domain as the core keeps them.

use super::callback::Calling;
use super::capacity_pools::Pools;
use super::channel_rules::BlockedChannels;
use super::domain_transfers::Departure;
use super::hours::QueueHours;
use super::line_set::LineSet;
use super::local_ids::{AgentNo, ConvNo, QueueNo, TouchNo};
use super::offer_rate::Paced;
use super::policies::Policies;
use super::reoffer_backoff::Refusal;
use super::skill_relaxation::{Asked, Seeking};
use super::skills::{self, ClassNo, Levels, SkillNo};
use super::sort_keys::{AbleKey, HoldKey, Line, Open, PickFacts, PickKey, Place, RankKey};
use super::table::{Derived, Numbered};
use super::two_step_accept::Handled;
use super::wait_clocks::Stopped;
use super::waiting_rules::Stand;
use crate::command::{By, Intent, TransferFallback};
use crate::deadlines::First;
use crate::event::Ending;
use crate::presence::Forced;
use crate::settings::{AcceptMode, AgentSettings, QueueSettings, TouchpointSettings};
use crate::tree::Tree;
use crate::view::Lease;
use crate::{Channel, ChannelSet, ConversationId, Epoch, LogTime, OfferId, Points, Priority, Version};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A queue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Queue {
    pub(crate) no: QueueNo,
    pub(crate) version: Version,
    pub(crate) settings: QueueSettings,
    pub(crate) paused: bool,
    /// Shared with copies that are to be stored.
    pub(crate) policies: Arc<Policies>,
    pub(crate) hours: Option<Box<QueueHours>>,
    #[serde(skip)]
    pub(crate) index: Derived<QueueIndex>,
}

/// A derived index of a queue's agents and conversations.
#[derive(Debug, Clone, Default)]
pub(crate) struct QueueIndex {
    /// All agents that belong to it.
    pub(crate) members: BTreeSet<AgentNo>,
    /// How many of them take offers.
    pub(crate) available: u32,
    /// Agents whose places below are not what they should be: they are put right before those are read.
    pub(crate) moved: Vec<AgentNo>,
    /// Those that take offers, in pick order.
    pub(crate) ready: Tree<PickKey, Open>,
    /// The same by skill, where the most proficient go first.
    pub(crate) able: BTreeMap<SkillNo, Tree<AbleKey, Open>>,
    /// Those of them that hold free points for a conversation.
    pub(crate) holders: Tree<HoldKey, Open>,
    /// Waiting conversations by channel, in rank order.
    pub(crate) lines: [LineSet; 7],
    /// Conversations to be pulled, in rank order.
    pub(crate) inbox: Line,
    /// Conversations offered from it, in the order of the offers.
    pub(crate) offers: BTreeMap<u64, ConvNo>,
    /// Members with a live session.
    pub(crate) signed_on: u32,
    /// How many conversations stand under its policy, by version.
    pub(crate) standing: BTreeMap<u32, u64>,
}

impl Numbered for Queue {
    fn number(&self) -> u32 {
        self.no.0
    }
}

/// An agent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Agent {
    pub(crate) no: AgentNo,
    pub(crate) version: Version,
    pub(crate) settings: AgentSettings,
    pub(crate) intent: Intent,
    pub(crate) intent_by: By,
    pub(crate) lease: Lease,
    pub(crate) epoch: Epoch,
    pub(crate) load: u32,
    /// Conversations offered to it, in the order of the offers.
    pub(crate) offers: Vec<ConvNo>,
    /// Conversations it owns, sorted.
    pub(crate) holdings: Vec<ConvNo>,
    pub(crate) misses: u32,
    pub(crate) miss_return: Option<LogTime>,
    pub(crate) idle_since: LogTime,
    pub(crate) last_offer: u64,
    pub(crate) hold: Option<(ConvNo, LogTime)>,
    pub(crate) skills: Levels,
    /// Its last offers, while the domain has an offer rate limit.
    pub(crate) paced: Option<Box<Paced>>,
    /// The time of the last user activity, if the domain has an idle timeout.
    pub(crate) seen: Option<LogTime>,
    /// Its live sessions, the oldest first, where they are not the latest one alone.
    #[expect(clippy::box_collection, reason = "next to no agent has any: eight bytes instead of 24")]
    pub(crate) devices: Option<Box<Vec<Epoch>>>,
    /// What it must keep to.
    pub(crate) forced: Option<Box<Forced>>,
    #[serde(skip)]
    pub(crate) index: Derived<AgentIndex>,
}

/// Derived data about an agent, for matching.
#[derive(Debug, Clone, Default)]
pub(crate) struct AgentIndex {
    /// Its queues.
    pub(crate) queues: Box<[QueueNo]>,
    /// Its places in their pick orders, where it has one.
    pub(crate) places: Box<[Place]>,
    /// In which of them it has a place, a bit each, and in which that is not what it should be.
    pub(crate) placed: u64,
    pub(crate) moved: u64,
    /// Offers and holdings by channel.
    pub(crate) counts: [u16; 7],
    /// Those of them that hold points: all but wrap-ups that hold none.
    pub(crate) busy: [u16; 7],
    /// The points they hold, by channel.
    pub(crate) held: [u32; 7],
    /// As it should stand in its queues' pick orders, if it takes offers.
    pub(crate) listed: Option<Listed>,
    /// Whether its queues count it as signed on.
    pub(crate) signed_on: bool,
    /// It is idle then, if it waits for work until then and nobody shows.
    pub(crate) idle_at: Option<LogTime>,
    /// Conversations waiting for this agent alone, or for it and other named ones, by channel and the class of those
    /// that require nothing and weigh the same.
    pub(crate) dedicated: BTreeMap<(u8, ClassNo), Line>,
    /// Waiting conversations it is excluded from, by their line.
    pub(crate) excluded: BTreeMap<(QueueNo, u8, ClassNo), Tree<RankKey>>,
}

/// How an agent is listed in its queues.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Listed {
    pub(crate) facts: PickFacts,
    pub(crate) open: Open,
    /// The rank of what it holds for.
    pub(crate) bar: Option<RankKey>,
    /// The channels that this bars: those that look at the same points.
    pub(crate) barred: ChannelSet,
}

impl Listed {
    /// What the common orders show of it: no room for what it bars, where only its place among those who hold counts.
    pub(crate) fn shown(&self) -> Open {
        self.open.only(self.barred.others())
    }

    /// Whether what is held lets a conversation of this rank pass.
    pub(crate) fn lets(&self, channel: Channel, key: RankKey) -> bool {
        !self.barred.contains(channel) || self.bar.is_none_or(|bar| key <= bar)
    }
}

impl Numbered for Agent {
    fn number(&self) -> u32 {
        self.no.0
    }
}

impl Agent {
    pub(crate) fn takes_offers(&self) -> bool {
        self.lease == Lease::Live && self.intent == Intent::Available
    }

    pub(crate) fn capacity(&self) -> u32 {
        u32::from(self.settings.capacity.0)
    }

    pub(crate) fn cap_reached(&self, channel: Channel) -> bool {
        self.settings.caps[channel.index()].is_some_and(|cap| self.index.0.counts[channel.index()] >= cap)
    }

    /// Channels of what it is offered, has, and wraps up while that holds points.
    pub(crate) fn works_on(&self) -> ChannelSet {
        Channel::ALL.into_iter().filter(|channel| self.index.0.busy[channel.index()] > 0).collect()
    }

    /// Channels it handles, whose cap is not reached, and that nothing it works on blocks; none while it is
    /// rate-limited.
    pub(crate) fn open_channels(&self, blocks: BlockedChannels) -> u8 {
        if self.paced_until().is_some() {
            return 0;
        }
        let open = self
            .settings
            .channels
            .iter()
            .filter(|channel| !self.cap_reached(*channel))
            .fold(0, |set, c| set | 1 << c as u8);
        // Most domains have no rules.
        if blocks.is_empty() { open } else { open & !blocks.of(self.works_on()) }
    }

    pub(crate) fn open(&self, blocks: BlockedChannels, pools: Pools) -> Open {
        let channels = self.open_channels(blocks);
        let able = skills::mask(&self.skills) | Open::handles(self.settings.channels);
        let mut open = Open { free: [0; 8], able };
        for pool in pools.all() {
            let free = self.free(pool);
            for (bit, slot) in open.free.iter_mut().enumerate() {
                if channels & pool.channels.0 & (1 << bit) != 0 {
                    *slot = free;
                }
            }
        }
        open
    }

    pub(crate) fn facts(&self) -> PickFacts {
        PickFacts {
            agent: self.no,
            idle_since: self.idle_since,
            load: self.load,
            last_offer: self.last_offer,
            #[expect(clippy::cast_possible_truncation, reason = "bounded by `SKILLS_PER_AGENT_MAX`")]
            skills: self.skills.len() as u32,
        }
    }
}

/// A touchpoint.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Touchpoint {
    pub(crate) no: TouchNo,
    pub(crate) version: Version,
    pub(crate) settings: TouchpointSettings,
    /// What conversations that arrive here ask for.
    pub(crate) criteria: Box<[Asked]>,
}

impl Numbered for Touchpoint {
    fn number(&self) -> u32 {
        self.no.0
    }
}

/// A conversation's state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum State {
    Waiting,
    Offered,
    Assigned(AgentNo),
    Wrapping(AgentNo),
    Ended(Box<Ending>),
    /// On its way to another domain.
    Transferring,
}

/// Where it waits, or would wait again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum PlaceKind {
    Queues,
    Inbox,
    Dedicated(AgentNo),
}

/// A live offer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Offer {
    pub(crate) number: u64,
    pub(crate) agent: AgentNo,
    pub(crate) queue: Option<QueueNo>,
    pub(crate) weight: Points,
    pub(crate) made_at: LogTime,
    pub(crate) deadline: LogTime,
    pub(crate) transfer: Option<TransferFallback>,
    /// It is accepted: agent and customer are being connected.
    pub(crate) connecting: bool,
}

impl Offer {
    pub(crate) fn id(&self, domain: crate::DomainId) -> OfferId {
        OfferId::new(domain, self.number)
    }
}

/// A conversation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Conversation {
    pub(crate) no: ConvNo,
    pub(crate) version: Version,
    pub(crate) touchpoint: TouchNo,
    pub(crate) channel: Channel,
    pub(crate) priority: Priority,
    pub(crate) state: State,
    pub(crate) place: PlaceKind,
    pub(crate) arrived_at: LogTime,
    /// Arrival, or when it left its last owner.
    pub(crate) waits_since: LogTime,
    /// In the caller's order of preference.
    pub(crate) queues: Box<[QueueNo]>,
    pub(crate) accept: AcceptMode,
    /// The first of its live offers.
    pub(crate) offer: Option<Box<Offer>>,
    pub(crate) excluded: Vec<(AgentNo, LogTime)>,
    pub(crate) waive_at: Option<LogTime>,
    /// Until when room may be held for it, once it was.
    pub(crate) hold_until: Option<LogTime>,
    pub(crate) held_by: Option<AgentNo>,
    pub(crate) hops: u32,
    /// Points its owner holds for it.
    pub(crate) weight: Points,
    /// The queue its last accepted offer came from.
    pub(crate) from_queue: Option<QueueNo>,
    pub(crate) wait_deadline: Option<LogTime>,
    pub(crate) fallback_deadline: Option<LogTime>,
    /// `assigned_max` while assigned, the wrap-up's end while wrapping.
    pub(crate) work_deadline: Option<LogTime>,
    pub(crate) grace_deadline: Option<LogTime>,
    pub(crate) forget_at: Option<LogTime>,
    /// The customer's text, then the reference.
    pub(crate) texts: Box<str>,
    pub(crate) customer_bytes: u16,
    pub(crate) assigned_at: Option<LogTime>,
    pub(crate) ended_at: Option<LogTime>,
    pub(crate) last_agent: Option<AgentNo>,
    /// While it is on its way to another domain.
    pub(crate) departure: Option<Box<Departure>>,
    pub(crate) seeking: Option<Box<Seeking>>,
    pub(crate) standing: Option<Box<Stand>>,
    pub(crate) handled: Handled,
    /// It is to be called back.
    pub(crate) calling: Option<Box<Calling>>,
    /// What it weighs instead of what its channel does.
    pub(crate) own_weight: Option<Points>,
    /// It was abandoned, and another one has its place.
    pub(crate) resumed: bool,
    /// What it goes on from, if that is known; perhaps of another domain.
    pub(crate) continues: Option<Box<ConversationId>>,
    /// The enquiry about it, while there is one: it goes on from this one.
    pub(crate) enquiry: Option<Box<ConvNo>>,
    /// Its other live offers, where it rings at several agents: later ones, by their numbers, with the same deadline.
    /// Never empty.
    #[expect(clippy::box_collection, reason = "next to no conversation has any: eight bytes instead of 24")]
    pub(crate) also: Option<Box<Vec<Offer>>>,
    /// For how long the clock of its wait has stood still, if it ever did.
    pub(crate) stopped: Option<Box<Stopped>>,
    /// Agents that declined or missed it since it was last an agent's. Never empty.
    #[expect(clippy::box_collection, reason = "next to no conversation has any: eight bytes instead of 24")]
    pub(crate) refusals: Option<Box<Vec<Refusal>>>,
    /// While it is assigned, a lost lease starts no grace time for it.
    pub(crate) stays_with_agent: bool,
    /// The deadline that it is listed under.
    #[serde(skip)]
    pub(crate) listed: Derived<First>,
}

impl Conversation {
    pub(crate) fn customer(&self) -> &str {
        &self.texts[..usize::from(self.customer_bytes)]
    }

    pub(crate) fn reference(&self) -> &str {
        &self.texts[usize::from(self.customer_bytes)..]
    }

    pub(crate) fn owner(&self) -> Option<AgentNo> {
        match self.state {
            State::Assigned(agent) | State::Wrapping(agent) => Some(agent),
            State::Waiting | State::Offered | State::Ended(_) | State::Transferring => None,
        }
    }

    pub(crate) fn is_terminal(&self) -> bool {
        matches!(self.state, State::Ended(_))
    }

    /// The first exclusion to end.
    pub(crate) fn first_exclusion(&self) -> Option<(LogTime, AgentNo)> {
        self.excluded.iter().map(|(agent, until)| (*until, *agent)).min()
    }

    pub(crate) fn is_excluded(&self, agent: AgentNo) -> bool {
        self.excluded.iter().any(|(excluded, _)| *excluded == agent)
    }
}
