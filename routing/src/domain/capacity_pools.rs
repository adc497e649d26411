//! Capacity pools. Interruptible work and other work are counted separately. docs/contribute/rules.md has the
//! specification.

use super::{Agent, Domain};
use crate::shard::PlantedBug;
use crate::{Channel, ChannelSet, Points};

/// Channels that look at the same free points.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Pool {
    /// Which.
    pub(crate) channels: ChannelSet,
    /// The channels of the work that stands in their way.
    counted: ChannelSet,
}

/// A domain's pools: one, or two where some work can be interrupted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Pools {
    interruptible: ChannelSet,
}

impl Pools {
    /// That of work that nothing interrupts, which has the most free points.
    pub(crate) fn firm(self) -> Pool {
        let firm = self.interruptible.others();
        Pool { channels: firm, counted: firm }
    }

    /// That of what comes by this channel.
    pub(crate) fn of(self, channel: Channel) -> Pool {
        if self.interruptible.contains(channel) {
            Pool { channels: self.interruptible, counted: ChannelSet::ALL }
        } else {
            self.firm()
        }
    }

    /// All of them.
    pub(crate) fn all(self) -> impl Iterator<Item = Pool> {
        let second = Pool { channels: self.interruptible, counted: ChannelSet::ALL };
        [self.firm(), second].into_iter().filter(|pool| pool.channels != ChannelSet::default())
    }
}

impl Agent {
    /// What it holds for one conversation of a channel changes: 0 points are none.
    pub(crate) fn hold_points(&mut self, channel: Channel, before: Points, after: Points) {
        let index = &mut self.index.0;
        let (held, busy) = (&mut index.held[channel.index()], &mut index.busy[channel.index()]);
        self.load = self.load - u32::from(before.0) + u32::from(after.0);
        *held = *held - u32::from(before.0) + u32::from(after.0);
        *busy = *busy - u16::from(before.0 > 0) + u16::from(after.0 > 0);
    }

    /// The part of its load that stands in the way of what comes by the channels of a pool.
    pub(crate) fn counted(&self, pool: Pool) -> u32 {
        let aside = pool.counted.others();
        if aside == ChannelSet::default() {
            return self.load;
        }
        self.load.saturating_sub(aside.iter().map(|channel| self.index.0.held[channel.index()]).sum())
    }

    /// Free points for what comes by the channels of a pool; none when overdrawn.
    #[expect(clippy::cast_possible_truncation, reason = "at most the capacity, a byte")]
    pub(crate) fn free(&self, pool: Pool) -> u8 {
        self.capacity().saturating_sub(self.counted(pool)) as u8
    }

    /// Points above its capacity, as what comes by the channels of a pool sees it.
    pub(crate) fn overdraft(&self, pool: Pool) -> u32 {
        self.counted(pool).saturating_sub(self.capacity())
    }
}

impl Domain {
    pub(crate) fn pools(&self) -> Pools {
        let ignored = self.planted(PlantedBug::NothingInterrupted);
        Pools { interruptible: if ignored { ChannelSet::default() } else { self.settings.interruptible } }
    }
}
