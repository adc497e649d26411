//! Fault injection.

pub mod duration;
pub mod kubernetes;
pub mod lag;
pub mod machine;
pub mod members;
pub mod mesh;
pub mod moves;
