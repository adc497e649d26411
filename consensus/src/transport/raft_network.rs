//! A leader's and a candidate's side of Raft's messages.

use super::frame::Kind;
use super::lease_renewal::Credit;
use super::link::{Lane, Link, Reply};
use super::peers::Peers;
use super::pipeline::Pipeline;
use super::rejoin::Rejoins;
use super::snapshot_send::Sender;
use super::wire::{RaftAnswer, RaftRequest};
use crate::api::{GroupId, NodeId};
use crate::config::Config;
use crate::injected_bugs::Seeded;
use crate::type_config::types::{AppendRequest, AppendResult, RpcError, Snapshot, Vote};
use crate::type_config::{Member, TypeConfig};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use futures::{Stream, StreamExt};
use openraft::OptionalSend;
use openraft::errors::{NetworkError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{Backoff, RPCOption, RaftNetworkFactory, RaftNetworkV2, stream_append_sequential};
use openraft::raft::{
    AppendEntriesResponse, SnapshotResponse, TransferLeaderRequest, TransferLeaderResponse, VoteRequest,
    VoteResponse,
};
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

/// Time a follower has to install a snapshot that it has received: this, and a second for every
/// [`INSTALL_BYTES_PER_S`].
const INSTALL_MIN: Duration = Duration::from_secs(30);
const INSTALL_BYTES_PER_S: usize = 4 << 20;
/// Longest pause between attempts to reach a follower.
const BACKOFF_MS: [u64; 4] = [20, 50, 100, 200];

/// Makes clients of one group's peers.
pub struct Network {
    peers: Peers,
    group: GroupId,
    rejoins: Arc<Rejoins>,
    part_bytes: usize,
    credit_error: Duration,
    seeded: Seeded,
}

impl Network {
    /// For one group.
    pub fn new(peers: Peers, group: GroupId, config: &Config) -> Network {
        let seeded = Seeded::of(config);
        let part_bytes = config.limits.snapshot_part_bytes;
        let credit_error = config.timing.credit_error();
        let rejoins = Rejoins::new(group, credit_error);
        Network { peers, group, rejoins, part_bytes, credit_error, seeded }
    }

    /// The members that the group's leader has asked how they stand.
    pub fn rejoins(&self) -> Arc<Rejoins> {
        Arc::clone(&self.rejoins)
    }
}

impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = Client;

    async fn new_client(&mut self, target: u64, _node: &Member) -> Client {
        let (peers, target) = (self.peers.clone(), NodeId(target));
        let Network { group, part_bytes, credit_error, seeded, .. } = *self;
        let rejoins = Arc::clone(&self.rejoins);
        Client { peers, group, rejoins, target, heartbeats: false, part_bytes, credit_error, seeded }
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &Member) -> Client {
        Client { heartbeats: true, ..self.new_client(target, node).await }
    }
}

/// Talks to one peer for one group.
pub struct Client {
    peers: Peers,
    group: GroupId,
    rejoins: Arc<Rejoins>,
    target: NodeId,
    heartbeats: bool,
    part_bytes: usize,
    credit_error: Duration,
    seeded: Seeded,
}

pub(super) fn unreachable(error: &impl ToString) -> RpcError {
    RpcError::Unreachable(Unreachable::from_string(error.to_string()))
}

pub(super) fn network(error: &impl ToString) -> RpcError {
    RpcError::Network(NetworkError::from_string(error.to_string()))
}

impl Client {
    fn link(&self) -> Result<Arc<Link>, RpcError> {
        self.peers.link(self.target).ok_or_else(|| unreachable(&format!("no stream with {}", self.target)))
    }

    /// The link, once the peer may be sent what the leader with this vote has for it.
    async fn link_of_member(&self, vote: Vote) -> Result<Arc<Link>, RpcError> {
        let link = self.link()?;
        if link.counts_starts() && !self.rejoins.ready(&link, vote).await {
            return Err(unreachable(&format!("{} is not ready yet", self.target)));
        }
        Ok(link)
    }

    async fn request(&self, request: &RaftRequest, option: &RPCOption) -> Result<RaftAnswer, RpcError> {
        self.request_over(self.link()?, request, option).await
    }

    async fn request_over(
        &self,
        link: Arc<Link>,
        request: &RaftRequest,
        option: &RPCOption,
    ) -> Result<RaftAnswer, RpcError> {
        let body = Bytes::from(codec::encode(request));
        let mut expected = link.expect(Kind::RaftAnswer).map_err(|lost| unreachable(&lost))?;
        let exchange = async {
            link.send(Lane::Urgent, Kind::Raft, self.group, expected.id, body).await?;
            expected.answer().await
        };
        match tokio::time::timeout(option.soft_ttl(), exchange).await {
            Ok(Ok(reply)) => read_answer(reply),
            Ok(Err(lost)) => Err(unreachable(&lost)),
            Err(_) => Err(network(&format!("{} did not answer in time", self.target))),
        }
    }
}

fn read_answer(reply: Reply) -> Result<RaftAnswer, RpcError> {
    match reply {
        Reply::Body(body) => codec::decode(&body).map_err(|error| network(&error)),
        Reply::Refused => Err(unreachable(&"the peer's group has stopped")),
    }
}

fn unexpected(answer: &RaftAnswer) -> RpcError {
    network(&format!("not an answer to this request: {answer:?}"))
}

impl RaftNetworkV2<TypeConfig> for Client {
    type SnapshotData = Bytes;

    async fn append_entries(
        &mut self,
        request: AppendRequest,
        option: RPCOption,
    ) -> Result<AppendEntriesResponse<TypeConfig>, RpcError> {
        let link = self.link_of_member(request.vote).await?;
        match self.request_over(link, &RaftRequest::Heartbeat(request.into()), &option).await? {
            RaftAnswer::Heartbeat(answer) => Ok(answer.into()),
            other => Err(unexpected(&other)),
        }
    }

    fn stream_append<'s, S>(
        &'s mut self,
        mut input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Result<AppendResult, RpcError>>, RpcError>>
    where
        S: Stream<Item = AppendRequest> + OptionalSend + Unpin + 'static,
    {
        if self.heartbeats {
            return stream_append_sequential(self, input, option);
        }
        Box::pin(async move {
            // openraft pauses after errors inside the input: taking the first request before
            // anything can fail is what keeps an unreachable peer from becoming a busy loop.
            let Some(first) = input.next().await else {
                return Ok(futures::stream::empty().boxed());
            };
            let link = self.link_of_member(first.vote).await?;
            let credit = Credit::new(self.credit_error);
            let pipeline = Pipeline::open(link, self.group, first, input, credit, self.seeded)
                .map_err(|lost| unreachable(&lost))?;
            Ok(futures::stream::unfold(Some(Box::new(pipeline)), |pipeline| async move {
                let mut pipeline = pipeline?;
                let item = pipeline.next().await?;
                let goes_on = matches!(item, Ok(Ok(_)));
                Some((item, goes_on.then_some(pipeline)))
            })
            .boxed())
        })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        match self.request(&RaftRequest::Vote(request.into()), &option).await? {
            RaftAnswer::Vote(answer) => Ok(answer.into()),
            other => Err(unexpected(&other)),
        }
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        match self.request(&RaftRequest::PreVote(request.into()), &option).await? {
            RaftAnswer::Vote(answer) => Ok(answer.into()),
            other => Err(unexpected(&other)),
        }
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let gone = |text: &str| StreamingError::Unreachable(Unreachable::from_string(text));
        let link = self.link_of_member(vote).await.map_err(|_| gone("the peer is not ready"))?;
        let install =
            INSTALL_MIN + Duration::from_secs((snapshot.snapshot.len() / INSTALL_BYTES_PER_S) as u64);
        let exchange = async {
            let Client { group, part_bytes, .. } = *self;
            let sent = Sender { link, group, part_bytes, install }.send(vote, &snapshot).await;
            sent.map_err(|error| error.to_string())
        };
        tokio::select! {
            biased;
            closed = cancel => Err(StreamingError::Closed(closed)),
            vote = exchange => vote.map(SnapshotResponse::new).map_err(|text| gone(&text)),
        }
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<TransferLeaderResponse<TypeConfig>, RpcError> {
        match self.request(&RaftRequest::Transfer(request.into()), &option).await? {
            RaftAnswer::Transfer(answer) => Ok(answer.map_err(Into::into)),
            other => Err(unexpected(&other)),
        }
    }

    fn backoff(&self) -> Option<Backoff> {
        let last = BACKOFF_MS[BACKOFF_MS.len() - 1];
        let pauses = BACKOFF_MS.into_iter().chain(std::iter::repeat(last));
        Some(Backoff::new(pauses.map(Duration::from_millis)))
    }
}
