//! Actions whose texts are within their limits until their placeholders are filled.

use crate::{connection, prepared};
use automations::{Service, VerifiedAddresses};
use flows::rule::Context;
use serde_json::json;

#[test]
fn an_action_fails_when_its_texts_together_grow_too_long() {
    let connection = connection(Service::Http, "http://127.0.0.1:1", json!({}));
    let context = Context { transcript: "x".repeat(30_000), ..Context::default() };
    let text = "{transcript}".repeat(10);
    let call = |body| {
        prepared(
            &connection,
            json!({ "kind": "call", "body": body }),
            &context,
            &VerifiedAddresses::default(),
        )
    };
    assert!(call(json!({ "a": text })).is_ok());
    assert!(call(json!({ "a": text, "b": text })).is_err_and(|fault| fault.detail.contains("512 KiB")));
}
