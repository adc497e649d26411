//! A follower's side of Raft's messages.

use super::commit_mark::CommitMark;
use super::frame::Kind;
use super::link::{Lane, Link};
use super::rejoin;
use super::wire::{Append, AppendAnswer, Ballot, Candidacy, RaftAnswer, RaftRequest};
use crate::api::GroupId;
use crate::start_counts::Starts;
use crate::store::LogStore;
use crate::type_config::types::{AppendRequest, LogId, Raft, Vote};
use bytes::Bytes;
use futures::StreamExt;
use openraft::rt::WatchReceiver;
use std::pin::pin;
use std::sync::Arc;
use tokio::sync::mpsc;

/// Appends of one stream that are on their way or being written, at most.
pub const APPEND_WINDOW: usize = 64;

/// A group's open replica on this node.
#[derive(Clone)]
pub struct Replica {
    /// openraft.
    pub raft: Raft,
    /// Its log.
    pub log: LogStore,
    /// The end of a log that this node once had and removed when it was a member no more. By that log it may have
    /// confirmed the very change that made it none, so it still votes for nobody whose log ends before: a candidate
    /// left behind among the former members must not find a majority there.
    pub floor: Option<LogId>,
    /// Checks each message of a leader before openraft gets it.
    pub commit_mark: CommitMark,
}

/// Answers one request; `None` when the group has stopped or the request is not readable.
/// `refuses`: this node's own vote, if it must not vote for the sender since its leader lives.
pub async fn request(
    replica: &Replica,
    body: &[u8],
    starts: &Starts,
    refuses: impl FnOnce() -> Option<Vote>,
) -> Option<Bytes> {
    let Replica { raft, log, floor, commit_mark } = replica;
    let request = read::<RaftRequest>(body)?;
    if let RaftRequest::Vote(asked) | RaftRequest::PreVote(asked) = &request
        && (asked.last_log_id < *floor || !starts.may_vote(log.group(), asked.handed_over))
    {
        let vote = raft.metrics().borrow_watched().vote;
        return Some(Bytes::from(codec::encode(&RaftAnswer::Vote(Ballot::refused(vote)))));
    }
    if let RaftRequest::Vote(Candidacy { handed_over: false, .. }) | RaftRequest::PreVote(_) = request
        && let Some(vote) = refuses()
    {
        let answer = RaftAnswer::Vote(Ballot::refused(vote));
        return Some(Bytes::from(codec::encode(&answer)));
    }
    let answer = match request {
        RaftRequest::Heartbeat(heartbeat) => {
            let request = admitted(heartbeat, commit_mark)?;
            RaftAnswer::Heartbeat(said(raft.append_entries(request).await)?.into())
        }
        RaftRequest::Vote(request) => RaftAnswer::Vote(said(raft.vote(request.into()).await)?.into()),
        RaftRequest::PreVote(request) => RaftAnswer::Vote(said(raft.pre_vote(request.into()).await)?.into()),
        // It would take no more commands, and this node does not stand for election.
        RaftRequest::Transfer(_) if starts.is_reduced(log.group()) => return None,
        RaftRequest::Rejoin(asked) => {
            RaftAnswer::Rejoin(said(rejoin::answer(asked, raft, log, starts).await)?)
        }
        RaftRequest::Transfer(request) => {
            let answer = said(raft.handle_transfer_leader(request.into()).await)?;
            RaftAnswer::Transfer(answer.map_err(Into::into))
        }
    };
    Some(Bytes::from(codec::encode(&answer)))
}

/// Serves one stream of appends until either side ends it.
pub async fn appends(replica: Replica, link: Arc<Link>, id: u64, mut requests: mpsc::Receiver<Bytes>) {
    let Replica { raft, commit_mark, .. } = replica;
    let requests = futures::stream::poll_fn(move |context| {
        requests.poll_recv(context).map(|body| admitted(read(&body?)?, &commit_mark))
    });
    let mut answers = pin!(raft.stream_append(requests));
    while let Some(answer) = answers.next().await {
        let Some(answer) = said(answer) else { break };
        let answer: AppendAnswer = answer.map_err(Into::into);
        let body = Bytes::from(codec::encode(&answer));
        if link.send(Lane::Urgent, Kind::AppendAnswer, GroupId::META, id, body).await.is_err() {
            return;
        }
    }
    let _ = link.send(Lane::Urgent, Kind::AppendOver, GroupId::META, id, Bytes::new()).await;
}

/// The append for openraft; `None` when the node must stop instead.
fn admitted(append: Append, commit_mark: &CommitMark) -> Option<AppendRequest> {
    let request = AppendRequest::from(append);
    commit_mark.admits_append(&request).then_some(request)
}

fn read<T: serde::de::DeserializeOwned>(body: &[u8]) -> Option<T> {
    codec::decode(body).inspect_err(|error| tracing::error!("message between nodes: {error}")).ok()
}

fn said<T, E: std::fmt::Display>(result: Result<T, E>) -> Option<T> {
    result.inspect_err(|error| tracing::warn!("a group does not answer: {error}")).ok()
}
