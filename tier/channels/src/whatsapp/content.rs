//! Parses the content of each type of WhatsApp message.

use crate::incoming::update::{File, Kind, Update};
use crate::incoming::{Card, CardKind};
use crate::meta::{self, Lenient};
use serde_json::Value;

/// A message's kind and content. One that lacks its content is unsupported.
pub(super) fn of(message: &Value) -> Update {
    let mut update = typed(message).unwrap_or_else(|| {
        let names = [message["unsupported"]["type"].text(), message["type"].text(), "unknown".to_owned()];
        let unsupported = names.into_iter().find(|name| !name.is_empty()).unwrap_or_default();
        Update { unsupported, ..kind(Kind::Unsupported) }
    });
    update.cards.extend(referral(message));
    update
}

fn kind(kind: Kind) -> Update {
    Update { kind, ..Update::default() }
}

fn typed(message: &Value) -> Option<Update> {
    let name = message["type"].text();
    let content = message.get(&name).filter(|content| !content.is_null())?;
    Some(match name.as_str() {
        "text" => Update { text: content["body"].text(), ..kind(Kind::Text) },
        "image" => media(Kind::Image, content)?,
        "audio" | "voice" => media(Kind::Audio, content)?,
        "video" => media(Kind::Video, content)?,
        "document" => media(Kind::Document, content)?,
        "sticker" => media(Kind::Sticker, content)?,
        "location" => location(content)?,
        "contacts" => contacts(content.list()),
        "button" => choice(content["text"].text(), content["payload"].text(), String::new()),
        "interactive" => interactive(content)?,
        "order" => order(content),
        "reaction" => Update {
            about: content["message_id"].text(),
            emoji: content["emoji"].text(),
            ..kind(Kind::Reaction)
        },
        "edit" => Update {
            kind: Kind::Edit,
            about: content["original_message_id"].text(),
            ..of(&content["message"])
        },
        "revoke" => Update { about: content["original_message_id"].text(), ..kind(Kind::Delete) },
        _ => return None,
    })
}

fn media(of_kind: Kind, content: &Value) -> Option<Update> {
    let file = File {
        id: Some(content["id"].text()).filter(|id| !id.is_empty())?,
        url: content["url"].text(),
        media_type: content["mime_type"].text(),
        name: content["filename"].text(),
    };
    Some(Update { text: content["caption"].text(), media: vec![file], ..kind(of_kind) })
}

fn location(content: &Value) -> Option<Update> {
    let place = [content["latitude"].number()?, content["longitude"].number()?];
    let card = Card::location(place, content["name"].text(), content["address"].text());
    Some(Update { location: Some(place), cards: vec![card], ..kind(Kind::Location) })
}

fn contacts(all: &[Value]) -> Update {
    let each = |contact: &Value, list: &str, field: &str| -> Vec<String> {
        contact[list].list().iter().map(|entry| entry[field].text()).filter(|text| !text.is_empty()).collect()
    };
    let card = |contact: &Value| {
        let company = vec![contact["org"]["company"].text()];
        let lines = [
            company,
            each(contact, "phones", "phone"),
            each(contact, "emails", "email"),
            each(contact, "urls", "url"),
        ];
        Card::new(
            CardKind::Contact,
            contact["name"].first_of(&["formatted_name", "first_name"]),
            lines.concat(),
        )
    };
    Update {
        phones: all.iter().flat_map(|contact| each(contact, "phones", "phone")).collect(),
        cards: all.iter().map(card).collect(),
        ..kind(Kind::Contacts)
    }
}

fn choice(text: String, payload: String, description: String) -> Update {
    let card = Card::new(CardKind::Choice, String::new(), [description]);
    Update { text, payload, cards: vec![card], ..kind(Kind::Choice) }
}

fn interactive(content: &Value) -> Option<Update> {
    if let Some(reply) = content.get("button_reply").or(content.get("list_reply")) {
        return Some(choice(reply["title"].text(), reply["id"].text(), reply["description"].text()));
    }
    if let Some(product) = content.get("product") {
        let card = meta::product_card(&product["product_retailer_id"].text(), []);
        return Some(Update { cards: vec![card], ..kind(Kind::Product) });
    }
    let reply = content.get("nfm_reply")?;
    let answers: serde_json::Map<String, Value> =
        meta::parse(reply["response_json"].text().as_bytes()).unwrap_or_default();
    let line = |(field, answer): (String, Value)| match answer {
        Value::String(answer) => format!("{field}: {answer}"),
        other => format!("{field}: {other}"),
    };
    let lines = answers.into_iter().filter(|(field, _)| field != "flow_token").map(line);
    let card = Card::new(CardKind::Form, String::new(), lines);
    Some(Update { text: reply["body"].text(), cards: vec![card], ..kind(Kind::Form) })
}

fn order(content: &Value) -> Update {
    let line = |item: &Value| {
        let [quantity, product, price, currency] =
            ["quantity", "product_retailer_id", "item_price", "currency"].map(|field| item[field].text());
        format!("{quantity} × {product}, {price} {currency}")
    };
    let card = Card::new(CardKind::Order, String::new(), content["product_items"].list().iter().map(line));
    Update { text: content["text"].text(), cards: vec![card], ..kind(Kind::Order) }
}

fn referral(message: &Value) -> Option<Card> {
    if let Some(product) = message["context"].get("referred_product") {
        return Some(Card::new(CardKind::Referral, product["product_retailer_id"].text(), []));
    }
    let source = message.get("referral")?;
    let card = Card::new(CardKind::Referral, source["headline"].text(), [source["body"].text()]);
    Some(Card { link: source["source_url"].text(), ..card })
}
