//! The queues, agents, bots, connections, flows, tags and touchpoints that a flow can name.

use crate::accounts::domains;
use crate::touchpoints::touchpoint_configs::{self, Settings, TouchpointConfig};
use crate::{Db, Result};
use channels::{Connector, Transport};
use flows::check::{self, Kind, Reference};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A name with its id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Binding {
    /// The kind of the thing.
    pub kind: Kind,
    pub name: String,
    pub id: String,
}

/// A workspace's things of one kind. Of flows, only published ones count. Skills are the cluster's alone.
pub async fn of_kind(db: &Db, domain: &str, kind: Kind) -> Result<Vec<Binding>> {
    let select = |source: &str| format!("SELECT id, name FROM {source} AND domain = $1 ORDER BY LOWER(name)");
    let rows: Vec<(String, String)> = match kind {
        Kind::Queue | Kind::Agent | Kind::Touchpoint => {
            let stored = match kind {
                Kind::Queue => "queue",
                Kind::Agent => "agent",
                _ => "touchpoint",
            };
            let sql = select("resource WHERE kind = $2 AND deleted = 0");
            db.cached().all(&sql, args![domain, stored]).await?.to_vec()
        }
        Kind::Connection => db.all(&select("connection WHERE TRUE"), args![domain]).await?,
        Kind::Flow => db.all(&select("flow WHERE published <> ''"), args![domain]).await?,
        Kind::Skill => Vec::new(),
        Kind::Tag => {
            let tags = domains::get(db, domain).await?.settings.0.tags;
            tags.into_iter().map(|name| (name.clone(), name)).collect()
        }
        Kind::Bot => db.all(&select("bot WHERE TRUE"), args![domain]).await?,
    };
    Ok(rows.into_iter().map(|(id, name)| Binding { kind, name, id }).collect())
}

/// The id for a name in a version with these bindings.
pub async fn find(
    db: &Db,
    domain: &str,
    bound: &[Binding],
    kind: Kind,
    name: &str,
) -> Result<Option<String>> {
    let names = Names { things: of_kind(db, domain, kind).await?, services: BTreeMap::new() };
    Ok(names.ids(&Reference::new(kind, name), bound).first().map(|id| (*id).to_owned()))
}

/// What a touchpoint can do for the step `send_link`: send the SMS, or be the link's destination.
#[must_use]
pub fn service_of(touchpoint_config: &TouchpointConfig) -> Option<&'static str> {
    service_with(touchpoint_config.connector().ok()?, &touchpoint_config.settings)
}

/// The same for a touchpoint that is not stored yet.
#[must_use]
pub fn service_with(connector: &Connector, settings: &Settings) -> Option<&'static str> {
    match connector.transport {
        _ if connector.capabilities.has_segments => Some(check::SMS),
        Transport::Widget => Some(check::CHAT),
        _ => (!(connector.line)(&settings.own).link.is_empty()).then_some(check::LINK),
    }
}

/// Everything in a workspace that a flow can refer to by name.
#[derive(Clone)]
pub struct Names {
    things: Vec<Binding>,
    /// The name of each connection's and touchpoint's service, by its id.
    services: BTreeMap<String, String>,
}

impl Names {
    /// All of them, with the skills that its agents have.
    pub async fn of(db: &Db, domain: &str, skills: Vec<String>) -> Result<Self> {
        let skill = |name: String| Binding { kind: Kind::Skill, id: name.clone(), name };
        let mut all: Vec<_> = skills.into_iter().map(skill).collect();
        for kind in
            [Kind::Queue, Kind::Agent, Kind::Bot, Kind::Connection, Kind::Flow, Kind::Tag, Kind::Touchpoint]
        {
            all.extend(of_kind(db, domain, kind).await?);
        }
        let mut services: Vec<(String, String)> =
            db.all("SELECT id, service FROM connection WHERE domain = $1", args![domain]).await?;
        for touchpoint_config in touchpoint_configs::list(db, domain).await? {
            services.extend(
                service_of(&touchpoint_config)
                    .map(|service| (touchpoint_config.touchpoint, service.to_owned())),
            );
        }
        Ok(Self { things: all, services: services.into_iter().collect() })
    }

    /// The names of one kind.
    #[must_use]
    pub fn list(&self, kind: Kind) -> Vec<String> {
        self.things.iter().filter(|one| one.kind == kind).map(|one| one.name.clone()).collect()
    }

    /// The id that a name was bound to, while that thing exists; or else those that have the name now.
    pub(super) fn ids(&self, Reference { kind, name, service }: &Reference, bound: &[Binding]) -> Vec<&str> {
        let has_name = |binding: &&Binding| binding.kind == *kind && binding.name == *name;
        let kept =
            bound.iter().find(has_name).and_then(|bound| self.things.iter().find(|one| one.id == bound.id));
        let mut ids: Vec<&str> = match kept {
            Some(kept) => vec![&kept.id],
            None => self.things.iter().filter(has_name).map(|one| one.id.as_str()).collect(),
        };
        if let Some(service) = service {
            ids.retain(|id| self.services.get(*id).is_some_and(|actual| actual == service));
        }
        ids
    }
}
