//! The endpoints of the phone in the browser. They need no right, because each acts only on the caller's own phone.

mod feed;

use crate::done;
use crate::feature::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::voice::browser_phones::{self, PartyId, Preferences, Stage};
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::http::Rate;
use web_base::{Problem, Result};
use web_calls::browser::echo;
use web_calls::browser::page::{self, BrowserAnswer, BrowserParty, ConnectBrowser, PressKeys};

pub(crate) use feed::PhoneFeed;

const CONNECTIONS: Rate = Rate(120, "audio connections");

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        OwnAccount:
            "browser-phone/save" => save,
            "browser-phone/parties" => parties,
            "browser-phone/connect" => connect,
            "browser-phone/answer" => answer,
            "browser-phone/hang-up" => hang_up,
            "browser-phone/press" => press,
            "browser-phone/echo" => start_echo;
    },
    not_audited: &[
        "browser-phone/parties",
        "browser-phone/connect",
        "browser-phone/answer",
        "browser-phone/hang-up",
        "browser-phone/press",
        "browser-phone/echo",
    ],
    audit_subjects: &[],
    with_large_body: &[],
};

requests! {
    pub(crate) struct StartEcho {
        /// The WebRTC offer.
        sdp: String,
    }
}

answers! {
    /// The user's phone in the browser.
    pub(crate) struct BrowserPhone {
        /// Whether a line carries audio, and the user is an agent or may listen to calls.
        is_available: bool,
        #[serde(flatten)]
        preferences: Preferences,
    }
}

impl BrowserPhone {
    pub(crate) async fn read(caller: &Caller, touchpoint_configs: &[TouchpointConfig]) -> Result<Self> {
        let takes_calls = !caller.agent().is_empty() || caller.has(Right::MonitorCalls);
        let is_available = takes_calls && carry_audio(touchpoint_configs);
        let preferences = match is_available {
            true => browser_phones::preferences(caller.store(), &caller.user.id).await?,
            false => Preferences::default(),
        };
        Ok(Self { is_available, preferences })
    }
}

fn carry_audio(touchpoint_configs: &[TouchpointConfig]) -> bool {
    touchpoint_configs.iter().filter_map(TouchpointConfig::calls).any(|settings| settings.carries_audio)
}

async fn save(caller: &Caller, preferences: Preferences) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    browser_phones::save_preferences(&tx, &caller.user.id, preferences).await?;
    done(tx).await
}

async fn parties(caller: &Caller, _: Nothing) -> Result<Vec<BrowserParty>> {
    page::list(caller.store(), &caller.user.id).await
}

async fn connect(caller: &Caller, request: ConnectBrowser) -> Result<BrowserAnswer> {
    caller.tier.limiter.take(CONNECTIONS, &caller.user.id)?;
    page::connect(&caller.tier, &caller.user.id, request).await
}

async fn answer(caller: &Caller, id: PartyId) -> Result<Nothing> {
    browser_phones::page::set_stage(caller.store(), &caller.user.id, &id, Stage::Answered).await?;
    Ok(Nothing {})
}

async fn hang_up(caller: &Caller, id: PartyId) -> Result<Nothing> {
    browser_phones::page::set_stage(caller.store(), &caller.user.id, &id, Stage::HungUp).await?;
    Ok(Nothing {})
}

async fn press(caller: &Caller, request: PressKeys) -> Result<Nothing> {
    page::press(caller.store(), &caller.user.id, request).await?;
    Ok(Nothing {})
}

async fn start_echo(caller: &Caller, request: StartEcho) -> Result<BrowserAnswer> {
    if !carry_audio(&touchpoint_configs::list(caller.store(), &caller.domain.id).await?) {
        return Err(Problem::invalid("no phone line of this workspace carries audio"));
    }
    echo::start(&caller.tier, &caller.user, request.sdp).await
}
