//! An agent's acts: answer, note, read, begin.

use crate::address::{self, Address};
use crate::contacts::{self, Identity};
use crate::conversations::{self, Conversation, Origin, Stage};
use crate::entrances::{self, Entrance};
use crate::ingest::Slot;
use crate::limits::{self, PAGE};
use crate::message::{self, Author, Draft, Kind};
use crate::outbox::{self, Task};
use crate::signals::Topic;
use crate::threads::{self, Details, Thread};
use crate::{
    ContactId, ConversationId, Error, Result, Store, Tx, lifecycle, new_id, refusals, resources, sending,
};
use channels::Cause;

/// Silence after an answer until the conversation awaits its customer: two log entries a pause, not two a message.
pub const IDLE_AFTER_MS: i64 = 60_000;

/// Stores an answer of the conversation's owner once, and returns its number.
pub async fn answer(tx: &mut Tx, id: &ConversationId, agent: &str, draft: Draft) -> Result<i64> {
    let draft = draft.by(Author::Agent, &resources::name(tx, agent).await?);
    let (thread, conversation) = conversations::lock(tx, id).await?;
    if let Some(number) = message::repeated(tx, &thread, &draft).await? {
        return Ok(number);
    }
    if !thread.is_open_for(id) {
        return Err(refusals::ended());
    }
    if agent.is_empty() || conversation.owner != agent {
        return Err(refusals::not_owner(resources::name(tx, &conversation.owner).await?));
    }
    if conversation.origin == Origin::External {
        return Err(Error::conflict(wording!(
            "carried_elsewhere",
            "another service carries this conversation: answer there, or write a note"
        )));
    }
    check_channel(tx, &thread, &draft).await?;
    let number = message::append(tx, &thread, &conversation, draft).await?;
    let idle_due = (!conversation.idle).then(|| tx.now() + IDLE_AFTER_MS);
    tx.run(
        "UPDATE conversation SET last_text = $2, idle_due = $3 WHERE id = $1",
        args![id, number, idle_due],
    )
    .await?;
    conversation.wake(tx);
    Ok(number)
}

/// Refuses an answer that its channel cannot carry, or must not.
async fn check_channel(tx: &Tx, thread: &Thread, draft: &Draft) -> Result {
    let connector = entrances::connector(tx, &thread.touchpoint).await?;
    let capabilities = &connector.ok_or(Error::Unknown("touchpoint"))?.capabilities;
    limits::length("message", &draft.body.text, capabilities.text_max)?;
    limits::count("files", draft.body.files.len(), capabilities.files_max)?;
    match sending::barrier(tx, thread, capabilities).await? {
        Some(Cause::OptedOut) => Err(refusals::opted_out()),
        Some(_) => Err(refusals::window_closed()),
        None => Ok(()),
    }
}

/// Stores a note once, and returns its number. The caller has checked the author's right.
pub async fn note(tx: &mut Tx, id: &ConversationId, name: &str, draft: Draft) -> Result<i64> {
    let draft = Draft { kind: Kind::Note, ..draft.by(Author::Agent, name) };
    let (thread, conversation) = conversations::lock(tx, id).await?;
    match message::repeated(tx, &thread, &draft).await? {
        Some(number) => Ok(number),
        None => message::append(tx, &thread, &conversation, draft).await,
    }
}

/// Notes that the owner has seen the messages up to a number.
pub async fn see(tx: &mut Tx, id: &ConversationId, agent: &str, number: i64) -> Result {
    tx.wake(Topic::Work(agent));
    let sql = "INSERT INTO seen (conversation, agent, number)
        SELECT id, owner, $3 FROM conversation WHERE id = $1 AND owner = $2
        ON CONFLICT (conversation, agent) DO UPDATE SET number = $3 WHERE seen.number < $3";
    tx.run(sql, args![id, agent, number]).await
}

/// A contact's only id, or the only one that has used this app. A guess could reach another customer.
async fn customer_id(tx: &Tx, root: &ContactId, touchpoint: &str) -> Result<Address> {
    let sql = "SELECT kind, normal, typed, (SELECT COUNT(*) FROM thread WHERE contact = a.contact AND touchpoint = $2)
        FROM address a WHERE kind = 'id' AND contact IN (SELECT id FROM contact WHERE root = $1)";
    let ids: Vec<(Address, bool)> = tx.all(sql, args![root, touchpoint]).await?;
    match ids.iter().filter(|(_, used)| *used || ids.len() == 1).collect::<Vec<_>>()[..] {
        [(only, _)] => Ok(only.clone()),
        _ if ids.is_empty() => Err(Error::conflict(wording!(
            "no_customer_id",
            "this contact has no customer id for the app: add one first"
        ))),
        _ => Err(Error::conflict(wording!(
            "several_customer_ids",
            "this contact has several customer ids: remove those that the app does not use"
        ))),
    }
}

/// Begins an outbound conversation in an app: one at a time for a customer and touchpoint.
pub async fn reach_out(
    tx: &mut Tx,
    entrance: &Entrance,
    root: &ContactId,
    subject: &str,
    desk: (String, u64),
) -> Result<Conversation> {
    let address = customer_id(tx, root, &entrance.touchpoint).await?;
    let handle = threads::handle(&entrance.touchpoint, "outbound", &address.normal);
    let details = Details {
        subject: subject.trim().to_owned(),
        customer_id: address.normal.clone(),
        ..Details::default()
    };
    let identity = Identity { addresses: vec![address], ..Identity::default() };
    let slot = Slot::lock(tx, &handle).await?;
    if slot.is_open() {
        return Err(Error::conflict(wording!(
            "outbound_open",
            "an outbound conversation with this customer is still open here: continue that one"
        )));
    }
    let mut thread = slot.enter(tx, entrance, &identity, &details).await?;
    thread.set_details(tx, &details).await?;
    lifecycle::begin(tx, entrance, &mut thread, Some(desk)).await
}

/// Begins an outbound conversation of letters, in a thread of its own. `typed` is one of the contact's e-mail addresses,
/// and may be empty if it has only one.
pub async fn write_to(
    tx: &mut Tx,
    entrance: &Entrance,
    root: &ContactId,
    typed: &str,
    subject: &str,
    desk: (String, u64),
) -> Result<Conversation> {
    let wanted =
        Address::read(address::Kind::Email, typed, "").map(|address| address.normal).unwrap_or_default();
    let mut addresses = contacts::addresses(tx, root).await?;
    addresses.retain(|one| one.kind == address::Kind::Email && (typed.is_empty() || one.normal == wanted));
    let [address] = &addresses[..] else {
        return Err(Error::conflict(wording!(
            "no_one_email",
            "choose one of this contact's e-mail addresses, or add one first"
        )));
    };
    let details = Details {
        subject: limits::name("subject", subject)?,
        reply_to: address.normal.clone(),
        ..Details::default()
    };
    let identity = Identity { addresses, ..Identity::default() };
    let mut thread = Slot::lock(tx, &new_id()).await?.enter(tx, entrance, &identity, &details).await?;
    lifecycle::begin(tx, entrance, &mut thread, Some(desk)).await
}

/// Lets a page of conversations await their customers, whose silence has lasted until `at`. True if there may be more.
pub async fn mark_idle(store: &Store, at: i64) -> Result<bool> {
    let due: Vec<ConversationId> = store
        .all(&format!("SELECT id FROM conversation WHERE idle_due <= $1 LIMIT {PAGE}"), args![at])
        .await?;
    for id in &due {
        let mut tx = store.begin().await?;
        let (_, conversation) = conversations::lock(&tx, id).await?;
        let assigned = conversation.stage == Stage::Assigned;
        let sql = "UPDATE conversation SET idle_due = NULL, idle = $3
            WHERE id = $1 AND idle_due <= $2 RETURNING id";
        if tx.any(sql, args![id, at, assigned]).await? && assigned {
            outbox::push(&mut tx, &conversation, Task::Idle).await?;
        }
        tx.commit().await?;
    }
    Ok(due.len() == PAGE)
}
