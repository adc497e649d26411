//! Customers, agents, supervisors, administrators and watchers: tasks that speak gRPC alone.

mod callback;
mod caller;
mod channel_rules;
mod connection;
mod connections;
mod consult;
mod criteria;
mod customer;
mod declines;
mod desk;
mod devices;
mod domain;
mod explain;
mod final_state;
mod handling;
mod hours;
mod observations;
mod offer_rate;
mod policies;
mod presence;
mod request;
mod responses;
mod settings;
mod setup;
mod simultaneous_offers;
mod site;
mod submit;
mod supervisor;
mod typed_channel;
mod watcher;
mod weights;

pub use connection::{Connection, Connector};
pub use site::Site;

/// The clients' current phase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Phase {
    /// Work, while anything may fail.
    Safety,
    /// No new conversations, no mischief; everybody finishes what there is.
    Liveness,
    /// The run is over: stop.
    Over,
}
