//! Caches the cluster's responses briefly, so that many visitors cause few requests.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use web_base::Result;

/// A response is used without a new request for this long.
const FRESH: Duration = Duration::from_secs(3);
/// It is used for this long if no request can be made.
const STALE: Duration = Duration::from_secs(300);
const KEPT_MAX: usize = 20_000;

struct Entry<T> {
    asked_at: Instant,
    answer: Option<T>,
}

pub(super) struct ClusterCache<T>(Mutex<HashMap<String, Entry<T>>>);

impl<T> Default for ClusterCache<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Copy> ClusterCache<T> {
    /// The response about a key. One caller at a time renews it, if `may_ask` allows; the others get the previous one.
    pub(super) async fn get(
        &self,
        key: &str,
        may_ask: impl FnOnce() -> bool,
        ask: impl Future<Output = Result<Option<T>>>,
    ) -> Option<T> {
        {
            let mut entries = self.entries();
            let known = entries.get(key).filter(|entry| entry.asked_at.elapsed() < STALE);
            let former = known.and_then(|entry| entry.answer);
            if known.is_some_and(|entry| entry.asked_at.elapsed() < FRESH) || !may_ask() {
                return former;
            }
            if entries.len() >= KEPT_MAX {
                entries.retain(|_, entry| entry.asked_at.elapsed() < FRESH);
            }
            entries.insert(key.to_owned(), Entry { asked_at: Instant::now(), answer: former });
        }
        // The chat works without the cluster, so a failure only leaves the visitor without this response.
        let answer = ask.await.ok().flatten();
        if let Some(entry) = self.entries().get_mut(key) {
            entry.answer = answer;
        }
        answer
    }

    fn entries(&self) -> MutexGuard<'_, HashMap<String, Entry<T>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::ClusterCache;
    use futures::FutureExt;
    use std::cell::Cell;

    #[test]
    fn many_visitors_cause_one_call_and_none_beyond_the_budget() {
        let (recent, calls) = (ClusterCache::default(), Cell::new(0));
        let get = |key: &str, may_ask: bool| {
            let ask = async {
                calls.set(calls.get() + 1);
                Ok(Some(7))
            };
            recent.get(key, || may_ask, ask).now_or_never().unwrap()
        };
        assert!((0..100).all(|_| get("a", true) == Some(7)));
        assert_eq!((get("a", false), get("b", false), calls.get()), (Some(7), None, 1));
    }
}
