//! Parses Messenger's webhooks.

use crate::incoming::update::{self, File, Kind, Update};
use crate::incoming::{Card, CardKind, Sender};
use crate::meta::Step::{EachItem, Field};
use crate::meta::{self, Lenient};
use outside::{Cause, Fault};
use serde_json::Value;
use std::collections::BTreeSet;

/// Distinguishes the echoes of our own messages from those of other programs.
const METADATA_PREFIX: &str = "centralita:";

/// A user's id is valid for only one Page.
fn customer(page: &str, user_id: &str) -> Sender {
    Sender::user(format!("messenger:{page}:{user_id}"))
}

/// The user's id within an address.
pub(super) fn user_id(address: &str) -> &str {
    address.rsplit(':').next().unwrap_or_default()
}

/// The field by which an echo names our id.
pub(super) fn metadata(own_id: &str) -> String {
    format!("{METADATA_PREFIX}{own_id}")
}

pub(super) fn recipients(body: &[u8]) -> Result<Vec<String>, Fault> {
    meta::ids_at(body, &[Field("entry"), EachItem, Field("id")])
}

/// Parses a webhook's body. We do not reply in threads that another app controls.
pub fn read(body: &[u8]) -> Result<Vec<Update>, Fault> {
    update::distinct(meta::parse::<Value>(body)?["entry"].list().iter().flat_map(of_entry))
}

/// They are made one by one, so that a body with too many is rejected before they take memory.
fn of_entry(entry: &Value) -> impl Iterator<Item = Update> {
    let events = entry["messaging"].list();
    let updates = events.iter().flat_map(|event| updates(&entry["id"], event));
    let page = entry["id"].short_text();
    updates
        .chain(events.is_empty().then(Update::default))
        .map(move |update| Update { line: page.clone(), ..update })
}

fn kind(kind: Kind) -> Update {
    Update { kind, ..Update::default() }
}

fn updates<'a>(page: &Value, event: &'a Value) -> impl Iterator<Item = Update> + use<'a> {
    let (page, time_ms) = (page.short_text(), event["timestamp"].time_ms());
    let is_echo = event["message"]["is_echo"] == true;
    let user = event[if is_echo { "recipient" } else { "sender" }]["id"].short_text();
    let updates: Box<dyn Iterator<Item = Update>> = match (alert(event), statuses(event)) {
        (None, Some(statuses)) => Box::new(statuses),
        (alert, _) => Box::new(std::iter::once(alert.unwrap_or_else(|| act(event)))),
    };
    updates.map(move |update| {
        let update = Update { time_ms, ..update };
        let named = |update| Update { customer: customer(&page, &user), ..update };
        match update.kind {
            Kind::Other => Update::default(),
            Kind::Alert => update,
            _ if user.is_empty() => update.without_customer(),
            Kind::Status | Kind::Echo => Update { recipient: user.clone(), ..named(update) },
            _ => Update { sender: user.clone(), ..named(update) },
        }
    })
}

fn alert(event: &Value) -> Option<Update> {
    let policy = event.get("policy-enforcement").or(event.get("policy_enforcement"))?;
    let fault = Cause::Restricted.with(format!("{}: {}", policy["action"].text(), policy["reason"].text()));
    let fault = Some(fault).filter(|_| policy["action"] != "unblock");
    Some(Update { text: policy["reason"].text(), fault, ..kind(Kind::Alert) })
}

fn statuses(event: &Value) -> Option<impl Iterator<Item = Update>> {
    let delivered = event.get("delivery").map(|report| ("delivered", report));
    let (word, report) = delivered.or(event.get("read").map(|report| ("read", report)))?;
    let until_ms = report["watermark"].time_ms();
    let ids = match report["mids"].list() {
        [] => std::slice::from_ref(&report["mid"]),
        ids => ids,
    };
    Some(ids.iter().map(move |id| Update {
        about: id.text(),
        status: word.to_owned(),
        until_ms,
        ..kind(Kind::Status)
    }))
}

fn act(event: &Value) -> Update {
    if let Some(sent) = event.get("message") {
        message(sent)
    } else if let Some(postback) = event.get("postback") {
        let mut update =
            Update { id: postback["mid"].text(), text: postback["title"].text(), ..Update::default() };
        update.cards.extend(postback.get("referral").map(referral));
        chosen(update, postback)
    } else if let Some(reaction) = event.get("reaction") {
        let emoji = if reaction["action"] == "unreact" {
            String::new()
        } else {
            reaction.first_of(&["emoji", "reaction"])
        };
        Update { about: reaction["mid"].text(), emoji, ..kind(Kind::Reaction) }
    } else if let Some(edit) = event.get("message_edit") {
        Update { about: edit["mid"].text(), text: edit["text"].text(), ..kind(Kind::Edit) }
    } else if let Some(source) = event.get("referral") {
        Update { payload: source["ref"].text(), cards: vec![referral(source)], ..kind(Kind::Referral) }
    } else {
        Update::default()
    }
}

fn chosen(mut update: Update, button: &Value) -> Update {
    update.cards.push(Card::new(CardKind::Choice, String::new(), []));
    Update { kind: Kind::Choice, payload: button["payload"].text(), ..update }
}

fn referral(source: &Value) -> Card {
    let title = source["ads_context_data"]["ad_title"].text();
    Card::new(CardKind::Referral, title, [source["source"].text(), source["ref"].text()])
}

fn product(product: &Value) -> Card {
    let lines = [product["subtitle"].text(), product.first_of(&["retailer_id", "id"])];
    meta::product_card(&product["title"].text(), lines)
}

fn message(message: &Value) -> Update {
    if message["is_deleted"] == true {
        return Update { about: message["mid"].text(), ..kind(Kind::Delete) };
    }
    let mut update = Update {
        id: message["mid"].text(),
        text: message["text"].text(),
        reply_to: message["reply_to"]["mid"].text(),
        ..Update::default()
    };
    let kinds: Vec<Kind> = message["attachments"].list().iter().map(|one| attach(&mut update, one)).collect();
    // For a while Meta sent each sticker twice: as that, and as an image.
    let mut urls = BTreeSet::new();
    update.media.retain(|file| urls.insert(file.url.clone()));
    update.kind = match kinds.first() {
        None | Some(Kind::Link) if !update.text.is_empty() => Kind::Text,
        Some(first) => *first,
        None => {
            update.unsupported = "unknown".to_owned();
            Kind::Unsupported
        }
    };
    update.cards.extend(message.get("referral").map(referral));
    if message["is_echo"] == true {
        let callback_data =
            message["metadata"].text().strip_prefix(METADATA_PREFIX).unwrap_or_default().to_owned();
        return Update { kind: Kind::Echo, callback_data, ..update };
    }
    match message.get("quick_reply") {
        Some(reply) => chosen(update, reply),
        None => update,
    }
}

/// Adds an attachment to an update, and returns its kind.
fn attach(update: &mut Update, attachment: &Value) -> Kind {
    let (name, payload) = (attachment["type"].text(), &attachment["payload"]);
    let url = payload["url"].text();
    let place = payload["coordinates"]["lat"].number().zip(payload["coordinates"]["long"].number());
    let products = payload["product"]["elements"].list();
    let kind = match name.as_str() {
        "image" if payload.get("sticker_id").is_some() => Kind::Sticker,
        "image" => Kind::Image,
        "sticker" => Kind::Sticker,
        "audio" => Kind::Audio,
        "video" => Kind::Video,
        "file" => Kind::Document,
        "location" => Kind::Location,
        "template" if !products.is_empty() => Kind::Product,
        "fallback" | "share" | "reel" | "ig_reel" | "post" | "ig_post" => Kind::Link,
        _ => Kind::Unsupported,
    };
    match (kind, place.map(<[f64; 2]>::from)) {
        (Kind::Link, _) => {
            let title = Some(attachment["title"].text()).filter(|title| !title.is_empty());
            let card = Card::new(CardKind::Link, title.unwrap_or_else(|| payload["title"].text()), []);
            let link = if url.is_empty() { attachment.first_of(&["url", "URL"]) } else { url };
            update.cards.push(Card { link, ..card });
        }
        (Kind::Product, _) => update.cards.extend(products.iter().map(product)),
        (Kind::Location, Some(place)) => {
            update.location = Some(place);
            update.cards.push(Card::location(place, attachment["title"].text(), String::new()));
        }
        _ if url.is_empty() || matches!(kind, Kind::Location | Kind::Unsupported) => {
            update.unsupported = if name.is_empty() { "unknown".to_owned() } else { name };
            return Kind::Unsupported;
        }
        _ => update.media.push(File { url, ..File::default() }),
    }
    kind
}
