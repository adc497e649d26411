//! Counts how articles and models are used, and keeps what customers ask.
//!
//! Recording only changes memory. A periodic task stores what has gathered, so a crash loses the last few seconds.

pub(super) mod masked_text;
mod metrics;
mod recorder;

pub use articles::insights::bot_questions::BotQuestion;
pub use articles::insights::{DraftOutcome, Event};
pub use recorder::{Recorder, note_question, note_search, record, save, save_all};

use articles::insights::retention;
use messages::accounts::domains::Domain;
use messages::{DAY_MS, Store};
use web_base::Result;
use workforce::forecasts::calendar::Workspace;

/// The date of a moment in a workspace's time zone.
fn day_at(domain: &Domain, at: i64) -> Result<String> {
    Ok(Workspace::of(domain)?.date_at(at).to_string())
}

/// The oldest day whose counts are kept.
pub fn first_kept_day(store: &Store, domain: &Domain) -> Result<String> {
    day_at(domain, store.now() - i64::from(retention::count_days(domain)) * DAY_MS)
}

pub(crate) async fn expire(store: Store, domain: Domain) -> Result {
    let first_kept_day = first_kept_day(&store, &domain)?;
    Ok(retention::expire(&store, &domain.id, &first_kept_day).await?)
}
