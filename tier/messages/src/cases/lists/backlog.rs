//! The unsolved cases of each queue, by state, age and deadline.

use crate::cases::state::UNSOLVED;
use crate::sql::Json;
use crate::{DAY_MS, Result, Store};
use std::collections::BTreeSet;
use std::time::Duration;
use store::cache::SignalledValues;

/// All supervisors of a domain share one scan for this long.
const LIFE: Duration = Duration::from_secs(3);
const HOUR_MS: i64 = 3_600_000;

record! {
    /// One queue's unsolved cases. A case's age counts from its creation.
    #[derive(ts_rs::TS)]
    pub struct QueueBacklog {
        /// Empty for the cases in no queue.
        pub queue: String,
        pub open: i64,
        pub pending: i64,
        pub on_hold: i64,
        pub overdue: i64,
        pub due_within_hour: i64,
        pub under_1_day: i64,
        pub from_1_to_3_days: i64,
        pub from_3_to_7_days: i64,
        pub from_7_to_30_days: i64,
        pub over_30_days: i64,
        pub oldest_at: i64,
    }
}

/// The queues of a domain that have unsolved cases.
pub async fn by_queue(store: &Store, domain: &str) -> Result<Vec<QueueBacklog>> {
    let cache = store.memory::<SignalledValues<String, Vec<QueueBacklog>>>();
    let changes = || store.subscribe(crate::base::signals::Topic::Directory(domain));
    let place = cache.place(&domain.to_owned(), LIFE, changes);
    place.value.get_or_try_init(|| read(store, domain)).await.cloned()
}

/// The queues of a domain that an enabled agent has.
pub async fn staffed_queues(store: &Store, domain: &str) -> Result<BTreeSet<String>> {
    let sql = "SELECT DISTINCT queues FROM resource r WHERE domain = $1 AND kind = 'agent' AND deleted = 0
        AND NOT EXISTS (SELECT 1 FROM staff WHERE agent = r.id AND agent <> '' AND disabled = 1)";
    let lists = store.cached().even_if_empty().all::<Json<Vec<String>>>(sql, args![domain]).await?;
    Ok(lists.iter().flat_map(|queues| queues.iter().cloned()).collect())
}

async fn read(store: &Store, domain: &str) -> Result<Vec<QueueBacklog>> {
    let conditions = [
        "state = 'open'",
        "state = 'pending'",
        "state = 'on_hold'",
        "due_at <= $2",
        "due_at > $2 AND due_at <= $3",
        "created_at > $4",
        "created_at <= $4 AND created_at > $5",
        "created_at <= $5 AND created_at > $6",
        "created_at <= $6 AND created_at > $7",
        "created_at <= $7",
    ];
    let counts = conditions.map(|condition| format!("COUNT(*) FILTER (WHERE {condition})")).join(", ");
    let sql = format!(
        "SELECT queue, {counts}, MIN(created_at) FROM support_case WHERE domain = $1 AND {UNSOLVED} GROUP BY queue ORDER BY queue"
    );
    let now = store.now();
    let [day, three_days, week, month] = [1, 3, 7, 30].map(|days| now - days * DAY_MS);
    store.all(&sql, args![domain, now, now + HOUR_MS, day, three_days, week, month]).await
}
