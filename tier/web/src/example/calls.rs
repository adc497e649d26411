//! The example's simulated telephones: the customer's, with which a visitor rings the shop, and Ana's.

use super::company::{DOMAIN, LINE, VISITOR};
use super::phone::CUSTOMER_NUMBER;
use crate::api::{answers, requests};
use crate::http::{self, BODY_MAX, Rate, Request};
use crate::{Problem, Result, Tier};
use axum::response::Response;
use messages::base::limits::{self, Fields};
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::{Channel, GetDeskRequest};
use std::sync::Arc;
use std::time::Duration;
use voice::simulated::{self, Pbx, Phone, Stage};
use voice::{Caller, Header, Number};

const ACTIONS: Rate = Rate(120, "calls");
/// Ana's phone never answers by itself, so that an offer rings until the visitor decides on it.
const EXTENSION: &str = "408";
/// Time for Ana to reach for her phone.
const PICK_UP_DELAY: Duration = Duration::from_millis(700);

requests! {
    pub(crate) struct SimulatedCallUse {
        /// The phone's number. If absent it is the customer's; if empty it is withheld.
        number: Option<String>,
        /// The number dialled, as after a menu at the PBX; optional.
        dialled: String,
        /// The headers that such a menu adds.
        headers: Fields,
        /// Without an action, the request only reads the state.
        act: Option<SimulatedCallAct>,
    }
}

#[derive(serde::Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
enum SimulatedCallAct {
    Call,
    PickUp,
    HangUp,
}

answers! {
    pub(crate) struct SimulatedCall {
        state: SimulatedCallState,
    }
}

#[derive(serde::Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
enum SimulatedCallState {
    /// The shop's touchpoint is disabled, or not open yet.
    NoLine,
    Idle,
    Calling,
    Ringing,
    Held,
    Talking,
}

pub(super) async fn act(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let SimulatedCallUse { number, dialled, headers, act } = request.read(BODY_MAX).await?;
    let number = number.as_deref().unwrap_or(CUSTOMER_NUMBER);
    let Some(pbx) = simulated::pbx(LINE) else {
        return Ok(http::reply(&SimulatedCall { state: SimulatedCallState::NoLine }));
    };
    match (act, phone_of(&pbx, number)) {
        (Some(SimulatedCallAct::Call), None) => {
            request.tier.limiter.take(ACTIONS, LINE)?;
            let caller = Caller { number: Number::new(number).ok(), name: None };
            limits::fields(&headers)?;
            let headers =
                headers.into_iter().map(|(name, value)| Header { name: name.to_lowercase(), value });
            pbx.call(caller, Number::new(&dialled).ok(), headers.collect())
                .map_err(|refusal| Problem::unavailable(refusal.to_string()))?;
        }
        (Some(SimulatedCallAct::PickUp), Some(phone)) => pbx.pick_up(phone.party),
        (Some(SimulatedCallAct::HangUp), Some(phone)) => pbx.put_down(phone.party),
        _ => {}
    }
    let state = match phone_of(&pbx, number).map(|phone| phone.stage) {
        None => SimulatedCallState::Idle,
        Some(Stage::Calling) => SimulatedCallState::Calling,
        Some(Stage::Ringing) => SimulatedCallState::Ringing,
        Some(Stage::Parked) => SimulatedCallState::Held,
        Some(Stage::Joined(_)) => SimulatedCallState::Talking,
    };
    Ok(http::reply(&SimulatedCall { state }))
}

fn phone_of(pbx: &Pbx, number: &str) -> Option<Phone> {
    let number = Number::new(number).ok();
    pbx.phones().into_iter().find(|phone| phone.number == number)
}

/// Keeps watching Ana's phone, to pick it up for her.
pub(super) async fn attend(tier: Arc<Tier>) {
    loop {
        tokio::time::sleep(PICK_UP_DELAY).await;
        if let Err(problem) = pick_up(&tier).await {
            tracing::debug!(%problem, "the simulated phone was not picked up");
        }
    }
}

/// Picks her phone up when it rings for her own call, or for an offer that she has answered at the desk.
async fn pick_up(tier: &Tier) -> Result {
    let Some(pbx) = simulated::pbx(LINE) else { return Ok(()) };
    let Some(phone) = phone_of(&pbx, EXTENSION).filter(|phone| phone.stage == Stage::Ringing) else {
        return Ok(());
    };
    let get = |node| async move {
        AgentDeskClient::new(node).get_desk(GetDeskRequest { agent: VISITOR.to_owned() }).await
    };
    let offers = tier.cluster.client.call(DOMAIN, get).await?.agent.unwrap_or_default().offers;
    if offers.iter().all(|offer| offer.channel() != Channel::Voice || offer.connecting) {
        pbx.pick_up(phone.party);
    }
    Ok(())
}
