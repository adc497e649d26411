//! Ids of rows.

/// A new id: a UUIDv7, so later ones sort later.
#[must_use]
pub fn new_id() -> String {
    uuid::Uuid::now_v7().to_string()
}
