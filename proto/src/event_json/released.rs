//! The exceptions by which the JSON of released events stays as it was. A new event needs none.

use serde_json::{Map, Value};

/// The JSON of the message with this name.
pub(super) fn shape(message: &str, mut fields: Map<String, Value>) -> Value {
    match message {
        "ArrivedEvent" | "ArrivedFromEvent" => shorten_channel(&mut fields),
        "OfferedEvent" => {
            shorten_channel(&mut fields);
            omit_unset(&mut fields, &["picked"]);
        }
        "AssignedEvent" => omit_unset(&mut fields, &["enquiry"]),
        "RecalledEvent" => omit_unset(&mut fields, &["reason", "by"]),
        "EndedEvent" => {
            omit_unset(&mut fields, &["reason", "by", "to"]);
            if fields.get("ending").is_some_and(|ending| ending != "completed") {
                omit_unset(&mut fields, &["disposition"]);
            }
        }
        "Step" => omit_unset(&mut fields, &["last_agent"]),
        "PickOrder" => fields.retain(|_, value| !value.is_null()),
        "QueueIds" => return fields.remove("ids").unwrap_or_default(),
        // `{"draining": {"next": "lunch"}}` becomes `{"intent": "draining", "next": "lunch"}`.
        "Intent" => {
            let Some((name, mut inner)) = fields.into_iter().next() else { return Value::Null };
            inner["intent"] = name.into();
            return inner;
        }
        _ => {}
    }
    Value::Object(fields)
}

/// Removes these fields where they are absent or false.
fn omit_unset(fields: &mut Map<String, Value>, keys: &[&str]) {
    for key in keys {
        if matches!(fields.get(*key), Some(Value::Null | Value::Bool(false))) {
            fields.remove(*key);
        }
    }
}

/// `CHANNEL_VOICE` becomes `voice`.
fn shorten_channel(fields: &mut Map<String, Value>) {
    if let Some(Value::String(name)) = fields.get_mut("channel") {
        *name = name.trim_start_matches("CHANNEL_").to_ascii_lowercase();
    }
}
