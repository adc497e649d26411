//! The endpoints for the settings of the help centre.

use crate::done;
use crate::feature::Feature;
use crate::feature::endpoints;
use articles::help_centre::{self, Settings};
use articles::library;
use messages::accounts::domains;
use messages::organisation::rights::Right::ManageKnowledge;
use messages::touchpoints::touchpoint_configs;
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers};
use web_services::knowledge::help_centre::{Links, catalogue};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManageKnowledge]:
            "knowledge/help-centre" => read,
            "knowledge/help-centre/save" => save;
    },
    not_audited: &["knowledge/help-centre"],
    audit_subjects: &[("knowledge/help-centre/save", "/address")],
    with_large_body: &[],
};

answers! {
    pub(crate) struct HelpCentreOverview {
        /// A proposal, until they are saved for the first time.
        settings: Settings,
        /// The start of its URL, which the address follows.
        url_prefix: String,
        /// The ids of the workspace's chat touchpoints.
        chats: Vec<String>,
        public_articles: usize,
        /// Those of the public articles.
        languages: Vec<String>,
    }
}

async fn read(caller: &Caller, _: Nothing) -> Result<HelpCentreOverview> {
    let domain = &caller.domain.id;
    let mut touchpoints = touchpoint_configs::list(caller.store(), domain).await?;
    touchpoints.retain(help_centre::has_widget);
    let chats: Vec<String> = touchpoints.into_iter().map(|chat| chat.touchpoint).collect();
    let settings = match help_centre::get(caller.store(), domain).await? {
        Some(saved) => saved,
        None => proposal(caller, &chats).await?,
    };
    let catalogue = catalogue(&caller.tier, domain).await?;
    Ok(HelpCentreOverview {
        settings,
        url_prefix: Links::absolute(&caller.tier, "").start(),
        chats,
        public_articles: catalogue.article_count(),
        languages: catalogue.languages.clone(),
    })
}

async fn proposal(caller: &Caller, chats: &[String]) -> Result<Settings> {
    let accounts = domains::accounts(caller.store()).await?;
    let (_, name) = accounts.into_iter().find(|(id, _)| *id == caller.domain.account).unwrap_or_default();
    let chat = chats.first().cloned().unwrap_or_default();
    Ok(Settings { address: library::slug_from(&name), name, chat, ..Settings::default() })
}

async fn save(caller: &Caller, settings: Settings) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(help_centre::get(&tx, &caller.domain.id).await?.map_or(json!({}), |stored| json!(stored)))
        })
        .await?;
    help_centre::save(&tx, &caller.domain.id, settings).await?;
    done(tx).await
}
