//! The example's simulated telephones: the customer's, with which a visitor rings the shop, and Ana's.

use super::company::{DOMAIN, LINE, VISITOR};
use super::phone::CUSTOMER_NUMBER;
use axum::response::Response;
use messages::base::limits::{self, Fields};
use messages::voice::browser_phones::{self, PartyId};
use messages::voice::calls::{self, State};
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::{Channel, GetDeskRequest};
use std::sync::Arc;
use std::time::Duration;
use voice::simulated::{self, Pbx, Phone, Stage};
use voice::{Caller, Header, Number};
use web_base::api::{answers, requests};
use web_base::http::{self, BODY_MAX, Rate, Request};
use web_base::{Problem, Result, Tier};
use web_calls::browser::page::{self, BrowserAnswer, ConnectBrowser, PressKeys};
use web_calls::browser::simulated_user;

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
        /// Connects the page's microphone and speaker to the call.
        connect: Option<ConnectBrowser>,
        press: Option<PressKeys>,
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
    #[derive(Default)]
    pub(crate) struct SimulatedCall {
        state: SimulatedCallState,
        /// Present once the page can connect to the call's audio.
        party: Option<PartyId>,
        /// The answer to `connect`.
        answer: Option<BrowserAnswer>,
    }
}

#[derive(Default, serde::Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
enum SimulatedCallState {
    /// The shop's touchpoint is disabled, or not open yet.
    #[default]
    NoLine,
    Idle,
    Calling,
    Ringing,
    /// The shop has answered, and plays its menu or its music.
    Listening,
    Held,
    Talking,
}

pub(super) async fn act(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let SimulatedCallUse { number, dialled, headers, act, connect, press } = request.read(BODY_MAX).await?;
    let number = number.as_deref().unwrap_or(CUSTOMER_NUMBER);
    let Some(pbx) = simulated::pbx(LINE) else {
        return Ok(http::reply(&SimulatedCall::default()));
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
    let Some(phone) = phone_of(&pbx, number) else {
        return Ok(http::reply(&SimulatedCall {
            state: SimulatedCallState::Idle,
            ..SimulatedCall::default()
        }));
    };
    let store = &request.tier.store;
    let user = simulated_user(LINE, phone.party);
    if let Some(keys) = press {
        page::press(store, &user, keys).await?;
    }
    let answer = match connect {
        Some(offer) => Some(page::connect(&request.tier, &user, offer).await?),
        None => None,
    };
    let stored = browser_phones::page::of_simulated_phone(store, &user).await?;
    let party = stored.map(|stored| PartyId { conversation: stored.conversation, party: stored.party });
    let state = state_of(&request.tier, phone.stage, party.as_ref()).await?;
    Ok(http::reply(&SimulatedCall { state, party, answer }))
}

/// On a line that carries audio, the phone does not know whom it hears, but the stored call does.
async fn state_of(tier: &Tier, stage: Stage, party: Option<&PartyId>) -> Result<SimulatedCallState> {
    Ok(match (stage, party) {
        (Stage::Calling, _) => SimulatedCallState::Calling,
        (Stage::Ringing, _) => SimulatedCallState::Ringing,
        (Stage::Joined(_), _) => SimulatedCallState::Talking,
        (_, None) => SimulatedCallState::Held,
        (_, Some(party)) => match calls::get(&tier.store, &party.conversation).await?.state {
            State::Talking => SimulatedCallState::Talking,
            State::Held => SimulatedCallState::Held,
            _ => SimulatedCallState::Listening,
        },
    })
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
