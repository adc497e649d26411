//! Providers' webhooks. One is answered once its events are stored.

use crate::http::{Client, Request};
use crate::provider::Opened;
use crate::{Problem, Result, Tier};
use axum::extract::Path;
use axum::response::{IntoResponse, Response};
use channels::incoming::{Event, Status};
use channels::{Cause, Fault, Received, Webhook};
use messages::entrances::{self, Entrance};
use messages::health::{self, Kind};
use messages::ingest;
use std::time::Duration;

/// Meta's have up to 3 MB.
const BYTES_MAX: usize = 4 << 20;
/// Anyone who knows the address can cause a refusal, so few are written to the log.
const LOGGED_EVERY: Duration = Duration::from_secs(1);

pub(crate) async fn receive(Path(key): Path<String>, mut request: Request) -> Result<Response> {
    let tier = std::sync::Arc::clone(&request.tier);
    let entrance = entrances::by_public_key(&tier.store, &key).await?;
    let entrance = entrance.ok_or_else(|| Problem::unknown("touchpoint"))?;
    let opened = Opened::of(&tier, &entrance).await?;
    request.sender = Client::App(entrance.touchpoint.clone());
    let body = request.bytes(BYTES_MAX).await?;
    let Received { mut events, reply } =
        match opened.provider.receive(&Webhook { head: &request.head, body: &body }) {
            Ok(received) => received,
            Err(fault) => return Err(refuse(&tier, &entrance, &opened.redact(fault)).await),
        };
    for event in &mut events {
        if let Event::Status { status: Status::Failed(fault), .. } = event {
            *fault = opened.redact(fault.clone());
        }
    }
    ingest::take_all(&tier.store, &entrance, events).await?;
    // The events are safe, whatever becomes of this.
    let _ = log(&tier, &entrance, None).await;
    Ok(reply.into_response())
}

async fn refuse(tier: &Tier, entrance: &Entrance, fault: &Fault) -> Problem {
    if tier.limiter.is_due(&format!("refused webhook {}", entrance.touchpoint), LOGGED_EVERY) {
        let _ = log(tier, entrance, Some(fault)).await;
    }
    match fault.cause {
        Cause::Signature => Problem::unauthenticated(fault.detail.as_str()),
        _ => Problem::invalid(&fault.detail),
    }
}

async fn log(tier: &Tier, entrance: &Entrance, fault: Option<&Fault>) -> Result {
    let mut tx = tier.store.begin().await?;
    health::record(&mut tx, entrance, Kind::Receive, fault);
    Ok(tx.commit().await?)
}
