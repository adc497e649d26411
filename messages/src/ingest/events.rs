//! A provider's events, each in a transaction of its own. A repeat changes nothing, and nothing is refused.

use super::fit::{self, Fitted};
use super::thread::{Slot, write};
use super::{auto_reply, media};
use crate::address::{Address, Kind};
use crate::contacts::{self, Identity, vouching};
use crate::deliveries::Delivery;
use crate::entrances::Entrance;
use crate::message::{self, Author, Draft, Mark, View};
use crate::provider_ids::{Place, ProviderId};
use crate::threads::{self, Details, Thread};
use crate::{Result, Store, Tx, consent, conversations, customer, health, letters, new_id, sending};
use channels::incoming::{Event, Message, Sender, ThreadKey};
use channels::{Cause, Fault};

/// References of a message that are looked up.
const REFERENCES_MAX: usize = 100;

/// Stores an event.
pub async fn take(store: &Store, entrance: &Entrance, event: Event) -> Result {
    match event {
        Event::Message(message) => take_message(store, entrance, *message).await,
        Event::Skipped(reason) => skip(store.begin().await?, entrance, &reason).await,
        Event::Status { id, status } => take_status(store, entrance, &id, &Delivery::from(&status)).await,
        Event::Consent { from, at, is_allowed } => {
            let customer = Customer::of(store, entrance, &from).await?;
            let mut tx = store.begin().await?;
            // A stranger's word may stop messages, and cannot start them.
            if customer.is_proven || !is_allowed {
                let key = consent::key(&tx, entrance, &customer.address);
                consent::set(&mut tx, &key, is_allowed, at.min(store.now())).await?;
            }
            tx.commit().await
        }
    }
}

async fn take_status(store: &Store, entrance: &Entrance, id: &str, status: &Delivery) -> Result {
    let mut tx = store.begin().await?;
    let id = ProviderId::lock(&tx, &entrance.touchpoint, id).await?;
    match id.find(&tx).await? {
        Some(place) => {
            let thread = threads::lock(&tx, &place.thread).await?;
            sending::report(&mut tx, &thread, place.number, status).await?;
        }
        None => id.keep_early(&tx, status).await?,
    }
    tx.commit().await
}

async fn skip(mut tx: Tx, entrance: &Entrance, reason: &Fault) -> Result {
    health::record(&mut tx, entrance, health::Kind::Receive, Some(reason));
    tx.commit().await
}

async fn take_message(store: &Store, entrance: &Entrance, mut message: Message) -> Result {
    let customer = Customer::of(store, entrance, &message.from).await?;
    let key = std::mem::take(&mut message.thread);
    let alias = std::mem::take(&mut message.alias);
    let (reply, is_aside) = (message.auto_reply.take(), message.is_aside);
    let own_id = if message.id.is_empty() { new_id() } else { message.id.clone() };
    let Fitted { mut draft, references } = fit::message(store, entrance, message).await?;
    let envelope = draft.body.envelope.clone().unwrap_or_default();
    let written_at = draft.body.written_at.unwrap_or(store.now());

    let mut tx = store.begin().await?;
    let id = ProviderId::lock(&tx, &entrance.touchpoint, &own_id).await?;
    if id.find(&tx).await?.is_some() {
        return Ok(());
    }
    let handle = match &key {
        ThreadKey::Sender => Some(customer.handle(entrance)),
        ThreadKey::References(ids) => customer.join(&tx, entrance, ids, &mut draft).await?,
    };
    let slot = Slot::lock(&tx, &handle.unwrap_or_else(new_id)).await?;
    let (thread, number) = match slot.known {
        None if is_aside => {
            return skip(tx, entrance, &Cause::Ignored.with("it answers none of our messages")).await;
        }
        Some(thread) if is_aside => {
            let number = put_aside(&mut tx, &thread, draft).await?;
            (thread, number)
        }
        _ => {
            let is_greeted = !slot.is_open() && !draft.body.marks.contains(&Mark::ThirdParty);
            let mut thread = customer.enter(&mut tx, entrance, slot, envelope.subject.clone()).await?;
            let number = write(&mut tx, entrance, &mut thread, draft).await?;
            let sql = "UPDATE thread SET customer_at = $2 WHERE id = $1";
            tx.run(sql, args![thread.id, thread.customer_at.max(Some(written_at))]).await?;
            if let Some(reply) = reply.filter(|_| is_greeted) {
                auto_reply::send(&mut tx, entrance, &thread, &envelope, reply).await?;
            }
            (thread, number)
        }
    };
    id.bind(&tx, &thread.id, number).await?;
    if !alias.is_empty() {
        ProviderId::new(&tx, &entrance.touchpoint, &alias).bind(&tx, &thread.id, number).await?;
    }
    media::queue(&mut tx, &thread, number, references).await?;
    tx.commit().await
}

/// Adds a message to a thread's last conversation, which it neither wakes nor begins again.
async fn put_aside(tx: &mut Tx, thread: &Thread, draft: Draft) -> Result<i64> {
    let conversation = conversations::get(tx, &thread.conversation).await?;
    let draft = Draft { kind: message::Kind::Aside, ..draft.by(Author::Customer, "") };
    message::append(tx, thread, &conversation, draft).await
}

/// The first known message among some ids.
async fn referenced(tx: &Tx, entrance: &Entrance, ids: &[String]) -> Result<Option<Place>> {
    for id in ids.iter().take(REFERENCES_MAX) {
        if let Some(place) = ProviderId::new(tx, &entrance.touchpoint, id).find(tx).await? {
            return Ok(Some(place));
        }
    }
    Ok(None)
}

/// A sender, as far as the channel proves it.
struct Customer {
    /// In its normal form, if it has one.
    address: String,
    is_proven: bool,
    identity: Identity,
    /// Of an unproven sender: its claims, which become suggestions for the contact as a visitor's form does.
    details: Details,
}

impl Customer {
    async fn of(store: &Store, entrance: &Entrance, sender: &Sender) -> Result<Self> {
        let (name, typed) = (fit::line(&sender.name), fit::line(&sender.address));
        let read =
            Address::read(sender.kind, &sender.address, &vouching::country(store, entrance).await?).ok();
        let address = read.as_ref().map_or(typed, |address| address.normal.clone());
        let mut customer = Self {
            details: Details { reply_to: address.clone(), ..Details::default() },
            identity: Identity::default(),
            is_proven: sender.is_proven,
            address,
        };
        match read {
            Some(address) if sender.is_proven => {
                // The address is the name of a new contact alone.
                let is_new =
                    name.is_empty() && contacts::holder(store, &entrance.account, &address).await?.is_none();
                let name = if is_new { address.normal.clone() } else { name };
                customer.identity = Identity { name, addresses: vec![address] }
            }
            _ => {
                let name = if name.is_empty() { customer.address.clone() } else { name };
                let field = if sender.kind == Kind::Id { "address" } else { sender.kind.word() };
                let claims = [("name".to_owned(), name), (field.to_owned(), customer.address.clone())];
                customer.details.form.extend(claims.into_iter().filter(|(_, claim)| !claim.is_empty()));
            }
        }
        Ok(customer)
    }

    fn handle(&self, entrance: &Entrance) -> String {
        threads::handle(
            &entrance.touchpoint,
            if self.is_proven { "sender" } else { "unproven" },
            &self.address,
        )
    }

    /// The handle of the thread that a message refers to. Another's answer to a forward is marked as that.
    async fn join(
        &self,
        tx: &Tx,
        entrance: &Entrance,
        ids: &[String],
        draft: &mut Draft,
    ) -> Result<Option<String>> {
        let Some(place) = referenced(tx, entrance, ids).await? else { return Ok(None) };
        let thread = threads::get(tx, &place.thread).await?;
        let parent = message::get(tx, &thread, View::All, place.number).await?;
        if letters::is_with_others(&parent) && thread.details(tx)?.reply_to != self.address {
            draft.body.marks.push(Mark::ThirdParty);
        }
        Ok(Some(thread.handle))
    }

    /// A thread keeps the customer who began it, and takes the subject of each conversation's first message.
    async fn enter(self, tx: &mut Tx, entrance: &Entrance, slot: Slot, subject: String) -> Result<Thread> {
        let is_new = slot.known.is_none();
        let mut thread = slot.enter(tx, entrance, &self.identity, &Details::default()).await?;
        if is_new {
            let key = consent::key(tx, entrance, &self.address);
            tx.run("UPDATE thread SET address = $2 WHERE id = $1", args![thread.id, key]).await?;
        }
        if !thread.open {
            let former = if is_new { self.details } else { thread.details(tx)? };
            customer::describe(tx, entrance, &mut thread, &Details { subject, ..former }).await?;
        }
        Ok(thread)
    }
}
