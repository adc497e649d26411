//! `inspect`: shows how the product reads what a channel receives, for support cases.

mod mail;

use crate::failure::Failure;
use clap::Subcommand;

/// What to inspect.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// What to inspect.
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Show how a mail is read.
    ///
    /// Example: centralita inspect mail original.eml --json
    Mail(mail::Args),
}

/// Carries the command out.
///
/// # Errors
/// When the file cannot be read.
pub fn run(args: &Args) -> Result<(), Failure> {
    match &args.command {
        Command::Mail(args) => mail::run(args),
    }
}
