//! The pictures of the agents who join a chat. The widget shows each one beside that agent's later replies, so a reply
//! needs no lookup.

use channels::chat::Settings;
use messages::Db;
use messages::content::message::Message;
use messages::content::pictures;
use messages::touchpoints::touchpoint_configs;
use web_base::Result;
use web_base::api::answers;

answers! {
    pub(super) struct ChatAgentPicture {
        /// The number of the notice that the agent has joined.
        number: i64,
        /// The picture's id.
        picture: String,
    }
}

/// Removes the agents' ids from a visitor's messages. Returns those agents' pictures, if the touchpoint shows them.
pub(super) async fn take(
    db: &Db,
    touchpoint: &str,
    messages: &mut [Message],
) -> Result<Vec<ChatAgentPicture>> {
    let mut found = Vec::new();
    for message in messages {
        let agent = std::mem::take(&mut message.body.agent);
        if agent.is_empty() || !are_shown(db, touchpoint).await? {
            continue;
        }
        let picture = pictures::of_agent(db, &agent).await?;
        if !picture.is_empty() {
            found.push(ChatAgentPicture { number: message.head.number, picture });
        }
    }
    Ok(found)
}

async fn are_shown(db: &Db, touchpoint: &str) -> Result<bool> {
    let Some(config) = touchpoint_configs::get(db, touchpoint).await? else { return Ok(false) };
    Ok(config.settings.own::<Settings>()?.shows_agent_pictures)
}
