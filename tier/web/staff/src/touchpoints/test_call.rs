//! An administrator's test call from a phone line to a typed number.

use super::settings;
use channels::Transport;
use channels::voice::{Carrier, ChosenBy, Dialable, Forbidden, Settings};
use messages::base::jobs::JobError;
use messages::customers::contacts::trusted_identity;
use messages::staff::phones::Phone;
use messages::touchpoints::credentials;
use messages::touchpoints::health::{self, Kind};
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::voice::calls;
use messages::wording;
use outside::{Cause, Check, Checklist, Fault, Trace};
use std::sync::Arc;
use std::time::Duration;
use voice::{Attempt, Number};
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::{Problem, Result, Tier};
use web_calls::pbx;

/// The page waits for the outcome.
const RING_TIME: Duration = Duration::from_secs(25);

requests! {
    pub(crate) struct MakeTestCall {
        touchpoint: String,
        /// An extension or a number, as typed.
        number: String,
        /// Whether to call through the second trunk. A test call never fails over.
        uses_second_trunk: Option<bool>,
    }
}

answers! {
    pub(crate) struct TestCallResult {
        /// Absent if the PBX has put the call through.
        failure: Option<JobError>,
        checks: Vec<Check>,
        trace: Trace,
    }
}

pub(crate) async fn make(caller: &Caller, request: MakeTestCall) -> Result<TestCallResult> {
    let store = caller.store();
    let touchpoint_config = settings::own(caller, &request.touchpoint).await?;
    let number = allowed_number(caller, &touchpoint_config, &request.number).await?;
    let mut tx = store.begin().await?;
    calls::count_test_call(&mut tx, &touchpoint_config, &number).await?;
    tx.commit().await?;

    let uses_second_trunk = request.uses_second_trunk.unwrap_or(false);
    let (fault, attempt) = match dial(&caller.tier, &touchpoint_config, uses_second_trunk, &number).await {
        Ok(attempt) => (pbx::refusal(&attempt), attempt),
        Err(fault) => (Some(fault), Attempt::default()),
    };
    let credentials = credentials::get(store, &touchpoint_config.touchpoint).await?;
    let fault = fault.map(|fault| fault.redacted(&credentials));
    let measurement = pbx::measurement(&attempt);
    let mut tx = store.begin().await?;
    health::record_measured(&mut tx, &touchpoint_config, Kind::Call, fault.as_ref(), measurement.clone());
    tx.commit().await?;

    let checks = checks(&attempt, fault.as_ref());
    Ok(TestCallResult { failure: fault.map(|fault| fault.job_error()), checks, trace: measurement.trace })
}

async fn allowed_number(
    caller: &Caller,
    touchpoint_config: &TouchpointConfig,
    typed: &str,
) -> Result<Dialable> {
    if !matches!(touchpoint_config.connector()?.transport, Transport::Calls(Carrier::Sip)) {
        return Err(Problem::invalid("only a SIP line can make a test call"));
    }
    let settings: Settings = touchpoint_config.settings.own()?;
    let number =
        Phone::read(typed, &trusted_identity::country(caller.store(), touchpoint_config).await?)?.normal;
    settings.permit(&number, ChosenBy::Setting).map_err(|forbidden| {
        Problem::wrong(match forbidden {
            Forbidden::NotAllowed => wording!(
                "forbidden_test_number",
                "this line may not dial {number}: enter another phone, or allow its prefix in the settings",
                number
            ),
            other => other.wording(&number),
        })
    })
}

async fn dial(
    tier: &Arc<Tier>,
    touchpoint_config: &TouchpointConfig,
    uses_second_trunk: bool,
    number: &Dialable,
) -> std::result::Result<Attempt, Fault> {
    let (first, second) = pbx::TrunkSetup::read(tier, touchpoint_config).await?;
    let trunk = if uses_second_trunk { second } else { Some(first) };
    let trunk = trunk.ok_or_else(|| Cause::CallRefused.with("the line has no second trunk"))?;
    let number = Number::new(number.as_str()).map_err(|error| Cause::CallRefused.with(error))?;
    let account = trunk.account().await?;
    voice::sip::test_call(account, number, RING_TIME).await.map_err(|fault| pbx::fault(&fault))
}

fn checks(attempt: &Attempt, fault: Option<&Fault>) -> Vec<Check> {
    let mut checklist = Checklist::default();
    if checklist.verify("sip.outgoing", fault.map_or(Ok(()), Err)).is_ok() {
        if attempt.is_answered() {
            checklist.verified("sip.answered");
        } else {
            checklist.not_verified("sip.answered");
            checklist.found(&attempt.description);
        }
        checklist.not_verified("sip.incoming");
        checklist.not_verified("sip.sound");
    }
    checklist.into_checks()
}
