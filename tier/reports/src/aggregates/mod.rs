//! Hourly and daily aggregates, which queries read instead of the facts.
//!
//! Every change to a fact records its time range (`messages::reporting::facts::changes`). [`advance`] recomputes the
//! aggregates of those hours.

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

/// Brings a domain's aggregates up to date. Any process may call it while the background job runs.
pub async fn catch_up(store: &Store, domain: &str) -> Result {
    while advance(store, domain).await? == Progress::Behind {}
    Ok(())
}

/// Recomputes all aggregates of a domain. Any process may call it while the background job runs. If it is interrupted,
/// the job finishes the work.
pub async fn rebuild(store: &Store, domain: &str) -> Result {
    let tx = store.begin().await?;
    changes::note_bulk(&tx, domain, 0..=ONWARDS).await?;
    tx.commit().await?;
    catch_up(store, domain).await
}
