//! Contracts, marked days and the settings of the staffing need.

use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Effect, Kind, uses};
use messages::organisation::area::Area;
use web_base::Result;
use workforce::forecasts::Scope;
use workforce::forecasts::marked_days::{self as stored_days, DayMark};
use workforce::forecasts::staffing::settings::{self, Settings};

pub(crate) async fn contracts(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let all = workforce::schedules::contracts::list(workspace.store(), workspace.id()).await?;
    Ok(all.iter().map(|one| Thing::new(Kind::Contract, &one.id, &one.name).with_settings(one)).collect())
}

/// Planning leaves out whatever belongs to a deleted queue.
async fn scope(workspace: Workspace<'_>) -> Result<Scope> {
    Ok(Scope::of(workspace.store(), workspace.domain, &Area::whole()).await?)
}

pub(crate) async fn marked_days(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |DayMark { day, mut queue, name, kind }| {
        let thing = Thing::new(Kind::MarkedDay, format!("{day} {queue}").trim_end(), &name);
        thing.with_setting("name", &name).with_setting("kind", kind).using(uses::of_id(
            Kind::Queue,
            Effect::Deleted,
            &mut queue,
        ))
    };
    Ok(stored_days::list(workspace.store(), &scope(workspace).await?).await?.into_iter().map(thing).collect())
}

/// They have the id and the name of their queue. The workspace's defaults have neither.
pub(crate) async fn staffing(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let scope = scope(workspace).await?;
    let all = settings::read(workspace.store(), &scope).await?;
    let thing = |(mut queue, settings): (String, Settings)| {
        let name = scope.queue(&queue).map_or("", |queue| &queue.name);
        let thing = Thing::new(Kind::Staffing, &queue, name).with_settings(&settings);
        thing.using(uses::of_id(Kind::Queue, Effect::Deleted, &mut queue))
    };
    Ok([(String::new(), all.defaults)].into_iter().chain(all.queues).map(thing).collect())
}
