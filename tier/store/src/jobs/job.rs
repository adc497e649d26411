//! A job and its parts.

use crate::signals::Topic;
use crate::sql::{FromRow, Json, Row};
use crate::{Replay, Result};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The work of a job. It holds ids, and no customer's data.
pub trait Task: Serialize + DeserializeOwned + Default + Send + Sync {
    /// The word by which [`super::withdraw`] finds it.
    fn kind(&self) -> &'static str;

    /// Whether its delays are reported elsewhere. Such a job never counts as late.
    fn is_quiet(&self) -> bool {
        false
    }
}

record! {
    /// Where a job is queued, which decides its workers, limits and order.
    pub struct Place {
        /// A part of the queue with its own workers.
        pub lane: String,
        pub account: String,
        pub domain: String,
        /// The outside party. One that hangs holds up only its own jobs.
        pub destination: String,
        /// Optional: a thread's jobs in a lane and for a destination are done one by one, in order.
        pub thread: String,
        /// Optional: the id of the record that it is about.
        pub subject: String,
    }
}

/// The topic of new jobs in a lane.
pub struct Queued<'a>(pub &'a str);

impl Topic for Queued<'_> {
    fn name(self) -> String {
        format!("jobs:{}", self.0)
    }
}

/// A job that an instance has taken.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub struct Job<T> {
    pub id: String,
    pub place: Place,
    pub task: T,
    /// The id by which the outside party recognises a repetition; at first the job's.
    pub request_id: String,
    /// The time at which it first fell due.
    pub created_at: i64,
    /// Its attempts, with this one.
    pub attempts: i64,
    /// Set by [`super::mark_sending`]. The sender clears it once it knows that nothing went out.
    pub may_be_sent: bool,
    /// Set if its work may have been done before a restore.
    pub replay: Option<Replay>,
    /// The time of its turn, if its destination has a rate. It must not start earlier.
    pub turn_at: Option<i64>,
}

impl<T> Job<T> {
    pub(super) fn columns() -> String {
        format!(
            "job.id, {}, task, request_id, created_at, attempts, may_be_sent, original_at",
            Place::columns("job")
        )
    }
}

impl Job<String> {
    /// The same job, with its task read from JSON.
    pub(super) fn parsed<T: Task>(self) -> Option<Job<T>> {
        let Self { id, place, task, request_id, created_at, attempts, may_be_sent, replay, turn_at } = self;
        let task = serde_json::from_str(&task).ok()?;
        Some(Job { id, place, task, request_id, created_at, attempts, may_be_sent, replay, turn_at })
    }
}

impl<T: Task> FromRow for Job<T> {
    fn from_row(row: &mut Row) -> Result<Self> {
        Ok(Self {
            id: FromRow::from_row(row)?,
            place: FromRow::from_row(row)?,
            task: Json::from_row(row)?.0,
            request_id: FromRow::from_row(row)?,
            created_at: FromRow::from_row(row)?,
            attempts: FromRow::from_row(row)?,
            may_be_sent: FromRow::from_row(row)?,
            replay: Option::<i64>::from_row(row)?.map(|original_at| Replay { original_at }),
            turn_at: None,
        })
    }
}

record! {
    /// The reason why an attempt failed.
    #[derive(ts_rs::TS)]
    pub struct JobError {
        /// A code, which pages translate.
        pub cause: String,
        /// The outside party's status, or the system's error text.
        pub detail: String,
    }
}
