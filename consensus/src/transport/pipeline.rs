//! A leader's stream of appends to one follower.

use super::deferral::{Deferral, entry_bytes, last_log_id};
use super::frame::Kind;
use super::lease_renewal::{Credit, Credited};
use super::link::{Lane, Link, Lost};
use super::raft_inbound::APPEND_WINDOW;
use super::raft_network::{network, unreachable};
use super::wire::{Append, AppendAnswer};
use crate::api::GroupId;
use crate::injected_bugs::{Seeded, SeededBug};
use crate::type_config::types::{AppendRequest, AppendResult, Entry, RpcError};
use bytes::Bytes;
use futures::{Stream, StreamExt};
use std::collections::VecDeque;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio::time::{Instant, Sleep, sleep};

/// A follower that leaves appends unanswered for this long is treated as lost.
const APPEND_STALL: Duration = Duration::from_secs(5);
/// Commands in one message of appends, about; larger requests are split.
const APPEND_BYTES: usize = 4 << 20;

/// Splits a request that would make too large a message. Every part is answered, and an answer to
/// a part is as good to openraft as one to the whole: it says how far the follower's log matches.
fn split(request: AppendRequest) -> VecDeque<AppendRequest> {
    let AppendRequest { vote, mut prev_log_id, entries, leader_commit } = request;
    let mut parts = VecDeque::new();
    let mut part = Vec::new();
    let mut bytes = 0;
    for entry in entries {
        let size = entry_bytes(&entry);
        if bytes + size > APPEND_BYTES && !part.is_empty() {
            let last = part.last().map(|entry: &Entry| entry.log_id);
            let entries = std::mem::take(&mut part);
            parts.push_back(AppendRequest { vote, prev_log_id, entries, leader_commit });
            prev_log_id = last;
            bytes = 0;
        }
        bytes += size;
        part.push(entry);
    }
    parts.push_back(AppendRequest { vote, prev_log_id, entries: part, leader_commit });
    parts
}

/// An open stream of appends; ends on both sides when dropped.
struct AppendStream {
    link: Arc<Link>,
    id: u64,
}

impl Drop for AppendStream {
    fn drop(&mut self) {
        self.link.close_appends(self.id);
        // If there is no room for this, the follower ends the stream with the link or the next
        // leader: the few bytes of its task are all that is held.
        let _ = self.link.try_send(Lane::Normal, Kind::AppendEnd, self.id, Bytes::new());
    }
}

/// Appends on their way to one follower: several at once, answered in order.
pub struct Pipeline<S> {
    stream: AppendStream,
    group: GroupId,
    input: Option<S>,
    deferral: Deferral,
    /// Timers are kept and moved, which is much cheaper than a new one for each append.
    due: Pin<Box<Sleep>>,
    stall: Pin<Box<Sleep>>,
    queued: VecDeque<AppendRequest>,
    answers: mpsc::Receiver<Bytes>,
    /// When each unanswered append was sent.
    in_flight: VecDeque<Instant>,
    credit: Credit,
    seeded: Seeded,
    /// The follower has accepted an append of this stream.
    accepted: bool,
    /// The last appends in flight, which were already reported to openraft as accepted.
    presumed: usize,
}

impl<S: Stream<Item = AppendRequest> + Unpin> Pipeline<S> {
    /// Opens the stream. Its first append is never deferred: it may be a probe.
    pub fn open(
        link: Arc<Link>,
        group: GroupId,
        first: AppendRequest,
        input: S,
        mut credit: Credit,
        seeded: Seeded,
    ) -> Result<Self, Lost> {
        let (id, answers) = link.open_appends()?;
        credit.taken(last_log_id(&first), Instant::now());
        Ok(Pipeline {
            stream: AppendStream { link, id },
            group,
            input: Some(input),
            deferral: Deferral::new(group),
            due: Box::pin(sleep(Duration::ZERO)),
            stall: Box::pin(sleep(APPEND_STALL)),
            queued: split(first),
            answers,
            in_flight: VecDeque::new(),
            credit,
            seeded,
            accepted: false,
            presumed: 0,
        })
    }

    /// Sends what there is until the next answer comes; `None` when everything is answered and
    /// openraft has no more, or the follower has ended the stream.
    pub async fn next(&mut self) -> Option<Result<AppendResult, RpcError>> {
        loop {
            self.queued.extend(self.deferral.take(Instant::now()).into_iter().flat_map(split));
            while self.in_flight.len() < APPEND_WINDOW
                && let Some(request) = self.queued.pop_front()
            {
                let end = last_log_id(&request);
                let body = Bytes::from(codec::encode(&Append::from(request)));
                self.in_flight.push_back(Instant::now());
                let AppendStream { link, id } = &self.stream;
                if let Err(lost) = link.send(Lane::Normal, Kind::Append, self.group, *id, body).await {
                    return Some(Err(unreachable(&lost)));
                }
                if self.accepted && self.seeded.has(SeededBug::AnswerBeforeCommit) {
                    self.presumed += 1;
                    return Some(Ok(Ok(end)));
                }
            }
            let may_take = self.queued.is_empty() && self.in_flight.len() < APPEND_WINDOW;
            let due = self.deferral.due();
            if self.input.is_none() && due.is_none() && self.queued.is_empty() && self.in_flight.is_empty() {
                return None;
            }
            if let Some(due) = due {
                self.due.as_mut().reset(due);
            }
            self.stall.as_mut().reset(Instant::now() + APPEND_STALL);
            tokio::select! {
                biased;
                answer = self.answers.recv() => {
                    let Some(body) = answer else {
                        return (!self.in_flight.is_empty()).then(|| Err(unreachable(&Lost)));
                    };
                    if let Some(result) = self.answered(&body) {
                        return Some(result);
                    }
                }
                request = next_of(&mut self.input), if may_take && self.input.is_some() => match request {
                    Some(request) => {
                        let now = Instant::now();
                        self.credit.taken(last_log_id(&request), now);
                        let earlier = self.deferral.add(request, now);
                        self.queued.extend(earlier.into_iter().flat_map(split));
                    }
                    None => self.input = None,
                },
                () = &mut self.due, if due.is_some() => {}
                () = &mut self.stall, if !self.in_flight.is_empty() => {
                    return Some(Err(unreachable(&format!("appends unanswered for {APPEND_STALL:?}"))));
                }
            }
        }
    }

    /// The result for openraft of the follower's next answer; `None` when it is to hear nothing yet.
    fn answered(&mut self, body: &[u8]) -> Option<Result<AppendResult, RpcError>> {
        let Some(sent) = self.in_flight.pop_front() else {
            return Some(Err(network(&"an answer to no append")));
        };
        let matching = match codec::decode::<AppendAnswer>(body) {
            Ok(Ok(matching)) => matching,
            Ok(Err(refusal)) => return Some(Ok(Err(refusal.into()))),
            Err(error) => return Some(Err(network(&error))),
        };
        self.accepted = true;
        self.deferral.confirmed(matching);
        if self.in_flight.len() < self.presumed {
            self.presumed -= 1;
            return None;
        }
        match self.credit.answered(matching, sent) {
            _ if self.seeded.has(SeededBug::LateAnswerRenewsLease) => Some(Ok(Ok(matching))),
            Credited::Upto(end) => Some(Ok(Ok(end))),
            Credited::Nothing => None,
        }
    }
}

async fn next_of<S: Stream + Unpin>(input: &mut Option<S>) -> Option<S::Item> {
    input.as_mut()?.next().await
}
