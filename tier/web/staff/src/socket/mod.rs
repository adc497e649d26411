//! A window's one socket: its desk, the conversations that it shows, and its inbox.
//!
//! Any failure closes the socket, and the page resumes from the numbers that it has.

use crate::calls::browser_phones::PhoneFeed;
use crate::desk::inbox_feed::{InboxFeed, InboxUpdate};
use crate::desk::session::{Desk, DeskUpdate};
use crate::desk::staggered_signal::{Pace, StaggeredSignal};
use crate::desk::watch::{ThreadView, Watch, WatchEvent, next_watch_event};
use crate::directory::{self, Directory};
use axum::response::Response;
use futures::FutureExt;
use messages::base::limits;
use messages::base::signals::Topic;
use messages::conversations::agent_actions;
use messages::lists::desk_summaries::Work;
use messages::staff::phones;
use messages::voice::browser_phones::{self, Preferences};
use messages::{ConversationId, Patience, transact};
use serde::{Deserialize, Serialize};
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout_at};
use tracing::{Instrument, Span};
use web_base::Caller;
use web_base::http::Request;
use web_base::http::socket::{self, Socket, SocketEvent, Throttle};
use web_base::problem::Refusal;
use web_base::{Problem, Result};
use web_calls::browser::page::BrowserParty;

/// More than the default of `account_streams`, so that one account cannot take all.
const WINDOWS_MAX: usize = 30_000;
static WINDOWS: Semaphore = Semaphore::const_new(WINDOWS_MAX);
const WATCHES_MAX: usize = 32;
/// Pings in a row that a page's script may leave unanswered.
const UNANSWERED_MAX: u32 = 3;
const WORK_PAUSE: Duration = Duration::from_millis(100);
/// Long enough for a message's read mark to be committed.
const UNREAD_PAUSE: Duration = Duration::from_millis(200);
/// A directory takes some ten statements.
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
    /// It asks for the inbox's rows, in place of hints.
    Inbox,
    /// It asks for the calls of the user's browser.
    Phone,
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
    /// The inbox has changed.
    Inbox {
        #[serde(skip_serializing_if = "Option::is_none")]
        update: Option<InboxUpdate>,
    },
    Directory {
        directory: Box<Directory>,
    },
    Desk(DeskUpdate),
    /// The guests of the user's call have changed.
    Conference,
    Phone {
        parties: Vec<BrowserParty>,
    },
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

fn windows() -> u32 {
    (WINDOWS_MAX - WINDOWS.available_permits()) as u32
}

pub async fn open(request: Request) -> Result<Response> {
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
            inbox: InboxFeed::new(&caller),
            settings_changes: None,
            work: Work::default(),
            read_marks: JoinSet::new(),
            caller,
            desk: Desk::Off("connecting".to_owned()),
            watches: Vec::new(),
            active: false,
            unanswered: None,
            typing: Throttle::default(),
            phone: String::new(),
            phone_preferences: None,
            phone_feed: PhoneFeed::default(),
            swap_offers: None,
            work_from: Instant::now(),
        },
        Err(problem) => return socket.close(Err(problem)).await,
    };
    let outcome = window.run().await;
    window.read_marks.detach_all();
    let _ = window.desk.release(&window.caller, String::new()).await;
    window.socket.close(outcome).await;
}

fn follow_directory(caller: &Caller) -> StaggeredSignal {
    let pace = if directory::changes_directory(caller) { OWN_DIRECTORIES } else { DIRECTORIES };
    StaggeredSignal::new(caller.store().subscribe(Topic::Directory(&caller.domain.id)), pace)
}

struct Window {
    socket: Socket,
    caller: Caller,
    directory: StaggeredSignal,
    inbox: InboxFeed,
    /// The store's count of changed settings when `caller` was last read.
    settings_changes: Option<u64>,
    work: Work,
    /// Read marks that wait for a commit.
    read_marks: JoinSet<messages::Result>,
    desk: Desk,
    watches: Vec<Watch>,
    active: bool,
    /// Pings since the script's last answer. A browser answers for a sleeping tab too, so its pongs count only for the
    /// pages of release 126654f, whose script never answers.
    unanswered: Option<u32>,
    typing: Throttle,
    /// The user's phone in the last directory.
    phone: String,
    /// Those in the last directory, if the user can take calls in the browser.
    phone_preferences: Option<Preferences>,
    phone_feed: PhoneFeed,
    /// The number of offered swaps in the last directory.
    swap_offers: Option<i64>,
    /// The earliest time to read its work again.
    work_from: Instant,
}

impl Window {
    async fn run(&mut self) -> Result {
        let store = self.caller.store();
        let mut user = store.subscribe(Topic::User(&self.caller.user.id));
        let mut work = store.subscribe(Topic::Work(self.caller.agent())).at_most_every(WORK_PAUSE);
        let mut queues = store.subscribe(Topic::Agent(self.caller.agent()));
        let mut guests = store.subscribe(Topic::Conference(&self.caller.user.id)).seldom_unprompted();
        let mut mentions = store.subscribe(Topic::Mentions(&self.caller.user.id)).seldom_unprompted();
        self.show_directory().boxed().await?;
        loop {
            let (work_from, work_due_at) = (self.work_from, self.work.due_at());
            let work_changed = async {
                if Instant::now() < work_from {
                    sleep_until(work_from).await;
                }
                match work_due_at {
                    Some(at) => drop(timeout_at(at, work.changed()).await),
                    None => drop(work.changed().await),
                }
            };
            // Boxed, so that a window at rest holds none of their memory.
            let step = tokio::select! {
                // A message goes ahead of the lists that it changes.
                biased;
                socket_event = self.socket.receive() => self.receive(socket_event?).boxed(),
                ended = self.desk.changed() => self.show_desk(ended).boxed(),
                () = self.phone_feed.changed() => self.show_phone().boxed(),
                is_signalled = user.changed() => self.review(is_signalled).boxed(),
                (index, watch_event) = next_watch_event(&mut self.watches) => match watch_event {
                    WatchEvent::Changed => self.show_thread(index).boxed(),
                    WatchEvent::Typing if self.watches[index].open_thread.is_none() => continue,
                    WatchEvent::Typing => self.socket.send(ServerMessage::Typing { tag: self.watches[index].tag }).boxed(),
                },
                is_signalled = guests.changed() => {
                    if is_signalled { self.socket.send(ServerMessage::Conference).boxed() } else { continue }
                }
                _ = mentions.changed() => self.show_mentions().boxed(),
                _ = work_changed => self.show_desk(None).boxed(),
                Some(stored) = self.read_marks.join_next() => match stored {
                    Ok(Err(error)) => return Err(error.into()),
                    Ok(Ok(())) | Err(_) => continue,
                },
                _ = queues.changed() => self.inbox.follow_queues(&self.caller).boxed(),
                _ = self.inbox.changes.changed(windows(), &self.caller.tier.load) => self.show_inbox().boxed(),
                signalled = self.directory.changed(windows(), &self.caller.tier.load) => {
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
                self.work.expire();
                self.show_desk(None).await?;
            }
            ClientMessage::Watch { tag, conversation, after, change } => {
                self.watch(tag, conversation, after, change).await?
            }
            ClientMessage::Unwatch { tag } => self.watches.retain(|watch| watch.tag != tag),
            ClientMessage::Seen { conversation, number } => self.mark_as_seen(conversation, number).await?,
            ClientMessage::Inbox => self.inbox.start(&self.caller).await?,
            ClientMessage::Typing { conversation } => {
                let watch =
                    self.watches.iter().find(|watch| watch.conversation == conversation && watch.is_owned);
                if let Some(thread) = watch.and_then(|watch| watch.open_thread.as_ref())
                    && self.typing.lets_pass()
                {
                    self.caller.store().signal(Topic::AgentTypes(thread));
                }
            }
            ClientMessage::Phone => self.phone_feed.start(&self.caller),
            ClientMessage::Unknown => {}
        }
        Ok(())
    }

    /// The window goes on while the mark waits for a commit to share.
    async fn mark_as_seen(&mut self, conversation: ConversationId, number: i64) -> Result {
        let (store, agent) = (self.caller.store().clone(), self.caller.require_agent()?.to_owned());
        if self.read_marks.len() >= WATCHES_MAX
            && let Some(Ok(stored)) = self.read_marks.join_next().await
        {
            stored?;
        }
        self.read_marks.spawn(async move {
            transact!(store, |tx| {
                tx.patience = Patience::Long;
                agent_actions::see(tx, &conversation, &agent, number).await
            })
            .await
        });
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
        self.settings_changes = Some(self.caller.store().settings_changes());
        let renewed = self.caller.reload().await?;
        if renewed.agent() != self.caller.agent()
            || renewed.permissions.areas() != self.caller.permissions.areas()
        {
            return Err(Problem::unavailable("the user's rights have changed"));
        }
        self.caller = renewed;
        Ok(())
    }

    /// The user's rights and the domain's settings decide what a window gets, so those do not wait for their signals.
    async fn apply_settings(&mut self) -> Result {
        let is_current = self.settings_changes == Some(self.caller.store().settings_changes());
        if is_current { Ok(()) } else { self.renew_rights().await }
    }

    async fn show_inbox(&mut self) -> Result {
        self.apply_settings().await?;
        let was_empty = self.inbox.is_empty;
        let update = self.inbox.next_update(&self.caller).await?;
        // In a large team, most conversations are taken before a window's turn has come.
        if was_empty && self.inbox.is_empty {
            return Ok(());
        }
        self.socket.send(ServerMessage::Inbox { update }).await
    }

    async fn review(&mut self, is_signalled: bool) -> Result {
        self.renew_rights().await?;
        if phones::of_user(self.caller.store(), &self.caller.user.id).await?.typed != self.phone
            || self.have_phone_preferences_changed().await?
            || (is_signalled && self.have_swap_offers_changed().await?)
        {
            self.show_directory().await?;
        }
        // If another window takes the desk and that signal is lost, the cluster still ends this one's session.
        if is_signalled && self.desk.review().await? { self.show_desk(None).await } else { Ok(()) }
    }

    async fn have_phone_preferences_changed(&mut self) -> Result<bool> {
        let Some(shown) = self.phone_preferences else { return Ok(false) };
        Ok(browser_phones::preferences(self.caller.store(), &self.caller.user.id).await? != shown)
    }

    async fn show_phone(&mut self) -> Result {
        let parties = self.phone_feed.read(&self.caller).await?;
        self.socket.send(ServerMessage::Phone { parties }).await
    }

    async fn have_swap_offers_changed(&mut self) -> Result<bool> {
        let Some(shown) = self.swap_offers else { return Ok(false) };
        Ok(workforce::requests::swaps::count_offers(self.caller.store(), self.caller.agent()).await? != shown)
    }

    async fn show_directory(&mut self) -> Result {
        self.renew_rights().await?;
        let directory = Box::new(directory::read(&self.caller).await?);
        self.phone.clone_from(&directory.phone);
        self.phone_preferences = directory.browser_phone.preferences_in_use();
        self.swap_offers = directory.swap_offers;
        // The settings may have changed what its rows show.
        self.inbox.renew(&self.caller).await?;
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
        self.socket.send(ServerMessage::Desk(self.desk.show(&self.caller, &mut self.work).await?)).await
    }

    async fn watch(&mut self, tag: i64, conversation: ConversationId, after: i64, change: i64) -> Result {
        self.watches.retain(|watch| watch.tag != tag);
        limits::count("conversations in one window", self.watches.len() + 1, WATCHES_MAX)?;
        self.watches.push(Watch::new(self.caller.store(), tag, conversation, after, change).await?);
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
                if view.ends_with_customer() && watch.is_owned && self.work_from + WORK_PAUSE < Instant::now()
                {
                    self.work_from = Instant::now() + UNREAD_PAUSE;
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
