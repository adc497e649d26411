//! The cache of threads as the store sees it: commits and signals bring it up to date, and a comparison of versions
//! makes up for lost signals.

use super::index::{Index, Key};
use super::load;
use super::publication::{self, Change};
use super::state::ThreadState;
use super::working_set::{Locked, LockedThreads};
use crate::base::signals::Topic;
use crate::{Db, Error, Result, Store, ThreadId, Tx};
use futures::FutureExt;
use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use store::cache::{Decoder, RowCache, WorkingSet};

const VERSIONS_PER_QUERY: usize = 1_000;
/// Readings of a thread that keeps changing meanwhile.
const READINGS_MAX: usize = 4;

/// An instance's threads.
#[derive(Default)]
pub(crate) struct ThreadCache {
    index: Mutex<Index>,
    /// The store's count of gaps in the signals at the last comparison of versions.
    compared_gaps: AtomicU64,
}

impl ThreadCache {
    pub(crate) fn create() -> Arc<dyn RowCache> {
        Arc::new(Self::default())
    }

    pub(super) fn index(&self) -> MutexGuard<'_, Index> {
        self.index.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Drops the states whose versions differ from the store's, and wakes their readers.
pub(crate) async fn remove_outdated(store: &Store) -> Result {
    let cache = store.row_cache::<ThreadCache>();
    let gaps = store.signal_gaps();
    cache.index().remove_unused();
    let cached = {
        let mut index = cache.index();
        index.resets += 1;
        index.versions()
    };
    for cached in cached.chunks(VERSIONS_PER_QUERY) {
        let stored = load::versions(store, cached.iter().map(|(id, _)| id)).await?;
        let stored: HashMap<ThreadId, i64> = stored.into_iter().collect();
        for (id, version) in cached.iter().filter(|(id, version)| stored.get(id) != Some(version)) {
            let removed = cache.index().remove_version(id, *version);
            removed.iter().for_each(|state| wake_readers(store, state));
        }
    }
    // The gap woke the readers before this comparison. A state that they then found outdated may have been replaced
    // since, by a change that does not concern them.
    if cache.compared_gaps.swap(gaps, Ordering::Relaxed) != gaps {
        let (states, _) = cache.index().contents();
        states.iter().for_each(|state| wake_readers(store, state));
    }
    Ok(())
}

fn wake_readers(store: &Store, state: &ThreadState) {
    store.signal_locally(Topic::Thread(&state.thread.id));
    store.signal_locally(Topic::Thread(&state.thread.handle));
    for conversation in state.conversations.iter().filter(|one| !one.row.owner.is_empty()) {
        store.signal_locally(Topic::Work(&conversation.row.owner));
    }
}

/// Reads those of a transaction's threads again that a statement may have changed.
pub(super) async fn reload_outdated(db: &Db) -> Result {
    let next = |set: &mut LockedThreads| {
        set.threads.iter().find(|locked| locked.is_outdated).map(|locked| locked.present.thread.id.clone())
    };
    while let Some(id) = db.with_working_set(next).flatten() {
        let connection = db.committed();
        let state = match load::thread(&connection, Key::Id(&id)).await? {
            Some(thread) => Some(Arc::new(load::state(&connection, thread).await?.0)),
            None => None,
        };
        db.with_working_set(|set: &mut LockedThreads| {
            set.threads.retain(|locked| locked.present.thread.id != id);
            match state {
                Some(present) => {
                    set.threads.push(Locked {
                        base: None,
                        saved: Some(Arc::clone(&present)),
                        present,
                        is_outdated: false,
                    });
                }
                None => set.deleted.push(id),
            }
        });
    }
    Ok(())
}

/// Reads a thread's present state, and caches it.
pub(super) async fn read_into_cache(db: &Db, key: Key<'_>) -> Result<Option<Arc<ThreadState>>> {
    let (cache, db) = (db.row_cache::<ThreadCache>(), &db.committed());
    for _ in 0..READINGS_MAX {
        let resets = cache.index().resets;
        let Some(thread) = load::thread(db, key).await? else { return Ok(None) };
        // Its last change may have brought it here meanwhile, or the key is that of an earlier conversation.
        let cached = cache.index().get(Key::Id(&thread.id));
        if let Some(known) = cached.filter(|known| known.thread.version >= thread.version) {
            return Ok(Some(known));
        }
        let (state, is_consistent) = load::state(db, thread).await?;
        if is_consistent {
            let (state, mut index) = (Arc::new(state), cache.index());
            if index.resets == resets {
                index.insert(Arc::clone(&state));
            }
            return Ok(Some(state));
        }
    }
    Err(Error::Database("the thread keeps changing while it is read".to_owned()))
}

/// Replaces the states that a plan has started from, if the store has later ones. False if it has none.
async fn replace_overtaken(db: &Db, mut assumed: Vec<(ThreadId, i64)>) -> Result<bool> {
    let stored = load::versions(db, assumed.iter().map(|(id, _)| id)).await?;
    assumed.retain(|version| !stored.contains(version));
    for (id, version) in &assumed {
        // Usually the winner's signal has replaced it already.
        if db.row_cache::<ThreadCache>().index().remove_version(id, *version).is_some() {
            read_into_cache(db, Key::Id(id)).await?;
        }
    }
    Ok(!assumed.is_empty())
}

/// Arranges for a transaction's states to enter the cache, and to be published, after its commit.
pub(super) async fn prepare_commit(tx: &Tx) -> Result {
    reload_outdated(tx).await?;
    let LockedThreads { threads, cases, deleted, locks } =
        tx.with_working_set(std::mem::take).unwrap_or_default();
    let bases = threads.iter().filter_map(|locked| locked.base.as_ref());
    let assumed: Vec<_> = bases.map(|base| (base.thread.id.clone(), base.thread.version)).collect();
    tx.after_conflict(Box::new(|db| async move { replace_overtaken(&db, assumed).await }.boxed()));
    let mut states = Vec::new();
    for Locked { base, saved, mut present, .. } in threads {
        drop(saved);
        cases.iter().for_each(|locked| Arc::make_mut(&mut present).set_case(&locked.case));
        Arc::make_mut(&mut present).trim();
        states.push(Arc::clone(&present));
        tx.publish(Box::new(move |encoder| publication::encode(encoder, base.as_deref(), &present)));
    }
    for id in deleted.clone() {
        tx.publish(Box::new(move |encoder| publication::encode_deletion(encoder, &id)));
    }
    let cache = tx.row_cache::<ThreadCache>();
    tx.after_commit(move || {
        let mut index = cache.index();
        states.into_iter().for_each(|state| index.insert(state));
        deleted.into_iter().for_each(|id| index.delete(id));
        drop((index, locks));
    });
    Ok(())
}

impl RowCache for ThreadCache {
    fn tables(&self) -> &'static [&'static str] {
        &[
            "thread",
            "conversation",
            "message",
            "delivery",
            "leg",
            "traffic",
            "seen",
            "tag",
            "run",
            "call",
            "support_case",
        ]
    }

    fn working_set(&self) -> Box<dyn WorkingSet> {
        Box::new(LockedThreads::default())
    }

    fn receive(&self, decoder: &mut Decoder<'_>) -> Result {
        let change = publication::decode(decoder)?;
        let mut index = self.index();
        match change {
            Change::Deleted(id) => index.delete(id),
            Change::Changed { base, state } => {
                let own = index.get(Key::Id(&state.thread.id));
                index.insert(Arc::new(publication::complete(*state, base, own.as_deref())));
            }
        }
        Ok(())
    }

    fn clear(&self) {
        self.index().clear();
    }
}
