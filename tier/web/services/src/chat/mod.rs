//! The chat widget's frame and endpoints. A visitor leaves no row in the store before the first message.

mod agent_pictures;
mod browser;
mod cluster_cache;
mod identity;
mod queue_status;
pub mod socket;
pub mod suggested_articles;
mod visitor_presence;
mod visitor_token;

use axum::extract::Path;
use axum::response::Response;
use channels::chat::{CONNECTOR, Settings};
use messages::accounts::daily_limits;
use messages::base::limits::Fields;
use messages::content::message::{self, View};
use messages::conversations::customer_actions;
use messages::conversations::ratings::{self, Rating};
use messages::conversations::threads::{self, Details, Thread};
use messages::customers::contacts::Identity;
use messages::delivery::ingest::{self, Slot};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::voice::sms_links::{self, CallerKey};
use messages::{Db, Patience, Tx, transact};
use serde_json::json;
use visitor_token::VisitorToken;
use web_base::admission;
use web_base::api::{InlineFile, Nothing, Sent, Written, requests};
use web_base::http::page::{Entry, Page};
use web_base::http::{self, BODY_MAX, FILE_BODY_MAX, Rate, Request, download};
use web_base::{Problem, Result};

const MESSAGES: Rate = Rate(60, "messages");
const FILES: Rate = Rate(10, "files");
/// Many visitors may share an address.
const REQUESTS_PER_CLIENT: Rate = Rate(1_200, "requests from this address");
const FILES_PER_CLIENT: Rate = Rate(30, "files from this address");
const CHATS_PER_CLIENT: Rate = Rate(20, "new chats from this address");
const CHATS_PER_TOUCHPOINT: u32 = 600;

requests! {
    /// The parts of a chat's context that the widget knows.
    struct Context {
        form: Fields,
        page: Option<String>,
        data: Option<Fields>,
        language: String,
    }

    struct VisitorMessage {
        id: String,
        text: String,
        file: Option<InlineFile>,
        uploads: Vec<String>,
        form: Fields,
        page: Option<String>,
        data: Option<Fields>,
        language: String,
        /// The token of the link that a caller has got by SMS; optional.
        call: String,
    }

    struct VisitorRating {
        /// From 1 to 5.
        score: u32,
        comment: String,
    }

    struct FileRequest {
        /// The number of its message, and its place there from 0.
        number: i64,
        position: u8,
    }

    /// The widget has the messages up to a number.
    struct Receipt {
        number: i64,
        read: bool,
    }
}

#[cfg(debug_assertions)]
pub fn declare(types: &mut web_base::api::typescript::Types) {
    use crate::knowledge::help_centre::search::{FoundArticles, UnsentQuestion};

    types.endpoint::<visitor_token::SessionRequest, visitor_token::ChatSession>("ChatCalls", "session");
    types.endpoint::<VisitorMessage, Sent>("ChatCalls", "send");
    types.endpoint::<Context, Nothing>("ChatCalls", "context");
    types.endpoint::<Receipt, Nothing>("ChatCalls", "received");
    types.endpoint::<Nothing, queue_status::ChatQueueStatus>("ChatCalls", "standing");
    types.endpoint::<VisitorRating, Nothing>("ChatCalls", "rate");
    types.endpoint::<Nothing, Nothing>("ChatCalls", "end");
    types.endpoint::<UnsentQuestion, FoundArticles>("ChatCalls", "articles");
    ts_rs::TypeVisitor::visit::<socket::ChatNews>(types);
}

pub async fn page(Path(key): Path<String>, request: Request) -> Result<Response> {
    let touchpoint_config = find(&request.tier.store, &key).await?;
    let settings: Settings = touchpoint_config.settings.own()?;
    let help_centre = suggested_articles::source(&request.tier, &touchpoint_config.domain).await;
    let data = json!({
        "options": settings.widget,
        "logo": settings.logo,
        "shows_agent_pictures": settings.shows_agent_pictures,
        "topics": settings.topics,
        "topic_required": settings.topic_required,
        "form": settings.form,
        "files": touchpoint_config.settings.file_rules(),
        "suggests_articles": help_centre.is_some(),
    });
    Ok(Page { entry: Entry::Widget, data, ancestors: &ancestors(&settings.sites) }.render(&request))
}

/// The widget's look without a chat behind it. The administration frames it, and sends it the settings.
pub async fn preview(request: Request) -> Response {
    let data = json!({ "options": {}, "form": [] });
    Page { entry: Entry::WidgetPreview, data, ancestors: "" }.render(&request)
}

/// Each site with and without `www.`, by http and https.
fn ancestors(sites: &[String]) -> String {
    let hosts = sites
        .iter()
        .flat_map(|site| [site.clone(), format!("www.{site}")])
        .filter(|host| !host.starts_with("www.*"));
    hosts.map(|host| format!("http://{host} https://{host}")).collect::<Vec<_>>().join(" ")
}

async fn find(db: &Db, key: &str) -> Result<TouchpointConfig> {
    let touchpoint_config = touchpoint_configs::by_public_key(db, key).await?;
    touchpoint_config
        .filter(|touchpoint_config| touchpoint_config.connector == CONNECTOR.name)
        .ok_or_else(|| Problem::unknown("chat"))
}

async fn admit(request: &Request, key: &str) -> Result<TouchpointConfig> {
    request.check_origin()?;
    request.tier.limiter.take(REQUESTS_PER_CLIENT, &request.client())?;
    find(&request.tier.store, key).await
}

pub async fn session(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let touchpoint_config = admit(&request, &key).await?;
    let asked = request.read(BODY_MAX).await?;
    Ok(http::reply(&visitor_token::issue(&request.tier.store, &touchpoint_config, asked).await?))
}

/// The sender of a request with a valid token.
struct Visitor {
    touchpoint_config: TouchpointConfig,
    ticket: VisitorToken,
}

impl Visitor {
    /// From here on the request's body counts for the chat's account too.
    async fn of(request: &mut Request, key: &str) -> Result<Self> {
        let touchpoint_config = admit(request, key).await?;
        let ticket = VisitorToken::read(
            &request.tier.store,
            &touchpoint_config,
            http::bearer(request.header("authorization")),
        )?;
        request.sender.account.clone_from(&touchpoint_config.account);
        Ok(Self { touchpoint_config, ticket })
    }

    fn count_file(&self, request: &Request) -> Result {
        request.tier.limiter.take(FILES, &self.ticket.handle)?;
        request.tier.limiter.take(FILES_PER_CLIENT, &request.client())
    }

    /// Locks its existing thread.
    async fn lock(&self, tx: &Tx) -> Result<Thread> {
        threads::lock_handle(tx, &self.ticket.handle).await?.ok_or_else(|| Problem::unknown("chat"))
    }
}

fn done(outcome: Result) -> Result<Response> {
    outcome.map(|()| http::reply(&Nothing {}))
}

pub async fn send(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let message = request.read(BODY_MAX).await?;
    write(&request, &visitor, message).await
}

/// Uploads a file ahead of its message.
pub async fn stream(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    visitor.count_file(&request)?;
    http::upload::receive(&mut request, &visitor.touchpoint_config).await
}

/// A message with its file in base64.
pub async fn upload(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    // First, so that an upload that must come again does not use up the rates.
    request.reserve(FILE_BODY_MAX)?;
    visitor.count_file(&request)?;
    let message = request.read(FILE_BODY_MAX).await?;
    write(&request, &visitor, message).await
}

pub async fn file(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let FileRequest { number, position } = request.read(BODY_MAX).await?;
    let thread = threads::find(&request.tier.store, &visitor.ticket.handle).await?;
    let thread = thread.ok_or_else(|| Problem::unknown("file"))?;
    let content = message::file(&request.tier.store, &thread, View::Customer, number, position).await?;
    download::file(&request.tier, &request.sender, content).await
}

pub async fn context(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let context: Context = request.read(BODY_MAX).await?;
    let described = transact!(request.tier.store, |tx| {
        let mut thread = visitor.lock(tx).await?;
        let details = context.over(thread.details(tx)?, &request);
        Ok(customer_actions::describe(tx, &visitor.touchpoint_config, &mut thread, &details).await?)
    });
    done(described.await)
}

pub async fn received(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let Receipt { number, read } = request.read(BODY_MAX).await?;
    let acknowledged = transact!(request.tier.store, |tx| {
        tx.patience = Patience::Long;
        let thread = visitor.lock(tx).await?;
        Ok(threads::acknowledge(tx, &thread, number, read).await?)
    });
    done(acknowledged.await)
}

pub async fn queue_status(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let Nothing {} = request.read(BODY_MAX).await?;
    let thread = threads::find(&request.tier.store.with_cached_rows(), &visitor.ticket.handle).await?;
    Ok(http::reply(&queue_status::read(&request.tier, &visitor.touchpoint_config, thread.as_ref()).await?))
}

pub async fn rate(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let VisitorRating { score, comment } = request.read(BODY_MAX).await?;
    let rating = Rating::new(score, &comment)?;
    let mut tx = request.tier.store.begin().await?;
    let thread = visitor.lock(&tx).await?;
    ratings::give(&mut tx, &thread, rating).await?;
    done(Ok(tx.commit().await?))
}

pub async fn end(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let visitor = Visitor::of(&mut request, &key).await?;
    let Nothing {} = request.read(BODY_MAX).await?;
    let left = transact!(request.tier.store, |tx| {
        let mut thread = visitor.lock(tx).await?;
        Ok(customer_actions::leave(tx, &mut thread).await?)
    });
    done(left.await)
}

async fn write(
    request: &Request,
    Visitor { touchpoint_config, ticket }: &Visitor,
    message: VisitorMessage,
) -> Result<Response> {
    let VisitorMessage { id, text, file, uploads, form, page, data, language, call } = message;
    let tier = &request.tier;
    tier.limiter.take(MESSAGES, &ticket.handle)?;
    if let Some(InlineFile { data: Some(base64), .. }) = &file {
        daily_limits::require_upload(&tier.store, touchpoint_config, &request.client(), base64.len() / 4 * 3)
            .await?;
    }
    let draft = Written { id, text, file, uploads }.draft(&tier.store, touchpoint_config).await?;
    let known = threads::find(&tier.store.with_cached_rows(), &ticket.handle).await?;
    let is_open = known.is_some_and(|thread| thread.open);
    let admitted = admission::admit(tier, touchpoint_config, is_open).await?;
    if !is_open {
        let chats_max =
            touchpoint_config.settings.own::<Settings>()?.chats_per_minute.unwrap_or(CHATS_PER_TOUCHPOINT);
        tier.limiter.take(CHATS_PER_CLIENT, &request.client())?;
        tier.limiter.take(Rate(chats_max, "new chats"), &touchpoint_config.touchpoint)?;
    }
    let context = Context { form, page, data, language };
    let network = match touchpoint_config.settings.flow.is_empty() {
        true => String::new(),
        false => {
            tier.store.fingerprint(&format!("network {} {}", touchpoint_config.account, request.client()))
        }
    };
    let number: Result<i64> = transact!(tier.store, before_locking: admitted.before_locking(), |tx| {
        let slot = Slot::lock(tx, &ticket.handle).await?;
        let identity = if slot.is_open() { Identity::default() } else { ticket.identity(tx, touchpoint_config).await? };
        let mut thread = slot.enter(tx, touchpoint_config, &identity, &Details::default()).await?;
        let details = Details { network: network.clone(), ..context.over(thread.details(tx)?, request) };
        customer_actions::describe(tx, touchpoint_config, &mut thread, &details).await?;
        let number = ingest::write(tx, touchpoint_config, &mut thread, draft.clone()).await?;
        if !call.is_empty() && thread.open {
            sms_links::follow(tx, &thread, CallerKey::Token(&call)).await?;
        }
        Ok(number)
    })
    .await;
    Ok(http::reply(&Sent { number: number? }))
}

impl Context {
    /// The details with those parts replaced that the widget has sent.
    fn over(&self, mut former: Details, request: &Request) -> Details {
        // A returning visitor is not asked for name and address again.
        former.form.extend(self.form.clone());
        let is_known = texts::Language::WIDGET_CODES.contains(&self.language.as_str());
        Details {
            page: self.page.clone().unwrap_or(former.page),
            data: self.data.clone().unwrap_or(former.data),
            language: if is_known { self.language.clone() } else { former.language },
            browser: browser::name(request.header("user-agent")),
            country: browser::country(request),
            ..former
        }
    }
}
