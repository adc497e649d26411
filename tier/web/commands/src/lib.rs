//! The command line of `centralita`: the list of all commands, and those of the web tier, one file each.
//!
//! The cluster's commands are in `node`. Its long test suites do not depend on this crate.

mod bot;
mod cli;
mod config;
mod deadline;
mod failure;
mod flow;
mod import;
mod import_zendesk;
mod inspect;
mod knowledge;
mod message_store;
mod plan;
mod report;
mod serve;
pub mod settings;
mod store;
mod text_file;
mod trial;
mod web;

pub use cli::Cli;
