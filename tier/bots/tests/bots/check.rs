use serde_json::{Value, json};

fn checked(reply: &Value) -> Result<Value, String> {
    let reply = bots::remote::webhook::read(reply.to_string().as_bytes());
    let reply = reply.and_then(|reply| bots::check::reply(reply, &["Billing".to_owned()]));
    reply.map(|reply| json!(reply)).map_err(|failure| format!("{:?} {}", failure.cause, failure.detail))
}

#[test]
fn a_reply_is_tidied() {
    let choices = json!([{ "label": format!("a\n{}", "é".repeat(100)) }]);
    let messages = json!([{ "text": " " }, { "text": " Hi\n", "choices": choices }]);
    let tidy =
        json!([{ "text": "Hi", "choices": [{ "label": format!("a {}", "é".repeat(78)), "payload": "" }] }]);
    assert_eq!(
        checked(&json!({ "messages": messages, "next": "hand_over", "queue": " billing" })),
        Ok(json!({ "messages": tidy, "next": "hand_over", "queue": "Billing" }))
    );
    assert_eq!(
        checked(&json!({ "next": "close", "queue": "Billing" })),
        Ok(json!({ "messages": [], "next": "close", "queue": "" }))
    );
}

#[test]
fn a_failure_names_its_cause_and_quotes_nothing() {
    let one = |said: Value| json!({ "messages": [said] });
    for (reply, expected) in [
        (json!({}), "Empty "),
        (one(json!({ "text": "\n" })), "Empty "),
        (json!({ "messages": vec![json!({ "text": "a" }); 6] }), "Broken 6 messages, and the limit is 5"),
        (
            one(json!({ "text": "é".repeat(4_001) })),
            "Broken 4001 characters in a message, and the limit is 4000",
        ),
        (
            one(json!({ "text": "a", "choices": vec![json!({ "label": "a" }); 11] })),
            "Broken 11 choices, and the limit is 10",
        ),
        (one(json!({ "choices": [{ "label": "a" }] })), "Broken choices without a text"),
        (one(json!({ "text": "a", "choices": [{ "payload": "a" }] })), "Broken a choice without a label"),
        (json!({ "next": "hand_over", "queue": "Ana's card" }), "Invented a queue that is not in its list"),
        (
            json!({ "next": "Ana's card" }),
            "Broken an unknown, missing or mistyped field at line 1, column 20",
        ),
        (json!({ "Ana's card": 1 }), "Broken an unknown, missing or mistyped field at line 1, column 13"),
    ] {
        assert_eq!(checked(&reply), Err(expected.to_owned()));
    }
}
