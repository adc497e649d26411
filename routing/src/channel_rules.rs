//! Channel rules, a domain setting that blocks offers on some channels while an agent works on others.
//! docs/integrate/channel-rules.md has an example, and docs/contribute/rules.md the specification.

use crate::{Channel, ChannelSet};
use serde::{Deserialize, Serialize};

/// Bounds of a domain's rules between channels.
pub mod limits {
    /// Rules of one domain.
    pub const CHANNEL_RULES_MAX: usize = 32;
}

/// What a rule does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Effect {
    /// The channels are blocked.
    Block,
    /// They are not blocked, regardless of earlier rules.
    Allow,
}

/// One rule: while an agent works on something of `during`, what comes by `channels` is blocked or allowed.
///
/// A rule for offering a channel while an agent works on another. The last matching rule decides, and without one the
/// offer is allowed. An agent's work includes offers, assignments, and wrap-ups that hold points.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ChannelRule {
    /// What it does.
    pub effect: Effect,
    /// To what; at least one channel.
    pub channels: ChannelSet,
    /// While the agent works on one of these; at least one.
    pub during: ChannelSet,
}

/// The first channel worked on that blocks another by these rules: read naively, for views and checks.
#[must_use]
pub fn blocked_by(
    rules: &[ChannelRule],
    channel: Channel,
    worked_on: impl IntoIterator<Item = Channel>,
) -> Option<Channel> {
    let blocks = |during: &Channel| {
        let about = |rule: &&ChannelRule| rule.channels.contains(channel) && rule.during.contains(*during);
        rules.iter().rfind(about).is_some_and(|rule| rule.effect == Effect::Block)
    };
    worked_on.into_iter().filter(blocks).min()
}
