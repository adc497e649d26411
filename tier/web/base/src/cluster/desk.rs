//! An agent's session at the cluster. It starts at the domain's leader, resumes at another node by itself, and stays
//! alive only through its holder's heartbeats.

use super::directory;
use crate::{Problem, Result};
use client::Client;
use messages::Store;
use messages::staff::desk_locks::{self, Holder};
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::{self, desk_request, desk_response, notice::Notice};
use std::time::Duration;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::task::AbortOnDropHandle;

/// A node answers each heartbeat. This leaves time to resume within the lease of 10 s.
const ANSWER_MAX: Duration = Duration::from_secs(5);
const PAUSE_MIN: Duration = Duration::from_millis(100);
const PAUSE_MAX: Duration = Duration::from_secs(2);
/// After this long without a heartbeat, a lost session waits for the next one: its window may be asleep or gone.
const SILENCE_MAX: Duration = Duration::from_secs(7);
const CLAIM_TRUSTED_FOR: Duration = Duration::from_millis(500);

/// A socket's claim to an agent's desk in the store.
#[derive(Clone)]
pub struct Claim {
    pub store: Store,
    pub agent: String,
    pub window: String,
    pub socket: String,
}

impl Claim {
    pub async fn holder(&self) -> Result<Holder> {
        Ok(desk_locks::holder(&self.store, &self.agent, &self.window, &self.socket).await?)
    }
}

#[derive(Debug, Clone, Default)]
pub struct State {
    pub connected: bool,
    pub epoch: u64,
    pub presence: String,
    /// Offers that ring or connect, with their deadlines by this machine's clock.
    pub offers: Vec<(v1::Offer, Instant)>,
    /// The conversations that the cluster has assigned since the last welcome.
    pub assignments: u64,
    /// The reason for which the session ended permanently.
    pub ended: Option<String>,
}

impl State {
    fn ring(&mut self, offer: v1::Offer, now_us: u64) {
        let deadline = Instant::now() + Duration::from_micros(offer.deadline_us.saturating_sub(now_us));
        if !(offer.connecting && offer.consult) {
            self.offers.push((offer, deadline));
        }
    }

    fn connect(&mut self, connecting: &v1::notice::Connecting, now_us: u64) {
        let Some(place) = self.offers.iter().position(|(offer, _)| offer.id == connecting.offer) else {
            return;
        };
        let (offer, deadline_us) = (self.offers.remove(place).0, connecting.deadline_us);
        self.ring(v1::Offer { connecting: true, made_at_us: now_us, deadline_us, ..offer }, now_us);
    }

    fn welcome(&mut self, welcome: v1::Welcome) {
        let agent = welcome.agent.unwrap_or_default();
        *self = Self {
            connected: true,
            epoch: welcome.epoch,
            presence: directory::presence(agent.intent),
            ..Self::default()
        };
        agent.offers.into_iter().for_each(|offer| self.ring(offer, welcome.now_us));
    }

    /// True if the notice changed anything. Assigned work comes from the store instead.
    fn notice(&mut self, notice: v1::Notice) -> bool {
        match notice.notice {
            Some(Notice::Offered(offer)) => self.ring(offer, notice.at_us),
            Some(Notice::Connecting(connecting)) => self.connect(&connecting, notice.at_us),
            Some(Notice::OfferEnded(ended)) => self.offers.retain(|(offer, _)| offer.id != ended.offer),
            Some(Notice::Assigned(assigned)) => {
                self.offers.retain(|(offer, _)| offer.id != assigned.offer);
                self.assignments += 1;
            }
            Some(Notice::Presence(intent)) => self.presence = directory::presence(Some(intent)),
            Some(Notice::SessionEnded(end))
                if matches!(end.reason.as_str(), "replaced" | "logged_out" | "agent_deleted") =>
            {
                self.ended = Some(end.reason);
            }
            _ => return false,
        }
        true
    }
}

pub struct Session {
    pub state: watch::Receiver<State>,
    beats: mpsc::Sender<bool>,
    _task: AbortOnDropHandle<()>,
}

impl Session {
    /// Only a session without a window, that of the simulated colleague, needs no claim.
    pub fn open(client: Client<client::Link>, agent: String, claim: Option<Claim>) -> Self {
        let ((changes, state), (beats, beaten)) = (watch::channel(State::default()), mpsc::channel(1));
        let link = Link {
            client,
            agent,
            claim,
            claim_read_at: Some(Instant::now()),
            state: changes,
            beats: beaten,
            beaten_at: Instant::now(),
            cursor: None,
            answered: false,
            hello_unanswered: false,
        };
        Self { state, beats, _task: AbortOnDropHandle::new(tokio::spawn(link.keep())) }
    }

    /// Takes the heartbeats, each with whether the person has used keyboard or mouse. Further ones may be dropped.
    pub fn beats(&self) -> &mpsc::Sender<bool> {
        &self.beats
    }
}

struct Link {
    client: Client<client::Link>,
    agent: String,
    claim: Option<Claim>,
    /// Until the first hello.
    claim_read_at: Option<Instant>,
    state: watch::Sender<State>,
    beats: mpsc::Receiver<bool>,
    beaten_at: Instant,
    cursor: Option<u64>,
    /// Whether the current stream has had a response.
    answered: bool,
    /// Whether an earlier hello may have opened a session whose epoch never came back.
    hello_unanswered: bool,
}

impl Link {
    async fn keep(mut self) {
        let (first, mut pause) = (usize::from(messages::encryption::random::<1>()[0]), PAUSE_MIN);
        let mut node = self.client.channel(&self.agent);
        for next in first.. {
            let outcome = self.stream(node).await;
            // A stream ends with its token. The next has a new one, and the page need not know.
            if std::mem::take(&mut self.answered)
                && self.state.borrow().ended.is_none()
                && outcome.as_ref().is_err_and(|problem| problem.reason == "TOKEN_REFUSED")
            {
                node = self.client.channel(&self.agent);
                continue;
            }
            // The known leader may be the node that has failed.
            node = self.client.at(next);
            pause = if self.state.borrow().connected { PAUSE_MIN } else { (pause * 2).min(PAUSE_MAX) };
            self.state.send_modify(|state| {
                state.connected = false;
                match outcome.as_ref().map_err(|problem| problem.reason.as_str()) {
                    Err("UNKNOWN_AGENT") => state.ended = Some("agent_deleted".to_owned()),
                    Err("STALE_EPOCH") => state.ended = Some("replaced".to_owned()),
                    _ => {}
                }
            });
            if self.state.borrow().ended.is_some() {
                return;
            }
            sleep(pause).await;
        }
    }

    /// A hello may open a new session, which ends any other. So an instance that stood still must not send one for a window
    /// that has moved on.
    async fn may_say_hello(&mut self) -> Result<bool> {
        if self.beaten_at.elapsed() > SILENCE_MAX {
            self.beats.recv().await;
            self.beaten_at = Instant::now();
        }
        // Its window has just read the holder.
        let is_fresh =
            std::mem::take(&mut self.claim_read_at).is_some_and(|at| at.elapsed() < CLAIM_TRUSTED_FOR);
        let Some(claim) = self.claim.as_ref().filter(|_| !is_fresh) else { return Ok(true) };
        Ok(claim.holder().await? == Holder::Socket)
    }

    async fn stream(&mut self, node: client::Link) -> Result {
        if !self.may_say_hello().await? {
            self.state.send_modify(|state| state.ended = Some("replaced".to_owned()));
            return Ok(());
        }
        let (requests, outgoing) = mpsc::channel(2);
        let send =
            |message| drop(requests.try_send(Box::new(v1::DeskRequest { tag: 0, message: Some(message) })));
        let epoch = self.cursor.map(|_| self.state.borrow().epoch);
        send(desk_request::Message::Hello(v1::Hello {
            agent: self.agent.clone(),
            request_id: client::request_id(),
            cursor: self.cursor,
            epoch,
        }));
        // Boxed, since a channel reserves room for 32 messages.
        let outgoing = futures::StreamExt::map(ReceiverStream::new(outgoing), |request| *request);
        let mut outgoing = tonic::Request::new(outgoing);
        // The hello may be held up on its way. A newer session could only be this link's own after an unanswered one.
        if !std::mem::replace(&mut self.hello_unanswered, true) {
            outgoing
                .metadata_mut()
                .insert(client::YIELD, tonic::metadata::MetadataValue::from_static("true"));
        }
        let mut desk = AgentDeskClient::new(node);
        let mut responses =
            timeout(ANSWER_MAX, desk.session(outgoing)).await.map_err(Problem::unavailable)??.into_inner();
        let mut asked = Some(Instant::now());
        loop {
            let respond_by = asked.unwrap_or_else(|| Instant::now() + ANSWER_MAX * 2) + ANSWER_MAX;
            tokio::select! {
                Some(active) = self.beats.recv() => {
                    send(desk_request::Message::Heartbeat(v1::Heartbeat { active }));
                    self.beaten_at = Instant::now();
                    asked.get_or_insert_with(Instant::now);
                }
                response = timeout_at(respond_by, responses.message()) => {
                    let Some(response) = response.map_err(Problem::unavailable)?? else { return Ok(()) };
                    asked = None;
                    self.take(response);
                }
            }
        }
    }

    fn take(&mut self, response: v1::DeskResponse) {
        self.cursor = Some(response.cursor);
        self.answered = true;
        self.hello_unanswered = false;
        match response.message {
            Some(desk_response::Message::Welcome(welcome)) => {
                self.state.send_modify(|state| state.welcome(welcome))
            }
            Some(desk_response::Message::Notice(notice)) => {
                self.state.send_if_modified(|state| state.notice(notice));
            }
            _ => {}
        }
    }
}
