//! The sounds and icons that an administrator chooses for a domain's desks.

use serde::{Deserialize, Serialize};

words! {
    /// A sound that the pages can play.
    #[derive(ts_rs::TS)]
    pub enum Tune {
        Ring = "ring",
        Rise = "rise",
        Swing = "swing",
        Ping = "ping",
        Bell = "bell",
        Knock = "knock",
        Harp = "harp",
        Alarm = "alarm",
        Silent = "silent",
    }
}

/// The sound of each event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Sounds {
    /// An offer rings.
    pub offered: Tune,
    /// A conversation is assigned automatically.
    pub assigned: Tune,
    /// A conversation is transferred to the agent.
    pub transferred: Tune,
    /// A customer writes.
    pub answer: Tune,
}

impl Default for Sounds {
    fn default() -> Self {
        Self { offered: Tune::Ring, assigned: Tune::Rise, transferred: Tune::Swing, answer: Tune::Ping }
    }
}

words! {
    /// The icon of a priority.
    #[derive(ts_rs::TS)]
    pub enum PriorityIcon {
        Flag = "flag",
        Number = "number",
        Arrow = "arrow",
        Arrows = "arrows",
        Star = "star",
        Crown = "crown",
        Bolt = "bolt",
        Flame = "flame",
    }
}

/// The icon for all priorities from this level up to that of the next entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct PrioritySign {
    /// The lowest level.
    pub level: u32,
    pub icon: PriorityIcon,
}
