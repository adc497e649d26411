//! Calls of the live view.

use super::Caller;
use crate::Result;
use crate::http::Input;
use messages::jobs::failures;
use messages::lists::{self, Scope};
use messages::resources::{self, Kind};
use messages::{DAY_MS, domains, figures, leases};
use serde_json::{Value, json};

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
        "lag_ms": leases::lag(store, domains::EVENTS, Some(domain)).await?,
        "delayed": failures::late(store, domain).await?,
    }))
}

/// The browser names the period's start, so "today" is that of the reader's time zone.
pub(super) async fn figures(caller: &Caller, input: &Input) -> Result<Value> {
    let since = input.get::<i64>("since")?.max(caller.store().now() - 2 * DAY_MS);
    let mut figures = figures::since(caller.store(), &caller.domain.id, since).await?;
    figures.retain(|row| caller.supervises(&row.queue));
    Ok(json!(figures))
}
