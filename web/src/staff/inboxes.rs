//! Pages of inboxes, shared by the desks that ask for the same one. One change makes all of them ask.

use crate::Result;
use messages::Store;
use messages::lists::{self, Filter, Page, Scope};
use messages::signals::{Subscription, Topic};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

/// A contact's new name sends the inbox no signal.
const LIFE: Duration = Duration::from_secs(2);
const KEPT_MAX: usize = 256;

/// A page, and the length of its list.
#[derive(Clone)]
pub(super) struct Listing {
    pub(super) page: Page,
    pub(super) count: i64,
}

/// A listing that is being read, or was read. It serves until the inbox changes.
struct Shared {
    changes: Subscription,
    began: Instant,
    listing: tokio::sync::OnceCell<Listing>,
}

impl Shared {
    fn is_fresh(&self) -> bool {
        !self.changes.has_news() && self.began.elapsed() < LIFE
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
    pub(super) async fn read(
        &self,
        store: &Store,
        domain: &str,
        queues: &[String],
        filter: &Filter,
    ) -> Result<Listing> {
        let read = async || -> Result<Listing> {
            let scope = Scope::Inbox(domain, queues);
            Ok(Listing {
                page: lists::page(store, scope, filter).await?,
                count: lists::count(store, scope, filter).await?,
            })
        };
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
            let changes = store.subscribe(Topic::Inbox(&wanted.domain));
            Arc::new(Shared { changes, began: Instant::now(), listing: tokio::sync::OnceCell::new() })
        };
        Some(Arc::clone(kept.entry(wanted).or_insert_with_key(begin)))
    }
}
