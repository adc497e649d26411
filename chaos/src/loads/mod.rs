//! The workloads that run while faults are injected.

pub mod domains;
pub mod phone_calls;
pub mod probe;
pub mod probes;
pub mod stop;
pub mod transfers;
