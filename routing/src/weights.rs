//! Per-conversation weights, such as for a long e-mail or a quick question (docs/integrate/capacity.md).

use crate::{Channel, Points};
use serde::{Deserialize, Serialize};

/// The least and the most that a conversation's own weight may be.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    /// 1 to `most`.
    pub least: Points,
    /// `least` to 100.
    pub most: Points,
}

/// Within which bounds conversations of a domain may have a weight of their own, by channel. Without any of them every
/// conversation weighs what its channel does.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WeightBounds {
    /// By [`Channel::index`]. `None`: none has one. Voice has none, ever: it weighs [`Points::VOICE`].
    pub own: [Option<Bounds>; 7],
}

impl WeightBounds {
    /// Whether a conversation of this channel may have this weight of its own.
    #[must_use]
    pub fn allow(&self, channel: Channel, weight: Points) -> bool {
        self.own[channel.index()].is_some_and(|bounds| (bounds.least..=bounds.most).contains(&weight))
    }
}
