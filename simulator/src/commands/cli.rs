//! The command line of `centralita-sim`.

use super::{centre, day, load, replay};
use clap::{Parser, Subcommand};

/// Simulates days of calls, and loads clusters and whole centres.
#[derive(Debug, Parser)]
#[command(name = "centralita-sim", version, about)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Runs a day through the routing core alone, in virtual time.
    Day(day::Args),
    /// Drives a running cluster with calls and desks, and checks its invariants.
    Load(load::Args),
    /// Loads a running web tier with customers, agents and supervisors, and checks every message.
    Centre(centre::Args),
    /// Replays a node's exported log: checks the resulting state, and shows any entity at any index.
    Replay(replay::Args),
}

impl Cli {
    /// Runs the command.
    ///
    /// # Errors
    /// What went wrong, in words for the terminal.
    pub fn run(self) -> anyhow::Result<()> {
        match self.command {
            Command::Day(args) => day::run(&args),
            Command::Load(args) => load::run(&args),
            Command::Centre(args) => centre::run(&args),
            Command::Replay(args) => replay::run(&args),
        }
    }
}
