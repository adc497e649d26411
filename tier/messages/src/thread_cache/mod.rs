//! Threads in memory, so that writing a message and showing it need no query.
//!
//! No instance owns a thread. Each has a copy of those in use, and a thread's *version* decides: a planned transaction
//! changes a copy, and its batch writes the changes only if the stored version is still the same. A commit then publishes
//! the new state to the caches of all instances.
//!
//! | file | what it holds |
//! | --- | --- |
//! | [`state`] | a thread's state, and the pure functions that change it |
//! | [`access`] | how transactions lock and change a state, and how readers get one |
//! | `working_set` | the states that a transaction has locked, and the writes for its changes |
//! | `index` | an instance's states, with their limit |
//! | `locks` | the order of an instance's planned transactions on one thread |
//! | `load` | the queries that read a state |
//! | `publication` | a state on its way to other instances |
//! | `upkeep` | the cache as the store sees it |
//!
//! SQL may still write these tables, once their thread is locked. The state is then read again before the commit.

pub(crate) mod access;
mod index;
mod load;
mod locks;
mod publication;
pub(crate) mod state;
pub(crate) mod upkeep;
mod working_set;
