//! The customer's commands. While those of a domain are frequent, they share a `Submit` stream to its leader.
//!
//! The stream only saves work. A command that it does not carry out is made again as a call, with the same request id.

use crate::{Client, Link, Times, clock, domain_of};
use proto::v1::routing_client::RoutingClient;
use proto::v1::submit_request::Command;
use proto::v1::submit_response::Result as Outcome;
use proto::v1::{Mutation, Receipt, StartResponse, SubmitRequest};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, timeout, timeout_at};
use tonic::{Response, Status};

/// A command so soon after a call opens a stream.
const SOON: Duration = Duration::from_millis(100);
/// A stream's answers do not name the leader, so a call must do that again after this time.
const LIFE: Duration = Duration::from_secs(10);
const STREAMS_MAX: usize = 64;
const IN_FLIGHT_MAX: usize = 256;

/// The answer to a command.
#[derive(Debug, Clone, PartialEq)]
pub enum Submitted {
    /// That of a start.
    Started(StartResponse),
    /// That of any other.
    Done(Receipt),
}

/// A stream has the rights of the token that opened it.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Key {
    domain: u32,
    token: Option<String>,
}

/// A domain whose commands are frequent.
struct BusyDomain {
    /// `None` until a command follows a call soon.
    stream: Option<Arc<Stream>>,
    until: Instant,
}

#[derive(Default)]
pub(crate) struct BusyDomains(Mutex<HashMap<Key, BusyDomain>>);

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl BusyDomains {
    /// A stream that has failed keeps its place until its end, so that a node which refuses streams is not asked each time.
    fn note_call(&self, key: Key) {
        let (mut ways, now) = (lock(&self.0), Instant::now());
        ways.retain(|_, way| now < way.until);
        if ways.len() < STREAMS_MAX {
            ways.entry(key).or_insert(BusyDomain { stream: None, until: now + SOON });
        }
    }

    fn stream(&self, key: &Key, open: impl FnOnce(Instant) -> Arc<Stream>) -> Option<Arc<Stream>> {
        let (mut ways, now) = (lock(&self.0), Instant::now());
        let way = ways.get_mut(key).filter(|way| now < way.until)?;
        if way.stream.is_none() {
            way.until = now + LIFE;
            way.stream = Some(open(way.until));
        }
        way.stream.clone()
    }
}

#[derive(Default)]
struct InFlight {
    last_tag: u64,
    answers: HashMap<u64, oneshot::Sender<Outcome>>,
}

struct Stream {
    requests: mpsc::Sender<SubmitRequest>,
    /// `None` once it has ended or stalled.
    in_flight: Mutex<Option<InFlight>>,
}

impl Stream {
    fn open(node: Link, until: Instant, times: Times) -> Arc<Self> {
        let (requests, outgoing) = mpsc::channel(IN_FLIGHT_MAX);
        let stream = Arc::new(Self { requests, in_flight: Mutex::new(Some(InFlight::default())) });
        let own = Arc::clone(&stream);
        tokio::spawn(async move {
            let _ = timeout_at(until + times.attempt, own.carry(node, outgoing, until)).await;
            own.end();
        });
        stream
    }

    async fn carry(
        &self,
        node: Link,
        outgoing: mpsc::Receiver<SubmitRequest>,
        until: Instant,
    ) -> Result<(), Status> {
        let outgoing = futures::stream::unfold(outgoing, move |mut outgoing| async move {
            Some((timeout_at(until, outgoing.recv()).await.ok()??, outgoing))
        });
        let mut responses = RoutingClient::new(node).submit(outgoing).await?.into_inner();
        while let Some(response) = responses.message().await? {
            let answer = lock(&self.in_flight).as_mut().and_then(|open| open.answers.remove(&response.tag));
            if let (Some(answer), Some(outcome)) = (answer, response.result) {
                let _ = answer.send(outcome);
            }
        }
        Ok(())
    }

    fn end(&self) {
        lock(&self.in_flight).take();
    }

    fn send(&self, command: Command) -> Option<oneshot::Receiver<Outcome>> {
        let mut in_flight = lock(&self.in_flight);
        let open = in_flight.as_mut().filter(|open| open.answers.len() < IN_FLIGHT_MAX)?;
        open.last_tag += 1;
        self.requests.try_send(SubmitRequest { tag: open.last_tag, command: Some(command) }).ok()?;
        let (answer, answered) = oneshot::channel();
        open.answers.insert(open.last_tag, answer);
        Some(answered)
    }

    /// `None` unless the command was carried out.
    async fn submit(&self, command: Command, time_max: Duration) -> Option<Submitted> {
        match timeout(time_max, self.send(command)?).await.inspect_err(|_| self.end()).ok()?.ok()? {
            Outcome::Started(started) => Some(Submitted::Started(started)),
            Outcome::Done(receipt) => Some(Submitted::Done(receipt)),
            Outcome::Failure(_) => None,
        }
    }
}

impl<C> Client<C> {
    /// Carries out a command at its domain's leader, by a stream while commands are frequent. One without a request id gets one.
    ///
    /// # Errors
    /// As of [`Client::call`].
    pub async fn submit(&self, mut command: Command) -> Result<Submitted, Status> {
        let mutation = mutation_of(&mut command).get_or_insert_default();
        if !mutation.request_id.is_empty() {
            return self.submit_once(&command).await;
        }
        mutation.request_id = clock::request_id();
        match self.submit_once(&command).await {
            // Made a moment ago, so nothing was done by this id.
            Err(status) if clock::learn(&status) => {
                mutation_of(&mut command).get_or_insert_default().request_id = clock::request_id();
                self.submit_once(&command).await
            }
            answer => answer,
        }
    }

    async fn submit_once(&self, command: &Command) -> Result<Submitted, Status> {
        let (mut client, about, began) = (self.linked(), subject_of(command), Instant::now());
        let key = domain_of(about).map(|domain| Key { domain, token: self.token.present() });
        let open = |until| Stream::open(client.channel(about), until, self.times);
        if let Some(stream) = key.as_ref().and_then(|key| self.ways.stream(key, open))
            && let Some(answer) =
                stream.submit(command.clone(), self.times.attempt.min(self.times.call / 2)).await
        {
            return Ok(answer);
        }
        client.times.call = self.times.call.saturating_sub(began.elapsed());
        let answer = client.call(about, |node| call(node, command.clone())).await?;
        key.into_iter().for_each(|key| self.ways.note_call(key));
        Ok(answer)
    }
}

async fn call(node: Link, command: Command) -> Result<Response<Submitted>, Status> {
    let mut routing = RoutingClient::new(node);
    Ok(match command {
        Command::Start(start) => routing.start(start).await?.map(Submitted::Started),
        Command::Abandon(abandon) => routing.abandon(abandon).await?.map(Submitted::Done),
        Command::EndContact(end) => routing.end_contact(end).await?.map(Submitted::Done),
        Command::Close(close) => routing.close(close).await?.map(Submitted::Done),
        Command::Wake(wake) => routing.wake(wake).await?.map(Submitted::Done),
    })
}

fn subject_of(command: &Command) -> &str {
    match command {
        Command::Start(start) => &start.touchpoint,
        Command::Abandon(abandon) => &abandon.conversation,
        Command::EndContact(end) => &end.conversation,
        Command::Close(close) => &close.conversation,
        Command::Wake(wake) => &wake.conversation,
    }
}

fn mutation_of(command: &mut Command) -> &mut Option<Mutation> {
    match command {
        Command::Start(start) => &mut start.mutation,
        Command::Abandon(abandon) => &mut abandon.mutation,
        Command::EndContact(end) => &mut end.mutation,
        Command::Close(close) => &mut close.mutation,
        Command::Wake(wake) => &mut wake.mutation,
    }
}
