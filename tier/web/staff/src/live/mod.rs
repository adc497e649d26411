//! The endpoints of the live view. Pages of earlier releases ask for [`overview`] and [`figures()`]; current ones have a
//! socket.

pub mod socket;
pub(super) mod staffing;
pub(super) mod wallboard_links;

use super::desk::conversations::ListRequest;
use crate::feature::{Feature, endpoints};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::accounts::domains;
use messages::base::jobs::failures;
use messages::lists::conversation_lists::{self, Page, Scope};
use messages::organisation::area::Area;
use messages::organisation::rights::Right::{
    ManageAgents, ManageConversations, ManageKeys, Share, UseDesk, ViewLive,
};
use messages::organisation::rights::{Level, Right};
use messages::reporting::legacy_live::{self, Figures, Load};
use messages::reporting::live::layouts::{self, Layout};
use messages::{DAY_MS, leases};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers, requests};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        AnyRight:
            "agents" => agents;
        [UseDesk, ManageConversations]:
            "agents/load" => staffing::available;
        [ViewLive]:
            "live" => overview,
            "live/figures" => figures,
            "live/layout" => layout,
            "live/save-layout" => save_layout;
        [Share]:
            "wallboard-links/create" => wallboard_links::create;
        [Share, ManageKeys]:
            "wallboard-links" => wallboard_links::list,
            "wallboard-links/revoke" => wallboard_links::revoke;
        [ManageAgents]:
            "agents/join" => staffing::join,
            "agents/leave" => staffing::leave;
    },
    not_audited: &[
        "agents",
        "agents/load",
        "live",
        "live/figures",
        "live/layout",
        "live/save-layout",
        "wallboard-links",
    ],
    audit_subjects: &[
        ("agents/", "/queues"),
        ("wallboard-links/create", "/name"),
        ("wallboard-links/create", "/view/queues"),
        ("wallboard-links/create", "/view/teams"),
    ],
    with_large_body: &[],
};

requests! {
    pub(super) struct Period {
        /// The browser names the start, so "today" is that of the reader's time zone.
        since: i64,
    }

    pub(super) struct AgentsRequest {
        /// Asks for only the members of the teams for which the user holds this right.
        in_teams_of: Option<Right>,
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

/// Those who change settings get all agents. Others get those of their areas, which for a desk is usually the whole domain.
pub(super) async fn agents(caller: &Caller, request: AgentsRequest) -> Result<Vec<Resource>> {
    let mut agents = cluster_config::list(caller.store(), &caller.domain.id, Kind::Agent).await?;
    if let Some(right) = request.in_teams_of {
        let area = caller.area(right);
        agents.retain(|agent| area.has_member(&agent.id));
    }
    let held: Vec<Right> = caller.permissions.areas().into_keys().collect();
    if !held.iter().any(|right| right.level() > Level::Limited) {
        let limited = held.into_iter().filter(|right| *right == UseDesk || right.level() == Level::Limited);
        let areas: Vec<Area> = limited.map(|right| caller.area(right)).collect();
        agents.retain(|agent| {
            caller.is(&agent.id)
                || areas.iter().any(|area| area.has_member(&agent.id) || area.has_any_queue(&agent.queues))
        });
    }
    Ok(agents)
}

pub(super) async fn overview(caller: &Caller, request: ListRequest) -> Result<Overview> {
    let (store, domain) = (caller.store(), &caller.domain.id);
    let mut load = legacy_live::load(store, domain).await?;
    let area = caller.area(Right::ViewLive);
    load.retain(|row| area.has_queue(&row.queue));
    let held = legacy_live::held(store, domain).await?;
    let held = staffing::keep_within(caller, &area, held, |(agent, _)| agent).await?;
    Ok(Overview {
        conversations: conversation_lists::page(store, Scope::Live(domain), &caller.confine(request.filter))
            .await?,
        load,
        held,
        lag_ms: leases::lag(store, domains::EVENTS, Some(domain)).await?,
        delayed: failures::late(store, domain).await?,
    })
}

pub(super) async fn figures(caller: &Caller, period: Period) -> Result<Vec<Figures>> {
    let since = period.since.max(caller.store().now() - 2 * DAY_MS);
    let mut figures = legacy_live::since(caller.store(), &caller.domain.id, since).await?;
    let area = caller.area(Right::ViewLive);
    figures.retain(|row| area.has_queue(&row.queue));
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

#[cfg(debug_assertions)]
pub(super) fn declare(types: &mut web_base::api::typescript::Types) {
    use ts_rs::TypeVisitor;
    types.visit::<socket::Wanted>();
    types.visit::<web_services::live::Changes>();
    web_services::live::wallboard::declare(types);
}
