//! Stores a message that arrives from a provider.

use super::opt_out_keywords::{self, Effect};
use super::sender::Customer;
use super::size_limits::{self, Fitted};
use super::thread_writing::{Slot, put_aside, write};
use super::{auto_reply, email_threading, media};
use crate::cases::side_conversations;
use crate::content::message::{self, Body, Mark, View};
use crate::conversations::threads::{self, Thread};
use crate::conversations::{conversation, lifecycle, ratings};
use crate::customers::{blocks, contacts};
use crate::delivery::outbox::{self, Task};
use crate::delivery::prepared_message::Prepared;
use crate::delivery::provider_ids::{Place, ProviderId};
use crate::delivery::reply_window;
use crate::delivery::set_aside::{self, Reason};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::voice::sms_links::{self, CallerKey};
use crate::{ConversationId, Error, Result, Store, ThreadId, Tx, new_id};
use channels::incoming::{AutoReply, Keyword, Message, Sender, ThreadKey};
use futures::FutureExt;
use std::mem;

/// The most references of a message that are looked up.
const REFERENCES_MAX: usize = 100;
/// The most characters of a quoted message that are shown.
const EXCERPT_MAX: usize = 200;

/// What the provider says about the treatment of a message.
#[derive(Clone)]
struct Handling {
    reply: Option<AutoReply>,
    keyword: Option<Keyword>,
    is_aside: bool,
}

/// Stores a message in a conversation, or in the list of messages that were set aside.
pub(super) async fn take(store: &Store, config: &TouchpointConfig, mut message: Message) -> Result {
    let is_loop = is_own_connection(store, config, &message.echo_of).await?;
    let reason = message.set_aside.or(is_loop.then_some(Reason::Loop));
    let handling = Handling {
        reply: message.auto_reply.take(),
        keyword: message.keyword.take(),
        is_aside: message.is_aside,
    };
    let message = prepare(store, config, message).await?;
    let reason = match reason {
        Some(reason) => reason,
        None => match deliver(store, config, &message, handling).await {
            // Another attempt would be refused too, and the messages behind this one would wait for ever.
            Err(Error::Invalid(_) | Error::Conflict(_) | Error::Refused { .. }) => Reason::Unreadable,
            outcome => return outcome,
        },
    };
    let mut tx = store.begin().await?;
    if !ProviderId::lock(&tx, &config.touchpoint, &message.id).await?.is_known(&tx).await? {
        set_aside::add(&mut tx, config, reason, &message).await?;
    }
    tx.commit().await
}

/// Stores the files that came along, so call it outside any transaction.
async fn prepare(store: &Store, config: &TouchpointConfig, mut message: Message) -> Result<Prepared> {
    let id = if message.id.is_empty() { new_id() } else { message.id.clone() };
    let (alias, about) = (mem::take(&mut message.alias), mem::take(&mut message.about));
    let mut key = mem::take(&mut message.thread);
    if let ThreadKey::References(ids) = &mut key {
        ids.truncate(REFERENCES_MAX);
    }
    let from = Sender { name: size_limits::line(&message.from.name), ..message.from.clone() };
    let Fitted { draft, references } = size_limits::message(store, config, message).await?;
    Ok(Prepared { id, alias, about, from, key, body: draft.body, parts: draft.parts, references })
}

async fn deliver(store: &Store, config: &TouchpointConfig, message: &Prepared, handling: Handling) -> Result {
    let customer = Customer::of(store, config, &message.from).await?;
    let customer = customer.writing_to(config, message.body.envelope.as_ref())?;
    transact!(store, |tx| add(tx, config, &customer, message, handling.clone()).boxed().await).await
}

async fn add(
    tx: &mut Tx,
    config: &TouchpointConfig,
    customer: &Customer,
    message: &Prepared,
    handling: Handling,
) -> Result {
    let Handling { reply, keyword, is_aside } = handling;
    let (key, mut draft) = (message.key.clone(), message.draft());
    let envelope = draft.body.envelope.clone().unwrap_or_default();
    let written_at = draft.body.written_at.unwrap_or(tx.now());
    let window_from = reply_window::is_opened_by(&draft.body, is_aside).then_some(written_at);

    let id = ProviderId::lock(tx, &config.touchpoint, &message.id).await?;
    if id.is_known(tx).await? {
        return Ok(());
    }
    sms_links::note_referral(tx, &config.touchpoint, &customer.address, &draft.body.cards).await?;
    let handle = match &key {
        ThreadKey::Sender => Some(customer.handle(tx, config).await?),
        ThreadKey::References(ids) => {
            email_threading::join(tx, config, customer, ids, &mut draft, !is_aside).await?
        }
    };
    let slot = Slot::lock(tx, &handle.unwrap_or_else(new_id)).await?;
    if is_aside && slot.known.is_none() {
        if let Some(reason) = message.reason_without_thread() {
            set_aside::add(tx, config, reason, message).await?;
        }
        return Ok(());
    }
    if let Some(thread) = slot.known.as_ref().filter(|_| !is_aside)
        && let Some(side) = side_conversations::of(tx, thread).await?
    {
        let number = side_conversations::receive(tx, thread, &side, draft).await?;
        return finish(tx, message, thread, number).await;
    }
    let keyword =
        crate::self_service::runs::unless_offered(tx, slot.known.as_ref(), &draft.body.text, keyword).await?;
    let effect = match keyword {
        Some(keyword) => opt_out_keywords::apply(tx, config, &customer.address, keyword, written_at).await?,
        None => Effect::default(),
    };
    draft.body.marks.extend(effect.mark);
    let is_aside = is_aside || effect.mark.is_some();
    let rating = ratings::in_reply(tx, slot.known.as_ref().filter(|_| !is_aside), &draft).await?;
    // A reaction or a keyword is known to need no agent. For thanks and ratings that is a judgement.
    let is_silent = is_aside;
    let is_aside = is_aside || rating.as_ref().is_some_and(|reply| !reply.needs_agent);
    let begins = !is_aside && !slot.is_open() && !draft.body.marks.contains(&Mark::ThirdParty);
    let mut thread = match slot.known {
        // A third party changes neither the thread's subject nor its contact.
        Some(thread) if is_aside || draft.body.marks.contains(&Mark::ThirdParty) => thread,
        _ => customer.enter(tx, config, slot, envelope.subject.clone()).await?,
    };
    if key == ThreadKey::Sender {
        customer.bind(tx, &mut thread).await?;
    }
    quote(tx, &thread, &message.about, &mut draft.body).await?;
    let former = thread.conversation.clone();
    let number = if is_aside {
        put_aside(tx, config, &mut thread, draft).await?
    } else {
        write(tx, config, &mut thread, draft).await?
    };
    reply_window::extend(tx, &thread, window_from).await?;
    if begins {
        ask_name(tx, config, &thread).await?;
    }
    if begins && key == ThreadKey::Sender && customer.is_verified {
        sms_links::follow(tx, &thread, CallerKey::Sender(&customer.address)).await?;
    }
    if let Some(reply) = reply.filter(|_| begins && thread.open && config.settings.flow.is_empty()) {
        auto_reply::send(tx, config, &thread, &envelope, reply).await?;
    }
    effect.answer(tx, &thread).await?;
    if let Some(rating) = rating {
        // With the reply window that this message has opened.
        let thread = threads::get(tx, &thread.id).await?;
        ratings::take_reply(tx, config, &thread, rating).await?;
    }
    if !thread.open {
        let reason = match message.automatic_reason() {
            None if is_silent => None,
            None if blocks::of(tx, &thread.contact).await?.is_some() => Some(Reason::Blocked),
            None => (thread.conversation == former && message.has_signature()).then_some(Reason::Thanks),
            automatic => automatic,
        };
        if let Some(reason) = reason {
            let place = Place { thread: thread.id.clone(), number };
            set_aside::add_link(tx, config, reason, message, place).await?;
        }
    }
    finish(tx, message, &thread, number).await
}

/// Stores a message that staff have released, in a transaction that the caller commits. It goes to an agent, past any
/// block or flow, and gets no automatic reply. `thread` is given if an ended conversation has the message already.
pub(super) async fn deliver_released(
    store: &Store,
    config: &TouchpointConfig,
    message: Prepared,
    thread: Option<&ThreadId>,
) -> Result<(Tx, ConversationId)> {
    let customer = Customer::of(store, config, &message.from).await?;
    let customer = customer.writing_to(config, message.body.envelope.as_ref())?;
    let mut draft = message.draft();
    let subject = draft.body.envelope.as_ref().map(|envelope| envelope.subject.clone()).unwrap_or_default();

    let mut tx = store.begin().await?;
    ProviderId::lock(&tx, &config.touchpoint, &message.id).await?;
    let handle = match (thread, &message.key) {
        (Some(thread), _) => Some(threads::get(&tx, thread).await?.handle),
        (None, ThreadKey::Sender) => Some(customer.handle(&tx, config).await?),
        (None, ThreadKey::References(ids)) => {
            email_threading::join(&mut tx, config, &customer, ids, &mut draft, true).await?
        }
    };
    let is_senders_thread = thread.is_none() && message.key == ThreadKey::Sender;
    let slot = Slot::lock(&tx, &handle.unwrap_or_else(new_id)).await?;
    let mut thread = match slot.known {
        // The sender may be a mail server, whose address the thread's contact must not get.
        Some(thread) => thread,
        None => customer.enter(&mut tx, config, slot, subject).await?,
    };
    if is_senders_thread {
        customer.bind(&mut tx, &mut thread).await?;
    }
    if let Some(side) = side_conversations::of(&tx, &thread).await? {
        let number = side_conversations::receive(&mut tx, &thread, &side, draft).await?;
        finish(&mut tx, &message, &thread, number).await?;
        return Ok((tx, side.id));
    }
    if !thread.open {
        lifecycle::begin_again(&mut tx, config, &mut thread).await?;
    }
    quote(&tx, &thread, &message.about, &mut draft.body).await?;
    let number = write(&mut tx, config, &mut thread, draft).await?;
    let window_from = message.body.written_at.filter(|_| reply_window::is_opened_by(&message.body, false));
    reply_window::extend(&tx, &thread, window_from).await?;
    finish(&mut tx, &message, &thread, number).await?;
    Ok((tx, thread.conversation))
}

/// Records the provider's ids of a stored message, and queues the download of its files.
async fn finish(tx: &mut Tx, message: &Prepared, thread: &Thread, number: i64) -> Result {
    ProviderId::new(tx, &thread.touchpoint, &message.id).bind(tx, &thread.id, number).await?;
    if !message.alias.is_empty() {
        ProviderId::new(tx, &thread.touchpoint, &message.alias).bind(tx, &thread.id, number).await?;
    }
    media::queue(tx, thread, number, message.references.clone()).await
}

/// The rules of another company may write to us like anyone else.
async fn is_own_connection(store: &Store, config: &TouchpointConfig, id: &str) -> Result<bool> {
    let sql =
        "SELECT c.id FROM connection c JOIN domain d ON d.id = c.domain WHERE c.id = $1 AND d.account = $2";
    Ok(!id.is_empty() && store.any(sql, args![id, config.account]).await?)
}

/// Names the message of the same thread that one quotes or amends.
async fn quote(tx: &Tx, thread: &Thread, id: &str, body: &mut Body) -> Result {
    if id.is_empty() {
        return Ok(());
    }
    let place = ProviderId::new(tx, &thread.touchpoint, id).find(tx).await?;
    if let Some(Place { number, .. }) = place.filter(|place| place.thread == thread.id && place.number > 0) {
        body.about = Some(number);
        body.excerpt = format!(
            "{:.EXCERPT_MAX$}",
            message::get(tx, thread, View::All, number).await?.body.preview_text()
        );
    }
    Ok(())
}

async fn ask_name(tx: &mut Tx, config: &TouchpointConfig, thread: &Thread) -> Result {
    if config.connector()?.capabilities.asks_names
        && contacts::get(tx, &thread.contact).await?.name.is_empty()
    {
        outbox::push(tx, &conversation::get(tx, &thread.conversation).await?, Task::FetchName).await?;
    }
    Ok(())
}
