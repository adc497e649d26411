//! An administrator's test call from a phone line to a typed number.

use super::entrances;
use crate::api::{answers, requests};
use crate::staff::Caller;
use crate::{Problem, Result, Tier, exchange};
use channels::voice::{Carrier, Settings};
use channels::{Check, Checklist, Fault, Trace, Transport};
use messages::base::jobs::Setback;
use messages::customers::contacts::vouching;
use messages::staff::phones::Phone;
use messages::touchpoints::credentials;
use messages::touchpoints::entrances::Entrance;
use messages::touchpoints::health::{self, Kind};
use messages::voice::calls;
use messages::wording;
use std::time::Duration;
use voice::{Attempt, Number};

/// The page waits for the outcome.
const RING_TIME: Duration = Duration::from_secs(25);

requests! {
    pub(crate) struct MakeTestCall {
        touchpoint: String,
        /// An extension or a number, as typed.
        number: String,
    }
}

answers! {
    pub(crate) struct TestCallResult {
        /// Absent if the exchange has put the call through.
        failure: Option<Setback>,
        checks: Vec<Check>,
        trace: Trace,
    }
}

pub(crate) async fn make(caller: &Caller, request: MakeTestCall) -> Result<TestCallResult> {
    let store = caller.store();
    let entrance = entrances::own(caller, &request.touchpoint).await?;
    let number = allowed_number(caller, &entrance, &request.number).await?;
    let mut tx = store.begin().await?;
    calls::count_test_call(&mut tx, &entrance, number.as_str()).await?;
    tx.commit().await?;

    let (fault, attempt) = match dial(&caller.tier, &entrance, number).await {
        Ok(attempt) => (exchange::refusal(&attempt), attempt),
        Err(fault) => (Some(fault), Attempt::default()),
    };
    let credentials = credentials::get(store, &entrance.touchpoint).await?;
    let fault = fault.map(|fault| fault.redacted(&credentials));
    let measurement = exchange::measurement(&attempt);
    let mut tx = store.begin().await?;
    health::record_measured(&mut tx, &entrance, Kind::Call, fault.as_ref(), measurement.clone());
    tx.commit().await?;

    let checks = checks(&attempt, fault.as_ref());
    Ok(TestCallResult { failure: fault.map(|fault| fault.setback()), checks, trace: measurement.trace })
}

async fn allowed_number(caller: &Caller, entrance: &Entrance, typed: &str) -> Result<Number> {
    if !matches!(entrance.connector()?.transport, Transport::Calls(Carrier::Sip)) {
        return Err(Problem::invalid("only a SIP line can make a test call"));
    }
    let settings: Settings = entrance.settings.own()?;
    let number = Phone::read(typed, &vouching::country(caller.store(), entrance).await?)?.normal;
    let allowed = Number::new(&number).ok().filter(|_| exchange::may_dial(&settings, &number));
    allowed.ok_or_else(|| {
        Problem::wrong(wording!(
            "forbidden_test_number",
            "this line may not dial {number}: enter another phone, or allow its prefix in the settings",
            number
        ))
    })
}

async fn dial(tier: &Tier, entrance: &Entrance, number: Number) -> std::result::Result<Attempt, Fault> {
    let account = exchange::account(tier, entrance).await?;
    voice::sip::test_call(account, number, RING_TIME).await.map_err(|fault| exchange::fault(&fault))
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
