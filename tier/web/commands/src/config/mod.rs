//! `config`: a node's configuration file, and a workspace's configuration as files.

mod contents;
mod folder;
mod last_week;
mod node_file;
mod plan;
mod workspace;

use crate::failure::Failure;
use node::runtime;
use std::path::PathBuf;

/// Configuration commands.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// The subcommand.
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    /// Check a node's file and print the resulting settings.
    ///
    /// Example: centralita config check centralita.toml
    Check {
        /// The TOML file.
        file: PathBuf,
    },
    /// List every key of a node's file, with its meaning and default.
    Keys,
    /// Write a workspace's queues, touchpoints, flows and other configuration to a folder.
    ///
    /// Example: centralita config export workspace --url https://desk.example.com
    Export(workspace::Export),
    /// Check a folder against a workspace, run the flows' test cases, and show what `apply` would change.
    Plan(workspace::Check),
    /// Change a workspace to match a folder. If it is interrupted, run it again.
    Apply(workspace::Source),
}

/// Carries the command out.
///
/// # Errors
/// When a file is wrong, or the installation refuses.
pub fn run(args: Args) -> Result<(), Failure> {
    match args.command {
        Command::Check { file } => node_file::check(&file),
        Command::Keys => {
            node_file::print_keys();
            Ok(())
        }
        Command::Export(args) => runtime::run(None, workspace::export(args)),
        Command::Plan(args) => runtime::run(None, workspace::plan(args)),
        Command::Apply(args) => runtime::run(None, workspace::apply(args)),
    }
}
