//! Texts and conditions that are within their limits until they are filled or evaluated.

use crate::{faults, path_of, play, program, says};
use flows::limits::ACTION_BYTES_MAX;
use flows::rule::Context;
use serde_json::{Value, json};

/// Whether a step takes its exit `error` after a message of 6,000 bytes.
fn fails(mut step: Value) -> bool {
    step["name"] = json!("it");
    let (run, _) = play(&program(&json!([step])), [says(&"ñ".repeat(3_000))]);
    path_of(&run).starts_with("it>error")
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

#[test]
fn an_expression_fails_before_it_joins_too_much_text() {
    let sum = |count: usize| format!("({})", vec!["message"; count].join("+"));
    let step = |groups: usize| {
        let value = format!("size({})", vec![sum(10); groups].join("+"));
        json!({ "kind": "set", "field": "v", "value": value, "is_expression": true })
    };
    assert!(!fails(step(8)));
    assert!(fails(step(9)));

    let context =
        Context { transcript: "語".repeat(30_000), notes: "ﷺ".repeat(30_000), ..Context::default() };
    let six = ["transcript"; 6];
    for joined in [six.join("+"), format!("[{}]", six.join(",")), "notes.plain() + 'a'".to_owned()] {
        let cause = context.holds(&format!("size({joined}) > 0")).unwrap_err();
        assert_eq!(cause, "it joins more than 512 KiB of text: test each value by itself");
    }
    assert_eq!(context.holds("(transcript + ' ' + notes).contains('語 ')"), Ok(true));
    assert_eq!(context.holds(&["transcript.contains('refund')"; 25].join(" || ")), Ok(false));
    assert_eq!(context.holds(&format!("{} > 0", ["size(transcript)"; 10].join("+"))), Ok(true));
}

#[test]
fn the_patterns_of_an_expression_share_one_limit() {
    let holds = |patterns: &[&str]| {
        let calls: Vec<String> =
            patterns.iter().map(|pattern| format!("message.matches(r'{pattern}')")).collect();
        Context { message: "ana@example.com".into(), ..Context::default() }.holds(&calls.join(" || "))
    };
    assert_eq!(
        holds(&[r"^\+?\d{9,15}$", r"(?i)\b(refund|invoice)\b", r"^[\w.+-]{1,64}@[\w-]+\.\w{2,10}$"]),
        Ok(true)
    );
    assert_eq!(holds(&["^.{1,4000}$"]), Ok(true));
    assert_eq!(holds(&[r"^\w{1,150}@"]), Ok(true));
    for patterns in [&[r"\w{300}"][..], &["(a{150}){100}"], &["a{7000}", "b{7000}"]] {
        assert!(holds(patterns).unwrap_err().contains("its patterns are too large: write +"), "{patterns:?}");
    }
}

#[test]
fn the_patterns_of_a_whole_flow_have_a_limit() {
    let is_refused = |count: usize| {
        let step = |at: usize| {
            let branch = json!({ "name": "long", "when": format!(r"message.matches(r'\w{{150}}{at}')") });
            json!({ "name": format!("s{at}"), "kind": "condition", "branches": [branch] })
        };
        let faults = faults(&program(&Value::from_iter((0..count).map(step))));
        format!("{faults:?}").contains("the patterns of all steps together are too large")
    };
    assert!(!is_refused(1));
    assert!(is_refused(20));
}
