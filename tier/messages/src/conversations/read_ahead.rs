//! Fills the caches for a batch of routing events.
//!
//! Events are applied one after another. If each waited for its own reads, a busy instance would apply a few dozen a
//! second, and fall further behind. So the reads that they are likely to need are made together beforehand.

use crate::accounts::cluster_config;
use crate::reporting::facts::closed_hours;
use crate::thread_cache::access::{self as thread_cache, Key};
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Db, Result, Store};
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt, TryStreamExt};
use std::collections::BTreeSet;

/// Well below the number of the store's connections.
const READS_AT_ONCE: usize = 8;

/// What a batch of events is about.
#[derive(Debug, Default)]
pub struct Subjects {
    /// The store's ids of conversations that arrive.
    pub arrivals: BTreeSet<ConversationId>,
    /// The cluster's ids of conversations that have arrived before the batch.
    pub routings: BTreeSet<String>,
    /// The agents who get a conversation.
    pub agents: BTreeSet<String>,
    /// The queues in which conversations start to wait.
    pub queues: BTreeSet<String>,
}

/// Reads whatever the caches lack of these subjects.
pub async fn fill_caches(store: &Store, subjects: &Subjects) -> Result {
    let db = &store.with_cached_rows();
    let mut reads: Vec<BoxFuture<'_, Result>> = Vec::new();
    reads.extend(subjects.arrivals.iter().map(|id| read_thread(db, Key::Conversation(id)).boxed()));
    reads.extend(subjects.routings.iter().map(|id| read_thread(db, Key::Routing(id)).boxed()));
    reads.extend(subjects.agents.iter().map(|id| read_agent(db, id).boxed()));
    reads.extend(subjects.queues.iter().map(|id| read_queue(db, id).boxed()));
    futures::stream::iter(reads).buffer_unordered(READS_AT_ONCE).try_collect().await
}

async fn read_thread(db: &Db, key: Key<'_>) -> Result {
    let Some(state) = thread_cache::get(db, key).await? else { return Ok(()) };
    touchpoint_configs::connector(db, &state.thread.touchpoint).await?;
    touchpoint_configs::get(db, &state.thread.touchpoint).await.map(drop)
}

async fn read_agent(db: &Db, id: &str) -> Result {
    cluster_config::name(db, id).await.map(drop)
}

async fn read_queue(db: &Db, id: &str) -> Result {
    cluster_config::settings_of(db, id).await?;
    closed_hours::since(db, id, db.now()).await.map(drop)
}
