//! Takes over companies, contacts and cases from another system.
//!
//! An import sends nothing, triggers no rule, adds no reporting data and asks nothing of the cluster. It can be repeated:
//! a later one brings what has changed there, and leaves what has changed here.

pub mod cases;
pub mod companies;
pub mod contacts;
mod outcome;
mod records;

pub use outcome::{Imported, Outcome};
pub use records::{Counts, counts, reserve_case_numbers};
