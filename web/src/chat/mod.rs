//! The chat widget's frame and its calls. A visitor leaves no row in the store before the first message.

mod identity;
pub(crate) mod socket;
mod ticket;

use crate::http::page::Page;
use crate::http::{self, BODY_MAX, FILE_BODY_MAX, Input, Rate, Request, download};
use crate::{Problem, Result};
use axum::response::Response;
use messages::entrances::{self, Entrance};
use messages::message::View;
use messages::threads::{self, Details};
use messages::{Store, customer};
use serde_json::json;
use ticket::Ticket;

const MESSAGES: Rate = Rate(60, "messages");
const FILES: Rate = Rate(10, "files");
/// Many visitors may share an address.
const CALLS_PER_CLIENT: Rate = Rate(1_200, "requests from this address");
const FILES_PER_CLIENT: Rate = Rate(30, "files from this address");
const CHATS_PER_CLIENT: Rate = Rate(20, "new chats from this address");
const CHATS_PER_TOUCHPOINT: u32 = 600;

pub(crate) async fn page(request: Request, key: &str) -> Result<Response> {
    let settings = entrances::chat(&request.tier.store, key).await?.settings.0;
    let data = json!({ "options": settings.widget, "form": settings.form });
    Ok(Page {
        module: "widget/main.js",
        styles: &["thread", "widget"],
        data,
        ancestors: &ancestors(&settings.sites),
    }
    .render(&request))
}

/// Each site with and without `www.`, by http and https.
fn ancestors(sites: &[String]) -> String {
    let hosts = sites
        .iter()
        .flat_map(|site| [site.clone(), format!("www.{site}")])
        .filter(|host| !host.starts_with("www.*"));
    hosts.map(|host| format!("http://{host} https://{host}")).collect::<Vec<_>>().join(" ")
}

pub(crate) async fn call(mut request: Request, key: &str, name: &str) -> Result<Response> {
    request.check_origin()?;
    request.tier.limiter.take(CALLS_PER_CLIENT, &request.client())?;
    let store = request.tier.store.clone();
    let entrance = entrances::chat(&store, key).await?;
    if name == "session" {
        return Ok(http::reply(&ticket::issue(&store, &entrance, &request.input(BODY_MAX).await?).await?));
    }
    let ticket = Ticket::read(&store, &entrance, http::bearer(request.header("authorization")))?;
    if name == "upload" {
        // First, so that an upload that must come again does not use up the rates.
        request.reserve(FILE_BODY_MAX)?;
        request.tier.limiter.take(FILES, &ticket.handle)?;
        request.tier.limiter.take(FILES_PER_CLIENT, &request.client())?;
    }
    let input = request.input(if name == "upload" { FILE_BODY_MAX } else { BODY_MAX }).await?;
    match name {
        "send" | "upload" => {
            Ok(http::reply(&json!({ "number": send(&request, &entrance, &ticket, &input).await? })))
        }
        "file" => {
            let thread =
                threads::find(&store, &ticket.handle).await?.ok_or_else(|| Problem::unknown("file"))?;
            download::file(&request.tier, &request.sender, &thread, View::Customer, input.get("number")?)
                .await
        }
        _ => change(&store, &entrance, &ticket, name, &input).await.map(|()| http::reply(&json!({}))),
    }
}

async fn send(request: &Request, entrance: &Entrance, ticket: &Ticket, input: &Input) -> Result<i64> {
    let (tier, draft) = (&request.tier, input.draft()?);
    tier.limiter.take(MESSAGES, &ticket.handle)?;
    let mut tx = tier.store.begin().await?;
    let thread = threads::lock_handle(&tx, &ticket.handle).await?;
    if !thread.as_ref().is_some_and(|thread| thread.open) {
        tier.limiter.take(CHATS_PER_CLIENT, &request.client())?;
        tier.limiter.take(
            Rate(entrance.settings.chats_per_minute.unwrap_or(CHATS_PER_TOUCHPOINT), "new chats"),
            &entrance.touchpoint,
        )?;
    }
    let mut thread = match thread {
        Some(thread) if thread.open => thread,
        Some(ended) => {
            let identity = ticket.identity(&tx, entrance).await?;
            customer::come_back(&mut tx, &ended, &identity).await?;
            ended
        }
        None => {
            let identity = ticket.identity(&tx, entrance).await?;
            customer::arrive(&mut tx, entrance, &ticket.handle, &identity, &Details::default()).await?
        }
    };
    let details = context(thread.details(&tx)?, input)?;
    customer::describe(&mut tx, entrance, &mut thread, &details).await?;
    let number = customer::write(&mut tx, entrance, &mut thread, draft).await?;
    tx.commit().await?;
    Ok(number)
}

/// The calls that change an existing thread.
async fn change(store: &Store, entrance: &Entrance, ticket: &Ticket, name: &str, input: &Input) -> Result {
    let mut tx = store.begin().await?;
    let mut thread =
        threads::lock_handle(&tx, &ticket.handle).await?.ok_or_else(|| Problem::unknown("chat"))?;
    match name {
        "end" => customer::leave(&mut tx, &mut thread).await?,
        "received" => {
            threads::acknowledge(&mut tx, &thread, input.get("number")?, input.get("read")?).await?
        }
        "context" => {
            let details = context(thread.details(&tx)?, input)?;
            customer::describe(&mut tx, entrance, &mut thread, &details).await?;
        }
        _ => return Err(http::no_such_call()),
    }
    Ok(tx.commit().await?)
}

/// The details with those parts replaced that the widget has sent.
fn context(mut former: Details, input: &Input) -> Result<Details> {
    // A returning visitor is not asked for name and address again.
    former.form.append(&mut input.get("form")?);
    Ok(Details {
        page: input.get::<Option<_>>("page")?.unwrap_or(former.page),
        data: input.get::<Option<_>>("data")?.unwrap_or(former.data),
        ..former
    })
}
