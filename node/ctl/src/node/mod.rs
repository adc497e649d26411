//! `ctl node`: removes and drains nodes.

mod drain;
mod plan;
mod progress;
mod remove;

use super::client::Client;
use super::output::{Output, show};
use clap::Subcommand;
use node::failure::Failure;

/// Node commands.
#[derive(Debug, Subcommand)]
pub(super) enum Node {
    /// Take a running node out of service: hand over its leadership and replicas, then stop it. With `--keep`, hand
    /// over leadership only, for maintenance.
    #[command(after_help = drain::EXAMPLES)]
    Drain(drain::Drain),
    /// Let a node lead again after a drain with `--keep`.
    #[command(after_help = "Example: centralita ctl node undrain 3")]
    Undrain {
        /// The node's number, as `ctl cluster` shows it.
        node: u64,
    },
    /// Remove a running or dead node permanently. Other nodes take over its replicas without interrupting
    /// clients; its data folder cannot be reused.
    #[command(after_help = remove::EXAMPLES)]
    Remove(remove::Remove),
}

impl Node {
    /// Carries the command out.
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        match self {
            Self::Drain(drain) => drain.run(client, out).await,
            Self::Undrain { node } => drain::undrain(client, node, out).await,
            Self::Remove(remove) => remove.run(client, out).await,
        }
    }
}

pub(super) fn say(out: Output, lines: &[String]) -> Result<(), Failure> {
    if out.json {
        show(format_args!("{:#}", serde_json::json!({ "said": lines })));
    } else {
        lines.iter().for_each(show);
    }
    Ok(())
}
