//! The ids that providers give to messages.

use crate::base::error_texts;
use crate::delivery::delivery_status::Delivery;
use crate::sql::Value;
use crate::{DAY_MS, Result, Store, ThreadId, Tx, Write};
use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use store::cache::{Doubt, Memory};

/// Meta repeats a webhook for seven days.
const PAST_KEPT_MS: i64 = 14 * DAY_MS;

record! {
    /// The message that an id names.
    pub struct Place { pub(crate) thread: ThreadId, pub(crate) number: i64 }
}

/// The ids that a planned transaction has read or written. It cannot read its own writes from the database.
#[derive(Default)]
struct Known(HashMap<String, Option<Place>>);

/// The ids that this instance has used lately. A planned transaction assumes that they still name the same messages.
#[derive(Default)]
struct RecentIds(Mutex<[HashMap<String, Place>; 2]>);

impl Memory for RecentIds {
    const FORGOTTEN_AFTER: Option<Doubt> = Some(Doubt::UnknownCommit);
}

impl RecentIds {
    /// At this count the older half is dropped.
    const HALF_MAX: usize = 30_000;

    fn get(&self, id: &str) -> Option<Place> {
        let halves = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        halves.iter().find_map(|half| half.get(id)).cloned()
    }

    fn set(&self, id: String, place: Option<Place>) {
        let [newer, older] = &mut *self.0.lock().unwrap_or_else(PoisonError::into_inner);
        older.remove(&id);
        match place {
            Some(place) => newer.insert(id, place),
            None => newer.remove(&id),
        };
        if newer.len() >= Self::HALF_MAX {
            *older = std::mem::take(newer);
        }
    }
}

/// A provider's id at one touchpoint, as it is stored.
pub(crate) struct ProviderId(String);

impl ProviderId {
    pub(crate) fn new(tx: &Tx, touchpoint: &str, id: &str) -> Self {
        Self(tx.fingerprint(&format!("{touchpoint} {id}")))
    }

    /// Locks the id against other transactions, by the commit at the latest. Call it before locking a thread.
    pub(crate) async fn lock(tx: &Tx, touchpoint: &str, id: &str) -> Result<Self> {
        let id = Self::new(tx, touchpoint, id);
        tx.lock_by_commit(&id.0).await.map(|()| id)
    }

    pub(crate) async fn find(&self, tx: &Tx) -> Result<Option<Place>> {
        if let Some(known) = self.known(tx) {
            return Ok(known);
        }
        let recent = tx.memory::<RecentIds>();
        let place = match recent.get(&self.0).filter(|_| tx.is_planned()) {
            Some(place) => {
                tx.is_present(
                    "provider_id",
                    values![id = self.0, thread = place.thread, number = place.number],
                )
                .await?;
                Some(place)
            }
            None => {
                let sql = "SELECT thread, number FROM provider_id WHERE id = $1";
                tx.committed().one(sql, args![self.0]).await?
            }
        };
        recent.set(self.0.clone(), place.clone());
        self.note(tx, place.clone());
        Ok(place)
    }

    fn known(&self, tx: &Tx) -> Option<Option<Place>> {
        tx.with_notes(|known: &mut Known| known.0.get(&self.0).cloned()).flatten()
    }

    fn note(&self, tx: &Tx, place: Option<Place>) {
        if tx.is_planned() {
            tx.with_notes(|known: &mut Known| known.0.insert(self.0.clone(), place));
        }
    }

    /// Lets it name a message, unless it names one already.
    pub(crate) async fn bind(&self, tx: &Tx, thread: &ThreadId, number: i64) -> Result {
        match self.known(tx) {
            Some(Some(_)) => return Ok(()),
            Some(None) | None => self.note(tx, Some(Place { thread: thread.clone(), number })),
        }
        let (recent, id) = (tx.memory::<RecentIds>(), self.0.clone());
        let place = Place { thread: thread.clone(), number };
        tx.after_commit(move || recent.set(id, Some(place)));
        self.insert(thread, number).run(tx).await
    }

    /// The write of [`Self::bind`] alone, for an id that no transaction needs soon.
    pub(crate) fn insert(&self, thread: &ThreadId, number: i64) -> Write {
        Write::insert("provider_id", values![id = self.0, thread, number]).on_conflict_ignore().within("id")
    }

    pub(crate) async fn forget(&self, tx: &Tx) -> Result {
        if self.known(tx) == Some(None) {
            return Ok(());
        }
        self.note(tx, None);
        Write::delete("provider_id", values![id = self.0]).run(tx).await
    }

    /// Whether an event that has no message comes for the first time. One without an id always does.
    pub(crate) async fn is_first(tx: &Tx, touchpoint: &str, event: &str) -> Result<bool> {
        let id = Self::new(tx, touchpoint, &format!("event {event}"));
        let insert = Write::insert("past_id", values![id = id.0, kept_since = tx.now()])
            .on_conflict_ignore()
            .returning("id");
        Ok(event.is_empty() || insert.any(tx).await?)
    }

    /// Whether it names a message, also one that was erased lately. A planned transaction assumes that it is new.
    pub(crate) async fn is_known(&self, tx: &Tx) -> Result<bool> {
        let id = || values![id = self.0];
        Ok(!(tx.is_absent("provider_id", id()).await? && tx.is_absent("past_id", id()).await?))
    }

    /// Keeps a status until this id is bound.
    pub(crate) async fn keep_early(&self, tx: &Tx, status: &Delivery) -> Result {
        if tx.is_planned() {
            // It was looked up without its lock.
            tx.is_absent("provider_id", values![id = self.0]).await?;
        }
        let detail = error_texts::encrypt(&tx.key_for(&self.0), "", &status.detail);
        let row =
            values![id = self.0, state = status.state, cause = status.cause, detail, came_at = tx.now()];
        Write::insert("early_status", row).on_conflict_ignore().run(tx).await
    }

    pub(crate) async fn take_early(&self, tx: &Tx) -> Result<Vec<Delivery>> {
        if tx.is_absent("early_status", values![id = self.0]).await? {
            return Ok(Vec::new());
        }
        let sql = "DELETE FROM early_status WHERE id = $1 RETURNING state, cause, detail";
        let mut statuses: Vec<Delivery> = tx.all(sql, args![self.0]).await?;
        for status in &mut statuses {
            status.detail = error_texts::decrypt(&tx.key_for(&self.0), &status.detail);
        }
        Ok(statuses)
    }
}

/// Remembers the ids of the messages that are about to be deleted, so that no repeat brings one back.
pub(crate) async fn remember(tx: &Tx, condition: &str, parameters: Vec<Value>) -> Result {
    let sql = format!(
        "INSERT INTO past_id (id, kept_since) SELECT id, {} FROM provider_id WHERE {condition} AND number > 0
        ON CONFLICT DO NOTHING",
        tx.now()
    );
    tx.run(&sql, parameters).await
}

/// Forgets those that no provider repeats any more.
pub(crate) async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM past_id WHERE kept_since < $1", args![store.now() - PAST_KEPT_MS]).await
}
