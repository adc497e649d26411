//! The knowledge base within an instance. Its endpoints for staff are in the crate `web_staff`.

pub mod help_centre;
pub mod indexes;
pub mod insights;
pub mod models;
pub mod pictures;
pub mod questions;
pub mod rendering;

/// What an instance keeps in memory for the knowledge base.
#[derive(Default)]
pub struct Knowledge {
    indexes: indexes::Indexes,
    models: models::Models,
    recorder: insights::Recorder,
}
