//! Calls of the live view.

use super::Caller;
use crate::Result;
use crate::http::Input;
use messages::lists::{self, Scope};
use messages::resources::{self, Kind};
use messages::{DAY_MS, domains, figures, outbox};
use serde_json::{Value, json};

/// Age from which a call in the outbox counts as delayed.
const DELAYED_MS: i64 = 10_000;

pub(super) async fn agents(caller: &Caller, _: &Input) -> Result<Value> {
    Ok(json!(resources::list(caller.store(), &caller.domain.id, Kind::Agent).await?))
}

pub(super) async fn overview(caller: &Caller, input: &Input) -> Result<Value> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut load = figures::load(store, domain).await?;
    load.retain(|row| caller.supervises(&row.queue));
    Ok(json!({
        "conversations": lists::page(store, Scope::Live(domain), &caller.confine(input.get("filter")?)).await?,
        "load": load,
        "held": figures::held(store, domain).await?,
        "lag_ms": domains::lag(store, domain).await?,
        "delayed": outbox::delayed(store, domain, caller.store().now() - DELAYED_MS).await?,
    }))
}

/// The browser names the period's start, so "today" is that of the reader's time zone.
pub(super) async fn figures(caller: &Caller, input: &Input) -> Result<Value> {
    let since = input.get::<i64>("since")?.max(caller.store().now() - 2 * DAY_MS);
    let mut figures = figures::since(caller.store(), &caller.domain.id, since).await?;
    figures.retain(|row| caller.supervises(&row.queue));
    Ok(json!(figures))
}
