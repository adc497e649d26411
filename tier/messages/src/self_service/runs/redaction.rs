//! The removal of a redacted passage from a run's variables and recorded inputs.

use super::locked_run::Row;
use crate::content::redacted_passages::Passages;
use crate::conversations::threads::Thread;
use crate::{ConversationId, Result, Tx};
use flows::run::Run;
use serde::Deserialize;
use serde_json::{Value, json};

/// The fields of a stored run that keep a customer's words.
const FIELDS: [&str; 5] = ["variables", "message", "unheard", "facts", "recording"];

/// Cleans the run of a conversation whose thread is locked.
pub(crate) async fn redact(tx: &Tx, thread: &Thread, id: &ConversationId, passages: &Passages) -> Result {
    let key = thread.key(tx)?;
    let Some(row) = Row::get(tx, id).await? else { return Ok(()) };
    // A damaged run shows nothing, and must not prevent the redaction.
    let Ok(mut run) = row.open(&key) else { return Ok(()) };
    for field in FIELDS {
        let mut state = json!(run);
        remove(&mut state[field], passages, field == "variables");
        // The passage may also be a word of the run's own format, which has to stay readable.
        run = Run::deserialize(&state).unwrap_or(run);
    }
    let state = key.encrypt_json(&row.place(), &run);
    Row::change(tx, id, |row| row.state = state).await
}

fn remove(value: &mut Value, passages: &Passages, in_numbers: bool) {
    match value {
        Value::String(text) => {
            passages.remove_from([text]);
        }
        Value::Number(number) if in_numbers => {
            let mut text = number.to_string();
            if passages.remove_from([&mut text]) {
                *value = Value::String(text);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| remove(item, passages, in_numbers)),
        Value::Object(fields) => fields.values_mut().for_each(|field| remove(field, passages, in_numbers)),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
