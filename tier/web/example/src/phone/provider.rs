//! The simulated providers' APIs. What they are sent appears on the phone.

use super::history;
use super::webhooks::{self, CUSTOMER_NUMBER, NUMBER, Update};
use axum::extract::Path;
use axum::http::Method;
use axum::response::{IntoResponse, Response};
use channels::sms::twilio;
use channels::{Channel, STREAMED_BYTES_MAX};
use serde_json::{Value, json};
use std::sync::{LazyLock, Mutex, PoisonError};
use web_base::http::{self, Request};
use web_base::{Problem, Result, Tier};

/// The responses that do not depend on a request, by the last part of its path. A saved profile replaces its own.
static RESPONSES: LazyLock<Mutex<Value>> = LazyLock::new(|| {
    Mutex::new(serde_json::from_str(include_str!("answers.json")).expect("a test reads them"))
});
pub(super) const PROVIDER_PATH: &str = "/try/provider";
const PARTS_HEAD_BYTES: usize = 4 << 10;
const PROFILE: &str = "whatsapp_business_profile";

fn fixed(name: &str) -> Value {
    let answers = RESPONSES.lock().unwrap_or_else(PoisonError::into_inner);
    answers.get(name).unwrap_or(&answers["other"]).clone()
}

/// The address at which the customer's file is fetched.
pub(super) fn file_address(tier: &Tier, id: &str, name: &str) -> String {
    let name: String =
        name.chars().map(|c| if c.is_ascii_alphanumeric() || c == '.' { c } else { '_' }).collect();
    format!("{}{PROVIDER_PATH}/files/{id}/{name}", tier.url)
}

pub(crate) async fn api(Path(path): Path<String>, mut request: Request) -> Result<Response> {
    if let Some((id, _)) = path.strip_prefix("files/").and_then(|rest| rest.split_once('/')) {
        return Ok(history::file(id).ok_or_else(|| Problem::unknown("file"))?.into_response());
    }
    let body = request.bytes(STREAMED_BYTES_MAX + (1 << 20)).await?;
    let (tier, name) = (&request.tier, path.rsplit('/').next().unwrap_or_default());
    let sent: Value = serde_json::from_slice(&body).unwrap_or_default();
    Ok(http::reply(&match name {
        id if history::file(id).is_some() => json!({ "url": file_address(tier, id, "file") }),
        "IncomingPhoneNumbers.json" => twilio_numbers(tier).await?,
        "subscriptions" => meta_webhooks(tier).await,
        _ if request.head.method == Method::GET => fixed(name),
        "Messages.json" => sms(tier, &body).await?,
        "messages" if sent["messaging_product"] == "whatsapp" => whatsapp(tier, &sent).await?,
        "messages" => messenger(tier, &sent, &body).await?,
        "media" => json!({ "id": file_name(&body) }),
        PROFILE => {
            let mut answers = RESPONSES.lock().unwrap_or_else(PoisonError::into_inner);
            for (field, value) in sent.as_object().into_iter().flatten() {
                answers[PROFILE]["data"][0][field] = value.clone();
            }
            json!({ "success": true })
        }
        _ => fixed("other"),
    }))
}

async fn twilio_numbers(tier: &Tier) -> Result<Value> {
    let retries = twilio::CONNECTOR.hook.map_or("", |hook| hook.fragment);
    let address = webhooks::address(tier, Channel::Sms).await? + retries;
    Ok(json!({ "incoming_phone_numbers": [{ "phone_number": NUMBER, "sms_url": address }] }))
}

async fn meta_webhooks(tier: &Tier) -> Value {
    let mut all = Vec::new();
    for (object, channel) in [("whatsapp_business_account", Channel::WhatsApp), ("page", Channel::Messenger)]
    {
        if let Ok(address) = webhooks::address(tier, channel).await {
            all.push(
                json!({ "object": object, "callback_url": address, "fields": [{ "name": "messages" }] }),
            );
        }
    }
    json!({ "data": all })
}

/// The name of the file in a body of several parts. It is all that the phone shows of it.
fn file_name(body: &[u8]) -> String {
    let head = String::from_utf8_lossy(&body[..body.len().min(PARTS_HEAD_BYTES)]);
    head.split("filename=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap_or_default().to_owned()
}

/// Returns the message's id. As with real providers, its status may come before that. Another number's phone is off.
async fn deliver(tier: &Tier, channel: Channel, number: Option<&str>, text: &str) -> Result<String> {
    if number.is_some_and(|number| number != CUSTOMER_NUMBER) {
        return Ok(messages::new_id());
    }
    let id = history::add(channel, text, false);
    webhooks::post(tier, channel, Update::Arrived { id: &id }).await.map(|()| id)
}

async fn sms(tier: &Tier, body: &[u8]) -> Result<Value> {
    let field =
        |wanted| form_urlencoded::parse(body).find(|(name, _)| name == wanted).map(|(_, value)| value);
    let text = field("Body").unwrap_or("📎 MMS".into());
    Ok(
        json!({ "sid": deliver(tier, Channel::Sms, field("To").as_deref(), &text).await?, "status": "queued" }),
    )
}

async fn whatsapp(tier: &Tier, sent: &Value) -> Result<Value> {
    let text = match sent["type"].as_str() {
        None => {
            history::mark_read(Channel::WhatsApp);
            return Ok(fixed("other"));
        }
        Some("text") => sent["text"]["body"].as_str().unwrap_or_default().to_owned(),
        Some("interactive") => {
            let (text, action) = (&sent["interactive"]["body"]["text"], &sent["interactive"]["action"]);
            let buttons = action["buttons"].as_array().into_iter().flatten().map(|button| &button["reply"]);
            let rows = action["sections"][0]["rows"].as_array().into_iter().flatten();
            with_buttons(text.as_str().unwrap_or_default(), buttons.chain(rows))
        }
        Some("template") => {
            template(&sent["template"]).ok_or_else(|| Problem::invalid("no such template"))?
        }
        Some("image") if sent["image"]["link"].is_string() => {
            card(&sent["image"]["link"], &[&sent["image"]["caption"]])
        }
        Some(kind) => format!("📎 {}", sent[kind]["id"].as_str().unwrap_or(kind)),
    };
    Ok(json!({ "messages": [{ "id": deliver(tier, Channel::WhatsApp, sent["to"].as_str(), &text).await? }] }))
}

/// The phone shows buttons as lines. Typing a label is the same as a press.
fn with_buttons<'a>(text: &str, buttons: impl Iterator<Item = &'a Value>) -> String {
    let labels = buttons.filter_map(|button| button["title"].as_str());
    labels.fold(text.to_owned(), |text, label| format!("{text}\n[ {label} ]"))
}

/// The phone shows a card as lines, with the URL of its picture first. Any part may be missing.
fn card(picture: &Value, texts: &[&Value]) -> String {
    let picture = picture.as_str().map(|url| format!("📎 {url}"));
    let texts = texts.iter().filter_map(|text| text.as_str()).map(str::to_owned);
    picture.into_iter().chain(texts).collect::<Vec<_>>().join("\n")
}

/// The payload of an attachment has either one picture or a list of cards.
fn messenger_cards(payload: &Value) -> String {
    let Some(elements) = payload["elements"].as_array() else { return card(&payload["url"], &[]) };
    let cards = elements.iter().map(|element| {
        let text = card(&element["image_url"], &[&element["title"], &element["subtitle"]]);
        with_buttons(&text, element["buttons"].as_array().into_iter().flatten())
    });
    cards.collect::<Vec<_>>().join("\n\n")
}

fn template(sent: &Value) -> Option<String> {
    let all = fixed("message_templates");
    let is_meant = |one: &&Value| one["name"] == sent["name"] && one["language"] == sent["language"]["code"];
    let mut text =
        all["data"].as_array()?.iter().find(is_meant)?["components"][0]["text"].as_str()?.to_owned();
    for parameter in sent["components"][0]["parameters"].as_array()? {
        text = text.replace(
            &format!("{{{{{}}}}}", parameter["parameter_name"].as_str()?),
            parameter["text"].as_str()?,
        );
    }
    Some(text)
}

/// A file comes as a multipart body, not as JSON.
async fn messenger(tier: &Tier, sent: &Value, body: &[u8]) -> Result<Value> {
    if sent["sender_action"] == "mark_seen" {
        history::mark_read(Channel::Messenger);
        return Ok(fixed("other"));
    }
    let text = match (sent["message"]["text"].as_str(), sent["message"].get("attachment")) {
        (Some(text), _) => text.to_owned(),
        (None, Some(attachment)) => messenger_cards(&attachment["payload"]),
        (None, None) => format!("📎 {}", file_name(body)),
    };
    let text = with_buttons(&text, sent["message"]["quick_replies"].as_array().into_iter().flatten());
    Ok(json!({ "message_id": deliver(tier, Channel::Messenger, None, &text).await? }))
}
