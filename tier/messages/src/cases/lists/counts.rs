//! The lengths of lists of cases.

use super::filter::{self, CaseFilter, Visibility};
use crate::sql::{Column, Statement, Value};
use crate::{Doubt, Memory, Result, Store};
use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::time::Instant;

/// A list with finished cases is not counted further.
const FINISHED_COUNT_MAX: i64 = 10_000;
/// A count of at least this many cases is shared between users for a while, because it takes a scan.
const SHARED_COUNT_MIN: i64 = 1_000;
const SHARED_COUNT_LIFE: Duration = Duration::from_secs(10);
const SHARED_COUNTS_MAX: usize = 10_000;

/// A statement with its parameters.
type CountQuery = (String, Vec<Value>);

/// Large counts by their queries, each with the time at which it was read.
#[derive(Default)]
struct SharedCounts(Mutex<HashMap<CountQuery, (i64, Instant)>>);

impl Memory for SharedCounts {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::UnknownCommit);
}

impl SharedCounts {
    fn counts(&self) -> MutexGuard<'_, HashMap<CountQuery, (i64, Instant)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn get(&self, key: &CountQuery) -> Option<i64> {
        self.counts().get(key).filter(|(_, at)| at.elapsed() < SHARED_COUNT_LIFE).map(|(count, _)| *count)
    }

    fn offer(&self, key: CountQuery, count: i64) {
        if count < SHARED_COUNT_MIN {
            return;
        }
        let mut counts = self.counts();
        counts.retain(|_, (_, at)| at.elapsed() < SHARED_COUNT_LIFE);
        if counts.len() < SHARED_COUNTS_MAX {
            counts.insert(key, (count, Instant::now()));
        }
    }
}

fn key_of(query: &Statement, filter: &CaseFilter) -> CountQuery {
    // The parameters that are times differ with each call, and the filter says all that they do.
    let texts = query.parameters.iter().filter(|value| !matches!(value, Value::Int(_))).cloned().collect();
    (format!("{} {filter:?}", query.sql), texts)
}

/// The length of each list. A long one may be some seconds old, and one with finished cases stops at 10,000.
pub async fn counts(store: &Store, user: &Visibility, filters: &[CaseFilter]) -> Result<Vec<i64>> {
    let (gate, shared) = (user.gate(store), store.memory::<SharedCounts>());
    let (mut counts, mut unknown, mut queries) = (vec![0; filters.len()], Vec::new(), Vec::new());
    for (count, filter) in counts.iter_mut().zip(filters) {
        if *filter == CaseFilter::inbox() {
            *count = user.inbox().count(store).await?;
            continue;
        }
        let selection = filter::select(&gate, user, filter).await?;
        let query = selection.count(filter.has_finished().then_some(FINISHED_COUNT_MAX));
        let key = key_of(&query, filter);
        match shared.get(&key) {
            Some(known) => *count = known,
            None => {
                unknown.push((count, key));
                queries.push(query);
            }
        }
    }
    for ((count, key), rows) in unknown.into_iter().zip(gate.query_many(queries).await?) {
        *count = rows.into_iter().flatten().next().and_then(i64::read).unwrap_or(0);
        shared.offer(key, *count);
    }
    Ok(counts)
}
