//! Meta's bodies that would take far more memory or time than their size suggests.

use channels::incoming::update::Update;
use channels::{messenger, whatsapp};
use outside::Cause;
use serde_json::{Value, json};
use std::time::{Duration, Instant};

/// Room for a busy machine, between two times that are compared.
const SLACK: Duration = Duration::from_secs(2);

fn of_whatsapp(change: &Value) -> Vec<u8> {
    json!({ "entry": [{ "changes": [{ "value": change }] }] }).to_string().into()
}

fn of_messenger(page: &str, event: &Value) -> Vec<u8> {
    json!({ "entry": [{ "id": page, "messaging": [event] }] }).to_string().into()
}

#[test]
fn a_long_value_is_not_copied_into_each_update() {
    let long = "é".repeat(10_000);
    let change = json!({
        "metadata": { "phone_number_id": long },
        "contacts": [{ "wa_id": "1".repeat(10_000), "user_id": long, "profile": { "name": long } }],
        "messages": vec![json!({ "type": "text", "text": { "body": "Hi" } }); 20],
    });
    let delivery = json!({ "sender": { "id": long }, "delivery": { "mids": vec!["a"; 20] } });
    for updates in [whatsapp::read(&of_whatsapp(&change)), messenger::read(&of_messenger(&long, &delivery))] {
        let bytes: Vec<usize> = updates.unwrap().iter().map(|update| format!("{update:?}").len()).collect();
        assert!(bytes.len() == 20 && bytes.iter().all(|bytes| *bytes < 5_000), "{bytes:?}");
    }
}

#[test]
fn a_body_with_too_many_updates_is_refused() {
    for (count, expected) in [(10_000, Ok(10_000)), (10_001, Err(Cause::Unreadable))] {
        let change = json!({ "statuses": vec![0; count] });
        let delivery = json!({ "sender": { "id": "5" }, "delivery": { "mids": vec![0; count] } });
        for updates in [whatsapp::read(&of_whatsapp(&change)), messenger::read(&of_messenger("1", &delivery))]
        {
            assert_eq!(updates.as_deref().map(<[Update]>::len).map_err(|fault| fault.cause), expected);
        }
    }
}

#[test]
fn the_json_within_a_form_has_the_limit_of_a_body() {
    let lines = |values: usize| {
        let reply = json!({ "nfm_reply": { "response_json": json!({ "a": vec![0; values] }).to_string() } });
        let change = json!({ "messages": [{ "from": "1", "type": "interactive", "interactive": reply }] });
        whatsapp::read(&of_whatsapp(&change)).unwrap()[0].facts()["cards"][0]["lines"]
            .as_array()
            .unwrap()
            .len()
    };
    assert_eq!((lines(3), lines(150_001)), (1, 0));
}

#[test]
fn many_attachments_take_linear_time_and_lose_their_repeats() {
    let file =
        |number| json!({ "type": "image", "payload": { "url": format!("https://a.test/{number:040}") } });
    let time_of = |files: Vec<Value>| {
        let body =
            of_messenger("1", &json!({ "sender": { "id": "5" }, "message": { "attachments": files } }));
        let start = Instant::now();
        let updates = messenger::read(&body).unwrap();
        (start.elapsed(), updates[0].facts()["media"].as_array().unwrap().len())
    };
    let (time_of_repeats, kept) = time_of(vec![file(0); 35_000]);
    assert_eq!(kept, 1);
    let (time, kept) = time_of((0..35_000).map(file).collect());
    assert_eq!(kept, 35_000);
    assert!(time < time_of_repeats * 5 + SLACK, "{time:?} against {time_of_repeats:?}");
}
