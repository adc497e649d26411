//! Feature levels: the commands and behaviour that the whole cluster uses.
//!
//! A cluster runs at one level. It rises once every node knows the next, by an entry of the meta group's log and then one
//! of every shard's, so that all replicas change at the same index and old logs replay to their old hashes. Code that
//! depends on a level asks for it (`Cx::level`, `Command::level`); docs/contribute/changes.md says when.

use crate::Command;

/// The level at which every log starts, until all founders of its cluster are linked.
pub const FIRST: u32 = 1;

/// The level of release 2d9a98c. Levels between [`FIRST`] and this one were never released, and are refused.
pub const RELEASED: u32 = 17;

/// The highest level of this build. It is not released yet: releases 126654f to 64c82415 have level 18.
pub const LATEST: u32 = 19;

/// Tokens are revoked, and administrative acts are recorded.
pub const ACCESS: u32 = 18;
/// The former owner of a conversation that is transferred to a queue is excluded from it for a time.
pub const HANDED_ON: u32 = 18;
/// A reference clock is set back when leaders and clients agree that it is ahead.
pub const CLOCKS: u32 = 18;
/// An agent that declined or missed a conversation has a growing pause, even if no other agent is left.
pub const PAUSES: u32 = 18;
/// The clock of a wait stands still while its queues are closed; letters and messages may wait longer than calls.
pub const WAITS: u32 = 18;
/// Any settings change in one command, and one event names them.
pub const SETTINGS: u32 = 18;
/// An arrival names its queues, its accept mode, or its owner.
pub const ARRIVALS: u32 = 18;
/// A transfer reports a queue that is not served, and the cause of its failure.
pub const TRANSFER_REPORTS: u32 = 18;
/// An arrival may say that it stays with an agent whose lease is lost.
pub const STAYS_WITH_AGENT: u32 = 19;
/// An agent may start a conversation for which it has no room.
pub const IGNORES_CAPACITY: u32 = 19;

/// The next build's level, for rehearsing upgrades. A node that enables it behaves as that build would, which differs
/// only in how ties between agents are broken. Only simulators and tests should enable it.
pub const REHEARSAL: u32 = LATEST + 1;

/// A log or a snapshot is of a level that its reader does not know.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("it is of feature level {needed}, {}", self.remedy())]
pub struct UnknownLevel {
    /// The level that it is of.
    pub needed: u32,
    /// The highest level that the reader knows.
    pub knows: u32,
}

impl UnknownLevel {
    fn remedy(self) -> String {
        if self.needed > self.knows {
            format!("this release knows levels up to {}: use the later release", self.knows)
        } else {
            "which no release had: back the cluster up and restore it with release 2d9a98c first".to_owned()
        }
    }
}

/// Whether a build that knows levels up to `knows` can go on at a level.
///
/// # Errors
/// When it does not know it: its state would part from the others'.
pub fn check(needed: u32, knows: u32) -> Result<(), UnknownLevel> {
    let unreleased = FIRST < needed && needed < RELEASED;
    if needed <= knows && !unreleased { Ok(()) } else { Err(UnknownLevel { needed, knows }) }
}

/// Whether a build that knows levels up to `knows` can apply a command.
///
/// # Errors
/// When it raises the level above that.
pub fn check_command(command: &Command, knows: u32) -> Result<(), UnknownLevel> {
    match command {
        Command::SetLevel { level } => check(*level, knows),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_build_refuses_later_and_unreleased_levels() {
        assert_eq!(check_command(&Command::Tick, FIRST), Ok(()));
        for (level, known) in
            [(FIRST, true), (2, false), (16, false), (RELEASED, true), (LATEST, true), (REHEARSAL, false)]
        {
            assert_eq!(check_command(&Command::SetLevel { level }, LATEST).is_ok(), known, "{level}");
        }
    }
}
