//! The command line of `centralita`.

use crate::failure::{Failure, Kind};
use crate::settings::WebLayer;
use crate::{
    bot, config, deadline, flow, import, inspect, knowledge, plan, report, serve, store, trial, web,
};
use clap::{Parser, Subcommand};
use node::commands::{certs, demo, doctor, restore, token};
use node::failure::EXIT_CODES;
use node::runtime;
use simulator::commands::centre;

/// Route conversations of every channel to agents, on a replicated log.
#[derive(Debug, Parser)]
#[command(name = "centralita", version, after_help = EXIT_CODES, arg_required_else_help = true)]
pub struct Cli {
    /// What to do.
    #[command(subcommand)]
    command: Command,
}

/// The commands, one file each.
#[derive(Debug, Subcommand)]
enum Command {
    /// Try the contact centre in a browser, with an example company.
    Try(trial::Args),
    /// Run a node.
    Serve(Box<serve::Args>),
    /// Run the web tier without a node.
    Web(Box<web::Args>),
    /// Run a media server, which carries the audio of calls.
    Media(Box<web::media::Args>),
    /// Back up, restore or move the message store, or print a sign-in link.
    Store(Box<store::Args>),
    /// Import people, contacts, templates or cases from a CSV file, or everything from Zendesk.
    Import(Box<import::Args>),
    /// Print a report as a table, JSON or CSV.
    Report(Box<report::Args>),
    /// Forecast calls, replay a call log, or solve a roster, from files.
    Plan(plan::Args),
    /// Print the time at which an SLA target is due.
    Deadline(deadline::Args),
    /// Start a cluster in a temporary folder and run a day of calls through it.
    Demo(Box<demo::Args>),
    /// Load a running web tier with customers, agents and supervisors.
    Centre(Box<centre::Args>),
    /// Export, plan and apply a workspace's configuration, or check a node's file.
    Config(config::Args),
    /// Make a private authority and certificates.
    Certs(certs::Args),
    /// Make signing keys and tokens.
    Token(token::Args),
    /// Check disk, clock, limits, certificates, peers and versions.
    Doctor(doctor::Args),
    /// Show how a mail is read.
    Inspect(inspect::Args),
    /// Test the built-in virtual agent with files of examples and questions.
    Bot(bot::Args),
    /// Test the search of the knowledge base with files of articles and questions.
    Knowledge(knowledge::Args),
    /// Check, test, export and import flows.
    Flow(flow::Args),
    /// Operate a running cluster.
    Ctl(Box<ctl::Args>),
    /// Restore a cluster from a backup.
    Restore(restore::Args),
}

impl Cli {
    /// Carries the command out, on a runtime of its own.
    ///
    /// Not `async`: a caller would compile all that it awaits a second time.
    ///
    /// # Errors
    /// See [`node::failure::Failure`].
    pub fn run(self) -> Result<(), node::failure::Failure> {
        Ok(self.command.run()?)
    }
}

impl Command {
    fn run(self) -> Result<(), Failure> {
        match self {
            Command::Serve(args) => serve::run(*args),
            Command::Try(args) => trial::run(args),
            Command::Web(args) => runtime::run(None, web::run(*args)),
            Command::Media(args) => runtime::run(None, web::media::run(*args)),
            Command::Store(args) => runtime::run(None, store::run(*args)),
            Command::Import(args) => runtime::run(None, import::run(*args)),
            Command::Report(args) => runtime::run(None, report::run(*args)),
            Command::Plan(args) => plan::run(&args),
            Command::Deadline(args) => deadline::run(&args),
            Command::Demo(args) => Ok(demo::run(*args)?),
            Command::Centre(args) => {
                centre::run(&args).map_err(|error| Failure::new(Kind::Other, format!("{error:#}")))
            }
            Command::Config(args) => config::run(args),
            Command::Certs(args) => Ok(certs::run(&args)?),
            Command::Token(args) => Ok(token::run(args)?),
            Command::Doctor(args) => Ok(doctor::run::<WebLayer>(args)?),
            Command::Inspect(args) => inspect::run(&args),
            Command::Bot(args) => bot::run(&args),
            Command::Knowledge(args) => runtime::run(None, knowledge::run(args)),
            Command::Flow(args) => flow::run(args),
            Command::Ctl(args) => Ok(ctl::run(*args)?),
            Command::Restore(args) => Ok(restore::run(args)?),
        }
    }
}
