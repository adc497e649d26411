//! Texts that are within their limits until their placeholders are filled.

use crate::{play, program, says, way};
use flows::limits::ACTION_BYTES_MAX;
use flows::rule::Context;
use serde_json::{Value, json};

/// Whether a step takes its exit `error` after a message of 6,000 bytes.
fn fails(mut step: Value) -> bool {
    step["name"] = json!("it");
    let (run, _) = play(&program(&json!([step])), [says(&"ñ".repeat(3_000))]);
    way(&run).starts_with("it>error")
}

#[test]
fn a_step_takes_its_error_exit_when_its_texts_grow_too_long() {
    let check = |fitting: usize, step: fn(&str) -> Value| {
        assert!(!fails(step(&"{message}".repeat(fitting))), "{}", step(""));
        assert!(fails(step(&"{message}".repeat(fitting + 1))), "{}", step(""));
    };
    check(10, |text| json!({ "kind": "message", "text": text }));
    check(10, |text| json!({ "kind": "set", "field": "v", "value": text }));
    check(3, |text| json!({ "kind": "look_up", "address": text }));
    check(5, |text| json!({ "kind": "look_up", "body": { "a": text, "b": text } }));
    check(5, |text| json!({ "kind": "look_up", "headers": { "a": text }, "body": { "b": text } }));
    check(
        43,
        |text| json!({ "kind": "action", "action": { "kind": "mail", "subject": text, "text": text } }),
    );
}

#[test]
fn a_rule_stops_filling_at_the_limit_and_between_characters() {
    let context = Context { transcript: "語".repeat(30_000), ..Context::default() };
    let template = "{transcript}".repeat(300);
    assert_eq!(context.text(&template).len(), ACTION_BYTES_MAX / 3 * 3);
    assert_eq!(context.value(&template).to_string().len(), ACTION_BYTES_MAX / 3 * 3);
    assert!(context.address(&template).is_none());
}
