//! The bytes of Raft's messages, as release 126654f sends them. A cluster is upgraded node by node, so they stay.

use super::rejoin::Rejoin;
use super::snapshot_parts::{Offer, PartAnswer};
use super::wire::{Append, AppendAnswer, RaftAnswer, RaftRequest};
use crate::golden::{assert_bytes, batch_entry, blank_entry, log_id, snapshot_meta};
use crate::snapshots::Whole;
use crate::type_config::TypeConfig;
use crate::type_config::types::{AppendRequest, Vote};
use openraft::raft::{AppendEntriesResponse, StreamAppendError, TransferLeaderError, TransferLeaderRequest};
use openraft::raft::{VoteRequest, VoteResponse};

fn leader() -> Vote {
    Vote::new_committed(7, 2)
}

fn heartbeat() -> AppendRequest {
    AppendRequest {
        vote: leader(),
        prev_log_id: Some(log_id(6, 299)),
        entries: Vec::new(),
        leader_commit: Some(log_id(6, 298)),
    }
}

#[test]
fn appends_and_their_answers_keep_their_bytes() {
    let append = AppendRequest { entries: vec![blank_entry(), batch_entry()], ..heartbeat() };
    assert_bytes(
        Append::from(append),
        "02bbb83d8e2f050307010201010406fb2b0102050407fb2c01150407fb2d01010efc40420f00fbd00702036f6e650001\
         0406fb2a01",
    );
    let conflict = StreamAppendError::Conflict(log_id(6, 299));
    let higher_vote = StreamAppendError::HigherVote(leader());
    assert_bytes::<AppendAnswer>(Ok(Some(log_id(7, 301))), "028063b06a00010407fb2d01");
    assert_bytes::<AppendAnswer>(Ok(None), "027c0dc5fc0000");
    assert_bytes::<AppendAnswer>(Err(conflict.into()), "02727b7de901000406fb2b01");
    assert_bytes::<AppendAnswer>(Err(higher_vote.into()), "02fbdc6b6c0101050307010201");
}

#[test]
fn heartbeats_and_their_answers_keep_their_bytes() {
    assert_bytes(
        RaftRequest::Heartbeat(heartbeat().into()),
        "026b7aa40e0013050307010201010406fb2b0100010406fb2a01",
    );
    let answer = |answer: AppendEntriesResponse<TypeConfig>| RaftAnswer::Heartbeat(answer.into());
    assert_bytes(answer(AppendEntriesResponse::Success), "027c0dc5fc0000");
    assert_bytes(
        answer(AppendEntriesResponse::PartialSuccess(Some(log_id(7, 300)))),
        "0249bd243a0001010407fb2c01",
    );
    assert_bytes(answer(AppendEntriesResponse::Conflict), "02506ccb120002");
    assert_bytes(answer(AppendEntriesResponse::HigherVote(leader())), "024ccd5e370003050307010201");
}

#[test]
fn votes_keep_their_bytes() {
    let (vote, last_log_id) = (Vote::new(8, 3), Some(log_id(7, 301)));
    let handed_over = VoteRequest { vote, last_log_id, leadership_transfer: true };
    assert_bytes(
        RaftRequest::Vote(VoteRequest::new(vote, last_log_id).into()),
        "02ef0b12cc010b0403080103010407fb2d01",
    );
    assert_bytes(RaftRequest::Vote(handed_over.into()), "02a1340fe8010c0403080103010407fb2d0101");
    assert_bytes(RaftRequest::PreVote(VoteRequest::new(vote, None).into()), "02e360618902050403080103");
    assert_bytes(
        RaftAnswer::Vote(VoteResponse::new(vote, last_log_id, true).into()),
        "02f154e783010c040308010301010407fb2d01",
    );
    assert_bytes(
        RaftAnswer::Vote(VoteResponse::new(leader(), None, false).into()),
        "0275e2cca90106050307010201",
    );
}

#[test]
fn handovers_keep_their_bytes() {
    let request = TransferLeaderRequest::new(leader(), 3, Some(log_id(7, 301)));
    let vote_changed = TransferLeaderError::VoteChanged { expected: leader(), actual: Vote::new(8, 1) };
    let not_flushed = TransferLeaderError::LogNotFlushed { expected: Some(log_id(7, 301)), actual: None };
    assert_bytes(RaftRequest::Transfer(request.into()), "025be2d7ff030d05030701020103010407fb2d01");
    assert_bytes(RaftAnswer::Transfer(Ok(())), "02fe6ff3ce0200");
    assert_bytes(RaftAnswer::Transfer(Err(vote_changed.into())), "02047b52c60201000b0503070102010403080101");
    assert_bytes(RaftAnswer::Transfer(Err(not_flushed.into())), "026342a8c202010106010407fb2d01");
}

#[test]
fn rejoins_and_snapshots_keep_their_bytes() {
    let rejoin = Rejoin { vote: leader(), confirmed: Some(log_id(6, 299)), until: Some(log_id(7, 301)) };
    assert_bytes(RaftRequest::Rejoin(rejoin), "024fca5c3e0412050307010201010406fb2b01010407fb2d01");
    assert_bytes(RaftAnswer::Rejoin(true), "02eef8aeef0401");
    let whole = Whole { meta: snapshot_meta(), bytes: 70_000, checksum: 9 };
    assert_bytes(
        Offer { vote: leader(), whole },
        "02e49c75e7400503070102013932010408fb90012b010407fb2e012402020102020203040105046e313a310205046e32\
         3a310305046e333a310405046e343a31fc7011010009",
    );
    assert_bytes(PartAnswer::Done(leader()), "025938394f01050307010201");
}
