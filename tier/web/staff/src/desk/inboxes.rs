//! Caches pages of inboxes. One change makes all desks ask for the same page, so they share one read.

use messages::Store;
use messages::base::signals::{Subscription, Topic};
use messages::lists::conversation_lists::{self, Filter, Page, Scope, Summary};
use serde_json::value::RawValue;
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use web_base::Result;
use web_base::api::answers;

/// A contact's new name sends the inbox no signal.
const LIFE: Duration = Duration::from_secs(2);
const KEPT_MAX: usize = 256;

answers! {
    /// A page, and the length of its list.
    #[derive(Clone)]
    pub(crate) struct Listing {
        /// Its conversations.
        #[ts(as = "Vec<Summary>")]
        rows: Box<RawValue>,
        /// The position of the next page, if there is one.
        next: Option<(i64, String)>,
        count: i64,
    }
}

impl Listing {
    /// Writing the rows as JSON costs more than all else in a response, so that is shared too.
    async fn read(store: &Store, scope: Scope<'_>, filter: &Filter) -> Result<Self> {
        let Page { mut rows, next } = conversation_lists::page(store, scope, filter).await?;
        if filter.subjects_only {
            rows.iter_mut().for_each(|row| row.preview.clear());
        }
        // A second query could find another number than the page shows.
        let is_whole_list = filter.after.is_none() && next.is_none();
        let count = if is_whole_list {
            rows.len() as i64
        } else {
            conversation_lists::count(store, scope, filter).await?
        };
        let rows = serde_json::value::to_raw_value(&rows).expect("summaries have text keys");
        Ok(Self { rows, next, count })
    }
}

/// A listing that is being read, or was read. It serves until the inbox changes.
struct Shared {
    changes: Subscription,
    began: Instant,
    listing: tokio::sync::OnceCell<Listing>,
}

impl Shared {
    fn is_fresh(&self) -> bool {
        !self.changes.has_pending_signal() && self.began.elapsed() < LIFE
    }
}

#[derive(PartialEq, Eq, Hash)]
struct Wanted {
    domain: String,
    queues: Vec<String>,
    filter: Filter,
}

#[derive(Default)]
pub(crate) struct Inboxes(Mutex<HashMap<Wanted, Arc<Shared>>>);

impl Inboxes {
    pub(crate) async fn read(
        &self,
        store: &Store,
        domain: &str,
        queues: &[String],
        filter: &Filter,
    ) -> Result<Listing> {
        let read = || Listing::read(store, Scope::Inbox(domain, queues), filter);
        let wanted = Wanted { domain: domain.to_owned(), queues: queues.to_vec(), filter: filter.clone() };
        match self.share(store, wanted) {
            Some(shared) => shared.listing.get_or_try_init(read).await.cloned(),
            None => read().await,
        }
    }

    /// `None` for a search, which is one agent's own, and while too many are kept.
    fn share(&self, store: &Store, wanted: Wanted) -> Option<Arc<Shared>> {
        let mut kept = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        kept.retain(|_, shared| shared.is_fresh());
        if !wanted.filter.search.is_empty() || kept.len() >= KEPT_MAX && !kept.contains_key(&wanted) {
            return None;
        }
        let begin = |wanted: &Wanted| {
            let changes = store.subscribe_to_any(wanted.queues.iter().map(|queue| Topic::Inbox(queue)));
            Arc::new(Shared { changes, began: Instant::now(), listing: tokio::sync::OnceCell::new() })
        };
        Some(Arc::clone(kept.entry(wanted).or_insert_with_key(begin)))
    }
}
