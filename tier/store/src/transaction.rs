//! Transactions, with the writes and signals that wait for their commit.

use crate::encryption::Key;
use crate::signals::{Signals, Topic};
use crate::sql::{Database, Dialect, Transaction, Value};
use crate::{Db, Error, Replay, Result};
use futures::future::BoxFuture;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::Arc;

type DeferredWrite = Box<dyn for<'a> FnOnce(&'a mut Tx) -> BoxFuture<'a, Result> + Send + Sync>;

/// A write that waits for the commit.
struct LastWrite {
    row: String,
    write: DeferredWrite,
    replay: Option<Replay>,
}

/// A transaction. It rolls back when it is dropped.
pub struct Tx {
    pub(crate) db: Db,
    transaction: Arc<dyn Transaction>,
    topics: BTreeSet<String>,
    last_writes: Vec<LastWrite>,
    effects: Vec<Box<dyn FnOnce() + Send + Sync>>,
    /// Whether the rows that it deletes must leave the database's files too.
    pub purges: bool,
    signals: Signals,
    fingerprints: Arc<Key>,
    /// Dropped last: closing a database waits for its transactions.
    database: Arc<dyn Database>,
}

impl Tx {
    pub(crate) async fn begin(
        db: &Db,
        database: Arc<dyn Database>,
        signals: Signals,
        fingerprints: Arc<Key>,
    ) -> Result<Self> {
        let transaction = database.begin().await?;
        Ok(Self {
            db: db.through(transaction.clone()),
            transaction,
            topics: BTreeSet::new(),
            last_writes: Vec::new(),
            effects: Vec::new(),
            purges: false,
            signals,
            fingerprints,
            database,
        })
    }

    /// Runs a statement. On PostgreSQL it leaves with the next query or the commit, which then returns its failure.
    pub async fn run(&self, sql: &str, parameters: Vec<Value>) -> Result {
        self.transaction.write(sql, parameters).await.inspect_err(|_| self.note_failure())
    }

    /// The hash under which an address or an outside id is stored. It outlasts a change of the master key.
    #[must_use]
    pub fn fingerprint(&self, text: &str) -> String {
        self.fingerprints.fingerprint(text)
    }

    /// A key for short-lived values that belong to no contact. It outlasts a change of the master key.
    #[must_use]
    pub fn key_for(&self, purpose: &str) -> Key {
        // Fingerprints are stored, so a key must not equal one.
        self.fingerprints.derive("\0keys").derive(purpose)
    }

    /// Takes a lock by name until the transaction ends, for cases where no row exists to lock.
    pub async fn exclusively(&self, name: &str) -> Result {
        match self.dialect {
            Dialect::Sqlite => Ok(()),
            Dialect::Postgres => {
                self.any("SELECT pg_advisory_xact_lock(hashtextextended($1, 0))", args![name]).await.map(drop)
            }
        }
    }

    /// Wakes a topic's subscribers, at all instances, after the commit.
    pub fn wake(&mut self, topic: impl Topic) {
        self.topics.insert(topic.name());
    }

    /// Defers the write of a row that many transactions share. Such writes come right before the commit, in the order
    /// of the rows' names, so their locks are short and cannot deadlock. A write cannot defer another.
    pub fn write_last(
        &mut self,
        row: String,
        write: impl for<'a> FnOnce(&'a mut Self) -> BoxFuture<'a, Result> + Send + Sync + 'static,
    ) {
        self.last_writes.push(LastWrite { row, write: Box::new(write), replay: self.db.replay });
    }

    /// Runs a function if the commit succeeds.
    pub fn after_commit(&mut self, effect: impl FnOnce() + Send + Sync + 'static) {
        self.effects.push(Box::new(effect));
    }

    /// Makes the changes durable.
    pub async fn commit(mut self) -> Result {
        let mut last_writes = std::mem::take(&mut self.last_writes);
        last_writes.sort_by(|one, other| one.row.cmp(&other.row));
        for LastWrite { write, replay, .. } in last_writes {
            self.set_replay(replay);
            write(&mut self).await?;
        }
        assert!(self.last_writes.is_empty(), "a last write has put off another");
        match self.dialect {
            Dialect::Sqlite => self.finish().await,
            // The commit leaves with writes that may wait for a lock. Its signals must follow even if the caller has gone.
            Dialect::Postgres => tokio::spawn(self.finish()).await.map_err(Error::database)?,
        }
    }

    async fn finish(mut self) -> Result {
        let commit =
            if self.purges { self.transaction.commit_and_purge() } else { self.transaction.commit() };
        commit.await.inspect_err(|_| self.note_failure())?;
        self.effects.drain(..).for_each(|effect| effect());
        self.topics.iter().for_each(|topic| self.signals.wake(topic));
        self.database.announce(self.topics.into_iter().collect());
        Ok(())
    }

    /// Sets the replay that the following writes belong to.
    pub fn set_replay(&mut self, replay: Option<Replay>) {
        self.db.replay = replay;
    }

    /// Gives the time of the cause of the following writes. They are a replay if it was before the last restore.
    pub fn set_cause_time(&mut self, at: i64) {
        self.set_replay(self.replay_of(at));
    }
}

impl Deref for Tx {
    type Target = Db;
    fn deref(&self) -> &Db {
        &self.db
    }
}
