//! Meta's templates. A placeholder's key is its name in the body, `header NAME` in the header, and `button N` in a
//! button.

use super::send::{IMAGE, VIDEO};
use crate::meta::Lenient;
use crate::templates::{FilledTemplate, Placeholder, Placement, Template, replace_placeholders};
use serde_json::{Value, json};

const HEADER: &str = "header ";
const BUTTON: &str = "button ";

/// An approved template, unless it has a part that an agent cannot fill, such as a carousel.
pub(super) fn read(listed: &Value) -> Option<Template> {
    if listed["status"] != "APPROVED" {
        return None;
    }
    let mut template = Template {
        name: listed["name"].text(),
        language: listed["language"].text(),
        category: listed["category"].text().to_lowercase(),
        ..Template::default()
    };
    let mut paragraphs = Vec::new();
    for part in listed["components"].list() {
        match (part["type"].text().as_str(), part["format"].text().as_str()) {
            ("HEADER", "TEXT") => paragraphs.push(with_keys(&mut template, part, HEADER, "header_text")),
            ("HEADER", "IMAGE") => template.file_types = IMAGE.endings,
            ("HEADER", "VIDEO") => template.file_types = VIDEO.endings,
            ("HEADER", "DOCUMENT") => template.file_types = &["pdf"],
            ("BODY", _) => paragraphs.push(with_keys(&mut template, part, "", "body_text")),
            ("FOOTER", _) => paragraphs.push(part["text"].text()),
            ("BUTTONS", _) => paragraphs.push(buttons(&mut template, part["buttons"].list())?),
            _ => return None,
        }
    }
    Some(Template { text: paragraphs.join("\n\n"), ..template })
}

fn add_placeholder(template: &mut Template, placeholder: Placeholder) -> String {
    let written = format!("{{{{{}}}}}", placeholder.key);
    if !template.blanks.iter().any(|known| known.key == placeholder.key) {
        template.blanks.push(placeholder);
    }
    written
}

fn with_keys(template: &mut Template, part: &Value, prefix: &str, examples: &str) -> String {
    let (numbered, named) =
        (&part["example"][examples], &part["example"][format!("{examples}_named_params")]);
    // The body's examples are a list within a list.
    let numbered = if numbered[0].is_array() { &numbered[0] } else { numbered };
    let example = |name: &str| match name.parse::<usize>() {
        Ok(number) => numbered[number.saturating_sub(1)].text(),
        Err(_) => {
            let found = named.list().iter().find(|one| one["param_name"] == name);
            found.map(|one| one["example"].text()).unwrap_or_default()
        }
    };
    replace_placeholders(&part["text"].text(), |name| {
        let key = format!("{prefix}{name}");
        Some(add_placeholder(
            template,
            Placeholder { key, example: example(name), placement: Placement::Text },
        ))
    })
}

fn buttons(template: &mut Template, all: &[Value]) -> Option<String> {
    let mut lines = Vec::new();
    for (index, button) in all.iter().enumerate() {
        let target = match button["type"].text().as_str() {
            "QUICK_REPLY" | "VOICE_CALL" => String::new(),
            "FLOW" => {
                template.flow_buttons.push(index);
                String::new()
            }
            "PHONE_NUMBER" => button["phone_number"].text(),
            "URL" => link(template, &button["url"].text(), index),
            _ => return None,
        };
        lines.push(format!("[{}] {target}", button["text"].text()).trim_end().to_owned());
    }
    Some(lines.join("\n"))
}

fn link(template: &mut Template, address: &str, index: usize) -> String {
    let placement = if address.contains("={{") { Placement::LinkParameter } else { Placement::LinkEnd };
    let placeholder =
        Placeholder { key: format!("{BUTTON}{}", index + 1), example: String::new(), placement };
    replace_placeholders(address, |_| Some(add_placeholder(template, placeholder.clone())))
}

/// The field `template` of a message. `media` is the parameter of its header's file.
pub(super) fn object(filled: &FilledTemplate, media: Option<Value>) -> Value {
    let (mut header, mut body, mut components) = (Vec::from_iter(media), Vec::new(), Vec::new());
    let mut values: Vec<(&String, &String)> = filled.values.iter().collect();
    values.sort_by_key(|(key, _)| key.parse::<usize>().ok());
    for (key, value) in values {
        if let Some(number) = key.strip_prefix(BUTTON).and_then(|number| number.parse::<usize>().ok()) {
            let (index, parameters) = (number.saturating_sub(1).to_string(), [parameter("1", value)]);
            components.push(
                json!({ "type": "button", "sub_type": "url", "index": index, "parameters": parameters }),
            );
        } else if let Some(name) = key.strip_prefix(HEADER) {
            header.push(parameter(name, value));
        } else {
            body.push(parameter(key, value));
        }
    }
    for index in &filled.flow_buttons {
        components.push(json!({ "type": "button", "sub_type": "flow", "index": index.to_string() }));
    }
    for (name, parameters) in [("body", body), ("header", header)] {
        if !parameters.is_empty() {
            components.insert(0, json!({ "type": name, "parameters": parameters }));
        }
    }
    json!({ "name": filled.name, "language": { "code": filled.language }, "components": components })
}

fn parameter(name: &str, value: &str) -> Value {
    match name.parse::<usize>() {
        Ok(_) => json!({ "type": "text", "text": value }),
        Err(_) => json!({ "type": "text", "text": value, "parameter_name": name }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbered_placeholders_are_sent_in_order_and_values_stay_text() {
        let text: String = (1..=11).rev().map(|number| format!("{{{{{number}}}}} ")).collect();
        let template =
            read(&json!({ "status": "APPROVED", "components": [{ "type": "BODY", "text": text }] })).unwrap();
        let values = (1..=11).map(|number| (number.to_string(), format!("{{{{1}}}}\n{number}"))).collect();
        let filled = template.fill(&values).unwrap();
        assert!(template.text_with(&filled).starts_with("{{1}} 11 {{1}} 10 "));
        let sent = object(&filled, None);
        let sent: Vec<String> =
            sent["components"][0]["parameters"].list().iter().map(|one| one["text"].text()).collect();
        assert_eq!(sent, (1..=11).map(|number| format!("{{{{1}}}} {number}")).collect::<Vec<_>>());
    }
}
