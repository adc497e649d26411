//! A whole centre against a running web tier: customers, agents and supervisors, through its public ports alone.
//!
//! Customers arrive by a schedule that no answer delays. Each message has a [`message_marker`], by which the [`ledger`] checks its
//! delivery and the [`meter`] takes its time.

mod account;
mod audit;
mod cases_screen;
mod channels;
mod cleanup;
mod customer;
mod desk;
mod figures;
mod generators;
mod handling;
mod http;
mod inbox;
mod interrupts;
mod layout;
mod ledger;
mod max_rate;
mod message_marker;
mod meter;
mod open_files;
mod options;
mod page;
mod profile;
mod requests;
mod responses;
mod run;
mod runtime;
mod session;
mod set_up;
mod shared;
mod socket;
mod staff_changes;
mod stage;
mod supervisor;
mod table;
mod threshold;
mod touchpoints;
mod usage;

pub use account::SetupLink;
pub use channels::sms::ProviderState;
pub use figures::{Delivery, Report};
pub use generators::Share;
pub use ledger::Examples;
pub use meter::{Timed, Trace};
pub use options::Options;
pub use page::page;
pub use profile::Profile;
pub use run::{remove, run};
pub use runtime::runtime;
pub use session::{Outcome, Remote, Session};
pub use table::table;
pub use threshold::Threshold;
pub use usage::Process;
