//! The jobs for small requests to providers: read receipts, names, and checks of credentials. None is retried, because
//! the next message or the next hour makes up for a failure.

use super::retry;
use crate::providers::Opened;
use messages::Store;
use messages::content::message::{self, View};
use messages::conversations::threads::{self, Thread};
use messages::delivery::ingest;
use messages::delivery::outbox::{Job, Task};
use messages::touchpoints::health::{self, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::Checklist;
use web_base::{Result, Tier};

pub(crate) async fn run(tier: &Tier, store: &Store, job: &Job) -> Result {
    if let Some(touchpoint_config) = touchpoint_configs::get(&tier.store, &job.place.destination).await? {
        let opened = Opened::of(tier, &touchpoint_config).await?;
        let thread = || async { threads::get(store, &job.place.thread.clone().into()).await };
        match job.task {
            Task::Receipt(number) => send_receipt(store, &opened, &thread().await?, number).await?,
            Task::FetchName => ask_name(tier, &opened, &touchpoint_config, &thread().await?).await?,
            _ => check(tier, &opened, &touchpoint_config).await?,
        }
    }
    retry::never(store, job).await
}

async fn send_receipt(store: &Store, opened: &Opened, thread: &Thread, number: i64) -> Result {
    let id = message::get(store, thread, View::All, number).await?.body.receipt_id;
    let _ = opened.provider.mark_read(&thread.details(store)?.reply_to, &id).await;
    Ok(())
}

async fn ask_name(
    tier: &Tier,
    opened: &Opened,
    touchpoint_config: &TouchpointConfig,
    thread: &Thread,
) -> Result {
    let Ok(name) = opened.provider.name_of(&thread.details(&tier.store)?.reply_to).await else {
        return Ok(());
    };
    let mut tx = tier.store.begin().await?;
    ingest::name_sender(&mut tx, touchpoint_config, thread, &name).await?;
    Ok(tx.commit().await?)
}

async fn check(tier: &Tier, opened: &Opened, touchpoint_config: &TouchpointConfig) -> Result {
    let began_at = tier.store.now();
    let fault =
        opened.provider.check(&mut Checklist::default()).await.err().map(|fault| opened.redact(fault));
    let measurement = Measurement::since(&tier.store, began_at);
    let mut tx = tier.store.begin().await?;
    health::record_measured(&mut tx, touchpoint_config, Kind::Check, fault.as_ref(), measurement);
    Ok(tx.commit().await?)
}
