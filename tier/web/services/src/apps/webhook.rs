//! An app's webhook, whose body is an `Update` of the API.

use super::{API, methods, to_json, v1};
use channels::app::Settings;
use messages::content::message::Author;
use messages::delivery::app_updates::Entry;
use messages::new_id;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use outside::Fault;
use outside::signed_webhook::Post;
use web_base::{Result, Tier};

type Outcome = std::result::Result<(), Fault>;

pub fn has_webhook(touchpoint_config: &TouchpointConfig) -> bool {
    touchpoint_config.settings.own().is_ok_and(|Settings { webhook }| !webhook.is_empty())
}

/// Posts an entry of the feed.
pub async fn post(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    id: &str,
    entry: Entry,
) -> Result<Outcome> {
    send(tier, touchpoint_config, id, &methods::update(tier, entry).await?).await
}

/// Posts an update with the event `test`, and without a cursor or thread.
pub async fn post_test(tier: &Tier, touchpoint_config: &TouchpointConfig) -> Result<Outcome> {
    let message = v1::Message {
        sent_at_ms: tier.store.now(),
        author: Author::System.word().to_owned(),
        event: "test".to_owned(),
        ..Default::default()
    };
    send(tier, touchpoint_config, &new_id(), &v1::Update { message: Some(message), ..Default::default() })
        .await
}

async fn send(
    tier: &Tier,
    touchpoint_config: &TouchpointConfig,
    id: &str,
    update: &v1::Update,
) -> Result<Outcome> {
    let kind = API.get_message_by_name("centralita.apps.v1.Update").expect("a message of the API");
    let post = Post {
        address: touchpoint_config.settings.own::<Settings>()?.webhook,
        id: id.to_owned(),
        at: tier.store.now(),
        secrets: touchpoint_config.webhook_secrets(&tier.store).await?,
        body: to_json(kind, update).to_string(),
    };
    Ok(post.send(&tier.outgoing).await)
}
