//! The live view's socket. The page selects what it wants to see, and gets the changes to that.
//!
//! Any failure closes the socket, and the page starts again with nothing.

use crate::http::Request;
use crate::http::socket::{self, Heard, Socket};
use crate::live::{Changes, Period, Rights, ViewerFilter, Watch, Wish};
use crate::staff::Caller;
use crate::{Problem, Result};
use axum::response::Response;
use futures::FutureExt;
use messages::base::limits;
use messages::base::signals::Topic;
use messages::lists::conversation_lists::Filter;
use messages::staff::users::Role;
use serde::{Deserialize, Serialize};
use tokio::sync::Semaphore;

const WATCHERS_MAX: usize = 3_000;
const WATCHERS_PER_ACCOUNT: u32 = 2_000;
static WATCHERS: Semaphore = Semaphore::const_new(WATCHERS_MAX);

/// A message of the page.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Order {
    Wish(Box<Wanted>),
    /// From a newer page, during a rollout.
    #[serde(other)]
    Unknown,
}

#[derive(Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "LiveWish")]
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
enum News {
    Changes { tag: i64, changes: Changes },
}

pub(crate) async fn open(request: Request) -> Result<Response> {
    // Refused within the socket: a page cannot read the status of a failed upgrade.
    let caller = Caller::of(&request).await;
    let caller = caller.and_then(|caller| caller.require(Role::Supervisor).map(|()| caller));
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
    let mut watcher = match caller {
        Ok(caller) => Watcher { socket, caller, watch: None, tag: 0, shown: ViewerFilter::default() },
        Err(problem) => return socket.close(Err(problem)).await,
    };
    let outcome = watcher.run().await;
    watcher.socket.close(outcome).await;
}

struct Watcher {
    socket: Socket,
    caller: Caller,
    /// From the first selection on.
    watch: Option<Watch>,
    tag: i64,
    /// What the page currently shows.
    shown: ViewerFilter,
}

impl Watcher {
    async fn run(&mut self) -> Result {
        let mut user = self.caller.store().subscribe(Topic::User(&self.caller.user.id));
        loop {
            tokio::select! {
                biased;
                _ = user.changed() => self.review().await?,
                heard = self.socket.hear() => self.hear(heard?).await?,
                viewer_filter = next_filter(&mut self.watch) => self.show(viewer_filter?).await?,
            }
        }
    }

    async fn review(&mut self) -> Result {
        let renewed = self.caller.anew().await?;
        renewed.require(Role::Supervisor)?;
        if renewed.user.queues != self.caller.user.queues {
            return Err(Problem::unavailable("the user's rights have changed"));
        }
        Ok(())
    }

    async fn hear(&mut self, heard: Heard) -> Result {
        match heard {
            Heard::Silence => self.socket.ping().await,
            Heard::Pong => Ok(()),
            Heard::Message(input) => match input.read()? {
                Order::Wish(wanted) => self.wish(*wanted),
                Order::Unknown => Ok(()),
            },
        }
    }

    fn wish(&mut self, Wanted { tag, zone, period, list }: Wanted) -> Result {
        limits::length("name", &zone, limits::NAME_MAX)?;
        let wish = Wish { zone, period, list: list.map(|filter| self.caller.confine(filter)) };
        self.tag = tag;
        match &mut self.watch {
            Some(watch) => watch.change(wish),
            None => self.watch = Some(Watch::begin(&self.caller.tier, &self.caller.domain, wish)),
        }
        Ok(())
    }

    async fn show(&mut self, viewer_filter: ViewerFilter) -> Result {
        let changes = viewer_filter.since(&self.shown, Rights(&self.caller.user.queues));
        self.shown = viewer_filter;
        self.socket.send(News::Changes { tag: self.tag, changes }).await
    }
}

async fn next_filter(watch: &mut Option<Watch>) -> Result<ViewerFilter> {
    match watch {
        Some(watch) => watch.next().await,
        None => std::future::pending().await,
    }
}
