//! An agent's window, as the page runs it: it holds the desk, accepts offers, and watches its conversations.

use super::cases_screen;
use super::figures::Measure;
use super::handling::{Agent, Handling};
use super::http::Fault;
use super::inbox::{Choice, Inbox, SentRows};
use super::layout::{Login, Person};
use super::message_marker::{Marker, Side};
use super::requests::{Command, Intent, Order};
use super::responses::{Directory, Kind, News, Row};
use super::shared::Shared;
use super::socket::Socket;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until};

/// Further signs of typing are dropped.
const TYPING_SIGNS_MAX: usize = 8;
/// So are further changes of a desk that does not get to them.
const CHANGES_MAX: usize = 8;
/// As in the pages, the pause before a socket is opened again doubles between these.
const REDIAL_MIN: Duration = Duration::from_millis(200);
const REDIAL_MAX: Duration = Duration::from_secs(3);
const AWAY: Intent = Intent::Unavailable { reason: "break" };

/// Something that happens at a desk besides its conversations.
#[derive(Clone, Copy)]
pub(super) enum Change {
    TakeBreak,
    EndBreak,
    /// The agent finishes her work and signs out, and the next shift signs in.
    SignIn,
    Reconnect,
}

pub(super) type DeskHandle = mpsc::Sender<Change>;

/// A conversation at the desk.
struct Watch {
    conversation: String,
    /// The last number and change that the desk has.
    after: i64,
    change: i64,
    last: watch::Sender<Option<Marker>>,
    /// Whether it is a call whose wrap-up has started.
    is_wrapping_up: bool,
}

impl Watch {
    fn order(&self, tag: u64) -> Order<'_> {
        Order::Watch { tag, conversation: &self.conversation, after: self.after, change: self.change }
    }
}

pub(super) struct Desk {
    agent: Arc<Agent>,
    login: Login,
    changes: mpsc::Receiver<Change>,
    /// Whether the window has its desk. As in the pages, the agent can change nothing without it.
    is_here: bool,
    is_on_break: bool,
    /// Whether the agent is to sign out once her desk is empty.
    is_leaving: bool,
    /// The start of a sign-in that is under way.
    signing_in_since: Option<Instant>,
    /// The time since which the window has been without its desk.
    lost_at: Option<Instant>,
    redial_pause: Duration,
    /// The hash of the shared part of the directory that the browser has.
    directory: String,
    /// The conversations in which the agent types.
    typing: mpsc::Receiver<String>,
    /// By tag.
    watches: BTreeMap<u64, Watch>,
    last_tag: u64,
    /// The live offers that it has answered.
    answered: Vec<String>,
    inbox_rows: SentRows,
    inbox_pages: watch::Sender<Option<Choice>>,
    has_room: watch::Sender<bool>,
    /// The signal that the agent is available.
    ready: Option<oneshot::Sender<()>>,
    tasks: JoinSet<()>,
    random: ChaCha8Rng,
}

impl Desk {
    pub(super) fn new(
        shared: &Arc<Shared>,
        person: Person,
        seed: u64,
        ready: oneshot::Sender<()>,
    ) -> (Self, DeskHandle) {
        let (handle, changes) = mpsc::channel(CHANGES_MAX);
        let (sender, typing) = mpsc::channel(TYPING_SIGNS_MAX);
        let agent = Agent {
            shared: Arc::clone(shared),
            caller: watch::Sender::new(person.caller),
            epoch: watch::Sender::new(0),
            typing: sender,
            inboxes: person.inboxes,
        };
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        random.set_stream(person.number);
        let mut desk = Self {
            agent: Arc::new(agent),
            login: person.login,
            changes,
            is_here: false,
            is_on_break: false,
            is_leaving: false,
            signing_in_since: None,
            lost_at: None,
            redial_pause: REDIAL_MIN,
            directory: String::new(),
            typing,
            watches: BTreeMap::new(),
            last_tag: 0,
            answered: Vec::new(),
            inbox_rows: SentRows::default(),
            inbox_pages: watch::Sender::new(None),
            has_room: watch::Sender::new(false),
            ready: Some(ready),
            tasks: JoinSet::new(),
            random,
        };
        let inbox = Inbox {
            agent: Arc::clone(&desk.agent),
            pages: desk.inbox_pages.subscribe(),
            has_room: desk.has_room.subscribe(),
            random: ChaCha8Rng::from_rng(&mut desk.random),
        };
        desk.tasks.spawn(inbox.run());
        (desk, handle)
    }

    pub(super) fn open_cases_screen(&mut self) {
        self.tasks.spawn(cases_screen::run(Arc::clone(&self.agent), ChaCha8Rng::from_rng(&mut self.random)));
    }

    pub(super) async fn run(mut self) {
        loop {
            if let Err(fault) = self.listen().await {
                self.agent.shared.meter.note_retry(fault);
            }
            if self.may_sign_out() {
                if let Err(fault) = self.sign_in_again().await {
                    self.agent.shared.meter.note_failure(fault);
                }
                continue;
            }
            self.lost_at.get_or_insert_with(Instant::now);
            sleep(self.redial_pause.mul_f64(self.random.random_range(0.5..1.5))).await;
            self.redial_pause = (self.redial_pause * 2).min(REDIAL_MAX);
        }
    }

    /// Returns without an error if the window closes its socket by itself.
    async fn listen(&mut self) -> Result<(), Fault> {
        self.is_here = false;
        let mut socket = Socket::open(&self.agent.caller(), "/api/socket?directory=parts").await?;
        socket.send(&Order::Awake);
        socket.send(&Order::Desk { window: "generator", force: true });
        socket.send(&Order::Inbox);
        for (tag, watch) in &self.watches {
            socket.send(&watch.order(*tag));
        }
        loop {
            tokio::select! {
                biased;
                Some(conversation) = self.typing.recv() => socket.send(&Order::Typing { conversation: &conversation }),
                news = socket.next() => self.hear(news?, &mut socket)?,
                Some(change) = self.changes.recv(), if self.is_here => match change {
                    Change::TakeBreak => self.change_status(true),
                    Change::EndBreak => self.change_status(false),
                    Change::SignIn => self.end_shift().await,
                    Change::Reconnect => return Ok(()),
                },
            }
            while self.tasks.try_join_next().is_some() {}
            if self.may_sign_out() {
                return Ok(());
            }
        }
    }

    fn change_status(&mut self, is_on_break: bool) {
        self.is_on_break = is_on_break;
        if self.is_leaving {
            return;
        }
        let (agent, began) = (Arc::clone(&self.agent), Instant::now());
        self.tasks.spawn(async move {
            if agent.set_status(if is_on_break { AWAY } else { Intent::Available {} }).await {
                agent.shared.meter.record(Measure::Status, began);
            }
        });
    }

    async fn end_shift(&mut self) {
        self.is_leaving = self.agent.set_status(AWAY).await;
        self.has_room.send_replace(false);
    }

    fn may_sign_out(&self) -> bool {
        self.is_leaving && self.watches.is_empty() && self.answered.is_empty()
    }

    async fn sign_in_again(&mut self) -> Result<(), Fault> {
        let (began, former) = (Instant::now(), self.agent.caller());
        self.is_leaving = false;
        self.agent.caller.send_replace(self.login.sign_in().await?);
        self.signing_in_since = Some(began);
        self.agent.caller().load("/").await?;
        // This comes last, so that no request under way loses its session.
        former.post("/api/me/end-session", json!({})).await
    }

    fn hear(&mut self, news: News, socket: &mut Socket) -> Result<(), Fault> {
        if news.kind == Kind::Directory {
            self.follow_directory(&news.directory);
        }
        if news.kind == Kind::Desk {
            self.is_here = news.status == "here";
        }
        match news.kind {
            Kind::Ping => {
                socket.send(&Order::Awake);
                self.redial_pause = REDIAL_MIN;
            }
            Kind::Desk if self.is_here => self.follow_desk(news, socket),
            Kind::Desk if news.status != "connecting" => return Err(Fault::unreached("a desk", news.status)),
            Kind::Thread => {
                if let Some(seen) = self.follow_thread(&news) {
                    socket.send(&seen);
                }
            }
            // A socket that sends pages follows a new directory with one.
            Kind::Directory if self.inbox_pages.borrow().is_some() => {}
            Kind::Inbox | Kind::Directory => {
                let choice = news.update.map(|update| self.inbox_rows.apply(update, &self.agent.inboxes));
                self.inbox_pages.send_replace(choice);
            }
            _ => {}
        }
        Ok(())
    }

    /// Fetches the shared part, unless the browser's cache has it.
    fn follow_directory(&mut self, Directory { shared: hash }: &Directory) {
        if hash.is_empty() || *hash == self.directory {
            return;
        }
        self.directory.clone_from(hash);
        let (caller, path) = (self.agent.caller(), format!("/api/directory/{hash}"));
        self.tasks.spawn(async move {
            if let Err(fault) = caller.load(&path).await {
                caller.meter.note_failure(fault);
            }
        });
    }

    fn follow_desk(&mut self, News { epoch, presence, offers, work, .. }: News, socket: &mut Socket) {
        if let Some(lost_at) = self.lost_at.take() {
            self.agent.shared.meter.record(Measure::Reconnect, lost_at);
        }
        if self.agent.epoch.send_if_modified(|former| std::mem::replace(former, epoch) != epoch) {
            self.start_work(&presence);
        }
        // The agent's phone answers calls.
        for offer in offers.iter().filter(|offer| !offer.is_call && !self.answered.contains(&offer.id)) {
            let (agent, offer) = (Arc::clone(&self.agent), offer.id.clone());
            self.tasks.spawn(async move {
                agent.attempt(Command::Accept { offer: &offer }).await;
            });
        }
        let has_room = !self.is_leaving
            && offers.len() + work.len() < self.agent.shared.profile.staff.conversations_each;
        self.has_room.send_if_modified(|former| std::mem::replace(former, has_room) != has_room);
        self.answered = offers.into_iter().map(|offer| offer.id).collect();

        let gone =
            self.watches.extract_if(.., |_, watch| work.iter().all(|row| row.id != watch.conversation));
        gone.for_each(|(tag, _)| socket.send(&Order::Unwatch { tag }));
        for row in work {
            if self.watches.values().all(|watch| watch.conversation != row.id) {
                self.open(&row, socket);
            }
            if row.call.is_some() && row.stage == "wrapping" {
                self.wrap_up_call(row);
            }
        }
    }

    /// Makes the agent available in a new session, unless she is meant to be away.
    fn start_work(&mut self, presence: &str) {
        let is_missing = presence != "available" && !self.is_on_break && !self.is_leaving;
        let (agent, ready, sign_in) =
            (Arc::clone(&self.agent), self.ready.take(), self.signing_in_since.take());
        self.tasks.spawn(async move {
            if is_missing && !agent.set_status(Intent::Available {}).await {
                return;
            }
            if let Some(began) = sign_in {
                agent.shared.meter.record(Measure::SignIn, began);
            }
            if let Some(ready) = ready {
                let _ = ready.send(());
            }
        });
    }

    /// Watches a conversation, and starts to answer it unless it is a call.
    fn open(&mut self, row: &Row, socket: &mut Socket) {
        let last = watch::Sender::new(None);
        let watch = Watch { conversation: row.id.clone(), after: 0, change: 0, last, is_wrapping_up: false };
        if row.call.is_none() {
            let (agent, random) = (Arc::clone(&self.agent), ChaCha8Rng::from_rng(&mut self.random));
            self.tasks.spawn(
                Handling { agent, conversation: row.clone(), last: watch.last.subscribe(), random }.run(),
            );
        }
        self.last_tag += 1;
        socket.send(&self.watches.entry(self.last_tag).or_insert(watch).order(self.last_tag));
    }

    fn wrap_up_call(&mut self, Row { id, routing, .. }: Row) {
        let Some(watch) = self.watches.values_mut().find(|watch| watch.conversation == id) else { return };
        if std::mem::replace(&mut watch.is_wrapping_up, true) {
            return;
        }
        let agent = Arc::clone(&self.agent);
        let end = agent.shared.after(agent.shared.profile.conversations.wrap_up, &mut self.random);
        self.tasks.spawn(async move {
            sleep_until(end).await;
            agent.attempt(Command::Complete { conversation: &routing }).await;
        });
    }

    /// Gives the order that marks the customer's new messages as seen.
    fn follow_thread(&mut self, news: &News) -> Option<Order<'_>> {
        let (shared, watch) = (&self.agent.shared, self.watches.get_mut(&news.tag)?);
        watch.change = watch.change.max(news.change);
        let (mut last, mut has_unseen) = (None, false);
        for message in &news.messages {
            if message.number <= watch.after {
                shared.ledger.note_repetition(&message.text);
                continue;
            }
            watch.after = message.number;
            let Some(mark) = Marker::find(&message.text) else { continue };
            last = Some(mark);
            if mark.side == Side::Customer {
                shared.arrive(mark, Some(message.number));
                has_unseen = true;
            }
        }
        watch.last.send_replace(Some(last?));
        has_unseen.then_some(Order::Seen { conversation: &watch.conversation, number: watch.after })
    }
}
