//! The knowledge base within an instance. Its endpoints for staff are in `staff/knowledge`.

pub(crate) mod help_centre;
pub(crate) mod indexes;
pub(crate) mod insights;
pub(crate) mod models;
pub(crate) mod rendering;

/// What an instance keeps in memory for the knowledge base.
#[derive(Default)]
pub(crate) struct Knowledge {
    indexes: indexes::Indexes,
    models: models::Models,
    recorder: insights::Recorder,
}
