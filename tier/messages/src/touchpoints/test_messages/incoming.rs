//! The statuses of a test message, and the administrator's own message.

use super::markers;
use super::sending::Origin;
use super::state::{Failure, Mode, Progress, RoundTrip};
use crate::customers::address::Address;
use crate::delivery::delivery_status::State;
use crate::delivery::provider_ids::ProviderId;
use crate::touchpoints::health::{self, Kind};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Result, Store, Tx};
use channels::incoming::{Message, Report, Sender, Status, ThreadKey};
use outside::Cause;

/// Records a message that has a round trip's code, or that replies to its e-mail.
///
/// Returns true only if the message is nothing but the code. Any other must also reach the agents: the administrator
/// may have typed a customer's address.
pub(crate) async fn take_reply(store: &Store, config: &TouchpointConfig, message: &Message) -> Result<bool> {
    if message.is_aside || message.set_aside.is_some() || message.amendment.is_some() {
        return Ok(false);
    }
    let references = if let ThreadKey::References(ids) = &message.thread { &ids[..] } else { &[] };
    let referred = references.iter().find(|id| markers::is_id(id)).cloned();
    let code = markers::find_code(&message.text);
    if referred.is_none() && code.is_none() {
        return Ok(false);
    }

    let mut tx = store.begin().await?;
    let sql = "SELECT id FROM round_trip WHERE destination = $1 AND code = $2";
    let with_code: Option<String> = tx.one(sql, args![config.touchpoint, code.unwrap_or_default()]).await?;
    let Some(id) = with_code.or(referred) else { return Ok(false) };
    let Some(mut trip) = RoundTrip::lock(&tx, &config.touchpoint, &id).await? else {
        return Ok(false);
    };
    if trip.progress.received_at.is_none() && !trip.progress.has_expired {
        trip.progress.received_at = Some(tx.now());
        if trip.progress.mode == Mode::ReceiveFirst {
            let from = &message.from;
            let read = Address::read(from.kind, &from.address, "");
            trip.recipient = Some(read.map_or_else(|_| from.address.clone(), |address| address.normal));
            trip.queue_send(&mut tx, &config.domain, &config.touchpoint).await?;
        }
        trip.save(&tx).await?;
    }
    tx.commit().await?;
    Ok(trip.progress.received_at.is_some() && is_only_code(message, &trip.progress.code))
}

fn is_only_code(message: &Message, code: &str) -> bool {
    let has_more = !message.media.is_empty() || !message.cards.is_empty() || !message.unsupported.is_empty();
    !has_more && markers::as_code(&message.text).is_some_and(|found| found == code)
}

/// Records a status that has a round trip's id. Returns false for any other.
pub(crate) async fn take_status(store: &Store, config: &TouchpointConfig, report: &Report) -> Result<bool> {
    let Some(id) = [&report.own_id, &report.id].into_iter().find(|id| markers::is_id(id)) else {
        return Ok(false);
    };
    let mut tx = store.begin().await?;
    let Some(mut trip) = RoundTrip::lock(&tx, &config.touchpoint, id).await? else {
        return Ok(false);
    };
    trip.apply(&mut tx, config, &report.status).await?;
    tx.commit().await.map(|()| true)
}

/// Records that all messages to a recipient until a time have a status, if that has matched no other message.
pub(crate) async fn take_watermark(
    tx: &mut Tx,
    config: &TouchpointConfig,
    to: &Sender,
    until: i64,
    status: &Status,
) -> Result {
    let Some(mut trip) = RoundTrip::lock_latest(tx, &config.touchpoint).await? else {
        return Ok(());
    };
    if trip.sent_to == tx.fingerprint(&to.address)
        && trip.progress.started_at <= until
        && trip.progress.failure.is_none()
    {
        trip.apply(tx, config, status).await?;
    }
    Ok(())
}

/// The newest round trip of a touchpoint or connection.
pub async fn latest(tx: &mut Tx, origin: &Origin) -> Result<Option<Progress>> {
    let Some(mut trip) = RoundTrip::lock_latest(tx, origin.id()).await? else { return Ok(None) };
    if let Origin::Touchpoint(config) = origin {
        trip.collect_statuses(tx, config).await?;
    }
    Ok(Some(trip.progress))
}

impl RoundTrip {
    /// A status that has only the provider's id is stored among those that have found no message.
    async fn collect_statuses(&mut self, tx: &mut Tx, config: &TouchpointConfig) -> Result {
        for id in self.provider_ids.clone() {
            for early in ProviderId::new(tx, &config.touchpoint, &id).take_early(tx).await? {
                let status = match early.state {
                    State::Delivered | State::Read => Status::Delivered,
                    State::Failed => Status::Failed(
                        Cause::from_word(&early.cause).unwrap_or(Cause::Rejected).with(early.detail),
                    ),
                    _ => Status::Sent,
                };
                self.apply(tx, config, &status).await?;
            }
        }
        Ok(())
    }

    async fn apply(&mut self, tx: &mut Tx, config: &TouchpointConfig, status: &Status) -> Result {
        let progress = &mut self.progress;
        progress.accepted_at.get_or_insert(tx.now());
        match status {
            Status::Delivered | Status::Read => {
                progress.delivered_at.get_or_insert(tx.now());
                progress.failure = None;
            }
            Status::Failed(fault) if progress.failure.is_none() && progress.delivered_at.is_none() => {
                progress.failure = Some(Failure::of(fault));
                health::record(tx, config, Kind::RoundTrip, Some(fault));
            }
            Status::Sent | Status::Failed(_) => {}
        }
        self.save(tx).await
    }
}
