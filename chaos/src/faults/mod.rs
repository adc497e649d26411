//! Fault injection.

pub mod chaos_mesh;
pub mod duration;
pub mod kubernetes;
pub mod lag;
pub mod machine;
pub mod members;
pub mod moves;
