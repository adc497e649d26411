//! A window's one socket: its desk, the conversations that it shows, and hints to read lists again.
//!
//! Any failure closes the socket, and the page resumes from the numbers that it has.

use super::session::{Desk, DeskUpdate};
use super::staggered_signal::{Pace, StaggeredSignal};
use crate::api::answers;
use crate::http::Request;
use crate::http::socket::{self, Socket, SocketEvent, Throttle};
use crate::problem::Refusal;
use crate::staff::settings::audit;
use crate::staff::{Caller, Directory};
use crate::{Problem, Result};
use axum::response::Response;
use futures::FutureExt;
use messages::base::limits::{self, PAGE};
use messages::base::signals::{DirectSignals, Subscription, Topic};
use messages::content::message::{self, Author, Message, View};
use messages::conversations::agent_actions;
use messages::conversations::conversation::{Conversation, Stage};
use messages::conversations::threads::{self, Details};
use messages::customers::opt_outs;
use messages::lists::conversation_lists::Summary;
use messages::staff::phones;
use messages::staff::users::Role;
use messages::touchpoints::touchpoint_configs;
use messages::voice::calls::{self, FollowUpConversation};
use messages::{ConversationId, ThreadId};
use outside::Cause;
use serde::{Deserialize, Serialize};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep_until};
use tracing::{Instrument, Span};

/// More than the default of `account_streams`, so that one account cannot take all.
const WINDOWS_MAX: usize = 30_000;
static WINDOWS: Semaphore = Semaphore::const_new(WINDOWS_MAX);
const WATCHES_MAX: usize = 32;
/// Pings in a row that a page's script may leave unanswered.
const UNANSWERED_MAX: u32 = 3;
const WORK_PAUSE: Duration = Duration::from_millis(100);
/// Each hint makes a page read the inbox.
const HINTS: Pace = Pace { per_window: Duration::from_millis(2), pause_min: Duration::from_millis(500) };
/// A directory takes some fifteen statements.
const DIRECTORIES: Pace = Pace { per_window: Duration::from_millis(10), pause_min: WORK_PAUSE };
/// Administrators are few, and see their own changes at once.
const OWN_DIRECTORIES: Pace = Pace { per_window: Duration::ZERO, pause_min: WORK_PAUSE };

/// A message of the page.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ClientMessage {
    /// The page's script is running, so its tab is not asleep.
    Awake,
    /// The user has used the keyboard or the mouse.
    Active,
    /// It asks for the desk; with `force` also from another window.
    Desk {
        window: String,
        #[serde(default)]
        force: bool,
    },
    Watch {
        #[serde(default)]
        tag: i64,
        #[serde(default)]
        conversation: ConversationId,
        #[serde(default)]
        after: i64,
        /// `change` of the last update that the page has.
        #[serde(default)]
        change: i64,
    },
    Unwatch {
        tag: i64,
    },
    Seen {
        conversation: ConversationId,
        #[serde(default)]
        number: i64,
    },
    /// The user is typing a reply in a watched conversation.
    Typing {
        conversation: ConversationId,
    },
    /// From a newer page, during a rollout.
    #[serde(other)]
    Unknown,
}

/// A message to the page.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ServerMessage {
    /// A hint to read the inbox again.
    Inbox,
    Directory {
        directory: Box<Directory>,
    },
    Desk(DeskUpdate),
    Mentions {
        unseen: usize,
    },
    /// The customer of a watched conversation types.
    Typing {
        tag: i64,
    },
    Thread {
        tag: i64,
        #[serde(flatten)]
        view: Option<Box<ThreadView>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        problem: Option<Refusal>,
    },
}

answers! {
    /// A watched conversation, with the messages that the page lacks.
    pub(crate) struct ThreadView {
        summary: Summary,
        details: Details,
        /// The conversations that continue it.
        continued_by: Vec<FollowUpConversation>,
        messages: Vec<Message>,
        /// Those that the page has, and whose state or files have changed up to `change`.
        changed: Vec<Message>,
        change: i64,
        /// The time from which the reply window runs.
        customer_at: Option<i64>,
        is_opted_out: bool,
        /// The reasons why no reply, or no file, can be sent to this customer's address.
        refusal: Option<Cause>,
        file_refusal: Option<Cause>,
        /// Whether replies can be sent.
        open: bool,
        /// The numbers up to which the customer's side has received and read.
        delivered: i64,
        read: i64,
    }
}

fn windows() -> u32 {
    (WINDOWS_MAX - WINDOWS.available_permits()) as u32
}

pub(crate) async fn open(request: Request) -> Result<Response> {
    // Refused within the socket: a page cannot read the status of a failed upgrade.
    let caller = Caller::of(&request).await;
    let mut slots = Vec::new();
    if let Ok(Caller { tier, user, .. }) = &caller {
        let limits = tier.config.limits;
        slots.push(tier.limiter.hold(limits.client_streams, "windows of this user", &user.id)?);
        slots.push(tier.limiter.hold(limits.account_streams, "windows of this account", &user.account)?);
    }
    socket::upgrade(request, "staff", slots, &WINDOWS, |socket| serve(socket, caller).boxed()).await
}

async fn serve(mut socket: Socket, caller: Result<Caller>) {
    let mut window = match caller {
        Ok(caller) => Window {
            socket,
            directory: follow_directory(&caller),
            caller,
            desk: Desk::Off("connecting".to_owned()),
            watches: Vec::new(),
            active: false,
            unanswered: None,
            typing: Throttle::default(),
            phone: String::new(),
            work_from: Instant::now(),
        },
        Err(problem) => return socket.close(Err(problem)).await,
    };
    let outcome = window.run().await;
    let _ = window.desk.release(&window.caller, String::new()).await;
    window.socket.close(outcome).await;
}

fn follow_directory(caller: &Caller) -> StaggeredSignal {
    let pace = if caller.user.role == Role::Administrator { OWN_DIRECTORIES } else { DIRECTORIES };
    StaggeredSignal::new(caller.store().subscribe(Topic::Directory(&caller.domain.id)), pace)
}

struct Watch {
    /// The page's own number for it.
    tag: i64,
    conversation: ConversationId,
    after: i64,
    change: i64,
    since: i64,
    changes: Subscription,
    /// Whether the page has had an update about it.
    is_read: bool,
    customer_types: DirectSignals,
    /// Its thread, if the last update showed it open.
    open_thread: Option<ThreadId>,
    is_owned: bool,
}

/// What has happened in a watched conversation.
enum WatchEvent {
    Changed,
    Typing,
}

struct Window {
    socket: Socket,
    caller: Caller,
    directory: StaggeredSignal,
    desk: Desk,
    watches: Vec<Watch>,
    active: bool,
    /// Pings since the script's last answer. A browser answers for a sleeping tab too, so its pongs count only for the
    /// pages of release 126654f, whose script never answers.
    unanswered: Option<u32>,
    typing: Throttle,
    /// The user's phone in the last directory.
    phone: String,
    /// The earliest time to read its work again.
    work_from: Instant,
}

impl Window {
    async fn run(&mut self) -> Result {
        let (store, domain) = (self.caller.store(), &self.caller.domain.id);
        let mut user = store.subscribe(Topic::User(&self.caller.user.id));
        let mut work = store.subscribe(Topic::Work(self.caller.agent())).at_most_every(WORK_PAUSE);
        let mut inbox = StaggeredSignal::new(store.subscribe(Topic::Inbox(domain)), HINTS);
        let mut mentions = store.subscribe(Topic::Mentions(&self.caller.user.id));
        self.show_directory().boxed().await?;
        loop {
            let work_from = self.work_from;
            let work_changed = async {
                if Instant::now() < work_from {
                    sleep_until(work_from).await;
                }
                work.changed().await
            };
            // Boxed, so that a window at rest holds none of their memory.
            let step = tokio::select! {
                // A message goes ahead of the lists that it changes.
                biased;
                socket_event = self.socket.receive() => self.receive(socket_event?).boxed(),
                ended = self.desk.changed() => self.show_desk(ended).boxed(),
                _ = user.changed() => self.review().boxed(),
                (index, watch_event) = next_watch_event(&mut self.watches) => match watch_event {
                    WatchEvent::Changed => self.show_thread(index).boxed(),
                    WatchEvent::Typing if self.watches[index].open_thread.is_none() => continue,
                    WatchEvent::Typing => self.socket.send(ServerMessage::Typing { tag: self.watches[index].tag }).boxed(),
                },
                _ = mentions.changed() => self.show_mentions().boxed(),
                _ = work_changed => self.show_desk(None).boxed(),
                _ = inbox.changed(windows()) => self.socket.send(ServerMessage::Inbox).boxed(),
                signalled = self.directory.changed(windows()) => {
                    if signalled { self.show_directory().boxed() } else { continue }
                }
            };
            step.await?;
        }
    }

    async fn receive(&mut self, socket_event: SocketEvent) -> Result {
        let input = match socket_event {
            SocketEvent::Message(input) => input,
            SocketEvent::Silence => return self.ping().await,
            SocketEvent::Pong => {
                if self.unanswered.is_none() {
                    self.desk.beat(std::mem::take(&mut self.active));
                }
                return Ok(());
            }
        };
        match input.read()? {
            ClientMessage::Awake => {
                self.unanswered = Some(0);
                self.desk.beat(std::mem::take(&mut self.active));
            }
            ClientMessage::Active => self.active = true,
            ClientMessage::Desk { window, force } => {
                self.desk = Desk::claim(&self.caller, &window, force).await?;
                self.show_desk(None).await?;
            }
            ClientMessage::Watch { tag, conversation, after, change } => {
                self.watch(tag, conversation, after, change).await?
            }
            ClientMessage::Unwatch { tag } => self.watches.retain(|watch| watch.tag != tag),
            ClientMessage::Seen { conversation, number } => {
                let mut tx = self.caller.store().begin().await?;
                agent_actions::see(&mut tx, &conversation, self.caller.require_agent()?, number).await?;
                tx.commit().await?;
            }
            ClientMessage::Typing { conversation } => {
                let watch =
                    self.watches.iter().find(|watch| watch.conversation == conversation && watch.is_owned);
                if let Some(thread) = watch.and_then(|watch| watch.open_thread.as_ref())
                    && self.typing.lets_pass()
                {
                    self.caller.store().signal(Topic::AgentTypes(thread));
                }
            }
            ClientMessage::Unknown => {}
        }
        Ok(())
    }

    async fn ping(&mut self) -> Result {
        self.unanswered = self.unanswered.map(|count| count + 1);
        if self.unanswered.is_some_and(|count| count > UNANSWERED_MAX) {
            return Err(Problem::unavailable("the page is asleep"));
        }
        self.socket.ping().await
    }

    async fn renew_rights(&mut self) -> Result {
        let renewed = self.caller.reload().await?;
        if renewed.agent() != self.caller.agent() || renewed.user.role != self.caller.user.role {
            return Err(Problem::unavailable("the user's rights have changed"));
        }
        self.caller = renewed;
        Ok(())
    }

    /// The domain's settings decide which texts a window gets, so those do not wait for the directory's round.
    async fn apply_settings(&mut self) -> Result {
        if self.directory.is_pending() { self.renew_rights().await } else { Ok(()) }
    }

    async fn review(&mut self) -> Result {
        self.renew_rights().await?;
        if phones::of_user(self.caller.store(), &self.caller.user.id).await?.typed != self.phone {
            self.show_directory().await?;
        }
        if self.desk.review().await? { self.show_desk(None).await } else { Ok(()) }
    }

    async fn show_directory(&mut self) -> Result {
        self.renew_rights().await?;
        let directory = Box::new(crate::staff::directory(&self.caller).await?);
        self.phone.clone_from(&directory.phone);
        self.socket.send(ServerMessage::Directory { directory }).await
    }

    async fn show_mentions(&mut self) -> Result {
        let Caller { domain, user, .. } = &self.caller;
        let unseen =
            messages::conversations::mentions::unseen(self.caller.store(), &domain.id, &user.id).await?;
        self.socket.send(ServerMessage::Mentions { unseen }).await
    }

    async fn show_desk(&mut self, ended: Option<String>) -> Result {
        if let Some(reason) = ended {
            self.desk.review().await?;
            self.desk.release(&self.caller, reason).await?;
        }
        self.apply_settings().await?;
        self.socket.send(ServerMessage::Desk(self.desk.show(&self.caller).await?)).await
    }

    async fn watch(&mut self, tag: i64, conversation: ConversationId, after: i64, change: i64) -> Result {
        self.watches.retain(|watch| watch.tag != tag);
        limits::count("conversations in one window", self.watches.len() + 1, WATCHES_MAX)?;
        let thread = messages::conversations::conversation::find(self.caller.store(), &conversation)
            .await?
            .unwrap_or_default()
            .thread;
        let changes = self.caller.store().subscribe(Topic::Thread(&thread));
        self.watches.push(Watch {
            tag,
            conversation,
            after,
            change,
            since: self.caller.store().now(),
            changes,
            is_read: false,
            customer_types: self.caller.store().subscribe_direct(Topic::CustomerTypes(&thread)),
            open_thread: None,
            is_owned: false,
        });
        Ok(())
    }

    /// A watch outlives a refusal: the conversation may come back.
    async fn show_thread(&mut self, index: usize) -> Result {
        self.apply_settings().await?;
        let watch = &mut self.watches[index];
        let tag = watch.tag;
        let (news, span) = match watch.read(&self.caller).await {
            Ok((view, span)) => {
                // The page now marks the message as seen, which changes its work again. One reading serves both.
                let is_unread = view.messages.last().is_some_and(|last| last.head.author == Author::Customer);
                if is_unread && watch.is_owned && self.work_from + WORK_PAUSE < Instant::now() {
                    self.work_from = Instant::now() + WORK_PAUSE;
                }
                (ServerMessage::Thread { tag, view: Some(view), problem: None }, span)
            }
            Err(problem) if problem.code == tonic::Code::Unavailable => return Err(problem),
            Err(problem) => {
                (ServerMessage::Thread { tag, view: None, problem: Some(problem.refusal()) }, Span::none())
            }
        };
        self.socket.send(news).instrument(span).await
    }
}

impl Watch {
    async fn watch_event(&mut self) -> WatchEvent {
        tokio::select! {
            // A typing indicator is older than a message that arrives with it.
            biased;
            () = self.customer_types.next() => WatchEvent::Typing,
            _ = self.changes.changed() => WatchEvent::Changed,
        }
    }

    /// Whether this counts as opening an ended conversation. It does not when a desk reconnects and finds its own one
    /// ended.
    fn opens_past(&self, caller: &Caller, conversation: &Conversation) -> bool {
        let is_resumed = self.after > 0 && caller.is(&conversation.agent);
        conversation.stage == Stage::Ended && !is_resumed
    }

    async fn read(&mut self, caller: &Caller) -> Result<(Box<ThreadView>, Span)> {
        self.open_thread = None;
        let (store, summary) = (caller.store(), caller.readable(&self.conversation).await?);
        if !self.is_read && self.opens_past(caller, &summary.conversation) {
            audit::note_reading(caller, "conversations/read", &self.conversation).await?;
        }
        self.is_read = true;
        let thread = threads::get(store, &summary.conversation.thread).await?;
        self.open_thread = thread.is_open_for(&self.conversation).then(|| thread.id.clone());
        self.is_owned = caller.is(&summary.conversation.owner);
        let view = View::Staff(&self.conversation);
        let changed = message::changed(store, &thread, view, self.after, self.change).await?;
        self.change = changed.change;
        let messages = message::after(store, &thread, view, self.after).await?;
        self.after = messages.last().map_or(self.after, |last| last.head.number);
        if messages.len() == PAGE || self.change < thread.last_change {
            self.changes.again();
        }
        caller.tier.metrics.delivered(&messages, self.since, store.now());
        let span = crate::metrics::delivery_span(&summary.conversation.routing, &messages);
        let address = &summary.details.reply_to;
        let touchpoint_config = if address.is_empty() {
            None
        } else {
            touchpoint_configs::get(store, &thread.touchpoint).await?
        };
        let refusals = touchpoint_config
            .map(|touchpoint_config| touchpoint_config.refusals(address))
            .unwrap_or_default();
        let view = ThreadView {
            refusal: refusals.messages,
            file_refusal: refusals.files,
            details: summary.details.clone(),
            continued_by: calls::follow_ups(store, &summary.conversation).await?,
            summary,
            messages,
            changed: changed.messages,
            change: self.change,
            customer_at: thread.customer_at,
            is_opted_out: opt_outs::is_withheld(store, &thread).await?,
            open: thread.is_open_for(&self.conversation),
            delivered: thread.delivered_number,
            read: thread.read_number,
        };
        Ok((Box::new(view), span))
    }
}

/// Waits for an event in any watched conversation, and returns it with that one's index. Safe to cancel.
async fn next_watch_event(watches: &mut [Watch]) -> (usize, WatchEvent) {
    if watches.is_empty() {
        return std::future::pending().await;
    }
    let (watch_event, index, _) =
        futures::future::select_all(watches.iter_mut().map(|watch| watch.watch_event().boxed())).await;
    (index, watch_event)
}
