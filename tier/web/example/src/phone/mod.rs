//! The phone of the example's simulated customer. It reaches the real connectors through simulated providers.

mod history;
pub(crate) mod provider;
mod webhooks;

#[cfg(debug_assertions)]
pub(crate) use history::SimulatedText;

pub(super) use webhooks::CUSTOMER_NUMBER;

use super::company;
use axum::response::Response;
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::Channel;
use messages::accounts::domains;
use messages::base::limits;
use messages::touchpoints::credentials;
use messages::touchpoints::touchpoint_configs::{self, Change};
use provider::PROVIDER_PATH;
use web_base::api::requests;
use web_base::http::{self, FILE_BODY_MAX, Rate, Request};
use web_base::{Problem, Result, Tier};
use webhooks::{File, Update};

const ACTIONS: Rate = Rate(120, "messages");
const TEXT_MAX: usize = 1_600;

requests! {
    pub(crate) struct SimulatedUse {
        channel: Channel,
        /// Without an action, the request only reads the messages.
        act: Option<SimulatedAct>,
    }
}

#[derive(serde::Deserialize, ts_rs::TS)]
#[serde(rename_all = "lowercase")]
enum SimulatedAct {
    Text(String),
    /// Its data is in base64.
    File {
        name: String,
        data: String,
    },
    Location,
    /// A thumb for the message with this id.
    Reaction(String),
}

/// Points the example's numbers and Page at the simulated providers, whose port may differ with each start.
pub(super) async fn connect(tier: &Tier) -> Result {
    let domain = domains::get(&tier.store, company::DOMAIN).await?;
    for touchpoint_config in touchpoint_configs::list(&tier.store, company::DOMAIN).await? {
        let mut settings = touchpoint_config.settings.0;
        let server = settings.own.get_mut("server");
        let Some(server) =
            server.filter(|server| server.as_str().is_some_and(|text| text.ends_with(PROVIDER_PATH)))
        else {
            continue;
        };
        *server = format!("{}{PROVIDER_PATH}", tier.url).into();
        let mut tx = tier.store.begin().await?;
        let credentials = credentials::get(&tx, &touchpoint_config.touchpoint).await?;
        let change =
            Change { touchpoint: touchpoint_config.touchpoint, settings, credentials, ..Change::default() };
        touchpoint_configs::save(&mut tx, &domain, change).await?;
        tx.commit().await?;
    }
    Ok(())
}

pub(super) async fn act(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let SimulatedUse { channel, act } = request.read(FILE_BODY_MAX).await?;
    if let Some(act) = act {
        request.tier.limiter.take(ACTIONS, PROVIDER_PATH)?;
        let update = match &act {
            SimulatedAct::Text(text) => {
                limits::length("message", text, TEXT_MAX)?;
                Update::Text { id: history::add(channel, text, true), text }
            }
            SimulatedAct::File { name, data } => {
                let id =
                    history::add(channel, &format!("📎 {}", limits::required("file's name", name)?), true);
                history::keep_file(&id, BASE64_STANDARD.decode(data).map_err(Problem::invalid)?);
                Update::File(File { url: provider::file_address(&request.tier, &id, name), id, name })
            }
            SimulatedAct::Location => Update::Location { id: history::add(channel, "📍", true) },
            SimulatedAct::Reaction(about) => Update::Reaction { about },
        };
        webhooks::post(&request.tier, channel, update).await?;
    }
    Ok(http::reply(&history::of(channel)))
}
