//! Sums of facts by the hour and by the day, which answers read in place of the facts.
//!
//! Each change of a fact leaves a note of its time (`messages::facts::changes`). [`advance`] makes the sums of those hours anew.

mod day_rebuild;
mod encoding;
mod grouping_set;
mod histogram;
mod refresh;
mod state;
mod table;
mod tally;
mod varint;

pub(crate) use encoding::{Aggregate, FORMAT, Keys, Sections};
pub(crate) use grouping_set::{GroupingSet, Level};
pub use refresh::{Progress, advance};
pub(crate) use state::is_building;
pub use state::{age_ms, as_of};
pub(crate) use tally::{Part, Tally};

use messages::reporting::facts::changes::{self, ONWARDS};
use messages::{Result, Store};

/// Brings a domain's sums up to now. It may run beside the job, in any process.
pub async fn catch_up(store: &Store, domain: &str) -> Result {
    while advance(store, domain).await? == Progress::Behind {}
    Ok(())
}

/// Makes all sums of a domain anew from its facts. It may run beside the job, in any process. If it is stopped, the job
/// finishes its work.
pub async fn rebuild(store: &Store, domain: &str) -> Result {
    let tx = store.begin().await?;
    changes::note_bulk(&tx, domain, 0..=ONWARDS).await?;
    tx.commit().await?;
    catch_up(store, domain).await
}
