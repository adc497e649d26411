//! The interface to a cache of versioned rows, which the schema's crate implements.

use super::encoding::Decoder;
use crate::{Result, Write};
use std::any::Any;

/// An instance's cache of rows that have versions.
pub trait RowCache: Any + Send + Sync {
    /// The tables that it reads.
    fn tables(&self) -> &'static [&'static str];

    /// An empty working set, for a new transaction.
    fn working_set(&self) -> Box<dyn WorkingSet>;

    /// Takes in one [`Publication`](super::Publication) of another instance.
    fn receive(&self, publication: &mut Decoder<'_>) -> Result;

    /// Drops all rows.
    fn clear(&self);
}

/// The cached rows that one transaction has locked, with its changes to them.
pub trait WorkingSet: Any + Send + Sync {
    /// The writes for the changes since the last call.
    fn take_writes(&mut self) -> Vec<Write>;

    /// Takes note that a statement may have changed its rows. False if it has none.
    fn mark_outdated(&mut self) -> bool;
}
