//! The command line.

use crate::experiments::disturbances::{self, Kind};
use crate::experiments::mass_reconnect::{self, Crowd};
use crate::experiments::options::Options;
use crate::runs::{self, arguments};
use clap::{Parser, Subcommand};
use std::path::PathBuf;
use std::time::Duration;

const EXAMPLES: &str = "\
Examples:
  centralita-chaos run chaos/scenarios/zone-cut-off.toml
  centralita-chaos run chaos/scenarios/zone-cut-off.toml --namespace staging --dry-run
  centralita-chaos watch --target node1:7400,node2:7400,node3:7400 --duration 10m
  centralita-chaos kill --nodes 3 --shards 4 --domains 20 --probed 4 --kills 3
  centralita-chaos crowd --nodes 3 --desks 10000 --domains 40
  centralita-chaos upgrade --from earlier/centralita

The commands from `kill` on are fixed experiments on an open cluster that they start themselves.

Exit code: 0 passed; 1 something was lost, has failed or is out of bounds; 2 it could not be tried.";

/// Breaks an installation under load, and checks the effect on customers.
#[derive(Debug, Parser)]
#[command(name = "centralita-chaos", version, after_help = EXAMPLES)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Plays a scenario on an installation that it starts on this machine, or on one in a Kubernetes namespace.
    Run(Box<arguments::Run>),
    /// Loads and checks an installation whose faults come from another tool.
    Watch(Box<arguments::Watch>),
    /// Undoes the faults that runs have left in a namespace.
    Clean(arguments::Clean),
    /// Kills nodes (SIGKILL), one after the other, and starts each again.
    Kill {
        #[command(flatten)]
        setting: Options,
        /// The count of kills. The nodes take turns.
        #[arg(long, default_value_t = 20)]
        kills: u32,
        /// Time for which a node stays down, in seconds.
        #[arg(long, default_value_t = 3.0)]
        down_s: f64,
    },
    /// Kills a node, and starts it again when a shard has many entries that it lacks.
    Behind {
        #[command(flatten)]
        setting: Options,
        /// The count of those entries.
        #[arg(long, default_value_t = 100_000)]
        entries: u64,
    },
    /// Adds a node, and waits until it has its share of replicas and leaders.
    Grow {
        #[command(flatten)]
        setting: Options,
    },
    /// Kills a node, deletes its data, removes it from the cluster, and adds another.
    Replace {
        #[command(flatten)]
        setting: Options,
    },
    /// Starts with another binary, and upgrades all nodes to this one, one after the other.
    Upgrade {
        #[command(flatten)]
        setting: Options,
        /// The binary `centralita` that the nodes start with.
        #[arg(long, value_name = "FILE")]
        from: PathBuf,
    },
    /// Kills a node with many desks, and measures their time to reconnect.
    Crowd {
        #[command(flatten)]
        setting: Options,
        /// Desks at the node that is killed, spread over the domains that are not probed.
        #[arg(long, default_value_t = 10_000)]
        desks: usize,
        /// The count of those desks that have a conversation.
        #[arg(long, default_value_t = 2_000)]
        holding: usize,
        /// Freezes the node (SIGSTOP) instead of killing it, so that its connections stay open.
        #[arg(long)]
        cut_off: bool,
        /// Lets the agents return only after lease and grace time. Their conversations must then have been kept,
        /// queued again or closed, by their domain's setting.
        #[arg(long)]
        late: bool,
    },
    /// Moves probed domains to other shards in turn, and measures their desks' time without offers.
    Move {
        #[command(flatten)]
        setting: Options,
        /// The count of moves.
        #[arg(long, default_value_t = 20)]
        moves: u32,
    },
    /// Restarts all nodes gracefully, one after the other.
    Rolling {
        #[command(flatten)]
        setting: Options,
        /// The count of rounds through all nodes.
        #[arg(long, default_value_t = 1)]
        rounds: u32,
    },
}

impl Cli {
    /// Carries the command out on a runtime of its own, and tells whether it has passed.
    ///
    /// Not `async`: a caller would compile all that it awaits a second time.
    ///
    /// # Errors
    /// When it could not be tried.
    pub fn run(self) -> anyhow::Result<bool> {
        let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
        runtime.block_on(self.carry_out())
    }

    async fn carry_out(self) -> anyhow::Result<bool> {
        match self.command {
            Command::Run(arguments) => runs::run(*arguments).await,
            Command::Watch(arguments) => runs::watch(*arguments).await,
            Command::Clean(arguments) => runs::clean(arguments).await,
            Command::Kill { setting, kills, down_s } => {
                let kind = Kind::Kill { times: kills, down: Duration::from_secs_f64(down_s) };
                disturbances::run(&setting, kind).await
            }
            Command::Behind { setting, entries } => disturbances::run(&setting, Kind::Away { entries }).await,
            Command::Grow { setting } => disturbances::run(&setting, Kind::Grow).await,
            Command::Replace { setting } => disturbances::run(&setting, Kind::Replace).await,
            Command::Crowd { setting, desks, holding, cut_off, late } => {
                mass_reconnect::run(&setting, &Crowd { desks, holding, cut_off, late }).await
            }
            Command::Upgrade { setting, from } => disturbances::run(&setting, Kind::Upgrade { from }).await,
            Command::Move { setting, moves } => {
                disturbances::run(&setting, Kind::Moves { times: moves }).await
            }
            Command::Rolling { setting, rounds } => {
                disturbances::run(&setting, Kind::Restart { rounds }).await
            }
        }
    }
}
