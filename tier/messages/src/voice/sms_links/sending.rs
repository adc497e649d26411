//! The SMS with a link. It leaves like any reply, from the thread that its recipient's replies go to.

use super::CallerKey;
use crate::accounts::cluster_config;
use crate::content::message::{self, Body, Draft};
use crate::conversations::conversation::{self, Author, Conversation, Ending, Origin};
use crate::conversations::endings;
use crate::conversations::threads::{self, Details, Thread};
use crate::customers::address::{Address, Kind, phone};
use crate::customers::contacts::{self, Identity};
use crate::customers::opt_outs;
use crate::delivery::{auto_reply_limits, sender_threads};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx, encryption};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use channels::AddressKind;
use rlibphonenumber::PhoneNumberType::{FixedLineOrMobile, Mobile};

/// A caller's number can be forged, so that a stranger gets the texts.
const TEXTS_OF_NUMBER: auto_reply_limits::Limit =
    auto_reply_limits::Limit { of: "links ", hour_max: 2, day_max: 4 };
/// Each SMS is paid for, and a forger can show a new number with each call.
const TEXTS_OF_SENDER: auto_reply_limits::Limit =
    auto_reply_limits::Limit { of: "all links ", hour_max: 500, day_max: 2_000 };
/// Short, for an SMS, and still beyond guessing.
const TOKEN_BYTES: usize = 12;

/// A link to send.
pub(crate) struct Link<'a> {
    /// The SMS touchpoint.
    pub(crate) sender: &'a TouchpointConfig,
    /// The touchpoint that it leads to.
    pub(crate) target: &'a TouchpointConfig,
    /// For a chat: the page that shows it.
    pub(crate) page: &'a str,
    /// The caller's number, in its normal form.
    pub(crate) number: &'a str,
    /// The words before it.
    pub(crate) text: &'a str,
}

/// Queues the SMS to the customer of a call whose thread is locked, or returns why it cannot be sent.
pub(crate) async fn send(
    tx: &mut Tx,
    call_thread: &Thread,
    call: &Conversation,
    link: Link<'_>,
) -> Result<std::result::Result<(), &'static str>> {
    if let Some(cause) = refusal_reason(tx, &link).await? {
        return Ok(Err(cause));
    }
    let mut thread = thread_of(tx, link.sender, link.number).await?;
    let conversation = match thread.open {
        true => conversation::get(tx, &thread.conversation).await?,
        false => begin_ended(tx, link.sender, &mut thread, call).await?,
    };
    let text = format!("{} {}", link.text, register_keys(tx, call, &link).await?);
    let body = Body { text, ..Body::default() };
    message::append(tx, &thread, &conversation, Draft { author: Author::Bot, body, ..Draft::default() })
        .await?;
    let target = cluster_config::name(tx, &link.target.touchpoint).await?;
    message::append(tx, call_thread, call, Draft::event(message::Kind::Event, "call_texted", &target, ""))
        .await?;
    Ok(Ok(()))
}

/// Why the SMS must not be sent. If nothing forbids it, it is counted against the limits.
async fn refusal_reason(tx: &mut Tx, Link { sender, number, .. }: &Link<'_>) -> Result<Option<&'static str>> {
    let is_mobile = phone::read(number, None)
        .is_some_and(|number| matches!(number.get_type(), Mobile | FixedLineOrMobile));
    Ok(if !is_mobile {
        Some("the caller's number is no mobile number")
    } else if opt_outs::forbids(tx, &opt_outs::key(tx, sender, number)).await? {
        Some("this number has opted out of SMS")
    } else if !auto_reply_limits::admit(tx, sender, number, &TEXTS_OF_NUMBER).await? {
        Some("the hourly or daily limit of links to this number is reached")
    } else if !auto_reply_limits::admit(tx, sender, &sender.touchpoint, &TEXTS_OF_SENDER).await? {
        Some("the hourly or daily limit of links from this SMS touchpoint is reached")
    } else if !crate::accounts::daily_limits::admit_automatic(tx, sender, number, 1).await? {
        Some("the SMS touchpoint has reached a daily limit, or does not send to this country")
    } else {
        None
    })
}

/// Returns the link's address. A reply to the SMS follows the call too.
async fn register_keys(tx: &Tx, call: &Conversation, link: &Link<'_>) -> Result<String> {
    let Link { sender, target, page, number, .. } = *link;
    CallerKey::Sender(number).register(tx, &sender.touchpoint, &call.thread).await?;
    if target.capabilities()?.address_kind == AddressKind::Phone {
        CallerKey::Sender(number).register(tx, &target.touchpoint, &call.thread).await?;
        return Ok(target.line().link);
    }
    let token = BASE64_URL_SAFE_NO_PAD.encode(encryption::random::<TOKEN_BYTES>());
    // Phones leave a last `-` or `_` out of a link.
    let token = token.replace('-', "A").replace('_', "B");
    CallerKey::Token(&token).register(tx, &target.touchpoint, &call.thread).await?;
    Ok(match page {
        "" => format!("{}?ref={token}", target.line().link),
        page => format!("{page}#call={token}"),
    })
}

/// The locked thread of a number, which is made if it has never written.
async fn thread_of(tx: &mut Tx, sender: &TouchpointConfig, number: &str) -> Result<Thread> {
    let handle = sender_threads::handle(tx, &sender.touchpoint, &[number]).await?;
    if let Some(thread) = threads::lock_handle(tx, &handle).await? {
        return Ok(thread);
    }
    let identity =
        Identity { addresses: vec![Address::read(Kind::Phone, number, "")?], ..Identity::default() };
    let contact = contacts::resolve(tx, &sender.account, &identity).await?;
    let details = Details { reply_to: number.to_owned(), ..Details::default() };
    let mut thread = threads::create(tx, &handle, &sender.touchpoint, &contact, &details).await?;
    contacts::note_address(tx, &thread.id, &sender.account, &identity).await?;
    sender_threads::bind(tx, &thread, &[number]).await?;
    opt_outs::bind(tx, sender, &mut thread, number).await?;
    Ok(thread)
}

/// A conversation that only holds the SMS, so that it takes no agent.
async fn begin_ended(
    tx: &mut Tx,
    sender: &TouchpointConfig,
    thread: &mut Thread,
    call: &Conversation,
) -> Result<Conversation> {
    let mut conversation =
        conversation::insert(tx, thread, &sender.domain, sender.channel, Origin::Outbound, tx.now()).await?;
    conversation::set_continues(tx, &conversation.id, &call.id).await?;
    crate::cases::tracking::begin_closed(tx, thread, &conversation).await?;
    endings::end_unseen(tx, &mut conversation, Ending::Automatic).await?;
    thread.open = false;
    threads::change(tx, &thread.id, |row| row.open = false).await?;
    Ok(conversation)
}
