//! Builds and tests a voice touchpoint's SIP account, and translates the PBX's errors for the touchpoint's health.

use crate::Tier;
use crate::providers::store_fault;
use channels::voice::{ERRORS, PASSWORD, Settings, SipTransport};
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Direction, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::{Cause, Checklist, Fault, Trace};
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, UdpSocket};
use std::sync::Arc;
use tokio_rustls::rustls::pki_types::ServerName;
use voice::sip::{self, Account, Transport};
use voice::{Attempt, Number, Prefixes};

/// A longer `Retry-After` is cut to this, which is what an overloaded FreeSWITCH asks for.
const RETRY_AFTER_MS_MAX: u128 = 300_000;

/// The account, enabled or not. The PBX's name is looked up again, and passes the tier's guard of addresses.
pub(crate) async fn account(tier: &Tier, touchpoint_config: &TouchpointConfig) -> Result<Account, Fault> {
    let settings: Settings = touchpoint_config.settings.own().map_err(store_fault)?;
    let mut credentials =
        credentials::get(&tier.store, &touchpoint_config.touchpoint).await.map_err(store_fault)?;
    // The client for providers is not used here, because an extension may have opened more networks to it.
    let mut servers = settings.server().resolve(&tier.outgoing).await?;
    let own =
        tier.config.sip_listen.or_else(|| servers.iter().find_map(|server| own_address_towards(*server)));
    let own = own.ok_or_else(|| Cause::PbxDown.with("this machine has no route to the PBX"))?;
    servers.retain(|server| server.is_ipv4() == own.is_ipv4());
    if servers.is_empty() {
        return Err(Cause::PbxDown.with(format_args!("the PBX has no address of the same kind as {own}")));
    }
    Ok(Account {
        servers,
        domain: settings.domain(),
        user: Number::new(&settings.user).map_err(|error| Cause::PbxRefuses.with(error))?,
        auth_user: Some(settings.auth_user().to_owned()),
        password: credentials.remove(PASSWORD).unwrap_or_default(),
        transport: transport(&settings)?,
        registers: settings.registers,
        other_peers: settings.other_peers.iter().filter_map(|peer| peer.parse().ok()).collect(),
        listen: SocketAddr::new(own, settings.port.unwrap_or(0)),
        advertised: tier.config.sip_address,
        number: Number::new(&settings.number).ok(),
        prefixes: prefixes(&settings),
        written: Arc::new(move |number| {
            Number::new(&settings.dialled(number.as_str())).unwrap_or_else(|_| number.clone())
        }),
    })
}

/// Connecting a datagram socket sends nothing: it only chooses the route.
fn own_address_towards(server: SocketAddr) -> Option<IpAddr> {
    let any =
        if server.is_ipv4() { IpAddr::from(Ipv4Addr::UNSPECIFIED) } else { Ipv6Addr::UNSPECIFIED.into() };
    let socket = UdpSocket::bind((any, 0)).ok()?;
    socket.connect(server).ok()?;
    Some(socket.local_addr().ok()?.ip())
}

fn transport(settings: &Settings) -> Result<Transport, Fault> {
    Ok(match settings.transport {
        SipTransport::Udp => Transport::Udp,
        SipTransport::Tcp => Transport::Tcp,
        SipTransport::Tls => Transport::Tls {
            config: settings.tls(),
            name: ServerName::try_from(settings.server().host)
                .map_err(|error| Cause::Encryption.with(error))?,
        },
    })
}

/// The prefixes that the dialer may ring: the allowed ones, and the music.
pub(crate) fn prefixes(settings: &Settings) -> Prefixes {
    Prefixes::new(&settings.prefixes).and(Number::new(&settings.music).ok())
}

/// A dialer's error as the touchpoint's health has it.
pub(crate) fn fault(fault: &voice::Fault) -> Fault {
    let cause = match fault {
        voice::Fault::Port(_) => Cause::PortTaken,
        voice::Fault::NoAnswer => return Cause::PbxDown.with(""),
        voice::Fault::Refused(408 | 480 | 500..=599) => Cause::PbxDown,
        voice::Fault::Tls(_) => Cause::Encryption,
        voice::Fault::Credentials => Cause::Credentials,
        voice::Fault::Refused(402) => Cause::PaymentRequired,
        voice::Fault::Refused(_) => Cause::PbxRefuses,
    };
    match fault {
        voice::Fault::Refused(status) => cause.with(fault).traced(Trace::of_status(*status)),
        _ => cause.with(fault),
    }
}

/// The status, carrier's code, Call-ID and duration of an outgoing call.
pub(crate) fn measurement(attempt: &Attempt) -> Measurement {
    let code = match (attempt.twilio_code, attempt.q850_cause) {
        (Some(code), _) => code.to_string(),
        (None, Some(cause)) => format!("Q.850:{cause}"),
        (None, None) => String::new(),
    };
    let trace = Trace { status: attempt.status, ..Trace::default() };
    Measurement {
        trace: trace.with_code(&code).with_request_id(&attempt.call_id),
        duration_ms: attempt.duration.as_millis().try_into().ok(),
    }
}

/// The error of an outgoing call, unless the PBX has put it through.
pub(crate) fn refusal(attempt: &Attempt) -> Option<Fault> {
    let Some(status) = attempt.status else {
        return (!attempt.has_rung).then(|| Cause::PbxDown.with("no response to the call"));
    };
    let carriers_row = attempt.twilio_code.and_then(|code| ERRORS.find(&code.to_string()));
    if attempt.is_answered() || attempt.is_put_through() && carriers_row.is_none() {
        return None;
    }
    // Once the phone has rung, a status says nothing about our account.
    let row = carriers_row.or_else(|| ERRORS.find(&status.to_string()).filter(|_| !attempt.has_rung));
    let (cause, pause_ms) = row.map_or((Cause::CallRefused, 0), |row| (row.cause, row.pause_ms));
    let retry_after_ms = attempt.retry_after.as_millis().min(RETRY_AFTER_MS_MAX) as i64;
    Some(Fault { wait_ms: pause_ms.max(retry_after_ms), ..cause.with(&attempt.description) })
}

/// Asks the PBX whether it takes the account. It makes no call, and a registration stays as it is.
pub(crate) async fn check(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    checklist: &mut Checklist,
) -> Result<(), Fault> {
    let account = checklist.verify("sip.address", account(tier, touchpoint_config).await)?;
    let outcome = sip::check(&account).await;
    let has_responded = matches!(outcome, Ok(()) | Err(voice::Fault::Credentials | voice::Fault::Refused(_)));
    let outcome = outcome.map_err(|failure| fault(&failure));
    if !has_responded {
        return checklist.verify("sip.responds", outcome);
    }
    checklist.verified("sip.responds");
    if account.registers || outcome.is_err() {
        checklist.verify("sip.account", outcome)?;
    } else {
        checklist.not_verified("sip.account");
    }
    // A test that passed would turn health green while calls still fail.
    if let Some(refusal) = lasting_refusal(tier, touchpoint_config).await.map_err(store_fault)? {
        return checklist.verify("sip.last_calls", Err(refusal));
    }
    for name in ["sip.outgoing", "sip.incoming", "sip.sound"] {
        checklist.not_verified(name);
    }
    Ok(())
}

/// The refusal of a real call that has turned health red, unless a call or new settings have cleared it since.
async fn lasting_refusal(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
) -> messages::Result<Option<Fault>> {
    let failures = health::lasting(&tier.store, Some(&touchpoint_config.domain)).await?;
    let mut own = failures.into_iter().filter(|health| health.touchpoint == touchpoint_config.touchpoint);
    let Some(health) = own.find(|health| health.direction == Direction::Out) else { return Ok(None) };
    let log = health::log(&tier.store, &touchpoint_config.touchpoint).await?;
    let mut recent = log.into_iter().filter(|entry| Some(entry.made_at) >= health.failing_since);
    let call = recent.find(|entry| entry.kind == Kind::Call && entry.cause == health.cause);
    Ok(call.and_then(|call| Some(Cause::from_word(&call.cause)?.with(call.detail).traced(call.trace.0))))
}

/// Whether a customer or an agent may be rung at this number in E.164, or at this extension.
pub(crate) fn may_dial(settings: &Settings, number: &str) -> bool {
    let prefixes = Prefixes::new(&settings.prefixes);
    !settings.is_own(number) && Number::new(number).is_ok_and(|number| prefixes.allows(&number))
}
