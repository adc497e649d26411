//! Applies the delivery statuses that a provider reports for our messages.

use crate::conversations::threads;
use crate::delivery::delivery_status::Delivery;
use crate::delivery::provider_ids::ProviderId;
use crate::delivery::{sender_threads, sending, watermarks};
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::test_messages;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Store, Tx};
use channels::incoming::{Report, Sender, Status};

pub(super) async fn take(tx: &mut Tx, config: &TouchpointConfig, report: &Report) -> Result {
    let Report { id, own_id, to, status } = report;
    let id = ProviderId::new(tx, &config.touchpoint, id);
    // Our own id is known before the provider's, which the send's outcome brings.
    let own = if own_id.is_empty() {
        None
    } else {
        ProviderId::new(tx, &config.touchpoint, own_id).find(tx).await?
    };
    let place = match own {
        Some(place) => Some(place),
        None => id.find(tx).await?,
    };
    let place = match place {
        Some(place) => Some(place),
        None => ProviderId::lock(tx, &config.touchpoint, &report.id).await?.find(tx).await?,
    };
    let Some(place) = place else { return id.keep_early(tx, &Delivery::from(status)).await };
    let thread = threads::lock(tx, &place.thread).await?;
    id.bind(tx, &thread.id, place.number).await?;
    if !sending::report(tx, &thread, place.number, &Delivery::from(status)).await? {
        return Ok(());
    }
    match (status, to) {
        // The log gets every failure with its code. Health counts only those of the account.
        (Status::Failed(fault), _) => health::record(tx, config, Kind::Send, Some(fault)),
        // A first reply may come under another form of the typed number, or without any.
        (_, Some(to)) if thread.customer_at.is_none() => {
            sender_threads::bind(tx, &thread, &[to.key(), &to.address]).await?;
        }
        _ => {}
    }
    Ok(())
}

pub(super) async fn take_all_until(
    store: &Store,
    config: &TouchpointConfig,
    to: &Sender,
    until: i64,
    status: &Status,
) -> Result {
    let mut tx = store.begin().await?;
    let mut has_reply = false;
    if let Some(thread) = sender_threads::find(&tx, &config.touchpoint, &[to.key()]).await? {
        let thread = threads::lock(&tx, &thread.id).await?;
        has_reply = watermarks::apply(&mut tx, &thread, until, &Delivery::from(status)).await?;
    }
    if !has_reply {
        test_messages::take_watermark(&mut tx, config, to, until, status).await?;
    }
    tx.commit().await
}
