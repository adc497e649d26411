//! Stores records through the REST API, with a file for each kind.

pub(crate) mod articles;
mod batches;
pub(crate) mod case_numbers;
mod case_requests;
mod cases;
pub(crate) mod customers;
pub(crate) mod fields;
mod files;
mod item;
pub(crate) mod macros;
pub(crate) mod people;
pub(crate) mod queues;
pub(crate) mod tags;
pub(crate) mod tickets;

/// What the source's groups, agents and fields are here.
pub(crate) struct Mapping {
    pub(crate) queues: queues::Queues,
    pub(crate) people: people::People,
    pub(crate) fields: fields::Fields,
}
