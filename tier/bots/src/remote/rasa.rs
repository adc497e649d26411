//! Rasa's REST channel. Rasa keeps each conversation's state, so no request is repeated.

use super::reply_limits;
use super::server::{self, BODY_MAX, Server};
use crate::{Cause, Failure, Turn};
use channels::Channel;
use flows::reply::{BotMessage, Choice, Next, Reply};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

const PATH: &str = "/webhooks/rest/webhook";

#[derive(Serialize)]
struct Request<'a> {
    sender: &'a str,
    message: &'a str,
    metadata: Metadata<'a>,
}

#[derive(Serialize)]
struct Metadata<'a> {
    channel: Channel,
    contact: &'a str,
    variables: &'a BTreeMap<String, Value>,
}

#[derive(Deserialize)]
struct Item {
    text: Option<String>,
    image: Option<String>,
    buttons: Option<Vec<Button>>,
    /// A link, or an object in the form of some chat widget.
    #[serde(default)]
    attachment: Value,
    /// The bot's author may put anything here.
    #[serde(default)]
    custom: Value,
}

#[derive(Deserialize)]
struct Button {
    title: String,
    payload: Option<String>,
}

/// Sends the customer's words, or the payload of the pressed button.
pub async fn ask(server: Server<'_>, turn: &Turn) -> Result<Reply, Failure> {
    if turn.is_repeat {
        return Err(Cause::Interrupted.into());
    }
    let metadata = Metadata { channel: turn.channel, contact: &turn.contact, variables: &turn.variables };
    let request = Request { sender: &turn.conversation, message: message(turn), metadata };
    // For a Rasa channel with another name, the administrator enters the full URL.
    let path = if server.settings.address.contains("/webhooks/") { "" } else { PATH };
    read(&server.send(server.post(path, &request)?, BODY_MAX).await?.body)
}

/// Rasa takes a text that starts with a slash for a command, which only its own buttons may give.
fn message(turn: &Turn) -> &str {
    match turn.payload.as_str() {
        "" => turn.text.trim_start_matches(|c: char| c == '/' || c.is_whitespace() || c.is_control()),
        payload => payload,
    }
}

fn read(body: &[u8]) -> Result<Reply, Failure> {
    let mut reply = Reply::default();
    for Item { text, image, buttons, attachment, custom } in server::read::<Vec<Item>>(body)? {
        let texts = text
            .into_iter()
            .chain(image)
            .chain(attachment_text(&attachment))
            .filter(|text| !text.trim().is_empty());
        reply.messages.extend(texts.map(|text| BotMessage { text, choices: Vec::new() }));
        for Button { title, payload } in buttons.unwrap_or_default() {
            let said =
                reply.messages.last_mut().ok_or_else(|| Cause::Broken.with("choices without a text"))?;
            said.choices.push(Choice { label: title, payload: payload.unwrap_or_default() });
        }
        let is_set = |name: &str| !matches!(custom[name], Value::Null | Value::Bool(false));
        if is_set("hand_over") {
            reply.next = Next::HandOver;
            reply.queue = custom["hand_over"]["queue"].as_str().unwrap_or_default().to_owned();
        } else if is_set("close") && reply.next == Next::Continue {
            reply.next = Next::Close;
        }
    }
    // Rasa makes an item of each paragraph.
    Ok(Reply { messages: reply_limits::messages(reply.messages), ..reply })
}

/// An attachment's title and link, as far as it has them.
fn attachment_text(attachment: &Value) -> Option<String> {
    let content = attachment.get("payload").unwrap_or(attachment);
    let link = content.as_str().or(content["url"].as_str()).or(content["src"].as_str());
    let lines: Vec<&str> = content["title"].as_str().into_iter().chain(link).collect();
    (!lines.is_empty()).then(|| lines.join("\n"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_a_button_gives_a_command() {
        for (text, payload, expected) in [
            ("/restart", "", "restart"),
            (" / /greet", "", "greet"),
            ("a/b", "", "a/b"),
            ("Yes", "/affirm", "/affirm"),
        ] {
            let turn = Turn { text: text.to_owned(), payload: payload.to_owned(), ..Turn::default() };
            assert_eq!(message(&turn), expected);
        }
    }

    #[test]
    fn items_are_joined_into_one_reply() {
        let yes = json!([{ "label": "Yes", "payload": "/affirm" }]);
        let buttons = json!([{ "title": "Yes", "payload": "/affirm" }]);
        for (items, expected) in [
            (json!([]), json!({})),
            (
                json!([{ "text": "Sure?", "buttons": buttons }]),
                json!({ "messages": [{ "text": "Sure?", "choices": yes }] }),
            ),
            (
                json!([{ "text": "Sure?" }, { "buttons": buttons }]),
                json!({ "messages": [{ "text": "Sure?", "choices": yes }] }),
            ),
            (
                json!([{ "image": "https://a.test/1.png" }]),
                json!({ "messages": [{ "text": "https://a.test/1.png" }] }),
            ),
            (
                json!([{ "custom": { "hand_over": { "queue": "Cards" } } }]),
                json!({ "next": "hand_over", "queue": "Cards" }),
            ),
            (
                json!([{ "custom": { "hand_over": true } }, { "custom": { "close": true } }]),
                json!({ "next": "hand_over" }),
            ),
            (
                json!([{ "custom": { "close": true, "hand_over": false } }, { "custom": [1] }]),
                json!({ "next": "close" }),
            ),
        ] {
            assert_eq!(
                read(items.to_string().as_bytes()),
                Ok(serde_json::from_value(expected).unwrap()),
                "{items}"
            );
        }
    }
}
