//! A wallboard's socket. The page sends its link's secret, and from then on only listens.
//!
//! Any failure closes the socket, and the page starts again with nothing.

use super::open_link::{self, OpenLink, Wallboard};
use crate::live::{Changes, Selection, ViewerFilter, Watch};
use axum::response::Response;
use futures::FutureExt;
use messages::accounts::domains;
use messages::reporting::live::wallboard_links::{self, Link};
use messages::staff::sign_in_limits;
use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;
use tokio::time::timeout;
use web_base::auth::networks;
use web_base::http::Request;
use web_base::http::socket::{self, Socket, SocketEvent};
use web_base::{Problem, Result, Tier};

/// Wallboards have places of their own, so that a leaked link cannot keep the staff out.
const SCREENS_MAX: usize = 3_000;
const SCREENS_PER_ACCOUNT: u32 = 500;
const SCREENS_PER_LINK: u32 = 100;
static SCREENS: Semaphore = Semaphore::const_new(SCREENS_MAX);
/// The time in which a page must send its secret.
const OPENING_MAX: Duration = Duration::from_secs(10);

#[derive(serde::Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ClientMessage {
    Open { secret: String },
}

#[derive(serde::Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum ServerMessage<'a> {
    Board { board: &'a Wallboard },
    Changes { changes: &'a Changes },
}

pub async fn open(request: Request) -> Result<Response> {
    let (tier, address) = (Arc::clone(&request.tier), request.address());
    socket::upgrade(request, "wallboard", Vec::new(), &SCREENS, move |socket| {
        serve(tier, address, socket).boxed()
    })
    .await
}

async fn serve(tier: Arc<Tier>, address: IpAddr, mut socket: Socket) {
    let outcome = admit_and_show(&tier, address, &mut socket).await;
    socket.close(outcome).await;
}

async fn admit_and_show(tier: &Arc<Tier>, address: IpAddr, socket: &mut Socket) -> Result {
    let secret = timeout(OPENING_MAX, receive_secret(socket)).await;
    let secret = secret.map_err(|_| Problem::unavailable("the page has not sent its link"))??;
    let link = wallboard_links::with_secret(&tier.store, &secret).await?.ok_or_else(open_link::refusal)?;
    let _of_link = tier.limiter.hold(SCREENS_PER_LINK, "wallboards of this link", &link.id)?;
    let _of_account = tier.limiter.hold(SCREENS_PER_ACCOUNT, "wallboards of this account", &link.account)?;
    show(tier, address, socket, &link).await
}

async fn receive_secret(socket: &mut Socket) -> Result<String> {
    loop {
        match socket.receive().await? {
            SocketEvent::Silence => socket.ping().await?,
            SocketEvent::Pong => {}
            SocketEvent::Message(input) => {
                let ClientMessage::Open { secret } = input.read().map_err(|_| open_link::refusal())?;
                return Ok(secret);
            }
        }
    }
}

/// The link and the account's networks are checked again before each update.
async fn show(tier: &Arc<Tier>, address: IpAddr, socket: &mut Socket, link: &Link) -> Result {
    let mut former = checked(tier, address, link).await?;
    socket.send(ServerMessage::Board { board: &former.board }).await?;
    let domain = domains::get(&tier.store, &link.domain).await?;
    let selection = Selection { zone: link.view.zone.clone(), period: link.view.period, list: None };
    let mut watch = Watch::begin(tier, &domain, selection);
    let mut shown = ViewerFilter::default();
    loop {
        let next = next_snapshot(socket, &mut watch).await?;
        let current = checked(tier, address, link).await?;
        if current.scope != former.scope {
            return Err(Problem::unavailable("the rights of the link's creator have changed"));
        }
        if current.board != former.board {
            socket.send(ServerMessage::Board { board: &current.board }).await?;
        }
        let changes = next.for_wallboard_since(&shown, &current.scope);
        socket.send(ServerMessage::Changes { changes: &changes }).await?;
        shown = next;
        former = current;
    }
}

async fn checked(tier: &Arc<Tier>, address: IpAddr, link: &Link) -> Result<Arc<OpenLink>> {
    networks::check_staff(&sign_in_limits::networks(&tier.store, &link.account).await?, address)?;
    OpenLink::current(tier, link).await
}

/// Keeps the socket alive meanwhile. A page cannot ask for anything, so its messages are ignored.
async fn next_snapshot(socket: &mut Socket, watch: &mut Watch) -> Result<ViewerFilter> {
    loop {
        let event = tokio::select! {
            biased;
            event = socket.receive() => event?,
            next = watch.next() => return next,
        };
        if matches!(event, SocketEvent::Silence) {
            socket.ping().await?;
        }
    }
}
