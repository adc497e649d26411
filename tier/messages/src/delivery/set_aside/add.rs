//! Adds messages to the set-aside list.

use super::Reason;
use super::entry::{address_key, source_key};
use super::metrics::{self, Action};
use crate::content::message::Body;
use crate::customers::address::{Address, email};
use crate::customers::contacts::trusted_identity;
use crate::delivery::prepared_message::Prepared;
use crate::delivery::provider_ids::{Place, ProviderId};
use crate::sql::Json;
use crate::touchpoints::health;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Tx, Write, blobs, master_key, new_id};
use outside::{Cause, Fault};

/// The addresses of one message by which an erasure finds it.
const ADDRESSES_MAX: usize = 30;

/// Keeps a message that is in no conversation. A repeat changes nothing, even after the entry was deleted.
pub(crate) async fn add(
    tx: &mut Tx,
    config: &TouchpointConfig,
    reason: Reason,
    message: &Prepared,
) -> Result {
    if !ProviderId::is_first(tx, &config.touchpoint, &format!("set aside {}", message.id)).await? {
        return Ok(());
    }
    for part in &message.parts {
        blobs::keep(tx, &part.blob).await?;
    }
    health::record(tx, config, health::Kind::Receive, Some(&log_entry(reason)));
    insert(tx, config, reason, message, Place::default()).await
}

/// Lists a message that was stored in an ended conversation, where no agent would notice it.
pub(crate) async fn add_link(
    tx: &mut Tx,
    config: &TouchpointConfig,
    reason: Reason,
    message: &Prepared,
    place: Place,
) -> Result {
    let without_content = Prepared { body: Body::default(), parts: Vec::new(), ..message.clone() };
    insert(tx, config, reason, &without_content, place).await
}

fn log_entry(reason: Reason) -> Fault {
    match reason {
        Reason::Blocked => Cause::Blocked.with(""),
        Reason::Loop => Cause::Ignored.with("it is our own e-mail, or an automatic reply to a rule's e-mail"),
        Reason::Withheld => Cause::Ignored.with("the mail server does not hand over its content"),
        Reason::Unreadable => Cause::Ignored.with("it could not be read or stored"),
        Reason::Automatic | Reason::Bounce | Reason::Reaction | Reason::Thanks => {
            Cause::Ignored.with("it answers none of our messages")
        }
    }
}

async fn insert(
    tx: &mut Tx,
    config: &TouchpointConfig,
    reason: Reason,
    message: &Prepared,
    place: Place,
) -> Result {
    let Prepared { from, body, parts, .. } = message;
    let id = new_id();
    let content = master_key::current(tx).await?.encrypt_json(&id, message);
    let country = trusted_identity::country(tx, config).await?;
    let sender = Address::read(from.kind, &from.address, &country);
    let sender = sender.map_or_else(|_| from.address.clone(), |address| address.normal);

    let hash = |address: &String| tx.fingerprint(&address_key(&config.account, address));
    let mailbox = (config.connector()?.sender_identity)(&config.settings.own).address;
    let mut addresses = [vec![sender.clone(), from.user.clone()], other_addresses(reason, body)].concat();
    addresses.retain(|address| !address.is_empty() && !address.eq_ignore_ascii_case(&mailbox));
    let addresses: Vec<String> = addresses.iter().take(ADDRESSES_MAX).map(hash).collect();

    let blobs: Vec<&String> = parts.iter().map(|part| &part.blob.id).collect();
    let files = body.files.iter().chain(&body.html).chain(&body.original);
    let bytes = (content.len() + files.map(|file| file.size).sum::<usize>()) as i64;
    let source = tx.fingerprint(&source_key(&config.touchpoint, &message.id));
    let row = values![
        id,
        account = config.account,
        domain = config.domain,
        touchpoint = config.touchpoint,
        reason,
        received_at = tx.now(),
        source,
        sender = hash(&sender),
        addresses = addresses.join(" "),
        thread = place.thread,
        number = place.number,
        blobs = Json(blobs),
        bytes,
        content
    ];
    Write::insert("set_aside", row).run(tx).await?;
    metrics::count(tx, reason, Action::Added);
    Ok(())
}

/// The people besides its sender whose data an e-mail holds. A bounce or our own e-mail is about those that it names.
fn other_addresses(reason: Reason, body: &Body) -> Vec<String> {
    let Some(envelope) = &body.envelope else { return Vec::new() };
    let mut words: Vec<&str> = envelope.reply_to.iter().map(String::as_str).collect();
    if matches!(reason, Reason::Bounce | Reason::Loop) {
        let is_separator = |letter: char| letter.is_whitespace() || "<>()[],;:\"".contains(letter);
        words.extend(envelope.to.iter().chain(&envelope.cc).map(String::as_str));
        words.extend(body.text.split(is_separator).chain(body.quote.split(is_separator)));
    }
    words.retain(|word| word.contains('@'));
    words.into_iter().filter_map(|word| email::normal(word.trim_end_matches('.'))).collect()
}
