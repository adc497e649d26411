//! Macros. One with an action or a placeholder that we cannot express is left out whole.

use super::fields::{Definitions, TYPE};
use super::{Zendesk, html, tickets};
use crate::Result;
use crate::api_client::Refusable;
use crate::records::{Entity, LeftOut, Macro, MacroEffect, Thing, on_one_line};
use serde::Deserialize;
use serde_json::Value;

#[derive(Deserialize)]
struct Listed {
    id: u64,
    title: String,
    active: bool,
    #[serde(default)]
    restriction: Value,
    actions: Vec<Action>,
}

#[derive(Deserialize)]
struct Action {
    field: String,
    #[serde(default)]
    value: Value,
}

pub(super) async fn read(zendesk: &Zendesk, left_out: &mut Vec<LeftOut>) -> Result<Vec<Macro>> {
    let mut macros = Vec::new();
    for listed in zendesk.client.list::<Listed>("macros", "macros").await? {
        let name = on_one_line(&listed.title);
        let mut remarks = Vec::new();
        match effect(&listed, &zendesk.fields, &mut remarks) {
            Ok(effect) => macros.push(Macro { id: listed.id.to_string(), name, effect, remarks }),
            Err(reason) => left_out.push(LeftOut::new(Thing::Macro, listed.id, &name, reason)),
        }
    }
    Ok(macros)
}

fn effect(listed: &Listed, fields: &Definitions, remarks: &mut Vec<String>) -> Refusable<MacroEffect> {
    if !listed.active {
        return Err("it is switched off".to_owned());
    }
    if !listed.restriction.is_null() {
        return Err("only some agents may use it, and here all could".to_owned());
    }
    let mut effect = MacroEffect::default();
    for Action { field, value } in &listed.actions {
        let unknown = || format!("its action '{field}' has no counterpart here");
        let text = match value {
            // A comment may come after its channel.
            Value::Array(parts) => parts.last().and_then(Value::as_str).unwrap_or_default().to_owned(),
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        let tags = || text.split_whitespace().map(str::to_owned);
        let id = || match text.parse::<u64>() {
            Ok(id) => Ok(id.to_string()),
            Err(_) => {
                Err(format!("its action '{field}' with the value '{text:.40}' has no counterpart here"))
            }
        };
        match field.as_str() {
            "comment_value" | "comment_value_html" if effect.text.is_some() => {
                return Err("it has several comments".to_owned());
            }
            "comment_value" => effect.text = Some(with_our_placeholders(&text, remarks)?),
            "comment_value_html" => {
                let plain = html::to_text(&text).ok_or("its comment has a picture or a table")?;
                if html::has_formatting(&text) {
                    remarks.push("its comment becomes plain text".to_owned());
                }
                effect.text = Some(with_our_placeholders(&plain, remarks)?);
            }
            "comment_mode_is_public" => effect.is_note = text != "true",
            "current_tags" if value.is_string() => effect.added_tags.extend(tags()),
            "remove_tags" if value.is_string() => effect.removed_tags.extend(tags()),
            "status" => effect.state = Some(tickets::state(&text).ok_or_else(unknown)?),
            "priority" => effect.priority = Some(tickets::priority(&text)),
            "group_id" => effect.group_id = Some(id()?),
            "assignee_id" => effect.agent_id = Some(id()?),
            other => {
                let key = if other == "type" { Some(TYPE) } else { other.strip_prefix("custom_fields_") };
                let set = key.and_then(|key| fields.value(Entity::Case, key, value));
                effect.values.extend([set.filter(|_| !text.contains("{{")).ok_or_else(unknown)?]);
            }
        }
    }
    effect.text = effect.text.filter(|text| !text.trim().is_empty());
    if effect.is_note && effect.text.is_none() {
        return Err("it makes the agent's own comment private, which has no counterpart here".to_owned());
    }
    Ok(effect)
}

fn with_our_placeholders(text: &str, remarks: &mut Vec<String>) -> Refusable<String> {
    if text.contains("{%") {
        return Err("its comment has conditions or loops".to_owned());
    }
    let mut parts = text.split("{{");
    let mut ours = parts.next().unwrap_or_default().replace('{', "{{");
    for part in parts {
        let (name, rest) = part.split_once("}}").ok_or("its comment has a placeholder without an end")?;
        let name = name.trim();
        let variable = match name.replace(".first_name", ".name").as_str() {
            "ticket.id" => "case.number",
            "ticket.title" => "subject",
            "ticket.requester.name" => "contact.name",
            "ticket.requester.email" => "contact.email",
            "ticket.organization.name" => "company.name",
            "ticket.assignee.name" | "current_user.name" => "agent.name",
            "ticket.assignee.email" | "current_user.email" => "agent.email",
            _ => return Err(format!("its placeholder '{name:.80}' has no counterpart here")),
        };
        if name.ends_with(".first_name") {
            remarks.push("its comment has the whole name in place of the first name".to_owned());
        }
        ours.push_str(&format!("{{{variable}}}{}", rest.replace('{', "{{")));
    }
    Ok(ours)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_translated_or_refused() {
        for (text, expected) in [
            (
                "Hi {{ ticket.requester.name }}, {a} #{{ticket.id}}",
                Some("Hi {contact.name}, {{a} #{case.number}"),
            ),
            ("{{dc.greeting}}", None),
            ("{{ticket.id | plus: 1}}", None),
            ("{% if a %}b{% endif %}", None),
            ("{{ticket.id", None),
        ] {
            assert_eq!(with_our_placeholders(text, &mut Vec::new()).ok().as_deref(), expected, "{text}");
        }
    }
}
