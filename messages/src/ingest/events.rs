//! A provider's events, each in a transaction of its own. A repeat changes nothing, and nothing is refused.

use super::fit::{self, Fitted};
use super::media;
use super::thread::{Slot, write};
use crate::address::{Address, Kind};
use crate::contacts::{Identity, vouching};
use crate::deliveries::{self, Delivery, Source};
use crate::entrances::Entrance;
use crate::provider_ids::ProviderId;
use crate::threads::{self, Details, Thread};
use crate::{Result, Store, Tx, consent, customer, new_id};
use channels::incoming::{Event, Message, Sender, ThreadKey};

/// References of a message that are looked up.
const REFERENCES_MAX: usize = 100;

/// Stores an event.
pub async fn take(store: &Store, entrance: &Entrance, event: Event) -> Result {
    match event {
        Event::Message(message) => take_message(store, entrance, *message).await,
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
            deliveries::record(&mut tx, &thread, place.number, status, Source::Provider).await?;
        }
        None => id.keep_early(&tx, status).await?,
    }
    tx.commit().await
}

async fn take_message(store: &Store, entrance: &Entrance, mut message: Message) -> Result {
    let customer = Customer::of(store, entrance, &message.from).await?;
    let key = std::mem::take(&mut message.thread);
    let own_id = if message.id.is_empty() { new_id() } else { message.id.clone() };
    let Fitted { draft, references } = fit::message(store, entrance, message).await?;
    let subject = draft.body.envelope.as_ref().map(|envelope| envelope.subject.clone()).unwrap_or_default();
    let written_at = draft.body.written_at.unwrap_or(store.now());

    let mut tx = store.begin().await?;
    let id = ProviderId::lock(&tx, &entrance.touchpoint, &own_id).await?;
    if id.find(&tx).await?.is_some() {
        return Ok(());
    }
    let handle = match key {
        ThreadKey::Sender => customer.handle(entrance),
        ThreadKey::References(ids) => referenced(&tx, entrance, &ids).await?.unwrap_or_else(new_id),
    };
    let mut thread = customer.enter(&mut tx, entrance, &handle, subject).await?;
    let number = write(&mut tx, entrance, &mut thread, draft).await?;
    id.bind(&tx, &thread.id, number).await?;
    media::queue(&mut tx, &thread, number, references).await?;
    let sql = "UPDATE thread SET customer_at = $2 WHERE id = $1";
    tx.run(sql, args![thread.id, thread.customer_at.max(Some(written_at))]).await?;
    tx.commit().await
}

/// The handle of the thread of the first known message.
async fn referenced(tx: &Tx, entrance: &Entrance, ids: &[String]) -> Result<Option<String>> {
    for id in ids.iter().take(REFERENCES_MAX) {
        if let Some(place) = ProviderId::new(tx, &entrance.touchpoint, id).find(tx).await? {
            return Ok(Some(threads::get(tx, &place.thread).await?.handle));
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
                customer.identity = Identity { name, addresses: vec![address] }
            }
            _ => {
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

    /// A thread keeps the customer who began it, and takes the subject of each conversation's first message.
    async fn enter(self, tx: &mut Tx, entrance: &Entrance, handle: &str, subject: String) -> Result<Thread> {
        let slot = Slot::lock(tx, handle).await?;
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
