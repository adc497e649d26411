//! An agent's window, as the page runs it: it holds the desk, accepts offers, and watches its conversations.

use super::handling::{Agent, Handling};
use super::http::{Fault, PAUSE};
use super::inbox::{Choice, Inbox, SentRows};
use super::layout::Person;
use super::message_marker::{Marker, Side};
use super::requests::{Command, Intent, Order};
use super::responses::{Kind, News, Row};
use super::shared::Shared;
use super::socket::Socket;
use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Arc;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinSet;

/// Further signs of typing are dropped.
const TYPING_SIGNS_MAX: usize = 8;

/// A conversation at the desk.
struct Watch {
    conversation: String,
    /// The last number and change that the desk has.
    after: i64,
    change: i64,
    last: watch::Sender<Option<Marker>>,
}

impl Watch {
    fn order(&self, tag: u64) -> Order<'_> {
        Order::Watch { tag, conversation: &self.conversation, after: self.after, change: self.change }
    }
}

pub(super) struct Desk {
    agent: Arc<Agent>,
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
    pub(super) fn new(shared: &Arc<Shared>, person: Person, seed: u64, ready: oneshot::Sender<()>) -> Self {
        let (sender, typing) = mpsc::channel(TYPING_SIGNS_MAX);
        let agent = Agent {
            shared: Arc::clone(shared),
            caller: person.caller,
            epoch: watch::Sender::new(0),
            typing: sender,
            inboxes: person.inboxes,
        };
        let mut random = ChaCha8Rng::seed_from_u64(seed);
        random.set_stream(person.number);
        let mut desk = Self {
            agent: Arc::new(agent),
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
        desk
    }

    pub(super) async fn run(mut self) {
        loop {
            let Err(fault) = self.listen().await;
            self.agent.shared.meter.note_retry(fault);
            tokio::time::sleep(PAUSE).await;
        }
    }

    async fn listen(&mut self) -> Result<Infallible, Fault> {
        let mut socket = Socket::open(&self.agent.caller, "/api/socket").await?;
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
            }
            while self.tasks.try_join_next().is_some() {}
        }
    }

    fn hear(&mut self, news: News, socket: &mut Socket) -> Result<(), Fault> {
        match news.kind {
            Kind::Ping => socket.send(&Order::Awake),
            Kind::Desk if news.status == "here" => self.follow_desk(news, socket),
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

    fn follow_desk(&mut self, News { epoch, offers, work, .. }: News, socket: &mut Socket) {
        if self.agent.epoch.send_if_modified(|former| std::mem::replace(former, epoch) != epoch) {
            self.become_available();
        }
        for offer in offers.iter().filter(|offer| !self.answered.contains(&offer.id)) {
            let (agent, offer) = (Arc::clone(&self.agent), offer.id.clone());
            self.tasks.spawn(async move {
                agent.attempt(Command::Accept { offer: &offer }).await;
            });
        }
        let has_room = offers.len() + work.len() < self.agent.shared.profile.staff.conversations_each;
        self.has_room.send_if_modified(|former| std::mem::replace(former, has_room) != has_room);
        self.answered = offers.into_iter().map(|offer| offer.id).collect();

        let gone =
            self.watches.extract_if(.., |_, watch| work.iter().all(|row| row.id != watch.conversation));
        gone.for_each(|(tag, _)| socket.send(&Order::Unwatch { tag }));
        for row in work {
            if self.watches.values().all(|watch| watch.conversation != row.id) {
                self.open(row, socket);
            }
        }
    }

    fn become_available(&mut self) {
        let (agent, ready) = (Arc::clone(&self.agent), self.ready.take());
        self.tasks.spawn(async move {
            match agent.command(Command::SetPresence { intent: Intent::Available {} }).await {
                Ok(()) => drop(ready.map(|ready| ready.send(()))),
                Err(fault) => agent.shared.meter.note_failure(fault),
            }
        });
    }

    /// Starts to handle a conversation, and watches it.
    fn open(&mut self, conversation: Row, socket: &mut Socket) {
        let last = watch::Sender::new(None);
        let watch = Watch { conversation: conversation.id.clone(), after: 0, change: 0, last };
        let random = ChaCha8Rng::from_rng(&mut self.random);
        let handling =
            Handling { agent: Arc::clone(&self.agent), conversation, last: watch.last.subscribe(), random };
        self.tasks.spawn(handling.run());
        self.last_tag += 1;
        socket.send(&self.watches.entry(self.last_tag).or_insert(watch).order(self.last_tag));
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
