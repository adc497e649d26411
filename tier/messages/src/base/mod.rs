//! What every other folder builds on: ids, limits, the schema, signals and the job queue.

pub(crate) mod error_texts;
pub(crate) mod folding;
pub(crate) mod ids;
pub mod jobs;
pub(crate) mod lane;
pub mod limits;
pub(crate) mod names;
pub mod refusals;
pub(crate) mod schema;
pub mod signals;
