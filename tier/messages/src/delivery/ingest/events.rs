//! A provider's events, each in a transaction of its own. A repeat changes nothing, and nothing is refused.

use super::sender::Customer;
use super::{statuses, written};
use crate::content::message::{self, Draft};
use crate::conversations::{conversations, threads};
use crate::customers::consent;
use crate::customers::contacts::{self, Authority};
use crate::delivery::provider_ids::ProviderId;
use crate::delivery::{senders, set_aside};
use crate::touchpoints::entrances::Entrance;
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::round_trips;
use crate::{Result, Store, Tx};
use channels::incoming::Event;

/// Stores an event.
pub async fn take(store: &Store, entrance: &Entrance, event: Event) -> Result {
    let came_at =
        if let Event::Message(message) = &event { message.received_at.or(message.written_at) } else { None };
    let store = &store.replaying(came_at.and_then(|at| store.replay_of(at)));
    let touchpoint = &entrance.touchpoint;
    match event {
        Event::Message(message) if round_trips::take_reply(store, entrance, &message).await? => Ok(()),
        Event::Status(report) if round_trips::take_status(store, entrance, &report).await? => Ok(()),
        Event::Message(message) => written::take(store, entrance, *message).await,
        Event::Status(report) => statuses::take(store, entrance, report).await,
        Event::Watermark { to, until, status } => {
            statuses::take_all_until(store, entrance, &to, until, &status).await
        }
        Event::Recovered(id) => set_aside::remove_recovered(store, entrance, &id).await,
        Event::Consent { id, from, at, is_allowed } => {
            let customer = Customer::of(store, entrance, &from).await?;
            let mut tx = store.begin().await?;
            // A stranger's word may stop messages, and cannot start them.
            if (customer.is_proven || !is_allowed) && ProviderId::is_first(&tx, touchpoint, &id).await? {
                let key = consent::key(&tx, entrance, &customer.address);
                consent::set(&mut tx, &key, is_allowed, at.min(store.now())).await?;
            }
            tx.commit().await
        }
        Event::NewAddress { id, former, new } => {
            let former = Customer::of(store, entrance, &former).await?;
            let new = Customer::of(store, entrance, &new).await?;
            let mut tx = store.begin().await?;
            if ProviderId::is_first(&tx, touchpoint, &id).await? {
                change_address(&mut tx, entrance, &former, &new).await?;
            }
            tx.commit().await
        }
        Event::Alert { id, fault } => {
            let mut tx = store.begin().await?;
            if ProviderId::is_first(&tx, touchpoint, &id).await? {
                health::record(&mut tx, entrance, Kind::Alert, Some(&fault));
            }
            tx.commit().await
        }
    }
}

/// The thread goes on under the new address. The contact keeps the former one too.
async fn change_address(tx: &mut Tx, entrance: &Entrance, former: &Customer, new: &Customer) -> Result {
    let Some(thread) = senders::find(tx, &entrance.touchpoint, &former.keys()).await? else { return Ok(()) };
    let mut thread = threads::lock(tx, &thread.id).await?;
    senders::release(tx, &thread, &former.keys()).await?;
    match senders::find(tx, &entrance.touchpoint, &new.keys()).await? {
        // The notice has come after a first message from the new address.
        Some(later) => contacts::merge(tx, &later.contact, &thread.contact, Authority::Company).await?,
        None => senders::bind(tx, &thread, &new.keys()).await.map(drop)?,
    }
    new.take_over(tx, &mut thread, former).await?;
    let conversation = conversations::get(tx, &thread.conversation).await?;
    let event = Draft::event(message::Kind::Event, "new_address", "", &new.address);
    message::append(tx, &thread, &conversation, event).await.map(drop)
}
