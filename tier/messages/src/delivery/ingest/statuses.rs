//! A provider's word on our answers.

use crate::conversations::threads;
use crate::delivery::deliveries::{self, Delivery};
use crate::delivery::provider_ids::ProviderId;
use crate::delivery::{senders, sending};
use crate::touchpoints::entrances::Entrance;
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::round_trips;
use crate::{Result, Store};
use channels::incoming::{Report, Sender, Status};

pub(super) async fn take(
    store: &Store,
    entrance: &Entrance,
    Report { id, own_id, to, status }: Report,
) -> Result {
    let mut tx = store.begin().await?;
    let id = ProviderId::lock(&tx, &entrance.touchpoint, &id).await?;
    let place = match id.find(&tx).await? {
        None if !own_id.is_empty() => ProviderId::new(&tx, &entrance.touchpoint, &own_id).find(&tx).await?,
        place => place,
    };
    let Some(place) = place else {
        id.keep_early(&tx, &Delivery::from(&status)).await?;
        return tx.commit().await;
    };
    let thread = threads::lock(&tx, &place.thread).await?;
    id.bind(&tx, &thread.id, place.number).await?;
    if !sending::report(&mut tx, &thread, place.number, &Delivery::from(&status)).await? {
        return tx.commit().await;
    }
    match (&status, &to) {
        // The log gets every failure with its code. Health counts only those of the account.
        (Status::Failed(fault), _) => {
            health::record(&mut tx, entrance, Kind::Send, Some(fault));
        }
        // A first reply may come under another form of the typed number, or without any.
        (_, Some(to)) if thread.customer_at.is_none() => {
            senders::bind(&tx, &thread, &[to.key(), &to.address]).await?;
        }
        _ => {}
    }
    tx.commit().await
}

pub(super) async fn take_all_until(
    store: &Store,
    entrance: &Entrance,
    to: &Sender,
    until: i64,
    status: &Status,
) -> Result {
    let mut tx = store.begin().await?;
    let mut numbers = Vec::new();
    if let Some(thread) = senders::find(&tx, &entrance.touchpoint, &[to.key()]).await? {
        let thread = threads::lock(&tx, &thread.id).await?;
        numbers = deliveries::left_until(&tx, &thread, until).await?;
        for number in &numbers {
            sending::report(&mut tx, &thread, *number, &Delivery::from(status)).await?;
        }
    }
    if numbers.is_empty() {
        round_trips::take_watermark(&mut tx, entrance, to, until, status).await?;
    }
    tx.commit().await
}
