//! A window's one socket: its desk, the conversations that it shows, and its inbox.
//!
//! Any failure closes the socket, and the page resumes from the numbers that it has.

mod page;
mod protocol;

use crate::calls::browser_phones::PhoneFeed;
use crate::desk::inbox_feed::InboxFeed;
use crate::desk::session::{Desk, DeskEvent};
use crate::desk::staggered_signal::{Pace, StaggeredSignal};
use crate::desk::watch::{Watch, WatchEvent, next_watch_event};
use crate::directory::{self, Hashes, Parts};
use axum::response::Response;
use futures::FutureExt;
use messages::base::limits;
use messages::base::signals::Topic;
use messages::conversations::agent_actions;
use messages::lists::desk_summaries::Work;
use messages::{ConversationId, Patience, transact};
use page::Page;
use protocol::{ClientMessage, ServerMessage};
use serde_json::value::to_raw_value;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, sleep_until, timeout_at};
use tracing::{Instrument, Span};
use web_base::Caller;
use web_base::auth::access::READING_RIGHTS;
use web_base::auth::needs::Needs;
use web_base::http::Request;
use web_base::http::socket::{self, Socket, Throttle};
use web_base::{Problem, Result};

/// More than the default of `account_streams`, so that one account cannot take all.
const WINDOWS_MAX: usize = 30_000;
static WINDOWS: Semaphore = Semaphore::const_new(WINDOWS_MAX);
/// After the loss of an instance, thousands come at once. They open in turn, so that each soon has its desk.
static OPENING: Semaphore = Semaphore::const_new(32);
/// A window that is slow to open must not hold up the others for longer.
const OPENING_MAX: Duration = Duration::from_secs(2);
const WATCHES_MAX: usize = 32;
const WORK_PAUSE: Duration = Duration::from_millis(100);
/// Long enough for a message's read mark to be committed.
const UNREAD_PAUSE: Duration = Duration::from_millis(200);
/// A directory takes a statement or two, and its page may then make requests.
const DIRECTORIES: Pace = Pace { per_window: Duration::from_millis(10), pause_min: WORK_PAUSE };
/// Administrators are few, and see their own changes at once.
const OWN_DIRECTORIES: Pace = Pace { per_window: Duration::ZERO, pause_min: WORK_PAUSE };

fn windows() -> u32 {
    (WINDOWS_MAX - WINDOWS.available_permits()) as u32
}

pub async fn open(request: Request) -> Result<Response> {
    // Refused within the socket: a page cannot read the status of a failed upgrade.
    let caller = Caller::of(&request).await;
    if let Err(problem) = &caller {
        request.note_refusal(problem).await;
    }
    let mut slots = Vec::new();
    if let Ok(Caller { tier, user, .. }) = &caller {
        let limits = tier.config.limits;
        slots.push(tier.limiter.hold(limits.client_streams, "windows of this user", &user.id)?);
        slots.push(tier.limiter.hold(limits.account_streams, "windows of this account", &user.account)?);
    }
    let takes_parts = request.query("directory") == "parts";
    socket::upgrade(request, "staff", slots, &WINDOWS, move |socket| {
        serve(socket, caller, takes_parts).boxed()
    })
    .await
}

async fn serve(mut socket: Socket, caller: Result<Caller>, takes_parts: bool) {
    let mut window = match caller {
        Ok(caller) => Window {
            directory: follow_directory(&caller),
            takes_parts,
            shown_directory: Hashes::default(),
            inbox: InboxFeed::new(&caller),
            settings_changes: None,
            work: Work::default(),
            read_marks: JoinSet::new(),
            caller,
            desk: Desk::Off("connecting".to_owned()),
            watches: Vec::new(),
            typing: Throttle::default(),
            phone_feed: PhoneFeed::default(),
            work_from: Instant::now(),
            unsent: Vec::new(),
        },
        Err(problem) => return socket.close(Err(problem)).await,
    };
    let mut page = Page::new(socket, window.caller.store().clock().clone());
    let outcome = window.run(&mut page).await;
    window.read_marks.detach_all();
    let _ = window.desk.release(&window.caller, String::new()).await;
    page.socket.close(outcome).await;
}

fn follow_directory(caller: &Caller) -> StaggeredSignal {
    let pace = if directory::changes_directory(caller) { OWN_DIRECTORIES } else { DIRECTORIES };
    StaggeredSignal::new(caller.store().subscribe(Topic::Directory(&caller.domain.id)), pace)
}

struct Window {
    caller: Caller,
    directory: StaggeredSignal,
    /// The pages of releases up to 64c82415 take the directory whole.
    takes_parts: bool,
    shown_directory: Hashes,
    inbox: InboxFeed,
    /// The store's count of changed settings when `caller` was last read.
    settings_changes: Option<u64>,
    work: Work,
    /// Read marks that wait for a commit.
    read_marks: JoinSet<messages::Result>,
    desk: Desk,
    watches: Vec<Watch>,
    typing: Throttle,
    phone_feed: PhoneFeed,
    /// The earliest time to read its work again.
    work_from: Instant,
    /// The messages of the step under way, each with the span of its sending.
    unsent: Vec<(ServerMessage, Span)>,
}

impl Window {
    async fn run(&mut self, page: &mut Page) -> Result {
        let store = self.caller.store();
        let follow = |topic: Topic| store.subscribe(topic).one_of_many();
        let mut user = follow(Topic::User(&self.caller.user.id));
        let mut work = follow(Topic::Work(self.caller.agent())).at_most_every(WORK_PAUSE);
        let mut queues = follow(Topic::Agent(self.caller.agent()));
        let mut guests = follow(Topic::Conference(&self.caller.user.id)).seldom_unprompted();
        let mut mentions = follow(Topic::Mentions(&self.caller.user.id)).seldom_unprompted();
        let turn = page.during(async { OPENING.acquire().await.map_err(Problem::unavailable) }).await?;
        // A task holds the turn, so that it can also end in the middle of a step.
        let mut opening = JoinSet::new();
        opening.spawn(sleep(OPENING_MAX).map(|()| drop(turn)));
        page.during(self.show_directory(true).boxed()).await?;
        loop {
            if self.caller.is_session_due() {
                page.during(self.renew_rights().boxed()).await?;
            }
            page.session_end = self.caller.session.end();
            page.beats = self.desk.beats().cloned();
            for (message, span) in std::mem::take(&mut self.unsent) {
                page.socket.send(message).instrument(span).boxed().await?;
            }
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
                message = page.next() => self.receive(message?).boxed(),
                desk_event = self.desk.changed() => self.follow_desk(desk_event).boxed(),
                () = self.phone_feed.changed() => self.show_phone().boxed(),
                is_signalled = user.changed() => {
                    if is_signalled { self.show_directory(false).boxed() } else { self.renew_rights().boxed() }
                }
                (index, watch_event) = next_watch_event(&mut self.watches) => match watch_event {
                    WatchEvent::Changed => self.show_thread(index).boxed(),
                    WatchEvent::Typing => {
                        if self.watches[index].open_thread.is_some() {
                            self.send(ServerMessage::Typing { tag: self.watches[index].tag });
                        }
                        continue;
                    }
                },
                is_signalled = guests.changed() => {
                    if is_signalled {
                        self.send(ServerMessage::Conference);
                    }
                    continue;
                }
                _ = mentions.changed() => self.show_mentions().boxed(),
                _ = work_changed => self.show_desk().boxed(),
                Some(stored) = self.read_marks.join_next() => match stored {
                    Ok(Err(error)) => return Err(error.into()),
                    Ok(Ok(())) | Err(_) => continue,
                },
                _ = queues.changed() => self.inbox.follow_queues(&self.caller).boxed(),
                _ = self.inbox.changes.changed(windows(), &self.caller.tier.load) => self.show_inbox().boxed(),
                signalled = self.directory.changed(windows(), &self.caller.tier.load) => {
                    if signalled { self.show_directory(true).boxed() } else { continue }
                }
                () = std::future::ready(()), if !opening.is_empty() => {
                    opening = JoinSet::new();
                    continue;
                }
            };
            page.during(step).await?;
        }
    }

    fn send(&mut self, message: ServerMessage) {
        self.unsent.push((message, Span::none()));
    }

    async fn receive(&mut self, message: ClientMessage) -> Result {
        match message {
            ClientMessage::Desk { window, force } => {
                self.desk = Desk::claim(&self.caller, &window, force).await?;
                self.work.expire();
                self.show_desk().await?;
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
            ClientMessage::Awake | ClientMessage::Active | ClientMessage::Unknown => {}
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
        self.send(ServerMessage::Inbox { update });
        Ok(())
    }

    async fn show_phone(&mut self) -> Result {
        let parties = self.phone_feed.read(&self.caller).await?;
        self.send(ServerMessage::Phone { parties });
        Ok(())
    }

    /// With `is_hint`, the page hears of it even if nothing has changed, because it then reads its templates and the like.
    async fn show_directory(&mut self, is_hint: bool) -> Result {
        self.renew_rights().await?;
        let parts = Parts::read(&self.caller).await?;
        let former = std::mem::replace(&mut self.shown_directory, parts.hashes());
        if former == self.shown_directory && !is_hint {
            return Ok(());
        }
        let directory = match self.takes_parts {
            true => to_raw_value(&parts.brief(former.personal != self.shown_directory.personal))
                .expect("it is JSON"),
            false => parts.whole(),
        };
        self.send(ServerMessage::Directory { directory });
        // The settings may have changed what its rows show.
        self.inbox.renew(&self.caller).await
    }

    async fn show_mentions(&mut self) -> Result {
        if !self.caller.meets(Needs::OneOf(&READING_RIGHTS)) {
            return Ok(());
        }
        let Caller { domain, user, .. } = &self.caller;
        let unseen =
            messages::conversations::mentions::unseen(self.caller.store(), &domain.id, &user.id).await?;
        self.send(ServerMessage::Mentions { unseen });
        Ok(())
    }

    async fn follow_desk(&mut self, event: DeskEvent) -> Result {
        match event {
            DeskEvent::Claimed if !self.desk.review().await? => return Ok(()),
            DeskEvent::Claimed | DeskEvent::Changed => {}
            DeskEvent::Ended(reason) => {
                self.desk.review().await?;
                self.desk.release(&self.caller, reason).await?;
            }
        }
        self.show_desk().await
    }

    async fn show_desk(&mut self) -> Result {
        self.apply_settings().await?;
        let update = self.desk.show(&self.caller, &mut self.work).await?;
        self.send(ServerMessage::Desk(update));
        Ok(())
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
        self.unsent.push((news, span));
        Ok(())
    }
}
