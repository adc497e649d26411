//! Looking up and filling texts. `tier/tests/pages/server-texts.test.js` checks that the catalogues are complete.

use serde_json::json;
use texts::{Language, Text, text};

fn widget_only_language() -> Language {
    let mut languages = ["fr", "de", "it", "pt"].into_iter().filter_map(Language::from_widget_code);
    languages.find(|language| !Language::STAFF.contains(language)).unwrap()
}

#[test]
fn only_an_exact_key_is_found() {
    assert_eq!(Text::find("dimension.hour").unwrap().in_language(Language::ENGLISH), "Hour");
    for key in ["", "dimension.hou", "dimension.hours", "zzz"] {
        assert_eq!(Text::find(key), None, "{key}");
    }
}

#[test]
fn a_missing_translation_falls_back_to_english() {
    let language = widget_only_language();
    assert_ne!(text!("bot.yes").in_language(language), "Yes");
    assert_eq!(text!("dimension.hour").in_language(language), "Hour");
}

#[test]
fn a_value_is_not_searched_for_placeholders() {
    let values = [("value", "{time}"), ("time", "{value}")];
    assert_eq!(text!("report_email.highest").fill(Language::ENGLISH, &values), "Highest: {time} ({value})");
}

#[test]
fn json_has_the_code_of_a_staff_language() {
    let read = |code: &str| serde_json::from_value::<Language>(json!(code)).ok();
    assert_eq!(json!(read("es")), "es");
    assert_eq!(read("xx"), None);
    assert_eq!(read(widget_only_language().code()), None);
}
