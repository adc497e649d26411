//! Receives providers' webhooks. Each is verified, made durable, and then acknowledged.

mod intake;
mod unverified;

use crate::providers::Opened;
use access::budget::SMALL_BYTES_MAX;
use axum::extract::Path;
use axum::http::{Method, header};
use axum::response::{IntoResponse, Response};
use channels::incoming::Event;
use channels::{Channel, Connector, Handshake, Hook, SharedHook, VerifiedWebhook, Webhook, registry};
use messages::base::limits;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::provider_addresses;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use outside::{Cause, Fault};
use std::collections::BTreeSet;
use std::time::Duration;
use web_base::http::{Request, parse_off_thread};
use web_base::{Problem, Result, Tier};

/// Meta's have up to 3 MB.
const BYTES_MAX: usize = 4 << 20;
/// Numbers or Pages of one webhook.
const RECIPIENTS_MAX: usize = 1_000;
/// Anyone who knows the address can cause a refusal, so few are written to the log.
const LOGGED_EVERY: Duration = Duration::from_secs(1);

/// `key` is that of a touchpoint, or the name of a connector whose touchpoints share an address.
pub async fn receive(Path(key): Path<String>, request: Request) -> Result<Response> {
    match registry::named(&key).and_then(|connector| Some((connector, connector.hook?.shared?))) {
        Some((connector, shared)) if request.head.method == Method::GET => {
            reply_to_handshake(&request, connector, shared).await
        }
        Some((connector, shared)) => receive_shared(request, connector, shared).await,
        None => receive_own(request, &key).await,
    }
}

async fn receive_own(mut request: Request, key: &str) -> Result<Response> {
    let touchpoint_config = touchpoint_configs::by_public_key(&request.tier.store, key).await?;
    let Some(touchpoint_config) = touchpoint_config else {
        return unverified::count(&request).and(Err(Problem::unknown("touchpoint")));
    };
    unverified::screen(&request, touchpoint_config.connector()?)?;
    let opened = Opened::of(&request.tier, &touchpoint_config).await?;
    request.sender.account.clone_from(&touchpoint_config.account);
    let arrival = arrival(&mut request).await?;
    let verified = verify(&request, &opened, &arrival);
    if verified.is_err() {
        unverified::count(&request)?;
    }
    let events = match verified.and_then(|()| events(&opened, &arrival)) {
        Ok(events) => events,
        Err(fault) => return Err(refuse(&request.tier, &touchpoint_config, &opened.redact(fault)).await),
    };
    let sibling = sibling(&request.tier, &touchpoint_config, &arrival).await?;
    let (recipient, events) =
        match sibling.filter(|sibling| sibling.touchpoint != touchpoint_config.touchpoint) {
            // Its own settings decide how the webhook is read.
            Some(sibling) => {
                let opened = Opened::of(&request.tier, &sibling).await?;
                (sibling, self::events(&opened, &arrival).unwrap_or(events))
            }
            None => (touchpoint_config, events),
        };
    intake::take(&request.tier, &recipient, &arrival, events).await?;
    Ok(reply(recipient.connector()?))
}

/// The account's touchpoint with the number that a webhook names.
async fn sibling(
    tier: &Tier,
    called: &TouchpointConfig,
    arrival: &VerifiedWebhook,
) -> Result<Option<TouchpointConfig>> {
    let Some(address) = called.connector()?.hook.and_then(|hook| (hook.recipient)(&arrival.body)) else {
        return Ok(None);
    };
    let Some(named) =
        provider_addresses::touchpoint_of_verified(&tier.store, called.channel, &address).await?
    else {
        return Ok(None);
    };
    let named = touchpoint_configs::get(&tier.store, &named).await?;
    Ok(named.filter(|named| named.account == called.account && named.connector == called.connector))
}

async fn by_address(tier: &Tier, channel: Channel, address: &str) -> Result<Option<TouchpointConfig>> {
    match provider_addresses::touchpoint(&tier.store, channel, address).await? {
        Some(touchpoint) => Ok(touchpoint_configs::get(&tier.store, &touchpoint).await?),
        None => Ok(None),
    }
}

async fn reply_to_handshake(
    request: &Request,
    connector: &Connector,
    shared: SharedHook,
) -> Result<Response> {
    let Handshake { key, challenge } = (shared.handshake)(request.head.uri.query().unwrap_or_default());
    let touchpoint_config =
        touchpoint_configs::by_public_key(&request.tier.store, &limits::name("token", &key)?).await?;
    let touchpoint_config =
        touchpoint_config.filter(|touchpoint_config| touchpoint_config.connector == connector.name);
    let touchpoint_config = touchpoint_config
        .ok_or_else(|| Problem::forbidden("wrong verify token: copy it from the touchpoint's Install"))?;
    log(&request.tier, &touchpoint_config, None).await?;
    Ok(challenge.into_response())
}

/// Each touchpoint checks the signature with its own secret. A webhook for no touchpoint is acknowledged too, because
/// after too many refusals the provider would stop sending those of the others.
async fn receive_shared(mut request: Request, connector: &Connector, shared: SharedHook) -> Result<Response> {
    unverified::screen(&request, connector)?;
    let arrival = arrival(&mut request).await?;
    let is_small = arrival.body.len() <= SMALL_BYTES_MAX;
    let read = move || (recipients(shared, &arrival), arrival);
    let (recipients, arrival) =
        if is_small { read() } else { parse_off_thread(&request.sender, read).await? };
    let recipients =
        recipients.or_else(|problem| unverified::count_unclaimed(&request, connector).and(Err(problem)))?;
    let (tier, mut refusal, mut is_kept, mut is_verified) = (&request.tier, None, false, false);
    for address in recipients {
        let Some(touchpoint_config) = by_address(tier, connector.channel, &address).await? else { continue };
        let opened = Opened::of(tier, &touchpoint_config).await?;
        let verified = verify(&request, &opened, &arrival);
        is_verified |= verified.is_ok();
        match verified.and_then(|()| events(&opened, &arrival)) {
            Ok(events) => {
                intake::take(tier, &touchpoint_config, &arrival, events).await?;
                is_kept = true;
            }
            Err(fault) => refusal = Some(refuse(tier, &touchpoint_config, &opened.redact(fault)).await),
        }
    }
    match &refusal {
        _ if is_verified => {}
        Some(_) => unverified::count(&request)?,
        None => unverified::count_unclaimed(&request, connector)?,
    }
    refusal.filter(|_| !is_kept).map_or_else(|| Ok(reply(connector)), Err)
}

fn recipients(shared: SharedHook, arrival: &VerifiedWebhook) -> Result<BTreeSet<String>> {
    let named = (shared.recipients)(&arrival.body).map_err(|fault| Problem::invalid(fault.detail))?;
    let recipients = BTreeSet::from_iter(named);
    limits::count("recipients", recipients.len(), RECIPIENTS_MAX)?;
    Ok(recipients)
}

async fn arrival(request: &mut Request) -> Result<VerifiedWebhook> {
    let query = request.head.uri.query().unwrap_or_default().to_owned();
    Ok(VerifiedWebhook { query, body: request.bytes(BYTES_MAX).await?, came_at: request.tier.store.now() })
}

fn verify(request: &Request, opened: &Opened, arrival: &VerifiedWebhook) -> std::result::Result<(), Fault> {
    opened.provider.verify(&Webhook { head: &request.head, body: &arrival.body })?;
    unverified::note_provider(request);
    Ok(())
}

/// A batch gives none: it is of many customers, and is read by its job alone.
fn events(opened: &Opened, arrival: &VerifiedWebhook) -> std::result::Result<Vec<Event>, Fault> {
    if arrival.body.len() > SMALL_BYTES_MAX { Ok(Vec::new()) } else { opened.events(arrival) }
}

fn reply(connector: &Connector) -> Response {
    let Hook { reply_type, reply, .. } = connector.hook.unwrap_or(Hook::PLAIN);
    ([(header::CONTENT_TYPE, reply_type)], reply).into_response()
}

async fn refuse(tier: &Tier, touchpoint_config: &TouchpointConfig, fault: &Fault) -> Problem {
    if tier.limiter.is_due(&format!("refused webhook {}", touchpoint_config.touchpoint), LOGGED_EVERY) {
        let _ = log(tier, touchpoint_config, Some(fault)).await;
    }
    match fault.cause {
        Cause::Signature => Problem::unauthenticated(fault.detail.as_str()),
        _ => Problem::invalid(&fault.detail),
    }
}

async fn log(tier: &Tier, touchpoint_config: &TouchpointConfig, fault: Option<&Fault>) -> Result {
    let mut tx = tier.store.begin().await?;
    health::record(&mut tx, touchpoint_config, Kind::Receive, fault);
    Ok(tx.commit().await?)
}
