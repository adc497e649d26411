//! A run's trace, with simulated time and event numbers, and the comparison of two traces.

mod difference;
mod sink;

pub use difference::{Difference, first_difference};
pub use sink::{Trace, start};
