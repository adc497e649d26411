//! The `Submit` streams and the desks' sessions, which all callers share.

use super::SETUP_CALLS;
use anyhow::{Context, Result, anyhow, bail};
use client::{mutation, request_id};
use futures::{StreamExt, TryStreamExt, stream};
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::desk_request::Message;
use proto::v1::desk_response::Message as Response;
use proto::v1::routing_client::RoutingClient;
use proto::v1::{self, intent, notice, reply, submit_response};
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio_stream::wrappers::ReceiverStream;
use tonic::Streaming;
use tonic::transport::Channel;

/// A thirtieth of the desks send a heartbeat at a time, so each does every three seconds.
const HEARTBEAT_TURNS: usize = 30;
const HEARTBEAT_TURN: Duration = Duration::from_millis(100);

pub enum Received {
    Answer,
    Offer { desk: usize, offer: Box<v1::Offer>, at: Instant },
}

pub type Inbox = Receiver<Result<Received>>;

/// The callers' inboxes. A caller's number, from 1, is the tag of its commands and the name of its customers.
#[derive(Clone)]
struct Inboxes(Arc<[Sender<Result<Received>>]>);

impl Inboxes {
    async fn deliver(&self, caller: u64, heard: Received) -> Result<()> {
        self.0[caller as usize - 1].send(Ok(heard)).await.ok().context("the caller has ended")
    }

    /// Runs a stream's reader. Its failure goes to the first caller, which takes part in every load.
    fn read(&self, reader: impl Future<Output = Result<()>> + Send + 'static) {
        let first = self.0[0].clone();
        tokio::spawn(async move { first.send(reader.await.and(Err(anyhow!("a stream has ended")))).await });
    }
}

pub struct Desk {
    pub epoch: u64,
    pub requests: Sender<v1::DeskRequest>,
}

pub struct Streams {
    pub submits: Vec<Sender<v1::SubmitRequest>>,
    pub desks: Vec<Desk>,
}

impl Streams {
    pub async fn open(nodes: &[Channel], agents: Vec<String>, callers: usize) -> Result<(Self, Vec<Inbox>)> {
        let (senders, receivers): (Vec<_>, _) = (0..callers).map(|_| channel(4)).unzip();
        let inboxes = Inboxes(senders.into());
        let mut submits = Vec::new();
        for node in nodes {
            let (requests, queue) = channel(callers);
            let answers = RoutingClient::new(node.clone()).submit(ReceiverStream::new(queue)).await?;
            inboxes.read(read_submit(answers.into_inner(), inboxes.clone()));
            submits.push(requests);
        }
        let origin = Instant::now();
        let desks = stream::iter(agents)
            .enumerate()
            .map(|(desk, agent)| open_desk(&nodes[desk % nodes.len()], desk, agent, &inboxes, origin));
        let desks = desks.buffered(SETUP_CALLS).try_collect().await?;
        Ok((Self { submits, desks }, receivers))
    }
}

async fn open_desk(
    node: &Channel,
    desk: usize,
    agent: String,
    inboxes: &Inboxes,
    origin: Instant,
) -> Result<Desk> {
    let (requests, queue) = channel(4);
    let hello = v1::Hello { agent: agent.clone(), request_id: request_id(), ..Default::default() };
    requests.send(v1::DeskRequest { tag: 0, message: Some(Message::Hello(hello)) }).await?;
    let mut client = AgentDeskClient::new(node.clone());
    let mut responses = client.session(ReceiverStream::new(queue)).await?.into_inner();
    let Some(Response::Welcome(v1::Welcome { epoch, .. })) =
        responses.message().await?.and_then(|first| first.message)
    else {
        bail!("{agent} got no welcome");
    };
    inboxes.read(read_desk(responses, desk, inboxes.clone()));
    tokio::spawn(beat(origin, desk, requests.clone()));
    let intent = Some(v1::Intent { intent: Some(intent::Intent::Available(intent::Available {})) });
    client.set_presence(v1::DeskSetPresenceRequest { mutation: mutation(), agent, epoch, intent }).await?;
    Ok(Desk { epoch, requests })
}

async fn beat(origin: Instant, desk: usize, requests: Sender<v1::DeskRequest>) -> Result<()> {
    let first = origin + HEARTBEAT_TURN * (desk % HEARTBEAT_TURNS) as u32;
    let mut beats = tokio::time::interval_at(first.into(), HEARTBEAT_TURN * HEARTBEAT_TURNS as u32);
    beats.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Skip);
    loop {
        beats.tick().await;
        requests
            .send(v1::DeskRequest { tag: 0, message: Some(Message::Heartbeat(v1::Heartbeat::default())) })
            .await?;
    }
}

async fn read_submit(mut answers: Streaming<v1::SubmitResponse>, inboxes: Inboxes) -> Result<()> {
    while let Some(answer) = answers.message().await? {
        if let Some(submit_response::Result::Failure(failure)) = answer.result {
            bail!(failure.message);
        }
        inboxes.deliver(answer.tag, Received::Answer).await?;
    }
    Ok(())
}

async fn read_desk(mut responses: Streaming<v1::DeskResponse>, desk: usize, inboxes: Inboxes) -> Result<()> {
    while let Some(response) = responses.message().await? {
        match response.message {
            Some(Response::Reply(v1::Reply { result: Some(reply::Result::Failure(failure)), .. })) => {
                bail!(failure.message)
            }
            Some(Response::Reply(reply)) => inboxes.deliver(reply.tag, Received::Answer).await?,
            Some(Response::Notice(v1::Notice { notice: Some(notice::Notice::Offered(offer)), .. })) => {
                let caller = offer.customer.parse()?;
                inboxes
                    .deliver(caller, Received::Offer { desk, offer: offer.into(), at: Instant::now() })
                    .await?;
            }
            Some(Response::Welcome(_)) => bail!("the leader has changed: measure on a quiet machine"),
            _ => {}
        }
    }
    Ok(())
}
