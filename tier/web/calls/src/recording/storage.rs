//! Writes a recording's chunks to the store, in a task that outlasts the call if the store is down.

use super::backlog::{Backlog, PART_SAMPLES};
use super::metrics;
use crate::shared::with_timeout;
use audio::SAMPLE_RATE;
use audio::room::Chunk;
use messages::voice::recordings::Kind;
use messages::voice::recordings::live::{self, Added, LATE_PARTS_MAX, TrackPosition};
use messages::voice::recordings::parts::Encoding;
use messages::{ConversationId, Store};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Semaphore, watch};
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};
use web_base::{Result, Tier};

/// An embedded media server dies with this instance, so nothing else has a copy of the backlog.
const EMBEDDED_PART_SAMPLES: usize = 4 * SAMPLE_RATE as usize;
/// A larger backlog is not compressed, so that an instance without spare processor time catches up and loses nothing.
const COMPRESSED_BACKLOG_SAMPLES_MAX: usize = 3 * PART_SAMPLES;
/// With a bucket, a writer mostly waits for the network.
const WRITERS_MAX: usize = 16;
/// The other connections are left to messages, and to the renewal of leases.
const TRANSACTIONS_MAX: usize = 4;
const RETRY_AFTER: Duration = Duration::from_secs(2);
/// The time for which a call's end waits for its last part.
const END_WAIT_MAX: Duration = Duration::from_secs(5);

/// Limits the parts that an instance stores at once. After an outage or a move, every call has a part to store. If all
/// shared the store evenly, each attempt would time out, and none would ever be stored.
struct WriteLimit {
    turns: Semaphore,
    store: Store,
}

impl WriteLimit {
    fn of(tier: &Tier) -> &Self {
        tier.state_or(|| Self {
            turns: Semaphore::new(WRITERS_MAX),
            store: tier.store.with_locking_limit(TRANSACTIONS_MAX),
        })
    }
}

#[derive(Default)]
struct State {
    backlog: Backlog,
    is_too_long: bool,
    is_stopped: bool,
    /// Set once no more chunks will come.
    ended_at: Option<Instant>,
    /// False if a successor continues the recording.
    is_call_over: bool,
}

#[derive(Clone)]
struct Writer {
    tier: Arc<Tier>,
    id: ConversationId,
    kind: Kind,
    state: watch::Sender<State>,
}

pub(super) struct Storage {
    writer: Writer,
    task: Option<JoinHandle<()>>,
}

impl Storage {
    pub(super) fn new(tier: &Arc<Tier>, id: &ConversationId, kind: Kind) -> Self {
        let state = watch::Sender::new(State::default());
        Self { writer: Writer { tier: Arc::clone(tier), id: id.clone(), kind, state }, task: None }
    }

    /// Starts the task, unless it is running. It is not cancelled at a stop, which it has to store the rest for.
    pub(super) fn start(&mut self) {
        self.task.get_or_insert_with(|| self.writer.tier.tasks.spawn(self.writer.clone().run()));
    }

    pub(super) fn add(&mut self, chunk: &Chunk) {
        self.start();
        self.writer.state.send_modify(|state| metrics::count_lost(state.backlog.add(chunk)));
    }

    /// A recording that has stopped does not wait for a full part, since its call may go on for long.
    pub(super) fn set_stopped(&self, is_stopped: bool) {
        let state = &self.writer.state;
        state.send_if_modified(|state| std::mem::replace(&mut state.is_stopped, is_stopped) != is_stopped);
    }

    pub(super) fn stored(&self) -> Vec<(u64, u64)> {
        self.writer.state.borrow().backlog.stored()
    }

    pub(super) fn is_too_long(&self) -> bool {
        self.writer.state.borrow().is_too_long
    }

    pub(super) async fn finish(self) {
        self.writer.state.send_modify(|state| state.is_call_over = true);
        self.hand_over().await;
    }

    pub(super) async fn hand_over(mut self) {
        let Some(task) = self.task.take() else { return };
        drop(self);
        let _ = timeout(END_WAIT_MAX, task).await;
    }
}

impl Drop for Storage {
    fn drop(&mut self) {
        self.writer.state.send_modify(|state| state.ended_at = Some(Instant::now()));
    }
}

impl Writer {
    async fn run(self) {
        let part_samples = if self.tier.media.is_embedded() { EMBEDDED_PART_SAMPLES } else { PART_SAMPLES };
        let is_due = |state: &State| {
            state.ended_at.is_some() || state.backlog.is_due(if state.is_stopped { 1 } else { part_samples })
        };
        let mut changes = self.state.subscribe();
        while changes.wait_for(is_due).await.is_ok() {
            let turn = WriteLimit::of(&self.tier).turns.acquire().await;
            let part = self.state.borrow().backlog.next_part();
            let outcome = match &part {
                Some(part) => with_timeout(self.store(part)).await,
                None => with_timeout(self.close()).await,
            };
            drop(turn);
            match outcome {
                Ok(()) if part.is_none() => return,
                Ok(()) => {}
                Err(problem) if self.is_out_of_time() => {
                    tracing::warn!(conversation = %self.id, %problem, "the end of a recording could not be stored");
                    metrics::count_lost(self.state.borrow().backlog.samples());
                    return;
                }
                Err(problem) => {
                    tracing::debug!(conversation = %self.id, %problem, "a recording waits for the store");
                    sleep(RETRY_AFTER).await;
                }
            }
        }
    }

    fn is_out_of_time(&self) -> bool {
        let ended_at = self.state.borrow().ended_at;
        ended_at.is_some_and(|at| at.elapsed() > LATE_PARTS_MAX || self.tier.stop.is_cancelled())
    }

    async fn store(&self, part: &Chunk) -> Result {
        let audio = match self.kind {
            Kind::Call => part.interleaved(),
            Kind::Voicemail => part.said.clone(),
        };
        let start = TrackPosition { track: part.recording, offset: part.offset };
        let end = part.offset + part.said.len() as u64;
        let is_behind = self.state.borrow().backlog.samples() > COMPRESSED_BACKLOG_SAMPLES_MAX;
        let encoding = if is_behind { Encoding::MuLaw } else { Encoding::Opus };
        let store = &WriteLimit::of(&self.tier).store;
        let added = live::add(store, &self.id, self.kind, start, audio, encoding).await?;
        if added == Added::Until(end) {
            metrics::count_stored(part.said.len());
            if is_behind {
                metrics::count_uncompressed(part.said.len());
            }
        }
        let until = match added {
            Added::Until(until) => until,
            Added::TooLong | Added::Closed => end,
        };
        self.state.send_modify(|state| {
            state.backlog.note_stored(part.recording, until);
            state.is_too_long |= added == Added::TooLong;
        });
        Ok(())
    }

    async fn close(&self) -> Result {
        let is_call_over = self.state.borrow().is_call_over;
        if is_call_over {
            live::finish(&WriteLimit::of(&self.tier).store, &self.id, self.kind).await?;
        }
        Ok(())
    }
}
