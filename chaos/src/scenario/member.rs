//! The members of an installation, and the selectors that choose among them.

use anyhow::{Result, ensure};
use rand::seq::{IndexedRandom, SliceRandom};
use rand_chacha::ChaCha8Rng;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// Numbers count from 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Member {
    Node(u8),
    Instance(u8),
    Media(u8),
    Database,
    Standby,
    /// All that is outside the installation: the load, and the balancer before the instances.
    Callers,
}

impl Member {
    pub fn is_node(self) -> bool {
        matches!(self, Self::Node(_))
    }

    pub fn is_instance(self) -> bool {
        matches!(self, Self::Instance(_))
    }

    pub fn is_media(self) -> bool {
        matches!(self, Self::Media(_))
    }

    pub fn is_postgres(self) -> bool {
        matches!(self, Self::Database | Self::Standby)
    }
}

impl fmt::Display for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(number) => write!(f, "node-{number}"),
            Self::Instance(number) => write!(f, "instance-{number}"),
            Self::Media(number) => write!(f, "media-{number}"),
            Self::Database => f.write_str("database"),
            Self::Standby => f.write_str("standby"),
            Self::Callers => f.write_str("callers"),
        }
    }
}

/// An installation's members, each with the number of its zone if it has one.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Layout(pub BTreeMap<Member, Option<u8>>);

impl Layout {
    pub fn members(&self) -> impl Iterator<Item = Member> {
        self.0.keys().copied()
    }

    pub fn nodes(&self) -> Vec<Member> {
        self.members().filter(|member| member.is_node()).collect()
    }

    fn instances(&self) -> Vec<Member> {
        self.members().filter(|member| member.is_instance()).collect()
    }

    fn in_zone(&self, zone: u8) -> Vec<Member> {
        self.members().filter(|member| self.0[member] == Some(zone)).collect()
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Selector {
    One(Member),
    Zone(u8),
    Nodes,
    Instances,
    AnyNode,
    AnyInstance,
    AnyZone,
    Minority,
    Majority,
}

const WORDS: [(&str, Selector); 10] = [
    ("database", Selector::One(Member::Database)),
    ("standby", Selector::One(Member::Standby)),
    ("callers", Selector::One(Member::Callers)),
    ("nodes", Selector::Nodes),
    ("instances", Selector::Instances),
    ("any-node", Selector::AnyNode),
    ("any-instance", Selector::AnyInstance),
    ("any-zone", Selector::AnyZone),
    ("minority", Selector::Minority),
    ("majority", Selector::Majority),
];

impl Selector {
    fn parse(text: &str) -> Result<Self, String> {
        let word = text.trim().to_lowercase().replace([' ', '_'], "-");
        let number = |noun| word.strip_prefix(noun)?.trim_start_matches('-').parse::<u8>().ok();
        let named = WORDS.iter().find(|(name, _)| *name == word).map(|(_, selector)| *selector);
        named
            .or(number("node").map(Member::Node).map(Self::One))
            .or(number("instance").map(Member::Instance).map(Self::One))
            .or(number("media").map(Member::Media).map(Self::One))
            .or(number("zone").map(Self::Zone))
            .ok_or_else(|| {
                let words = WORDS.map(|(name, _)| name).join(", ");
                format!("'{text}' is no target: use node-1, instance-1, zone-1, media-1, {words}")
            })
    }

    fn choose(self, layout: &Layout, random: &mut ChaCha8Rng) -> Vec<Member> {
        let half = layout.nodes().len() / 2;
        let mut some = |mut members: Vec<Member>, count: usize| {
            members.shuffle(random);
            members.truncate(count);
            members
        };
        match self {
            Self::One(one) => layout.members().filter(|member| *member == one).collect(),
            Self::Zone(zone) => layout.in_zone(zone),
            Self::Nodes => layout.nodes(),
            Self::Instances => layout.instances(),
            Self::AnyNode => some(layout.nodes(), 1),
            Self::AnyInstance => some(layout.instances(), 1),
            Self::Minority => some(layout.nodes(), layout.nodes().len().saturating_sub(half + 1)),
            Self::Majority => some(layout.nodes(), half + 1),
            Self::AnyZone => {
                let zones = Vec::from_iter(layout.0.values().flatten().copied().collect::<BTreeSet<u8>>());
                zones.choose(random).map(|zone| layout.in_zone(*zone)).unwrap_or_default()
            }
        }
    }
}

impl fmt::Display for Selector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::One(member) => member.fmt(f),
            Self::Zone(number) => write!(f, "zone-{number}"),
            _ => {
                f.write_str(WORDS.iter().find(|(_, selector)| selector == self).map_or("", |(name, _)| name))
            }
        }
    }
}

/// One word or a list of them. In a plan each names one member.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Words", into = "Vec<String>")]
pub struct Targets(Vec<Selector>);

#[derive(Deserialize)]
#[serde(untagged, expecting = "a target such as \"node-1\", or a list of them")]
enum Words {
    One(String),
    Several(Vec<String>),
}

impl TryFrom<Words> for Targets {
    type Error = String;

    fn try_from(words: Words) -> Result<Self, String> {
        let text = match words {
            Words::One(word) => word,
            Words::Several(words) => words.join(","),
        };
        let words = text.split(',').filter(|word| !word.trim().is_empty());
        words.map(Selector::parse).collect::<Result<_, _>>().map(Self)
    }
}

impl From<Targets> for Vec<String> {
    fn from(targets: Targets) -> Self {
        targets.0.iter().map(ToString::to_string).collect()
    }
}

impl FromIterator<Member> for Targets {
    fn from_iter<Members: IntoIterator<Item = Member>>(members: Members) -> Self {
        Self(BTreeSet::from_iter(members).into_iter().map(Selector::One).collect())
    }
}

impl fmt::Display for Targets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&Vec::from(self.clone()).join(", "))
    }
}

impl Targets {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The members that are named one by one.
    pub fn members(&self) -> impl Iterator<Item = Member> + Clone {
        self.0.iter().filter_map(|selector| match selector {
            Selector::One(member) => Some(*member),
            _ => None,
        })
    }

    pub fn has(&self, member: Member) -> bool {
        self.0.contains(&Selector::One(member))
    }

    /// The same, with each member named.
    pub(super) fn resolve(&self, layout: &Layout, random: &mut ChaCha8Rng) -> Result<Self> {
        let mut members = Vec::new();
        for selector in &self.0 {
            let chosen = selector.choose(layout, random);
            ensure!(
                !chosen.is_empty(),
                "'{selector}' matches nothing among {}. Instances need load.centre on one machine, and media \
                 servers load.phone_calls; on Kubernetes, zones need machines with that label, and the database \
                 its selector under [kubernetes]",
                Self::from_iter(layout.members())
            );
            members.extend(chosen);
        }
        Ok(members.into_iter().collect())
    }
}
