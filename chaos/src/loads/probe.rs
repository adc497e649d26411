//! The load of one domain: callers who hang up at once, and a desk that notes its offers.

use crate::connection::Client;
use crate::loads::domains::Domain;
use crate::loads::stop::Stop;
use client::mutation;
use proto::v1;
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::desk_request::Message as Ask;
use proto::v1::desk_response::Message as DeskMessage;
use proto::v1::notice::Notice as Kind;
use proto::v1::routing_client::RoutingClient;
use simulator::centre::Timed;
use simulator::checker::model::{Answer, Asked, Call, Outcome};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{Semaphore, mpsc};
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use uuid::Uuid;

/// Callers of one domain under way at once; more do not come meanwhile.
const CALLERS_MAX: usize = 64;
const HEARTBEAT: Duration = Duration::from_secs(2);
/// A desk that cannot connect tries the next node.
const CONNECT_MAX: Duration = Duration::from_secs(1);
const PAUSE: Duration = Duration::from_millis(20);

/// The record of a probe.
#[derive(Debug, Default)]
pub struct Observations {
    /// When offers came to the desk, in order: as a notice, or in the welcome of a desk that was away when it was made.
    pub offers: Vec<Instant>,
    /// Conversations that the cluster has acknowledged.
    pub acknowledged: BTreeSet<String>,
    /// Acknowledged starts and abandons, for the checker of histories.
    pub calls: Vec<Call>,
    /// The time of each acknowledged start.
    pub starts: Vec<Timed>,
    /// Calls that a client with retries saw fail, with the reason.
    pub failed: Vec<String>,
    /// Callers that did not come because too many were under way.
    pub skipped: u64,
    /// How often the desk had to connect.
    pub connects: u64,
}

/// A domain under load; with a desk, if it is probed.
pub struct Probe {
    pub domain: Domain,
    seen: Arc<Mutex<Observations>>,
    began: Instant,
}

impl Probe {
    /// Of this domain, with nothing seen.
    pub fn new(domain: Domain) -> Self {
        Self { domain, seen: Arc::default(), began: Instant::now() }
    }

    /// What was seen so far.
    pub fn seen(&self) -> MutexGuard<'_, Observations> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Lets callers come, so many per second, until it is stopped; then waits for those under way.
    pub async fn callers(self: Arc<Self>, client: Arc<Client>, rate: f64, stop: Stop) {
        let room = Arc::new(Semaphore::new(CALLERS_MAX));
        let mut every = tokio::time::interval(Duration::from_secs_f64(1.0 / rate));
        every.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        while stop.goes_on() {
            every.tick().await;
            let Ok(permit) = Arc::clone(&room).try_acquire_owned() else {
                self.seen().skipped += 1;
                continue;
            };
            let (probe, client) = (Arc::clone(&self), Arc::clone(&client));
            tokio::spawn(async move {
                if let Err(status) = probe.caller(&client).await {
                    probe.seen().failed.push(format!("{:?}: {}", status.code(), status.message()));
                }
                drop(permit);
            });
        }
        let _ = room.acquire_many(CALLERS_MAX as u32).await;
    }

    async fn caller(&self, client: &Client) -> Result<(), Status> {
        let (reference, since) = (Uuid::now_v7().to_string(), Instant::now());
        let start = v1::StartRequest {
            mutation: mutation(),
            reference: reference.clone(),
            touchpoint: self.domain.touchpoint.clone(),
            customer: "+34600111222".to_owned(),
            ..Default::default()
        };
        let started = client.call(&self.domain.touchpoint, |node| {
            let start = start.clone();
            async move { RoutingClient::new(node).start(start).await }
        });
        let v1::StartResponse { conversation, offer, receipt, .. } = started.await?;
        let id =
            conversation.parse().map_err(|_| Status::internal("a start's answer has no conversation"))?;
        self.seen().starts.push(Timed { since, until: Instant::now() });
        self.seen().acknowledged.insert(conversation.clone());
        let sequence = receipt.unwrap_or_default().sequence;
        let answer = Answer { sequence, conversation: Some(id), offer: offer.parse().ok() };
        self.note_call(Asked::Start { reference }, since, answer);

        let since = Instant::now();
        let abandon = v1::AbandonRequest { mutation: mutation(), conversation };
        let about = abandon.conversation.clone();
        let abandoned = client.call(&about, |node| {
            let abandon = abandon.clone();
            async move { RoutingClient::new(node).abandon(abandon).await }
        });
        let answer = Answer { sequence: abandoned.await?.sequence, conversation: None, offer: None };
        self.note_call(Asked::Abandon { conversation: id }, since, answer);
        Ok(())
    }

    fn note_call(&self, asked: Asked, sent: Instant, answer: Answer) {
        let calls = &mut self.seen().calls;
        calls.push(Call {
            // The client shows only the last attempt, so no two calls share a request.
            request: calls.len() as u128,
            asked,
            sent_us: (sent - self.began).as_micros() as u64,
            returned_us: self.began.elapsed().as_micros() as u64,
            outcome: Outcome::Done(answer),
        });
    }

    /// Keeps the desk connected at one node or another until it is stopped.
    pub async fn desk(self: Arc<Self>, client: Arc<Client>, first: usize, stop: Stop) {
        let mut resume: Option<(u64, u64)> = None;
        let mut place = first;
        let mut known = None;
        while stop.goes_on() {
            // A desk that ends for any reason connects again, elsewhere.
            let _ = self.session(&client, place, (&mut resume, &mut known), &stop).await;
            place += 1;
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Records an offer at the desk. Offer numbers increase within a domain, and one may be delivered twice.
    fn offered(&self, offer: &str, known: &mut Option<u64>) {
        let number = offer.rsplit('_').next().and_then(|number| number.parse().ok());
        if number > *known {
            *known = number;
            self.seen().offers.push(Instant::now());
        }
    }

    async fn session(
        &self,
        client: &Client,
        place: usize,
        (resume, known): (&mut Option<(u64, u64)>, &mut Option<u64>),
        stop: &Stop,
    ) -> Result<(), Status> {
        let hello = v1::Hello {
            agent: self.domain.agent.clone(),
            request_id: Uuid::now_v7().to_string(),
            cursor: resume.map(|(cursor, _)| cursor),
            epoch: resume.map(|(_, epoch)| epoch),
        };
        let (to, requests) = mpsc::channel(16);
        let full = |_| Status::unavailable("the desk's stream is full");
        to.send(v1::DeskRequest { tag: 0, message: Some(Ask::Hello(hello)) }).await.map_err(full)?;
        let mut desk = AgentDeskClient::new(client.at(place));
        let opened = tokio::time::timeout(CONNECT_MAX, desk.session(ReceiverStream::new(requests))).await;
        let mut from = opened.map_err(|_| Status::deadline_exceeded("no session"))??.into_inner();
        self.seen().connects += 1;
        let available = v1::Intent { intent: Some(v1::intent::Intent::Available(v1::intent::Available {})) };
        let presence = v1::DeskSetPresenceRequest {
            mutation: mutation(),
            intent: Some(available),
            ..Default::default()
        };
        to.send(v1::DeskRequest { tag: 0, message: Some(Ask::SetPresence(presence)) }).await.map_err(full)?;
        let mut beat = tokio::time::interval(HEARTBEAT);
        while stop.goes_on() {
            let told = tokio::select! {
                told = from.message() => told?,
                _ = beat.tick() => {
                    let beat = v1::DeskRequest { tag: 0, message: Some(Ask::Heartbeat(v1::Heartbeat::default())) };
                    to.send(beat).await.map_err(full)?;
                    continue;
                }
            };
            let Some(told) = told else { return Ok(()) };
            let epoch = resume.map_or(0, |(_, epoch)| epoch);
            *resume = Some((told.cursor, epoch));
            match told.message {
                Some(DeskMessage::Welcome(welcome)) => {
                    *resume = Some((welcome.cursor, welcome.epoch));
                    for view in welcome.agent.iter().flat_map(|agent| &agent.offers) {
                        self.offered(&view.id, known);
                    }
                }
                Some(DeskMessage::Notice(v1::Notice { notice: Some(Kind::Offered(offered)), .. })) => {
                    self.offered(&offered.id, known);
                }
                _ => {}
            }
        }
        Ok(())
    }
}
