//! Calls about jobs that keep failing or were given up.

use super::Caller;
use crate::Result;
use crate::http::Input;
use messages::jobs::failures::{self, Failure, PAGE, Selection, Trouble};
use serde::Serialize;
use serde_json::{Value, json};

#[derive(Serialize)]
struct Overview {
    troubles: Vec<Trouble>,
    rows: Vec<Failure>,
    /// `before` of the next page.
    next: Option<String>,
}

/// The domain's jobs; optionally those of a touchpoint, or one.
fn selection<'a>(caller: &'a Caller, input: &'a Input) -> Selection<'a> {
    Selection { domain: &caller.domain.id, destination: input.text("touchpoint"), id: input.text("id") }
}

pub(super) async fn list(caller: &Caller, input: &Input) -> Result<Value> {
    let selection = selection(caller, input);
    let rows = failures::page(caller.store(), selection, input.text("before")).await?;
    let next = rows.get(PAGE - 1).map(|last| last.id.clone());
    Ok(json!(Overview { troubles: failures::troubles(caller.store(), selection).await?, rows, next }))
}

pub(super) async fn retry(caller: &Caller, input: &Input) -> Result<Value> {
    Ok(json!({ "count": failures::retry(caller.store(), selection(caller, input)).await? }))
}

pub(super) async fn dismiss(caller: &Caller, input: &Input) -> Result<Value> {
    Ok(json!({ "count": failures::dismiss(caller.store(), selection(caller, input)).await? }))
}
