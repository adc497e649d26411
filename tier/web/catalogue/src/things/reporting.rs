//! Saved reports and their schedules, keys and links that show figures, and scorecards.

use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Effect, Kind, References, uses};
use messages::organisation::rights::Right;
use messages::reporting::live::wallboard_links::{self as stored_links, Link};
use reports::library::{Content, saved};
use reports::{Dimension, Filter, api_keys};
use std::collections::BTreeMap;
use web_base::Result;

fn add_filters(found: &mut References<'_>, filters: &[Filter]) {
    for Filter { dimension, values } in filters {
        let (kind, is_by_name) = match dimension {
            Dimension::Queue => (Kind::Queue, false),
            Dimension::Agent => (Kind::Agent, false),
            Dimension::Team => (Kind::Team, false),
            Dimension::Touchpoint => (Kind::Touchpoint, false),
            Dimension::Flow => (Kind::Flow, false),
            Dimension::Bot => (Kind::Bot, false),
            Dimension::Company => (Kind::Company, false),
            Dimension::SlaPolicy => (Kind::SlaPolicy, false),
            Dimension::Tag => (Kind::Tag, true),
            Dimension::Field => (Kind::FieldChoice, true),
            _ => continue,
        };
        for value in values {
            let (id, name) = if is_by_name { ("", value.as_str()) } else { (value.as_str(), "") };
            found.add(kind, Effect::Broken, id, name);
        }
    }
}

pub(crate) async fn saved_reports(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |saved::Saved { draft, owner, .. }| {
        let mut found = References::default();
        match &draft.definition.content {
            Content::Report(report) => add_filters(&mut found, &report.filters),
            Content::Rows(rows) => add_filters(&mut found, &rows.filters),
            Content::Dashboard { tiles } => {
                tiles.iter().for_each(|tile| add_filters(&mut found, &tile.report.filters))
            }
        }
        let owner = if draft.is_shared { String::new() } else { owner };
        Thing { owner, ..Thing::new(Kind::SavedReport, &draft.id, &draft.name) }
            .with_settings(&draft)
            .using(found)
    };
    Ok(saved::all(workspace.store(), workspace.id()).await?.into_iter().map(thing).collect())
}

/// A schedule has the name of its saved report, or the id of its built-in one.
pub(crate) async fn schedules(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let reports: BTreeMap<_, _> =
        saved_reports(workspace).await?.into_iter().map(|one| (one.id, one.name)).collect();
    let sees_all = workspace.caller.has(Right::ManageReports);
    let thing = |mut schedule: reports::schedules::Schedule| {
        let name = reports.get(&schedule.report);
        let owner = if sees_all { String::new() } else { schedule.owner };
        let thing = Thing {
            owner,
            ..Thing::new(Kind::ReportSchedule, &schedule.id, name.unwrap_or(&schedule.report))
        };
        let thing = thing.with_setting("report", &schedule.report).with_settings(&schedule.plan);
        let mut found = uses::of_ids(Kind::SavedReport, Effect::Deleted, name.map(|_| &mut schedule.report));
        add_filters(&mut found, &schedule.plan.filters);
        found.ids(Kind::Person, Effect::Broken, &mut schedule.plan.0.users);
        thing.using(found)
    };
    Ok(reports::schedules::list(workspace.store(), workspace.id(), None)
        .await?
        .into_iter()
        .map(thing)
        .collect())
}

pub(crate) async fn keys(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut key: api_keys::Key| {
        Thing::new(Kind::ReportKey, &key.id, &key.name).with_settings(&key).using(uses::of_ids(
            Kind::Queue,
            Effect::Broken,
            &mut key.queues.0,
        ))
    };
    Ok(api_keys::list(workspace.store(), workspace.id()).await?.into_iter().map(thing).collect())
}

pub(crate) async fn wallboard_links(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let sees_all = workspace.caller.has(Right::ManageKeys);
    let thing = |mut link: Link| {
        let owner = if sees_all { String::new() } else { link.creator.clone() };
        let thing = Thing { owner, ..Thing::new(Kind::WallboardLink, &link.id, &link.name) };
        let thing = thing.with_setting("name", &link.name).with_settings(&link.view);
        let mut found = uses::of_id(Kind::Person, Effect::Deleted, &mut link.creator);
        found.ids(Kind::Queue, Effect::Broken, &mut link.view.0.queues);
        found.ids(Kind::Team, Effect::Broken, &mut link.view.0.teams);
        thing.using(found)
    };
    let links = stored_links::list(workspace.store(), workspace.account(), workspace.id()).await?;
    Ok(links.into_iter().map(thing).collect())
}

pub(crate) async fn scorecards(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let all = quality_reviews::scorecards::list(workspace.store(), workspace.id()).await?;
    Ok(all.iter().map(|one| Thing::new(Kind::Scorecard, &one.id, &one.name).with_settings(one)).collect())
}
