//! Raft's messages as they travel between nodes.
//!
//! openraft changes its own messages from release to release, and nodes of two releases share a cluster during an
//! upgrade. So the messages are our types, and `wire_tests.rs` holds their bytes. The conversions name every field and
//! variant: a new one in openraft fails to compile here.

use super::rejoin::Rejoin;
use crate::type_config::TypeConfig;
use crate::type_config::types::{AppendRequest, Entry, LogId, Vote};
use openraft::raft::{AppendEntriesResponse, StreamAppendError, TransferLeaderError, TransferLeaderRequest};
use openraft::raft::{VoteRequest, VoteResponse};
use serde::{Deserialize, Serialize};

/// One request to a group.
#[derive(Debug, Serialize, Deserialize)]
pub enum RaftRequest {
    /// A heartbeat.
    Heartbeat(Append),
    /// A candidate asks for a vote.
    Vote(Candidacy),
    /// A node asks whether it would get votes.
    PreVote(Candidacy),
    /// The leader hands over.
    Transfer(Handover),
    /// The leader asks a member that is back how it stands; not to nodes that do not count their starts.
    Rejoin(Rejoin),
}

/// The answer.
#[derive(Debug, Serialize, Deserialize)]
pub enum RaftAnswer {
    /// To a heartbeat.
    Heartbeat(HeartbeatAnswer),
    /// To both kinds of asking for votes.
    Vote(Ballot),
    /// To a transfer.
    Transfer(Result<(), HandoverRefusal>),
    /// To a snapshot: this node's vote.
    Snapshot(Vote),
    /// Whether entries may come.
    Rejoin(bool),
}

/// Entries for a follower; none in a heartbeat.
#[derive(Debug, Serialize, Deserialize)]
pub struct Append {
    vote: Vote,
    prev_log_id: Option<LogId>,
    entries: Vec<Entry>,
    leader_commit: Option<LogId>,
}

impl From<AppendRequest> for Append {
    fn from(request: AppendRequest) -> Self {
        let AppendRequest { vote, prev_log_id, entries, leader_commit } = request;
        Self { vote, prev_log_id, entries, leader_commit }
    }
}

impl From<Append> for AppendRequest {
    fn from(append: Append) -> Self {
        let Append { vote, prev_log_id, entries, leader_commit } = append;
        Self { vote, prev_log_id, entries, leader_commit }
    }
}

/// The answer to one append of a stream: the last entry up to which the follower's log matches.
pub type AppendAnswer = Result<Option<LogId>, AppendRefusal>;

/// The reason for which a follower ends a stream of appends.
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
pub enum AppendRefusal {
    /// Its log lacks this entry, which the append follows.
    Conflict(LogId),
    /// It has this later vote.
    HigherVote(Vote),
}

impl From<StreamAppendError<TypeConfig>> for AppendRefusal {
    fn from(error: StreamAppendError<TypeConfig>) -> Self {
        match error {
            StreamAppendError::Conflict(missing) => Self::Conflict(missing),
            StreamAppendError::HigherVote(vote) => Self::HigherVote(vote),
        }
    }
}

impl From<AppendRefusal> for StreamAppendError<TypeConfig> {
    fn from(refusal: AppendRefusal) -> Self {
        match refusal {
            AppendRefusal::Conflict(missing) => Self::Conflict(missing),
            AppendRefusal::HigherVote(vote) => Self::HigherVote(vote),
        }
    }
}

/// The answer to a heartbeat.
#[derive(Debug, Serialize, Deserialize)]
pub enum HeartbeatAnswer {
    /// The follower's log matches.
    Success,
    /// It matches up to this entry.
    PartialSuccess(Option<LogId>),
    /// It lacks the entry that the heartbeat names.
    Conflict,
    /// The follower has this later vote.
    HigherVote(Vote),
}

impl From<AppendEntriesResponse<TypeConfig>> for HeartbeatAnswer {
    fn from(response: AppendEntriesResponse<TypeConfig>) -> Self {
        match response {
            AppendEntriesResponse::Success => Self::Success,
            AppendEntriesResponse::PartialSuccess(matching) => Self::PartialSuccess(matching),
            AppendEntriesResponse::Conflict => Self::Conflict,
            AppendEntriesResponse::HigherVote(vote) => Self::HigherVote(vote),
        }
    }
}

impl From<HeartbeatAnswer> for AppendEntriesResponse<TypeConfig> {
    fn from(answer: HeartbeatAnswer) -> Self {
        match answer {
            HeartbeatAnswer::Success => Self::Success,
            HeartbeatAnswer::PartialSuccess(matching) => Self::PartialSuccess(matching),
            HeartbeatAnswer::Conflict => Self::Conflict,
            HeartbeatAnswer::HigherVote(vote) => Self::HigherVote(vote),
        }
    }
}

/// A request for a vote.
#[derive(Debug, Serialize, Deserialize)]
pub struct Candidacy {
    /// The vote that the candidate asks for.
    pub vote: Vote,
    /// The end of its log.
    pub last_log_id: Option<LogId>,
    /// The leader of the term before has asked for this election, so its lease does not count.
    pub handed_over: bool,
}

impl From<VoteRequest<TypeConfig>> for Candidacy {
    fn from(request: VoteRequest<TypeConfig>) -> Self {
        let VoteRequest { vote, last_log_id, leadership_transfer } = request;
        Self { vote, last_log_id, handed_over: leadership_transfer }
    }
}

impl From<Candidacy> for VoteRequest<TypeConfig> {
    fn from(candidacy: Candidacy) -> Self {
        let Candidacy { vote, last_log_id, handed_over } = candidacy;
        Self { vote, last_log_id, leadership_transfer: handed_over }
    }
}

/// The answer to a request for a vote.
#[derive(Debug, Serialize, Deserialize)]
pub struct Ballot {
    vote: Vote,
    granted: bool,
    last_log_id: Option<LogId>,
}

impl Ballot {
    /// A refusal by a voter that has this vote.
    pub fn refused(vote: Vote) -> Self {
        Self { vote, granted: false, last_log_id: None }
    }
}

impl From<VoteResponse<TypeConfig>> for Ballot {
    fn from(response: VoteResponse<TypeConfig>) -> Self {
        let VoteResponse { vote, vote_granted, last_log_id } = response;
        Self { vote, granted: vote_granted, last_log_id }
    }
}

impl From<Ballot> for VoteResponse<TypeConfig> {
    fn from(ballot: Ballot) -> Self {
        let Ballot { vote, granted, last_log_id } = ballot;
        Self { vote, vote_granted: granted, last_log_id }
    }
}

/// A leader's order to elect another member.
#[derive(Debug, Serialize, Deserialize)]
pub struct Handover {
    from: Vote,
    to: u64,
    last_log_id: Option<LogId>,
}

impl From<TransferLeaderRequest<TypeConfig>> for Handover {
    fn from(request: TransferLeaderRequest<TypeConfig>) -> Self {
        let last_log_id = request.last_log_id().copied();
        Self { from: *request.from_leader(), to: *request.to_node_id(), last_log_id }
    }
}

impl From<Handover> for TransferLeaderRequest<TypeConfig> {
    fn from(handover: Handover) -> Self {
        let Handover { from, to, last_log_id } = handover;
        Self::new(from, to, last_log_id)
    }
}

/// The reason for which a member does not take over.
#[derive(Debug, Serialize, Deserialize)]
pub enum HandoverRefusal {
    /// It follows another leader.
    VoteChanged { expected: Vote, actual: Vote },
    /// Its disk lacks the end of the leader's log.
    LogNotFlushed { expected: Option<LogId>, actual: Option<LogId> },
}

impl From<TransferLeaderError<TypeConfig>> for HandoverRefusal {
    fn from(error: TransferLeaderError<TypeConfig>) -> Self {
        match error {
            TransferLeaderError::VoteChanged { expected, actual } => Self::VoteChanged { expected, actual },
            TransferLeaderError::LogNotFlushed { expected, actual } => {
                Self::LogNotFlushed { expected, actual }
            }
        }
    }
}

impl From<HandoverRefusal> for TransferLeaderError<TypeConfig> {
    fn from(refusal: HandoverRefusal) -> Self {
        match refusal {
            HandoverRefusal::VoteChanged { expected, actual } => Self::VoteChanged { expected, actual },
            HandoverRefusal::LogNotFlushed { expected, actual } => Self::LogNotFlushed { expected, actual },
        }
    }
}
