//! Ratings: the question after a conversation, and the customer's answer. All threads here are locked.

mod reply;

use crate::automations::trigger_event::Event;
use crate::automations::triggers;
use crate::base::limits::{self, VALUE_MAX};
use crate::content::message::{self, Draft, Kind, Mark};
use crate::content::thanks_detection::{self, Names};
use crate::conversations::closing_message;
use crate::conversations::closing_message::Purpose;
use crate::conversations::conversation::{self, Author, Conversation, Origin};
use crate::conversations::threads::Thread;
use crate::customers::contacts;
use crate::reporting::facts;
use crate::touchpoints::rating_settings::Survey;
use crate::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use crate::{ConversationId, DAY_MS, Db, Error, Result, Tx, Write};
use opentelemetry::KeyValue;
use opentelemetry::metrics::Counter;
use reply::Reply;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

pub(crate) const SCORES: RangeInclusive<u8> = 1..=5;
/// Time for the answer.
const OPEN_MS: i64 = 7 * DAY_MS;
/// For a customer who answers by a message.
const QUESTION: &str =
    "How did we do? Reply with a number from 1 (poor) to 5 (excellent). You may add a comma and a comment.";

/// A customer's answer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rating {
    score: u8,
    comment: String,
}

impl Rating {
    /// Checks a score and its optional comment.
    pub fn new(score: u32, comment: &str) -> Result<Self> {
        let score = u8::try_from(score).ok().filter(|score| SCORES.contains(score));
        let score = score.ok_or_else(|| Error::invalid("the score must be from 1 to 5"))?;
        limits::length("message", comment, VALUE_MAX)?;
        Ok(Self { score, comment: comment.trim().to_owned() })
    }
}

static RATINGS: LazyLock<Counter<u64>> = LazyLock::new(|| {
    let meter = opentelemetry::global::meter("centralita");
    meter.u64_counter("centralita.ratings").with_description("Customers' ratings, by score.").build()
});

fn count(score: u8, ratings: u64) {
    RATINGS.add(ratings, &[KeyValue::new("score", i64::from(score))]);
}

/// Creates each series at zero, because a rate misses the first increase of a new series.
pub(crate) fn start_counting() {
    SCORES.for_each(|score| count(score, 0));
}

/// Asks for a rating of a conversation that has just ended, if its touchpoint is set to ask and an agent has replied.
#[store::boxed_future]
pub(crate) async fn ask(tx: &mut Tx, thread: &Thread, conversation: &Conversation) -> Result {
    if thread.open || !conversation.is_written() {
        return Ok(());
    }
    let Some(config) = touchpoint_configs::get(tx, &thread.touchpoint).await? else {
        return Ok(());
    };
    let Some(survey) = &config.settings.rating else { return Ok(()) };
    if !has_dialogue(tx, conversation).await? || was_asked_lately(tx, thread, survey).await? {
        return Ok(());
    }
    if config.connector()?.has_provider() {
        let question = if survey.question.is_empty() { QUESTION } else { &survey.question };
        let buttons = SCORES.rev().map(reply::label).collect();
        if !closing_message::send(tx, &config, thread, conversation, question, Purpose::Survey(buttons))
            .await?
        {
            return Ok(());
        }
    } else {
        let notice = Draft::event(Kind::Notice, "ask_rating", "", &survey.question);
        message::append(tx, thread, conversation, notice).await?;
    }
    facts::ratings::ask(tx, conversation).await?;
    let row = values![
        conversation = conversation.id,
        thread = thread.id,
        contact = thread.contact,
        address = thread.address,
        asked_at = tx.now()
    ];
    Write::insert("rating_request", row).on_conflict_ignore().run(tx).await
}

/// Whether both the customer and an agent have written.
async fn has_dialogue(db: &Db, conversation: &Conversation) -> Result<bool> {
    let sql = "SELECT number FROM message
        WHERE thread = $1 AND conversation = $2 AND author = $3 AND kind = 'text' LIMIT 1";
    let by = |author: Author| args![conversation.thread, conversation.id, author];
    Ok(db.any(sql, by(Author::Agent)).await?
        && (conversation.origin == Origin::Inbound || db.any(sql, by(Author::Customer)).await?))
}

async fn was_asked_lately(tx: &Tx, thread: &Thread, survey: &Survey) -> Result<bool> {
    if survey.pause_days == 0 {
        return Ok(false);
    }
    let root = contacts::whole(tx, &thread.contact).await?.id;
    // Two threads of the customer may end at once.
    tx.exclusively(&format!("rating {root}")).await?;
    let since = tx.now() - i64::from(survey.pause_days) * DAY_MS;
    let of_contact = "SELECT conversation FROM rating_request
        WHERE contact IN (SELECT id FROM contact WHERE root = $1) AND asked_at > $2 LIMIT 1";
    let of_address = "SELECT conversation FROM rating_request WHERE address = $1 AND asked_at > $2 LIMIT 1";
    Ok(tx.any(of_contact, args![root, since]).await?
        || !thread.address.is_empty() && tx.any(of_address, args![thread.address, since]).await?)
}

record! {
    pub struct Request { conversation: ConversationId, is_answered: bool }
}

/// A thread's last question, while it may be answered.
async fn last_request(db: &Db, thread: &Thread) -> Result<Option<Request>> {
    let sql = "SELECT conversation, is_answered FROM rating_request
        WHERE thread = $1 AND asked_at > $2 ORDER BY asked_at DESC LIMIT 1";
    db.one(sql, args![thread.id, db.now() - OPEN_MS]).await
}

/// That question, unless a conversation has started since.
async fn present_request(db: &Db, thread: &Thread) -> Result<Option<Request>> {
    if thread.open {
        return Ok(None);
    }
    Ok(last_request(db, thread).await?.filter(|request| request.conversation == thread.conversation))
}

/// Whether the thread ends in a question without an answer. It needs no lock.
pub async fn is_awaited(db: &Db, thread: &Thread) -> Result<bool> {
    Ok(present_request(db, thread).await?.is_some_and(|request| !request.is_answered))
}

/// Stores the answer to a thread's last question. Only the first answer counts: a later one returns false.
pub async fn give(tx: &mut Tx, thread: &Thread, Rating { score, comment }: Rating) -> Result<bool> {
    let request = last_request(tx, thread).await?;
    let request = request.ok_or_else(|| {
        Error::conflict("no rating was asked for in the last 7 days: wait for the event ask_rating")
    })?;
    if request.is_answered {
        return Ok(false);
    }
    let conversation = conversation::get(tx, &request.conversation).await?;
    tx.run("UPDATE rating_request SET is_answered = 1 WHERE conversation = $1", args![conversation.id])
        .await?;
    facts::ratings::add(tx, &conversation, score).await?;
    let mut event = Draft::event(Kind::Event, "rated", "", &comment);
    event.body.rating = Some(score);
    message::append(tx, thread, &conversation, event).await?;
    triggers::fire(tx, &conversation, Event::Rated, tx.now()).await?;
    tx.after_commit(move || count(score, 1));
    Ok(true)
}

/// The rating in a message from a provider, if it answers the question.
pub(crate) async fn in_reply(db: &Db, thread: Option<&Thread>, draft: &Draft) -> Result<Option<Reply>> {
    let body = &draft.body;
    let is_plain = !thanks_detection::has_own_files(body) && !body.marks.contains(&Mark::ThirdParty);
    let Some(thread) = thread.filter(|_| is_plain && reply::begins_with_score(&body.text)) else {
        return Ok(None);
    };
    let Some(request) = present_request(db, thread).await? else { return Ok(None) };
    let conversation = conversation::get(db, &request.conversation).await?;
    let reply = reply::read(&body.text, &Names::of(db, &conversation, body).await?);
    // After the first answer any text is a message. A bare score is not: a button may be pressed twice.
    Ok(reply.filter(|reply| !request.is_answered || reply.rating.comment.is_empty()))
}

/// Stores such a rating. The first one gets the touchpoint's thanks, unless an agent is going to answer it.
pub(crate) async fn take_reply(
    tx: &mut Tx,
    config: &TouchpointConfig,
    thread: &Thread,
    reply: Reply,
) -> Result {
    let is_first = give(tx, thread, reply.rating).await?;
    let thanks = config.settings.rating.as_ref().map_or("", |survey| &survey.thanks);
    if is_first && !reply.needs_agent && !thanks.is_empty() {
        let conversation = conversation::get(tx, &thread.conversation).await?;
        closing_message::send(tx, config, thread, &conversation, thanks, Purpose::Survey(Vec::new())).await?;
    }
    Ok(())
}
