//! The start of a round trip.

use super::markers;
use super::sending::Origin;
use super::state::{Language, Mode, Progress, RoundTrip};
use crate::customers::address::{Address, Kind};
use crate::customers::contacts::trusted_identity;
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{Error, Result, Tx};
use automations::Service;

const HOUR_MS: i64 = 3_600_000;
/// Greylisting can delay a first e-mail by a quarter of an hour.
const DURATION_MS: i64 = HOUR_MS / 2;
/// Test messages do not wait behind a backlog, so this is their rate limit.
const PER_HOUR_MAX: i64 = 10;

/// Starts a round trip. The typed address is not used where the administrator must write first.
pub async fn start(tx: &mut Tx, origin: &Origin, typed: &str, language: Language) -> Result<Progress> {
    let (mode, recipient) = plan(tx, origin, typed).await?;
    check_rate(tx, origin.id()).await?;
    let progress = Progress {
        mode,
        code: markers::new_code(),
        started_at: tx.now(),
        expires_at: tx.now() + DURATION_MS,
        ..Progress::default()
    };
    let trip = RoundTrip { id: markers::new_id(), language, recipient, progress, ..RoundTrip::default() };
    trip.insert(tx, origin.id()).await?;
    if trip.recipient.is_some() {
        trip.queue_send(tx, origin.domain(), origin.id()).await?;
    }
    Ok(trip.progress)
}

async fn plan(tx: &Tx, origin: &Origin, typed: &str) -> Result<(Mode, Option<String>)> {
    match origin {
        Origin::Touchpoint(config) if config.connector()?.has_provider() => {
            if config.capabilities()?.reply_window_ms.is_some() {
                return Ok((Mode::ReceiveFirst, None));
            }
            Ok((Mode::SendFirst, Some(recipient(tx, config, typed).await?)))
        }
        Origin::Connection(connection) if connection.service == Service::Mail => {
            Ok((Mode::SendOnly, Some(Address::read(Kind::Email, typed, "")?.normal)))
        }
        _ => Err(Error::invalid("only e-mail, SMS, WhatsApp and Messenger can send a test message")),
    }
}

async fn recipient(tx: &Tx, config: &TouchpointConfig, typed: &str) -> Result<String> {
    let country = trusted_identity::country(tx, config).await?;
    let address = Address::read(config.capabilities()?.address_kind, typed, &country)?.normal;
    let sender_identity = (config.connector()?.sender_identity)(&config.settings.own);
    let own = [config.line().addresses, sender_identity.aliases, vec![sender_identity.address]].concat();
    if own.iter().any(|own| own.eq_ignore_ascii_case(&address)) {
        return Err(Error::invalid(wording!(
            "round_trip_to_itself",
            "this is the touchpoint's own address: enter one from which you can reply"
        )));
    }
    Ok(address)
}

async fn check_rate(tx: &Tx, destination: &str) -> Result {
    tx.exclusively(&format!("round trips {destination}")).await?;
    let sql = "SELECT COUNT(*) FROM round_trip WHERE destination = $1 AND started_at > $2";
    let count: i64 = tx.one(sql, args![destination, tx.now() - HOUR_MS]).await?.unwrap_or(0);
    if count < PER_HOUR_MAX {
        return Ok(());
    }
    let max = PER_HOUR_MAX;
    Err(Error::conflict(wording!(
        "round_trip_limit",
        "the limit is {max} test messages an hour: try again later",
        max
    )))
}
