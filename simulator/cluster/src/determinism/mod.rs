//! Makes a run depend only on its seed, by controlling the process's time, entropy and random numbers.

mod overrides;
mod random;

pub use overrides::{elapsed, end_with_parent, enter, processor_time, real_time, set_origin};
pub use random::Draw;
