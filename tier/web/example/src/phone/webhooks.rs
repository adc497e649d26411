//! The simulated providers' webhooks: in their real formats, signed, and sent to the real addresses.

use crate::company;
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::Channel;
use channels::sms::twilio;
use messages::touchpoints::{provider_addresses, touchpoint_configs};
use ring::hmac;
use serde_json::{Value, json};
use web_base::{Problem, Result, Tier};
use web_services::providers::hook_address;

/// As in `company.json`.
const SECRET: &[u8] = b"simulated";
pub(super) const NUMBER: &str = "+12025550100";
const NUMBER_ID: &str = "100000000000001";
const PAGE_ID: &str = "100000000000002";

pub(crate) const CUSTOMER_NUMBER: &str = "+12025550142";
const CUSTOMER_USER_ID: &str = "US.200000000000001";
const CUSTOMER_AT_PAGE: &str = "200000000000002";
const PLACE: [f64; 2] = [40.41689, -3.70354];

pub(super) enum Update<'a> {
    Text {
        id: String,
        text: &'a str,
    },
    File(File<'a>),
    Location {
        id: String,
    },
    Reaction {
        about: &'a str,
    },
    /// The company's message has reached the phone.
    Arrived {
        id: &'a str,
    },
}

pub(super) struct File<'a> {
    /// That of its message too.
    pub(super) id: String,
    pub(super) name: &'a str,
    pub(super) url: String,
}

impl File<'_> {
    fn media_type(&self) -> &'static str {
        channels::media_types::of_name(self.name)
    }

    /// Meta's word for it.
    fn kind(&self, otherwise: &'static str) -> &'static str {
        ["image", "audio", "video"]
            .into_iter()
            .find(|kind| self.media_type().starts_with(kind))
            .unwrap_or(otherwise)
    }
}

/// The webhook address of the example's touchpoint of a channel.
pub(super) async fn address(tier: &Tier, channel: Channel) -> Result<String> {
    let line = match channel {
        Channel::Messenger => PAGE_ID,
        _ => NUMBER,
    };
    let touchpoint = provider_addresses::touchpoint(&tier.store, channel, line).await?.unwrap_or_default();
    let touchpoint_config =
        touchpoint_configs::get(&tier.store, &touchpoint).await?.filter(|one| one.domain == company::DOMAIN);
    Ok(hook_address(tier, &touchpoint_config.ok_or_else(|| Problem::unknown("touchpoint"))?))
}

pub(super) async fn post(tier: &Tier, channel: Channel, update: Update<'_>) -> Result {
    let address = address(tier, channel).await?;
    let now = tier.store.now();
    let request = hyper::Request::post(&address);
    let request = match channel {
        Channel::WhatsApp => signed_by_meta(request, &whatsapp(update, now)),
        Channel::Messenger => signed_by_meta(request, &messenger(update, now)),
        _ => {
            let body = sms(update)?;
            let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, SECRET);
            let signature = hmac::sign(&key, twilio::signed_text(&address, body.as_bytes()).as_bytes());
            request.header("x-twilio-signature", BASE64_STANDARD.encode(signature)).body(body)
        }
    };
    let answer =
        tier.to_providers().send(request.map_err(Problem::invalid)?).await.map_err(Problem::unavailable)?;
    if answer.status.is_success() {
        Ok(())
    } else {
        Err(Problem::invalid(format!(
            "the webhook responds with {}: see the touchpoint's health",
            answer.status
        )))
    }
}

fn signed_by_meta(
    request: hyper::http::request::Builder,
    body: &Value,
) -> hyper::http::Result<hyper::Request<String>> {
    let body = body.to_string();
    let signature = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, SECRET), body.as_bytes());
    let digits: String = signature.as_ref().iter().map(|byte| format!("{byte:02x}")).collect();
    request.header("x-hub-signature-256", format!("sha256={digits}")).body(body)
}

fn sms(update: Update<'_>) -> Result<String> {
    let mut form = form_urlencoded::Serializer::new(String::new());
    match update {
        Update::Text { id, text } => form.extend_pairs([
            ("MessageSid", &*id),
            ("From", CUSTOMER_NUMBER),
            ("To", NUMBER),
            ("Body", text),
        ]),
        Update::File(file) => {
            form.extend_pairs([("MessageSid", &*file.id), ("From", CUSTOMER_NUMBER), ("To", NUMBER)]);
            form.extend_pairs([
                ("NumMedia", "1"),
                ("MediaUrl0", &file.url),
                ("MediaContentType0", file.media_type()),
            ])
        }
        Update::Arrived { id } => {
            form.extend_pairs([("MessageSid", id), ("MessageStatus", "delivered"), ("To", CUSTOMER_NUMBER)])
        }
        Update::Location { .. } | Update::Reaction { .. } => {
            return Err(Problem::invalid("an SMS has a text or a file"));
        }
    };
    Ok(form.finish())
}

fn whatsapp(update: Update<'_>, now: i64) -> Value {
    let (number, timestamp) = (CUSTOMER_NUMBER.trim_start_matches('+'), (now / 1_000).to_string());
    let message = |id: &str, kind: &str, content: Value| {
        let from = json!({ "from": number, "from_user_id": CUSTOMER_USER_ID, "id": id, "timestamp": timestamp, "type": kind, kind: content });
        ("messages", from)
    };
    let (list, entry) = match update {
        Update::Text { id, text } => message(&id, "text", json!({ "body": text })),
        Update::File(file) => {
            let content = json!({ "id": file.id, "mime_type": file.media_type(), "filename": file.name });
            message(&file.id, file.kind("document"), content)
        }
        Update::Location { id } => message(
            &id,
            "location",
            json!({ "latitude": PLACE[0], "longitude": PLACE[1], "name": "Puerta del Sol" }),
        ),
        Update::Reaction { about } => {
            message(&messages::new_id(), "reaction", json!({ "message_id": about, "emoji": "👍" }))
        }
        Update::Arrived { id } => (
            "statuses",
            json!({ "id": id, "status": "read", "timestamp": timestamp, "recipient_id": number }),
        ),
    };
    let value = json!({
        "messaging_product": "whatsapp",
        "metadata": { "display_phone_number": NUMBER.trim_start_matches('+'), "phone_number_id": NUMBER_ID },
        "contacts": [{ "profile": { "name": "Marta Vidal" }, "wa_id": number, "user_id": CUSTOMER_USER_ID }],
        list: [entry],
    });
    json!({ "object": "whatsapp_business_account", "entry": [{ "changes": [{ "field": "messages", "value": value }] }] })
}

fn messenger(update: Update<'_>, now: i64) -> Value {
    let (field, content) = match update {
        Update::Text { id, text } => ("message", json!({ "mid": id, "text": text })),
        Update::File(file) => {
            let attachment = json!({ "type": file.kind("file"), "payload": { "url": file.url } });
            ("message", json!({ "mid": file.id, "attachments": [attachment] }))
        }
        Update::Location { id } => {
            let place = json!({ "type": "location", "payload": { "coordinates": { "lat": PLACE[0], "long": PLACE[1] } } });
            ("message", json!({ "mid": id, "attachments": [place] }))
        }
        Update::Reaction { about } => ("reaction", json!({ "mid": about, "action": "react", "emoji": "👍" })),
        Update::Arrived { .. } => ("read", json!({ "watermark": now })),
    };
    let event = json!({ "sender": { "id": CUSTOMER_AT_PAGE }, "recipient": { "id": PAGE_ID }, "timestamp": now, field: content });
    json!({ "object": "page", "entry": [{ "id": PAGE_ID, "time": now, "messaging": [event] }] })
}
