//! The workers that take jobs from the store's queue, and a file for each kind of job.

pub(crate) mod assignments;
pub(crate) mod calls;
pub(crate) mod deeds;
pub(crate) mod errands;
pub(crate) mod follow_ups;
pub(crate) mod intake;
pub(crate) mod jobs;
pub(crate) mod media;
pub(crate) mod requests;
pub(crate) mod retry;
pub(crate) mod round_trips;
pub(crate) mod sends;
pub(crate) mod unread;
pub(crate) mod warnings;
pub(crate) mod webhooks;
