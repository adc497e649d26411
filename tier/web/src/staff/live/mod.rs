//! The endpoints of the live view. Pages of earlier releases ask for [`overview`] and [`figures()`]; current ones have a
//! socket.

pub(crate) mod socket;
pub(super) mod staffing;

use super::Caller;
use super::desk::conversations::ListRequest;
use crate::Result;
use crate::api::{Nothing, answers, requests};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains;
use messages::base::jobs::failures;
use messages::lists::conversation_lists::{self, Page, Scope};
use messages::reporting::legacy_live::{self, Figures, Load};
use messages::reporting::live::layouts::{self, Layout};
use messages::{DAY_MS, leases};

requests! {
    pub(super) struct Period {
        /// The browser names the start, so "today" is that of the reader's time zone.
        since: i64,
    }
}

answers! {
    pub(super) struct Overview {
        conversations: Page,
        load: Vec<Load>,
        /// Each agent with its number of conversations.
        held: Vec<(String, i64)>,
        /// The delay of the store behind the cluster.
        lag_ms: i64,
        /// The number of late jobs.
        delayed: i64,
    }
}

pub(super) async fn agents(caller: &Caller, _: Nothing) -> Result<Vec<Resource>> {
    Ok(cluster_config::list(caller.store(), &caller.domain.id, Kind::Agent).await?)
}

pub(super) async fn overview(caller: &Caller, request: ListRequest) -> Result<Overview> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut load = legacy_live::load(store, domain).await?;
    load.retain(|row| caller.supervises(&row.queue));
    Ok(Overview {
        conversations: conversation_lists::page(store, Scope::Live(domain), &caller.confine(request.filter))
            .await?,
        load,
        held: legacy_live::held(store, domain).await?,
        lag_ms: leases::lag(store, domains::EVENTS, Some(domain)).await?,
        delayed: failures::late(store, domain).await?,
    })
}

pub(super) async fn figures(caller: &Caller, period: Period) -> Result<Vec<Figures>> {
    let since = period.since.max(caller.store().now() - 2 * DAY_MS);
    let mut figures = legacy_live::since(caller.store(), &caller.domain.id, since).await?;
    figures.retain(|row| caller.supervises(&row.queue));
    Ok(figures)
}

pub(super) async fn layout(caller: &Caller, _: Nothing) -> Result<Layout> {
    Ok(layouts::get(caller.store(), &caller.user.id, &caller.domain.id).await?)
}

/// Returns the layout as it is stored, whose missing parts have their defaults.
pub(super) async fn save_layout(caller: &Caller, layout: Layout) -> Result<Layout> {
    let tx = caller.store().begin().await?;
    layouts::save(&tx, &caller.user.id, &caller.domain.id, &layout).await?;
    tx.commit().await?;
    Ok(layout)
}

#[cfg(test)]
pub(super) fn declare(types: &mut crate::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    types.visit::<socket::Wanted>();
    types.visit::<crate::live::Changes>();
}
