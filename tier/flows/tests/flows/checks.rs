//! The errors for which publishing is refused.

use crate::program;
use flows::{Flow, check};
use serde_json::{Value, json};

/// The codes of the errors of a step `a`, which may lead to a step `end`. Only the name `Gone` is unknown,
/// and all connections are to Slack.
fn codes(mut step: Value) -> String {
    step["name"] = json!("a");
    let problems = check::problems(&program(&json!([step, { "name": "end", "kind": "close" }])), &|one| {
        usize::from(one.name != "Gone" && one.service.is_none_or(|service| service == "slack"))
    });
    let code = |problem: &flows::Problem| json!(problem)["code"].as_str().unwrap().to_owned();
    problems.iter().map(code).collect::<Vec<_>>().join(" ")
}

#[test]
fn paths_that_lead_nowhere_or_in_circles_are_refused() {
    let message = |exits| json!({ "kind": "message", "text": "Hi", "exits": exits });
    let choice = |exits| json!({ "kind": "question", "text": "?", "expects": "choice", "choices": ["A", "B"], "exits": exits });
    let assign = |wait_s, exits| json!({ "kind": "assign", "wait_s": wait_s, "exits": exits });
    for (step, expected) in [
        (message(json!({ "next": "end" })), ""),
        (message(json!({})), "open_exit unreachable"),
        (message(json!({ "next": "b" })), "unknown_step unreachable"),
        (message(json!({ "next": "a", "then": "end" })), "unknown_exit loop unreachable"),
        (choice(json!({ "A": "a", "B": "end", "invalid": "a", "timeout": "a" })), ""),
        (choice(json!({ "A": "end", "invalid": "end", "timeout": "end" })), "open_exit"),
        (assign(60, json!({ "timeout": "a", "nobody": "end" })), ""),
        (assign(60, json!({ "timeout": "end", "nobody": "a" })), "loop"),
        (assign(0, json!({ "timeout": "end" })), "unknown_exit unreachable"),
        (
            json!({ "kind": "look_up", "address": "https://a.example", "exits": { "found": "end", "refused": "end", "error": "a" } }),
            "loop",
        ),
    ] {
        assert_eq!(codes(step.clone()), expected, "{step}");
    }
}

#[test]
fn unknown_names_and_wrong_settings_are_refused() {
    let message = |text| json!({ "kind": "message", "text": text, "exits": { "next": "end" } });
    let when = |when: &str| json!({ "kind": "condition", "branches": [{ "name": "y", "when": when }], "exits": { "y": "end", "otherwise": "end" } });
    let look_up = |address, headers| json!({ "kind": "look_up", "address": address, "headers": headers, "exits": { "found": "end", "refused": "end" } });
    let act = |action| json!({ "kind": "action", "action": action, "exits": { "next": "end" } });
    let post = |connection, text| act(json!({ "kind": "slack", "connection": connection, "text": text }));
    let assign = |mut step: Value| {
        (step["kind"], step["exits"]) = (json!("assign"), json!({ "nobody": "end" }));
        step
    };
    for (step, expected) in [
        (message("{vars.order}"), "unknown_variable"),
        (message("{contact.age}"), "unknown_name"),
        (message(" "), "missing"),
        (message("{ticket.id}"), "only_in_actions"),
        (when("'vip' in conversation.tags"), "only_in_actions"),
        (post("Team", "{transcript} {link} {ticket.url}"), ""),
        (post("Team", "{rating.score} {vars.order}"), "no_value unknown_variable"),
        (post("Team", "{link"), "open_blank"),
        (post("Gone", ""), "missing unknown_connection"),
        (act(json!({ "kind": "case", "connection": "Team", "subject": "S" })), "wrong_service"),
        (act(json!({ "kind": "tag", "add": ["Gone"] })), "unknown_tag"),
        (
            json!({ "kind": "action", "action": { "kind": "priority" }, "variable": "id", "exits": { "next": "end" } }),
            "variable_without_wait",
        ),
        (
            when(r#"queues["Sales"].waiting > 3 && "plan" in data && contact.properties.tier == form.tier"#),
            "",
        ),
        (when("queues.Gone.open"), "unknown_queue"),
        (when("queues.Sales.length > 1"), "unknown_name"),
        (when("queues[message].open"), "unknown_name"),
        (when("[1].all(x, x > 0)"), "unknown_name"),
        (when("has(data.plan)"), "unknown_name"),
        (when("channel.matches(message)"), "bad_expression"),
        (when("message.matches('(')"), "bad_expression"),
        (when("message =="), "bad_expression"),
        (when(&format!("{}1{}", "[".repeat(500), "]".repeat(500))), "bad_expression"),
        (when(&format!("{}true", "!(".repeat(500))), "bad_expression"),
        (when(&format!("{}1", "1+".repeat(500))), "bad_expression"),
        (when(&format!("data{}", ".a".repeat(500))), "bad_expression"),
        (when(&"true || ".repeat(200)), "too_long"),
        (look_up("https://{data.host}/a", json!({})), "bad_address"),
        (look_up("https://a.example/{data.id}", json!({ "Cookie": "id={data.session}" })), ""),
        (
            look_up("https://a.example", json!({ "Authorization": "Bearer abc", "Host": "b" })),
            "secret bad_header",
        ),
        (assign(json!({ "queues": ["Gone"], "skills": ["Gone"] })), "unknown_queue unknown_skill"),
        (assign(json!({ "agent": "Ana", "accept": "inbox" })), "inbox_for_all"),
        (
            json!({ "kind": "split", "shares": [{ "name": "x", "percent": 60 }], "exits": { "x": "end" } }),
            "shares",
        ),
        (json!({ "kind": "set", "field": "my order", "exits": { "next": "end" } }), "bad_variable"),
        (json!({ "kind": "sub_flow", "flow": "Main", "exits": { "done": "end" } }), "recursion"),
        (json!({ "kind": "wait", "wait_s": 0, "exits": { "next": "end" } }), "out_of_range"),
    ] {
        assert_eq!(codes(step.clone()), expected, "{step}");
    }
}

#[test]
fn a_misspelt_field_is_refused_with_its_place() {
    let error = Flow::read(r#"{"steps": [{"name": "a", "kind": "wait", "wait": 5}]}"#).unwrap_err();
    assert!(error.starts_with("steps[0]: unknown field `wait`, expected `wait_s`"), "{error}");
}
