//! The live view's socket. The page selects what it wants to see, and gets the changes to that.
//!
//! Any failure closes the socket, and the page starts again with nothing.

use axum::response::Response;
use futures::FutureExt;
use messages::base::limits;
use messages::base::signals::Topic;
use messages::lists::conversation_lists::Filter;
use messages::organisation::rights::Right;
use messages::reporting::live::period::Period;
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;
use web_base::Caller;
use web_base::http::Request;
use web_base::http::socket::{self, Socket, SocketEvent};
use web_base::{Problem, Result};
use web_services::live::{Changes, Selection, ViewerFilter, Watch};

const WATCHERS_MAX: usize = 3_000;
const WATCHERS_PER_ACCOUNT: u32 = 2_000;
static WATCHERS: Semaphore = Semaphore::const_new(WATCHERS_MAX);

/// A message of the page.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ClientMessage {
    #[serde(rename = "wish")]
    Selection(Box<Wanted>),
    /// From a newer page, during a rollout.
    #[serde(other)]
    Unknown,
}

#[derive(Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "LiveSubscription")]
pub(super) struct Wanted {
    /// The page's own number for it.
    tag: i64,
    /// The IANA time zone of "today".
    zone: String,
    period: Period,
    /// Without it no conversations are sent.
    list: Option<Filter>,
}

/// A message to the page.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ServerMessage {
    Changes { tag: i64, changes: Changes },
}

pub async fn open(request: Request) -> Result<Response> {
    // Refused within the socket: a page cannot read the status of a failed upgrade.
    let caller = Caller::of(&request).await;
    let caller = caller.and_then(|caller| caller.require(Right::ViewLive).map(|()| caller));
    if let Err(problem) = &caller {
        request.note_refusal(problem).await;
    }
    let mut slots = Vec::new();
    if let Ok(Caller { tier, user, .. }) = &caller {
        let limits = tier.config.limits;
        slots.push(tier.limiter.hold(limits.client_streams, "live views of this user", &user.id)?);
        slots.push(tier.limiter.hold(limits.account_streams, "windows of this account", &user.account)?);
        slots.push(tier.limiter.hold(WATCHERS_PER_ACCOUNT, "live views of this account", &user.account)?);
    }
    socket::upgrade(request, "live", slots, &WATCHERS, |socket| serve(socket, caller).boxed()).await
}

async fn serve(mut socket: Socket, caller: Result<Caller>) {
    let mut viewer = match caller {
        Ok(caller) => Viewer {
            socket,
            caller,
            watch: None,
            tag: 0,
            settings_changes: None,
            shown: ViewerFilter::default(),
        },
        Err(problem) => return socket.close(Err(problem)).await,
    };
    let outcome = viewer.run().await;
    viewer.socket.close(outcome).await;
}

struct Viewer {
    socket: Socket,
    caller: Caller,
    /// From the first selection on.
    watch: Option<Watch>,
    tag: i64,
    /// The store's count of changed settings when the rights were last read.
    settings_changes: Option<u64>,
    /// What the page currently shows.
    shown: ViewerFilter,
}

impl Viewer {
    async fn run(&mut self) -> Result {
        let mut user = self.caller.store().subscribe(Topic::User(&self.caller.user.id));
        loop {
            tokio::select! {
                biased;
                _ = user.changed() => self.review().await?,
                socket_event = self.socket.receive() => self.receive(socket_event?).await?,
                viewer_filter = next_filter(&mut self.watch) => self.show(viewer_filter?).await?,
            }
        }
    }

    async fn review(&mut self) -> Result {
        self.settings_changes = Some(self.caller.store().settings_changes());
        let renewed = self.caller.reload().await?;
        renewed.require(Right::ViewLive)?;
        if renewed.permissions != self.caller.permissions {
            return Err(Problem::unavailable("the user's rights have changed"));
        }
        self.caller = renewed;
        Ok(())
    }

    /// A change of a role or of a team's members has no signal for each user, and the end of a session has none.
    async fn review_if_due(&mut self) -> Result {
        let has_changed = self.settings_changes != Some(self.caller.store().settings_changes());
        if has_changed || self.caller.is_session_due() { self.review().await } else { Ok(()) }
    }

    async fn receive(&mut self, socket_event: SocketEvent) -> Result {
        match socket_event {
            SocketEvent::Silence => {
                self.review_if_due().await?;
                self.socket.ping().await
            }
            SocketEvent::Pong => Ok(()),
            SocketEvent::Message(input) => match input.read()? {
                ClientMessage::Selection(wanted) => self.selection(*wanted),
                ClientMessage::Unknown => Ok(()),
            },
        }
    }

    fn selection(&mut self, Wanted { tag, zone, period, list }: Wanted) -> Result {
        limits::length("name", &zone, limits::NAME_MAX)?;
        let selection = Selection { zone, period, list: list.map(|filter| self.caller.confine(filter)) };
        self.tag = tag;
        match &mut self.watch {
            Some(watch) => watch.change(selection),
            None => self.watch = Some(Watch::begin(&self.caller.tier, &self.caller.domain, selection)),
        }
        Ok(())
    }

    async fn show(&mut self, viewer_filter: ViewerFilter) -> Result {
        self.review_if_due().await?;
        let (area, readable) =
            (self.caller.area(Right::ViewLive), self.caller.area(Right::ViewConversations));
        let changes = viewer_filter.since(&self.shown, &area, &readable);
        self.shown = viewer_filter;
        self.socket.send(ServerMessage::Changes { tag: self.tag, changes }).await
    }
}

async fn next_filter(watch: &mut Option<Watch>) -> Result<ViewerFilter> {
    match watch {
        Some(watch) => watch.next().await,
        None => std::future::pending().await,
    }
}
