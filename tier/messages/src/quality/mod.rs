//! The parts of quality reviews that an erasure or a redaction must reach. The crate `quality_reviews` has the rest.

pub mod erasure;
pub mod texts;
