//! The connection to a node. Failed calls are retried there or at the next target if that can help.

use client::{Credentials, Link};
use futures::future::LocalBoxFuture;
use node::failure::{Failure, Kind};
use node::terminal;
use proto::v1;
use std::cell::{Cell, RefCell};
use std::error::Error;
use std::future::Future;
use std::time::Duration;
use tokio::time::{Instant, timeout};
use tonic::transport::Endpoint;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt;

const CONNECT_MAX: Duration = Duration::from_secs(3);
/// A node that hangs is noticed by pings within the sum of both, with long streams too. A node that works answers them,
/// however long its answer to a call takes.
const PING_EVERY: Duration = Duration::from_secs(2);
const PONG_MAX: Duration = Duration::from_secs(3);
/// How long one node may take to answer a call that is no stream: longer than a node's own limit of 10 s, after which it
/// gives its reason.
const ANSWER_MAX: Duration = Duration::from_secs(12);
/// How long a call is tried again at a node that asks for it, before its last answer counts.
const TRY_FOR: Duration = Duration::from_secs(10);

/// A connected client.
pub(super) struct Client {
    targets: Vec<String>,
    credentials: Credentials,
    asked: RefCell<Asked>,
}

/// The node that is asked.
struct Asked {
    /// Its place among the targets.
    place: usize,
    channel: Link,
}

/// What happens to a call when its node falls silent.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Silence {
    /// The next target is asked.
    Next,
    /// It fails: whether it was done is not known.
    Fails,
}

type Attempt<'a> = LocalBoxFuture<'a, Result<(), Status>>;

impl Client {
    /// Connects to the first target that answers.
    pub(super) async fn connect(targets: &str, credentials: Credentials) -> Result<Self, Failure> {
        let targets: Vec<String> = targets.split(',').map(|target| target.trim().to_owned()).collect();
        let credentials = credentials.for_addresses(&targets);
        let mut tried = Vec::new();
        for (place, target) in targets.iter().enumerate() {
            match connect(target, &credentials).await {
                Ok(channel) => {
                    let asked = RefCell::new(Asked { place, channel });
                    return Ok(Self { targets, credentials, asked });
                }
                Err(error) => tried.push(format!("{target}: {error}")),
            }
        }
        Err(nobody(&tried))
    }

    /// Connects to another node with the same credentials.
    pub(super) async fn at(&self, address: &str) -> Result<Self, Failure> {
        Self::connect(address, self.credentials.clone()).await
    }

    /// To make services' clients of, for each try again: the node may be another one by then.
    pub(super) fn channel(&self) -> Link {
        self.asked.borrow().channel.clone()
    }

    /// Calls until it is done, refused permanently, or no target is left. The request is made once, so its request id
    /// stays the same. For reads, and changes with a request id.
    pub(super) async fn call<T, W>(&self, call: impl Fn() -> W) -> Result<T, Failure>
    where
        W: Future<Output = Result<Response<T>, Status>>,
    {
        self.repeat(call, Some(ANSWER_MAX), Silence::Next).await
    }

    /// The same for a stream, which may take its time to start.
    pub(super) async fn open<T, W>(&self, call: impl Fn() -> W) -> Result<T, Failure>
    where
        W: Future<Output = Result<Response<T>, Status>>,
    {
        self.repeat(call, None, Silence::Next).await
    }

    /// The same for a change without a request id. It goes to a node that has just answered, and to no other one after it:
    /// a node that hangs may still carry it out when it goes on.
    pub(super) async fn change<T, W>(&self, call: impl Fn() -> W) -> Result<T, Failure>
    where
        W: Future<Output = Result<Response<T>, Status>>,
    {
        super::cluster::fetch(self).await?;
        self.repeat(call, Some(ANSWER_MAX), Silence::Fails).await
    }

    async fn repeat<T, W>(
        &self,
        call: impl Fn() -> W,
        limit: Option<Duration>,
        silence: Silence,
    ) -> Result<T, Failure>
    where
        W: Future<Output = Result<Response<T>, Status>>,
    {
        let answer = Cell::new(None);
        let attempt = || -> Attempt<'_> {
            Box::pin(async {
                answer.set(Some(call().await?.into_inner()));
                Ok(())
            })
        };
        self.until_answered(&attempt, limit, silence).await?;
        Ok(answer.take().expect("an attempt was answered"))
    }

    /// The same for all calls, and so compiled once.
    async fn until_answered<'a>(
        &self,
        call: &dyn Fn() -> Attempt<'a>,
        limit: Option<Duration>,
        silence: Silence,
    ) -> Result<(), Failure> {
        let until = Instant::now() + TRY_FOR;
        let mut tried = Vec::new();
        loop {
            let answer = match limit {
                Some(limit) => timeout(limit, call()).await,
                None => Ok(call().await),
            };
            let why = match answer {
                Ok(Ok(())) => return Ok(()),
                Ok(Err(status)) => match (silent(&status), again_after(&status)) {
                    (Some(why), _) => why,
                    (None, Some(after)) if Instant::now() + after < until => {
                        tokio::time::sleep(after).await;
                        continue;
                    }
                    (None, _) => return Err(refused(&status)),
                },
                Err(_) => format!("no answer within {} s", ANSWER_MAX.as_secs()),
            };
            let target = self.targets[self.asked.borrow().place].clone();
            if silence == Silence::Fails {
                let message = format!("{target} fell silent ({why}): whether this was done is not known");
                return Err(Failure::new(Kind::Unreachable, message).remedy(
                    "look with `centralita ctl cluster`, then give the command again if it was not",
                ));
            }
            tried.push(format!("{target}: {why}"));
            self.go_on(&mut tried).await?;
        }
    }

    /// Connects to the next target that answers, of those that were not tried yet.
    async fn go_on(&self, tried: &mut Vec<String>) -> Result<(), Failure> {
        while tried.len() < self.targets.len() {
            let place = (self.asked.borrow().place + 1) % self.targets.len();
            let connected = connect(&self.targets[place], &self.credentials).await;
            let mut asked = self.asked.borrow_mut();
            asked.place = place;
            match connected {
                Ok(channel) => {
                    asked.channel = channel;
                    return Ok(());
                }
                Err(error) => tried.push(format!("{}: {error}", self.targets[place])),
            }
        }
        Err(nobody(tried))
    }
}

fn nobody(tried: &[String]) -> Failure {
    Failure::new(Kind::Unreachable, format!("no node answers ({})", tried.join("; ")))
        .remedy("start one with `centralita serve`, or name a running one with --target HOST:PORT; a node with TLS needs --tls-ca FILE")
}

async fn connect(target: &str, credentials: &Credentials) -> Result<Link, String> {
    let url = if target.contains("://") { target.to_owned() } else { format!("http://{target}") };
    let endpoint = Endpoint::from_shared(url).map_err(|_| "is not HOST:PORT".to_owned())?;
    let endpoint = endpoint
        .connect_timeout(CONNECT_MAX)
        .http2_keep_alive_interval(PING_EVERY)
        .keep_alive_timeout(PONG_MAX)
        .keep_alive_while_idle(true);
    credentials.connect(&endpoint).await.map_err(|error| cause(&error))
}

/// The last error of the chain: what the operating system or the connection said.
fn cause(error: &dyn Error) -> String {
    let mut cause = error;
    while let Some(deeper) = cause.source() {
        cause = deeper;
    }
    cause.to_string()
}

/// Why no node said this, but the connection to one: what a node says has no source.
fn silent(status: &Status) -> Option<String> {
    status.source().map(cause)
}

fn again_after(status: &Status) -> Option<Duration> {
    match status.code() {
        Code::Unavailable | Code::ResourceExhausted => {
            let delay = status.get_details_retry_info()?.retry_delay?;
            Some(delay.max(Duration::from_millis(20)))
        }
        _ => None,
    }
}

/// A status as a failure of the command.
pub(super) fn refused(status: &Status) -> Failure {
    if let Some(why) = silent(status) {
        return Failure::new(Kind::Unreachable, format!("the node no longer answers ({why})"))
            .remedy("give the command again, with another node as --target HOST:PORT if there is one");
    }
    let reason = status.get_details_error_info().map(|info| info.reason);
    let reason = reason.unwrap_or_else(|| format!("{:?}", status.code()));
    let kind = match status.code() {
        Code::Unavailable | Code::DeadlineExceeded => Kind::Unreachable,
        _ => Kind::Refused,
    };
    // It may quote names, with line breaks in them.
    Failure::new(kind, format!("{reason}: {}", terminal::line(status.message())))
}

/// A mutation with a request id of its own.
pub(super) fn mutation() -> Option<v1::Mutation> {
    Some(v1::Mutation { request_id: uuid::Uuid::now_v7().to_string(), expected_version: None })
}
