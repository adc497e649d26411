//! Messages that may have left before a restore. They wait among the failures until staff retry or dismiss them.

use crate::base::jobs::{self, failures};
use crate::conversations::{conversation, threads};
use crate::delivery::app_feed;
use crate::delivery::delivery_status::{Delivery, State};
use crate::delivery::outbox::{Job, Task};
use crate::delivery::outgoing_reply::OutgoingReply;
use crate::delivery::sending;
use crate::{Result, Store};
use outside::Cause;

/// Moves the job of a message, or of an e-mail about unread replies, to the failures without an attempt.
pub async fn hold(store: &Store, job: &Job) -> Result {
    let fault = Cause::Restored.with("");
    let mut tx = store.begin().await?;
    let thread = threads::lock(&tx, &job.place.thread.clone().into()).await?;
    let has_arrived = match job.task {
        Task::Send(number) => OutgoingReply::read(&tx, &thread, number).await?.has_left(),
        Task::Mail(unread) => unread.first <= thread.read_number,
        _ => false,
    };
    if has_arrived {
        jobs::finish(&tx, job).await?;
    } else if failures::give_up(&tx, job, &fault.job_error()).await?
        && let Task::Send(number) = job.task
    {
        sending::settle(&mut tx, &thread, number, &Delivery::after(State::PerhapsSent, &fault)).await?;
    }
    tx.commit().await
}

/// Adds a held message to its app's feed, after staff have retried it.
pub async fn publish(store: &Store, job: &Job, number: i64) -> Result {
    let mut tx = store.begin().await?;
    let (_, conversation) = conversation::lock(&tx, &job.place.subject.clone().into()).await?;
    if jobs::is_own(&tx, job).await? {
        app_feed::add(&mut tx, &conversation, number).await?;
        jobs::finish(&tx, job).await?;
    }
    tx.commit().await
}
