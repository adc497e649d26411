//! The endpoints for a conversation's messages and files. They have their own types, so that those of the pages can
//! change.

use super::BASE;
use super::client::Client;
use super::parameters::Parameters;
use axum::extract::Path;
use axum::response::Response;
use channels::incoming::{Card, Envelope};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use messages::ConversationId;
use messages::base::limits::PAGE;
use messages::content::message::{self, Author, Kind, Message, View};
use messages::conversations::threads;
use messages::lists::conversation_lists::{self, Summary};
use reports::file_formats::rfc_3339;
use schemars::JsonSchema;
use serde::Serialize;
use web_base::http::{Request, download};
use web_base::{Problem, Result};

const ACTION: &str = "reporting/conversation";

#[derive(Serialize, JsonSchema)]
pub(super) struct Conversation {
    #[schemars(with = "String")]
    id: ConversationId,
    channel: &'static str,
    direction: &'static str,
    touchpoint: Option<Named>,
    queue: Option<Named>,
    agent: Option<Named>,
    customer: Customer,
    subject: Option<String>,
    #[schemars(extend("format" = "date-time"))]
    started_at: String,
    #[schemars(extend("format" = "date-time"))]
    ended_at: Option<String>,
    outcome: Option<String>,
    disposition: Option<String>,
    tags: Vec<String>,
    messages: Vec<MessageEntry>,
    /// Pass this as `after` to get the next page of messages. It is null on the last page.
    next: Option<i64>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct Named {
    id: String,
    name: String,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct Customer {
    id: String,
    name: Option<String>,
    unverified_name: Option<String>,
    visitor: i64,
}

#[derive(Serialize, JsonSchema)]
#[schemars(rename = "Message")]
struct MessageEntry {
    number: i64,
    #[schemars(extend("format" = "date-time"))]
    sent_at: String,
    /// One of text, earlier (for example with an external bot), notice, note, aside or event.
    #[schemars(with = "String")]
    kind: Kind,
    /// One of customer, agent, bot or system.
    #[schemars(with = "String")]
    author: Author,
    name: Option<String>,
    text: Option<String>,
    event: Option<String>,
    #[schemars(with = "Option<i32>")]
    rating: Option<u8>,
    delivery: Option<&'static str>,
    is_redacted: bool,
    mail: Option<EmailHeaders>,
    cards: Vec<MessageCard>,
    files: Vec<File>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct EmailHeaders {
    subject: String,
    from: String,
    to: Vec<String>,
    cc: Vec<String>,
    bcc: Vec<String>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct MessageCard {
    kind: &'static str,
    title: Option<String>,
    lines: Vec<String>,
    link: Option<String>,
}

#[derive(Serialize, JsonSchema)]
#[schemars(inline)]
struct File {
    name: String,
    media_type: String,
    /// The size in bytes.
    #[schemars(with = "i64")]
    size: usize,
    /// The path to download the file from. It is null if the file is not stored.
    path: Option<String>,
}

fn non_empty(text: impl Into<String>) -> Option<String> {
    Some(text.into()).filter(|text| !text.is_empty())
}

fn named(id: String, name: String) -> Option<Named> {
    non_empty(id).map(|id| Named { id, name })
}

fn time(unix_ms: i64, zone: &TimeZone) -> String {
    rfc_3339(Timestamp::from_millisecond(unix_ms).unwrap_or_default(), zone)
}

fn entry(Message { head, body, delivery }: Message, zone: &TimeZone) -> MessageEntry {
    let folder = format!("{BASE}/conversations/{}/messages/{}/files", head.conversation, head.number);
    let file = |(position, file): (usize, message::File)| File {
        path: file.missing.is_none().then(|| format!("{folder}/{position}")),
        name: file.name,
        media_type: file.media_type,
        size: file.size,
    };
    let card = |Card { kind, title, lines, link }| MessageCard {
        kind: kind.word(),
        title: non_empty(title),
        lines,
        link: non_empty(link),
    };
    MessageEntry {
        number: head.number,
        sent_at: time(head.sent_at, zone),
        kind: head.kind,
        author: head.author,
        name: non_empty(body.name),
        text: non_empty(body.text),
        event: non_empty(body.event),
        rating: body.rating,
        delivery: delivery.map(|delivery| delivery.state.word()),
        is_redacted: !body.redacted_by.is_empty(),
        mail: body.envelope.map(|Envelope { subject, from, to, cc, bcc, .. }| EmailHeaders {
            subject,
            from,
            to,
            cc,
            bcc,
        }),
        cards: body.cards.into_iter().map(card).collect(),
        files: body.files.into_iter().enumerate().map(file).collect(),
    }
}

/// A key reads the conversations that a supervisor of its queues reads. Others do not exist for it.
async fn readable(client: &Client, id: &ConversationId) -> Result<Summary> {
    if !client.reads_customers() {
        return Err(Problem::forbidden(
            "this key can read figures only: ask an administrator to give it access to customers' data",
        ));
    }
    let summary = conversation_lists::summary(client.store(), id).await?;
    let is_in_queues =
        client.rights().queues.is_none_or(|queues| queues.contains(&summary.conversation.queue));
    let is_own = summary.conversation.domain == client.domain.id && is_in_queues;
    if is_own { Ok(summary) } else { Err(Problem::unknown("conversation")) }
}

async fn read(client: &Client, id: &ConversationId, after: i64, zone: &TimeZone) -> Result<Conversation> {
    let Summary { conversation, labels, unverified_name, subject, tags, .. } = readable(client, id).await?;
    let thread = threads::get(client.store(), &conversation.thread).await?;
    let page = message::after(client.store(), &thread, View::Staff(id), after).await?;
    Ok(Conversation {
        id: conversation.id,
        channel: conversation.channel.word(),
        direction: conversation.origin.word(),
        touchpoint: named(conversation.touchpoint, labels.touchpoint_name),
        queue: named(conversation.queue, labels.queue_name),
        agent: named(conversation.agent, labels.agent_name),
        customer: Customer {
            id: labels.root.to_string(),
            name: non_empty(labels.name),
            unverified_name: non_empty(unverified_name),
            visitor: labels.visitor,
        },
        subject: non_empty(subject),
        started_at: time(conversation.started_at, zone),
        ended_at: conversation.ended_at.map(|ended_at| time(ended_at, zone)),
        outcome: non_empty(conversation.ending.word()),
        disposition: non_empty(conversation.disposition),
        tags,
        next: page.get(PAGE - 1).map(|last| last.head.number),
        messages: page.into_iter().map(|message| entry(message, zone)).collect(),
    })
}

pub(super) async fn content(Path(id): Path<String>, request: Request) -> Result<Response> {
    let client = Client::of(&request, "conversation").await?;
    let parameters = Parameters::of(&request, &[&["after", "zone"]])?;
    let after = parameters.number("after", 0, i32::MAX as usize)?.unwrap_or(0) as i64;
    let zone = reports::time_zone(parameters.get("zone")?.unwrap_or("UTC"))?;
    let (subject, id) = (format!("{id:.64}"), id.into());
    let content = client.audited(ACTION, &subject, read(&client, &id, after, &zone)).await?;
    client.reply(content).await
}

pub(super) async fn file(
    Path((id, number, position)): Path<(String, String, String)>,
    request: Request,
) -> Result<Response> {
    let client = Client::of(&request, "conversation").await?;
    Parameters::of(&request, &[])?;
    let (Ok(number), Ok(position)) = (number.parse(), position.parse()) else {
        return Err(Problem::unknown("file"));
    };
    let (subject, id) = (format!("{id:.64}"), id.into());
    let send = async {
        let thread = threads::get(client.store(), &readable(&client, &id).await?.conversation.thread).await?;
        let content = message::file(client.store(), &thread, View::Staff(&id), number, position).await?;
        download::file(&client.tier, &client.sender(), content).await
    };
    client.audited(ACTION, &subject, send).await
}
