//! Providers' webhooks. One is checked, stored and answered; a job then works on it.

use crate::http::{Client, Request, apart};
use crate::provider::Opened;
use crate::{Problem, Result, Tier};
use access::budget::SMALL_BYTES_MAX;
use axum::extract::Path;
use axum::http::{Method, header};
use axum::response::{IntoResponse, Response};
use channels::{Arrival, Cause, Connector, Fault, Handshake, Hook, SharedHook, Webhook, registry};
use messages::entrances::{self, Entrance};
use messages::health::{self, Kind};
use messages::{arrivals, ingest, limits, lines};
use std::collections::BTreeSet;
use std::time::Duration;

/// Meta's have up to 3 MB.
const BYTES_MAX: usize = 4 << 20;
/// Numbers or Pages of one webhook.
const RECIPIENTS_MAX: usize = 1_000;
/// Anyone who knows the address can cause a refusal, so few are written to the log.
const LOGGED_EVERY: Duration = Duration::from_secs(1);

/// `key` is that of a touchpoint, or the name of a connector whose touchpoints share an address.
pub(crate) async fn receive(Path(key): Path<String>, request: Request) -> Result<Response> {
    match registry::named(&key).and_then(|connector| Some((connector, connector.hook?.shared?))) {
        Some((connector, shared)) if request.head.method == Method::GET => {
            shake_hands(&request, connector, shared).await
        }
        Some((connector, shared)) => receive_shared(request, connector, shared).await,
        None => receive_own(request, &key).await,
    }
}

async fn receive_own(mut request: Request, key: &str) -> Result<Response> {
    let entrance = entrances::by_public_key(&request.tier.store, key).await?;
    let entrance = entrance.ok_or_else(|| Problem::unknown("touchpoint"))?;
    let opened = Opened::of(&request.tier, &entrance).await?;
    request.sender = Client::App(entrance.touchpoint.clone());
    let arrival = arrival(&mut request).await?;
    keep(&request, &entrance, &opened, &arrival).await?;
    Ok(reply(entrance.connector()?))
}

async fn shake_hands(request: &Request, connector: &Connector, shared: SharedHook) -> Result<Response> {
    let Handshake { key, challenge } = (shared.handshake)(request.head.uri.query().unwrap_or_default());
    let entrance = entrances::by_public_key(&request.tier.store, &limits::name("token", &key)?).await?;
    let entrance = entrance.filter(|entrance| entrance.connector == connector.name);
    let entrance = entrance
        .ok_or_else(|| Problem::forbidden("wrong verify token: copy it from the touchpoint's Install"))?;
    log(&request.tier, &entrance, None).await?;
    Ok(challenge.into_response())
}

/// Each touchpoint checks the signature with its own secret. What is for none is answered all the same: after too many
/// refusals the provider would stop calling for the others.
async fn receive_shared(mut request: Request, connector: &Connector, shared: SharedHook) -> Result<Response> {
    let arrival = arrival(&mut request).await?;
    let is_small = arrival.body.len() <= SMALL_BYTES_MAX;
    let read = move || ((shared.recipients)(&arrival.body), arrival);
    let (recipients, arrival) = if is_small { read() } else { apart(read).await? };
    let recipients = BTreeSet::from_iter(recipients.map_err(|fault| Problem::invalid(fault.detail))?);
    limits::count("recipients", recipients.len(), RECIPIENTS_MAX)?;
    let (store, mut refusal, mut is_kept) = (&request.tier.store, None, false);
    for address in recipients {
        let Some(touchpoint) = lines::touchpoint(store, connector.channel, &address).await? else { continue };
        let Some(entrance) = entrances::get(store, &touchpoint).await? else { continue };
        match keep(&request, &entrance, &Opened::of(&request.tier, &entrance).await?, &arrival).await {
            Ok(()) => is_kept = true,
            Err(problem) if problem.is_passing() => return Err(problem),
            Err(problem) => refusal = Some(problem),
        }
    }
    refusal.filter(|_| !is_kept).map_or_else(|| Ok(reply(connector)), Err)
}

async fn arrival(request: &mut Request) -> Result<Arrival> {
    let query = request.head.uri.query().unwrap_or_default().to_owned();
    Ok(Arrival { query, body: request.bytes(BYTES_MAX).await?, came_at: request.tier.store.now() })
}

async fn keep(request: &Request, entrance: &Entrance, opened: &Opened, arrival: &Arrival) -> Result {
    let verified = opened.provider.verify(&Webhook { head: &request.head, body: &arrival.body });
    // A batch is of many customers, and is read by its job alone.
    let is_batch = arrival.body.len() > SMALL_BYTES_MAX;
    let events =
        match verified.and_then(|()| if is_batch { Ok(Vec::new()) } else { opened.provider.read(arrival) }) {
            Ok(events) => events,
            Err(fault) => return Err(refuse(&request.tier, entrance, &opened.redact(fault)).await),
        };
    let customer = ingest::only_customer(&events).unwrap_or_default();
    Ok(arrivals::keep(&request.tier.store, entrance, arrival, customer).await?)
}

fn reply(connector: &Connector) -> Response {
    let Hook { reply_type, reply, .. } = connector.hook.unwrap_or(Hook::PLAIN);
    ([(header::CONTENT_TYPE, reply_type)], reply).into_response()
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
