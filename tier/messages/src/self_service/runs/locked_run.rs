//! Loads, advances and saves a run while its thread is locked.

pub(super) use crate::self_service::run_row::Row;

use crate::base::computing::{Work, compute};
use crate::conversations::conversation::Conversation;
use crate::conversations::threads::Thread;
use crate::delivery::outbox::{self, Task};
use crate::encryption::Key;
use crate::reporting::facts::flow_steps::{self, Passage};
use crate::self_service::flows::{self as stored, Compiled, VersionSet};
use crate::thread_cache::access as thread_cache;
use crate::{ConversationId, Db, Result, Tx};
use flows::check::Kind;
use flows::exits::ERROR;
use flows::facts::Facts;
use flows::run::{self, Ending, Input, Run};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use std::sync::{Arc, LazyLock};

static ENDED: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter
        .u64_counter("centralita.flow.runs")
        .with_description("Runs of flows that have ended, by ending.")
        .build()
});
static ERRORS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter
        .u64_counter("centralita.flow.errors")
        .with_description("Steps of flows that took their exit error.")
        .build()
});

/// A rate misses the first increase of a series that did not exist.
pub(crate) fn start_counting() {
    ERRORS.add(0, &[]);
    for ending in Ending::ALL {
        ENDED.add(0, &[KeyValue::new("ending", ending.word())]);
    }
}

impl Row {
    pub(super) async fn get(db: &Db, conversation: &ConversationId) -> Result<Option<Self>> {
        if let Some(state) = thread_cache::at_hand(db, thread_cache::Key::Conversation(conversation)).await? {
            return Ok(state.conversation(conversation).and_then(|state| state.run.clone()));
        }
        let sql = format!("SELECT {} FROM run WHERE conversation = $1", Self::columns("run"));
        db.committed().one(&sql, args![conversation]).await
    }

    /// Changes a conversation's stored run, if it has one. Copies of it stay as they are.
    pub(super) async fn change(
        tx: &Tx,
        conversation: &ConversationId,
        change: impl FnOnce(&mut Self),
    ) -> Result {
        thread_cache::change_conversation(tx, conversation, |state| state.run.as_mut().map(change))
            .await
            .map(drop)
    }

    pub(super) fn place(&self) -> String {
        format!("run {}", self.conversation)
    }

    pub(super) fn open(&self, key: &Key) -> Result<Run> {
        key.decrypt_json(&self.place(), self.state.clone())
    }

    pub(super) async fn program(&self, db: &Db) -> Result<Arc<Compiled>> {
        stored::load(
            db,
            &VersionSet { version: self.version.clone(), sub_versions: self.sub_versions.0.clone() },
        )
        .await
    }
}

/// A run that has not ended.
pub(super) struct LockedRun<'a> {
    pub(super) tx: &'a mut Tx,
    pub(super) thread: &'a mut Thread,
    pub(super) conversation: &'a mut Conversation,
    pub(super) row: Row,
    pub(super) run: Run,
    pub(super) compiled: Arc<Compiled>,
}

impl<'a> LockedRun<'a> {
    #[store::boxed_future]
    pub(super) async fn of(
        tx: &'a mut Tx,
        thread: &'a mut Thread,
        conversation: &'a mut Conversation,
    ) -> Result<Option<Self>> {
        if !conversation.has_run {
            return Ok(None);
        }
        let row = Row::get(tx, &conversation.id).await?;
        let Some(row) = row.filter(|row| row.ended_at.is_none()) else { return Ok(None) };
        let compiled = row.program(tx).await?;
        let opened = row.open(&thread.key(tx)?);
        let is_damaged = opened.is_err();
        let run = opened.unwrap_or_else(|_| Run::new(Facts::default(), tx.now()));
        let mut locked = Self { tx, thread, conversation, row, run, compiled };
        if is_damaged {
            locked
                .tx
                .run("DELETE FROM passage WHERE conversation = $1", args![locked.row.conversation])
                .await?;
            locked.apply(Input::Interrupted("the run's state cannot be read".to_owned())).await?;
            return Ok(None);
        }
        Ok(Some(locked))
    }

    /// Takes an input, carries out its effects, and stores the run. False if the run does not wait for such an input.
    pub(super) async fn apply(&mut self, input: Input) -> Result<bool> {
        let (passed, turn, had_request) = (self.run.path.len(), self.run.turn, self.run.request().is_some());
        let Some(mut effects) = self.step(input).await? else {
            return Ok(false);
        };
        // The job of a request that is over must not hold up the next.
        if had_request && (self.run.request().is_none() || self.run.turn != turn) {
            outbox::withdraw(self.tx, self.conversation, &Task::Request(turn)).await?;
        }
        while let Some(next) = self.apply_effects(effects).await? {
            effects = self.step(next).await?.unwrap_or_default();
        }
        self.store(passed).await.map(|()| true)
    }

    /// The effects of an input. `None` if the run does not wait for such an input.
    #[store::boxed_future]
    async fn step(&mut self, input: Input) -> Result<Option<Vec<run::Effect>>> {
        let now = self.tx.now();
        if !self.compiled.program.is_slow() {
            return Ok(run::step(&self.compiled.program, &mut self.run, input, now).ok());
        }
        let (compiled, mut run) = (Arc::clone(&self.compiled), self.run.clone());
        let step = move || (run::step(&compiled.program, &mut run, input, now).ok(), run);
        let effects;
        (effects, self.run) = compute(&self.compiled.account, Work::Runs, step).await?;
        Ok(effects)
    }

    /// Takes inputs whose effects have come about already, and stores the run.
    pub(super) async fn catch_up(&mut self, inputs: impl IntoIterator<Item = Input>) -> Result {
        let passed = self.run.path.len();
        for input in inputs {
            self.step(input).await?;
        }
        self.store(passed).await
    }

    /// Stores the run, and the reporting data for its path from a position on.
    #[store::boxed_future]
    async fn store(&mut self, from: usize) -> Result {
        self.record_steps(from).await?;
        self.record_outcomes(from).await?;
        self.save().await
    }

    async fn record_steps(&mut self, from: usize) -> Result {
        let flow_of = |name: &str| {
            let bound = self.compiled.bindings.iter().find(|one| one.kind == Kind::Flow && one.name == name);
            bound.map_or(self.row.flow.as_str(), |bound| &bound.id)
        };
        let rows: Vec<Passage<'_>> = ((0..).zip(&self.run.path).skip(from))
            .map(|(position, run::Passage { place, exit, .. })| Passage {
                position,
                flow: flow_of(&place.flow),
                step: &place.step,
                exit,
            })
            .collect();
        flow_steps::add(self.tx, self.conversation, &rows).await?;
        let errors = rows.iter().filter(|row| row.exit == ERROR).count();
        let ending = self.run.outcome().map(|outcome| outcome.ending.word());
        self.tx.after_commit(move || {
            ERRORS.add(errors as u64, &[]);
            ending.into_iter().for_each(|ending| ENDED.add(1, &[KeyValue::new("ending", ending)]));
        });
        Ok(())
    }

    /// How much earlier the current step may first have been taken, before a restore.
    pub(super) fn replay_lag_ms(&self) -> i64 {
        self.tx.replay().map_or(0, |replay| self.tx.now() - replay.original_at)
    }

    /// Treats the result of a wait that started in a replay as a part of that replay.
    pub(super) fn resume_replay(&mut self) {
        if self.row.replay_lag_ms > 0 && self.tx.replay().is_none() {
            self.tx.set_cause_time(self.tx.now() - self.row.replay_lag_ms);
        }
    }

    pub(super) async fn save(&mut self) -> Result {
        let lag_ms = self.replay_lag_ms();
        let Self { tx, thread, row, run, .. } = self;
        thread.wake(tx);
        let state = thread.key(tx)?.encrypt_json(&row.place(), run);
        let ended_at = run.outcome().map(|_| tx.now());
        Row::change(tx, &row.conversation, |stored| {
            if stored.due_at.is_none() || stored.due_at != run.due_at {
                stored.replay_lag_ms = lag_ms;
            }
            stored.turn = run.turn;
            stored.start = row.start.clone();
            stored.due_at = run.due_at;
            stored.ended_at = ended_at;
            stored.state = state;
        })
        .await
    }
}
