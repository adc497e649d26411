//! The simulated providers' APIs. What they are sent appears on the phone.

use super::history;
use super::webhooks::{self, Update};
use crate::http::{self, Request, no_such_call};
use crate::{Problem, Result, Tier};
use axum::extract::Path;
use axum::http::Method;
use axum::response::Response;
use channels::{Channel, STREAMED_BYTES_MAX};
use serde_json::{Value, json};
use std::sync::{LazyLock, Mutex, PoisonError};

/// The answers that do not depend on a request, by the last part of its path. A saved profile replaces its own.
static ANSWERS: LazyLock<Mutex<Value>> = LazyLock::new(|| {
    Mutex::new(serde_json::from_str(include_str!("answers.json")).expect("a test reads them"))
});
const PROFILE: &str = "whatsapp_business_profile";

fn fixed(name: &str) -> Value {
    let answers = ANSWERS.lock().unwrap_or_else(PoisonError::into_inner);
    answers.get(name).unwrap_or(&answers["other"]).clone()
}

pub(crate) async fn answer(Path(path): Path<String>, mut request: Request) -> Result<Response> {
    request.tier.example.get().ok_or_else(no_such_call)?;
    let body = request.bytes(STREAMED_BYTES_MAX + (1 << 20)).await?;
    let (tier, name) = (&request.tier, path.rsplit('/').next().unwrap_or_default());
    let sent: Value = serde_json::from_slice(&body).unwrap_or_default();
    Ok(http::reply(&match name {
        _ if request.head.method == Method::GET => fixed(name),
        "Messages.json" => {
            let text = form_urlencoded::parse(&body)
                .find(|(name, _)| name == "Body")
                .map_or("📎".into(), |(_, text)| text);
            json!({ "sid": deliver(tier, Channel::Sms, &text).await?, "status": "queued" })
        }
        "messages" if sent["messaging_product"] == "whatsapp" => whatsapp(tier, &sent).await?,
        "messages" => messenger(tier, &sent).await?,
        PROFILE => {
            ANSWERS.lock().unwrap_or_else(PoisonError::into_inner)[PROFILE] = json!({ "data": [sent] });
            fixed("other")
        }
        _ => fixed("other"),
    }))
}

/// Returns the message's id. As with real providers, its status may come before that.
async fn deliver(tier: &Tier, channel: Channel, text: &str) -> Result<String> {
    let id = history::add(channel, text, false);
    webhooks::post(tier, channel, Update::Arrived { id: &id }).await.map(|()| id)
}

async fn whatsapp(tier: &Tier, sent: &Value) -> Result<Value> {
    let text = match sent["type"].as_str() {
        None => {
            history::mark_read(Channel::WhatsApp);
            return Ok(fixed("other"));
        }
        Some("text") => sent["text"]["body"].as_str().unwrap_or_default().to_owned(),
        Some("template") => {
            template(&sent["template"]).ok_or_else(|| Problem::invalid("no such template"))?
        }
        Some(kind) => format!("📎 {}", sent[kind]["filename"].as_str().unwrap_or(kind)),
    };
    Ok(json!({ "messages": [{ "id": deliver(tier, Channel::WhatsApp, &text).await? }] }))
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

/// A file comes in parts, and so is no JSON.
async fn messenger(tier: &Tier, sent: &Value) -> Result<Value> {
    if sent["sender_action"] == "mark_seen" {
        history::mark_read(Channel::Messenger);
        return Ok(fixed("other"));
    }
    let text = sent["message"]["text"].as_str().unwrap_or("📎");
    Ok(json!({ "message_id": deliver(tier, Channel::Messenger, text).await? }))
}
