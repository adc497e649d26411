//! The answers to secret questions. Their variables hold a mask, and only a look-up gets the digits.

use super::ListensFor;
use crate::facts::{Value, Variables};
use crate::run::machine::Machine;
use crate::run::{Input, Run};
use serde_json::Value as Json;

const MASK: &str = "••••";

pub(super) fn keep(machine: &mut Machine<'_>, variable: &str, digits: Value) -> Result<(), String> {
    machine.set(variable, Value::Text(MASK.to_owned()))?;
    MASK.clone_into(&mut machine.run.message);
    if !variable.is_empty() {
        machine.run.caller_state.secrets.insert(variable.to_owned(), digits);
    }
    Ok(())
}

/// The run's variables with the digits in place of their masks.
pub(crate) fn revealed(run: &Run) -> Variables {
    run.variables.clone().into_iter().chain(run.caller_state.secrets.clone()).collect()
}

/// An input as it is kept for replay. Zeros take the same exit as the secret digits did.
pub(crate) fn for_replay(run: &Run, input: &Input) -> Input {
    match (input, run.exchange().map(|exchange| exchange.listens_for)) {
        (Input::Keys(keys), Some(ListensFor::Keys(entry))) if entry.is_secret => {
            Input::Keys(keys.replace(|key: char| key.is_ascii_digit(), "0"))
        }
        _ => input.clone(),
    }
}

/// Masks the secrets that a look-up's server has repeated in its response.
pub(crate) fn without_echoes(run: &Run, mut input: Input) -> Input {
    for secret in run.caller_state.secrets.values().map(Value::to_string) {
        match &mut input {
            Input::Response(response) => mask_json(&mut response.body, &secret),
            Input::Failure(cause) => *cause = masked(cause, &secret),
            _ => {}
        }
    }
    input
}

fn mask_json(json: &mut Json, secret: &str) {
    match json {
        Json::String(text) => *text = masked(text, secret),
        Json::Number(number) if number.to_string() == secret => *json = MASK.into(),
        Json::Array(items) => items.iter_mut().for_each(|item| mask_json(item, secret)),
        Json::Object(fields) => fields.values_mut().for_each(|field| mask_json(field, secret)),
        Json::Null | Json::Bool(_) | Json::Number(_) => {}
    }
}

/// Only whole words are masked, because a longer id may contain a short PIN by chance.
fn masked(text: &str, secret: &str) -> String {
    let is_boundary = |character: char| !character.is_ascii_alphanumeric();
    let mask = |word: &str| match word.trim_end_matches(is_boundary) == secret {
        true => word.replace(secret, MASK),
        false => word.to_owned(),
    };
    text.split_inclusive(is_boundary).map(mask).collect()
}
