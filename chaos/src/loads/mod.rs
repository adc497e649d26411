//! The workloads that run while faults are injected.

pub mod domains;
pub mod probe;
pub mod probes;
pub mod stop;
pub mod transfers;
