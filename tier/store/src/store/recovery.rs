//! Notices that the database has gone back in time, as after a failover to a standby that lagged, and treats that as a
//! restore.
//!
//! The PostgreSQL driver asks for a check before it uses new connections. The reading of the generations asks for one if
//! it finds a restore, such as by `store mark-restored`, or misses a commit.

use crate::cache::Cache;
use crate::schema::{self, Schema};
use crate::signals::{Doubt, Signals};
use crate::sql::history::{History, Watcher};
use crate::sql::last_commits::{CommitTimes, LastCommits};
use crate::sql::{Dialect, Transaction};
use crate::{Clock, Result};
use async_trait::async_trait;
use std::sync::{Arc, OnceLock, Weak};

struct OpenStore {
    schema: &'static Schema,
    dialect: Dialect,
    cache: Weak<Cache>,
}

pub(super) struct Recovery {
    commits: Arc<LastCommits>,
    signals: Signals,
    clock: Clock,
    store: OnceLock<OpenStore>,
}

impl Recovery {
    pub(super) fn new(signals: Signals, clock: Clock) -> Arc<Self> {
        Arc::new(Self { commits: LastCommits::new(clock.clone()), signals, clock, store: OnceLock::new() })
    }

    /// Starts the checks, once the store is migrated.
    pub(super) fn start(&self, schema: &'static Schema, dialect: Dialect, cache: Weak<Cache>) {
        let _ = self.store.set(OpenStore { schema, dialect, cache });
    }

    /// Whether a history shows what this instance has seen, and no later restore. If so, it now counts as seen.
    pub(super) fn accept(&self, known: &CommitTimes, stored: History, cache: &Cache) -> bool {
        let is_expected =
            stored.restored_at == cache.restored_at() && !self.commits.is_any_lost(known, &stored.commits);
        if is_expected {
            self.commits.add(stored.commits);
        }
        is_expected
    }
}

#[async_trait]
impl Watcher for Recovery {
    fn signals(&self) -> &Signals {
        &self.signals
    }

    fn commits(&self) -> &Arc<LastCommits> {
        &self.commits
    }

    async fn check(&self, tx: &dyn Transaction) -> Result {
        let Some(store) = self.store.get() else { return Ok(()) };
        let Some(cache) = store.cache.upgrade() else { return Ok(()) };
        // Of several instances that miss commits, the first one marks the store, and the others find its mark.
        schema::lock(tx, store.dialect).await?;
        let (known, known_restore) = (self.commits.known(), cache.restored_at());
        let History { commits, mut restored_at } = History::read(tx).await?;
        let is_behind = restored_at < known_restore
            || restored_at == known_restore && self.commits.is_any_lost(&known, &commits);
        if is_behind {
            let now = self.clock.now().max(known_restore.map_or(0, |former| former + 1));
            (store.schema.mark_restored)(tx, now).await?;
            restored_at = Some(now);
        }
        tx.commit().await?;
        if restored_at != known_restore {
            tracing::error!(
                "the message store has gone back in time, and is treated as restored: all sessions have ended, \
                 and withdrawals must be repeated; see docs/operate/store-backup.md#after-a-restore"
            );
            self.commits.clear();
            cache.set_restored_at(restored_at);
            self.signals.forget(Doubt::Restore);
        }
        Ok(())
    }
}
