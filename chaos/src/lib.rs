//! The chaos kit. It puts an installation under load, injects faults, and checks the effect on customers.
//!
//! A `scenario` becomes a plan. `runs` plays its `faults` on a `machine` or on `kubernetes` under `loads`;
//! `checks` and `reports` give the verdict. `experiments` are fixed trials of an open cluster.

mod checks;
mod cleanup;
pub mod cli;
mod connection;
mod experiments;
mod faults;
mod kubernetes;
mod loads;
mod machine;
mod reports;
mod runs;
mod scenario;
