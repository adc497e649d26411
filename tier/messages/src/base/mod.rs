//! What every other folder builds on: ids, limits, the schema, signals and the job queue.

pub mod computing;
pub mod due_work;
pub(crate) mod error_texts;
pub mod folding;
pub(crate) mod ids;
mod indexes;
pub(crate) mod job_lanes;
pub mod jobs;
pub mod json_differences;
pub mod limits;
pub mod name_comparison;
pub mod networks;
pub(crate) mod number_blocks;
pub mod refusals;
pub(crate) mod schema;
pub mod server_key;
pub mod signals;
