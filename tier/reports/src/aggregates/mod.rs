//! Aggregates of minutes, hours, days and months, which queries read instead of the facts.
//!
//! Every change to a fact records its time range (`messages::reporting::facts::changes`). [`advance`] recomputes the
//! aggregates of those minutes, and notes the hours, days and months around them as *pending*. Queries read the parts
//! of a pending span, until a later round *folds* those into one row.

mod changed_minutes;
mod encoding;
mod fold;
mod grouping_set;
mod histogram;
mod hour_rebuild;
mod merger;
mod pending;
mod refresh;
mod state;
mod stored;
mod survey;
mod table;
mod tally;
mod upkeep;
mod varint;
mod zone_change;

pub(crate) use encoding::{Aggregate, Keys, Sections};
pub(crate) use grouping_set::{GroupingSet, Level};
pub(crate) use pending::Pending;
pub use refresh::{Progress, Round, advance};
pub(crate) use state::State;
pub(crate) use stored::{Checksum, RowReader, read_unless_known};
pub use survey::Survey;
pub(crate) use tally::{Part, Tally};
pub use upkeep::keep_up;

use messages::reporting::facts::changes::{self, ONWARDS};
use messages::{Result, Store};
use pending::Folding;

/// Brings a domain's aggregates up to date, and folds all days and months that are over. Any process may call it while
/// the background job runs.
pub async fn catch_up(store: &Store, domain: &str) -> Result {
    while refresh::round(store, domain, Folding::WhenOver).await?.progress == Progress::Behind {}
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
