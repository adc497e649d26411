//! A provider's events, each in a transaction of its own. A repeat changes nothing, and nothing is refused.

use super::sender::Customer;
use super::{provider_message, statuses};
use crate::content::message::{self, Draft};
use crate::conversations::{conversation, threads};
use crate::customers::contacts::{self, Authority};
use crate::customers::opt_outs;
use crate::delivery::provider_ids::ProviderId;
use crate::delivery::{sender_threads, set_aside};
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::test_messages;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Patience, Result, Store, Tx};
use channels::incoming::Event;

/// Stores an event.
pub async fn take(store: &Store, config: &TouchpointConfig, event: Event) -> Result {
    let came_at =
        if let Event::Message(message) = &event { message.received_at.or(message.written_at) } else { None };
    let store = &store.replaying(came_at.and_then(|at| store.replay_of(at)));
    let touchpoint = &config.touchpoint;
    match event {
        Event::Message(message) if test_messages::take_reply(store, config, &message).await? => Ok(()),
        Event::Status(report) if test_messages::take_status(store, config, &report).await? => Ok(()),
        Event::Message(message) => provider_message::take(store, config, *message).await,
        Event::Status(report) => {
            transact!(store, |tx| {
                tx.patience = Patience::Long;
                statuses::take(tx, config, &report).await
            })
            .await
        }
        Event::Watermark { to, until, status } => {
            statuses::take_all_until(store, config, &to, until, &status).await
        }
        Event::Recovered(id) => set_aside::remove_recovered(store, config, &id).await,
        Event::Consent { id, from, at, is_allowed } => {
            let customer = Customer::of(store, config, &from).await?;
            let mut tx = store.begin().await?;
            // An unverified sender can opt out, but cannot opt in.
            if (customer.is_verified || !is_allowed) && ProviderId::is_first(&tx, touchpoint, &id).await? {
                let key = opt_outs::key(&tx, config, &customer.address);
                opt_outs::set(&mut tx, &key, is_allowed, at.min(store.now())).await?;
            }
            tx.commit().await
        }
        Event::NewAddress { id, former, new } => {
            let former = Customer::of(store, config, &former).await?;
            let new = Customer::of(store, config, &new).await?;
            let mut tx = store.begin().await?;
            if ProviderId::is_first(&tx, touchpoint, &id).await? {
                change_address(&mut tx, config, &former, &new).await?;
            }
            tx.commit().await
        }
        Event::Alert { id, fault } => {
            let mut tx = store.begin().await?;
            if ProviderId::is_first(&tx, touchpoint, &id).await? {
                health::record(&mut tx, config, Kind::Alert, Some(&fault));
            }
            tx.commit().await
        }
    }
}

/// The thread continues under the new address. The contact keeps the previous one too.
async fn change_address(tx: &mut Tx, config: &TouchpointConfig, former: &Customer, new: &Customer) -> Result {
    let Some(thread) = sender_threads::find(tx, &config.touchpoint, &former.keys()).await? else {
        return Ok(());
    };
    let mut thread = threads::lock(tx, &thread.id).await?;
    sender_threads::release(tx, &thread, &former.keys()).await?;
    match sender_threads::find(tx, &config.touchpoint, &new.keys()).await? {
        // The notice has come after a first message from the new address.
        Some(later) => contacts::merge(tx, &later.contact, &thread.contact, Authority::Company).await?,
        None => sender_threads::bind(tx, &thread, &new.keys()).await.map(drop)?,
    }
    new.take_over(tx, &mut thread, former).await?;
    let conversation = conversation::get(tx, &thread.conversation).await?;
    let event = Draft::event(message::Kind::Event, "new_address", "", &new.address);
    message::append(tx, &thread, &conversation, event).await.map(drop)
}
