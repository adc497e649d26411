//! The job that sends an administrator's test message.

use super::{follow_ups, retry};
use crate::{connections, providers};
use channels::Outgoing;
use channels::email::smtp::sender::{Notice, Sender};
use channels::incoming::Envelope;
use messages::automations::connections::Connection;
use messages::base::jobs;
use messages::delivery::outbox::Job;
use messages::touchpoints::health::Measurement;
use messages::touchpoints::test_messages::{self, Origin, TestMessage};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::Fault;
use web_base::{Result, Tier};

/// The provider's ids for the message, or its refusal without credentials.
type Outcome = std::result::Result<Vec<String>, Fault>;

pub(crate) async fn send(tier: &Tier, job: &Job, id: &str) -> Result {
    let store = &tier.store;
    let Some(origin) = Origin::find(store, &job.place.destination).await? else {
        return retry::never(store, job).await;
    };
    let mut tx = store.begin().await?;
    let message = test_messages::begin_send(&mut tx, &origin, id).await?;
    tx.commit().await?;
    let Some(message) = message else { return retry::never(store, job).await };

    let began_at = store.now();
    let outcome = match &origin {
        Origin::Touchpoint(touchpoint_config) => through_touchpoint(tier, touchpoint_config, message).await?,
        Origin::Connection(connection) => through_connection(tier, connection, message).await?,
    };
    let measurement = Measurement::since(store, began_at);
    let mut tx = store.begin().await?;
    test_messages::finish_send(&mut tx, &origin, id, outcome, measurement).await?;
    jobs::finish(&tx, job).await?;
    Ok(tx.commit().await?)
}

/// It is sent like an agent's message. An automatic e-mail would ask for no bounce.
async fn through_touchpoint(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    message: TestMessage,
) -> Result<Outcome> {
    let TestMessage { id, to, subject, text } = message;
    let opened = providers::Opened::of(tier, touchpoint_config).await?;
    let envelope = Envelope { id, to: vec![to], subject, ..Envelope::default() };
    let outcome = opened.provider.send(Outgoing { envelope, text, ..Outgoing::default() }).await;
    follow_ups::start(tier, touchpoint_config, &opened);
    Ok(outcome.map_err(|fault| opened.redact(fault)))
}

async fn through_connection(tier: &Tier, connection: &Connection, message: TestMessage) -> Result<Outcome> {
    let TestMessage { id, to, subject, text } = message;
    let opened = connections::Opened::of(tier, connection)?;
    let outside = opened.outside();
    let sender = Sender::new(&connection.id, &connection.settings, &opened.connection.credentials);
    let notice = Notice { id: sender.message_id(&id), to: vec![to], subject, text };
    let send = async { sender.announce(outside.http, outside.vault, &notice).await?.transfer().await };
    Ok(send.await.map(|()| Vec::new()).map_err(|fault| opened.redact(fault)))
}
