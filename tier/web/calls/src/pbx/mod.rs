//! Builds and tests a voice touchpoint's SIP account, and translates the PBX's errors for the touchpoint's health.

mod account;
pub mod traces;

pub(crate) use account::own_address_towards;
pub use account::{TrunkSetup, account, prefixes};

use channels::voice::ERRORS;
use messages::touchpoints::health::{self, Direction, Kind, Measurement};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::{Cause, Checklist, Fault, Trace};
use std::sync::Arc;
use voice::{Attempt, Trunk, sip};
use web_base::Tier;
use web_base::problem::store_fault;

/// A longer `Retry-After` is cut to this, which is what an overloaded FreeSWITCH asks for.
const RETRY_AFTER_MS_MAX: u128 = 300_000;

/// A dialer's error as the touchpoint's health has it.
pub fn fault(fault: &voice::Fault) -> Fault {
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

/// The error of one trunk while the other carries the calls.
pub(crate) fn trunk_fault(trunk: Trunk, failure: &voice::Fault) -> Fault {
    let cause = match trunk {
        Trunk::First => Cause::FirstTrunkDown,
        Trunk::Second => Cause::SecondTrunkDown,
    };
    cause.with(failure).traced(fault(failure).trace)
}

/// Whether a line makes and takes calls although its registration has this error.
pub fn has_working_trunk(cause: Cause) -> bool {
    matches!(cause, Cause::FirstTrunkDown | Cause::SecondTrunkDown)
}

/// The status, carrier's code, Call-ID and duration of an outgoing call.
pub fn measurement(attempt: &Attempt) -> Measurement {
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
pub fn refusal(attempt: &Attempt) -> Option<Fault> {
    if let Some(mismatch) = attempt.mismatch {
        return Some(Cause::UnusableAudio.with(mismatch));
    }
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
pub async fn check(
    tier: &Arc<Tier>,
    touchpoint_config: &TouchpointConfig,
    checklist: &mut Checklist,
) -> Result<(), Fault> {
    let (first, second) = TrunkSetup::read(tier, touchpoint_config).await?;
    let account = checklist.verify("sip.address", first.account().await)?;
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
    if let Some(second) = second {
        let account = checklist.verify("sip.second_address", second.account().await)?;
        let outcome = sip::check(&account).await;
        checklist
            .verify("sip.second_responds", outcome.map_err(|failure| trunk_fault(Trunk::Second, &failure)))?;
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
