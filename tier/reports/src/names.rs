//! The names of a domain's queues, agents, teams, statuses, touchpoints, flows, bots, companies and SLA policies.

use crate::Dimension;
use messages::accounts::cluster_config::{self, Kind};
use messages::cases::policies;
use messages::organisation::{statuses, teams};
use messages::{Db, Result};
use std::collections::HashMap;

/// Names by ID. Deleted queues, agents and touchpoints keep theirs.
#[derive(Debug, Default)]
pub(crate) struct Names(HashMap<String, String>);

impl Names {
    pub(crate) async fn read(db: &Db, domain: &str, dimensions: &[Dimension]) -> Result<Self> {
        let mut names = HashMap::new();
        for dimension in dimensions {
            let kind = match dimension {
                Dimension::Queue => Kind::Queue,
                Dimension::Agent => Kind::Agent,
                Dimension::Touchpoint => Kind::Touchpoint,
                Dimension::Flow | Dimension::Bot => {
                    let sql = format!("SELECT id, name FROM {} WHERE domain = $1", dimension.word());
                    names.extend(db.all::<(String, String)>(&sql, args![domain]).await?);
                    continue;
                }
                Dimension::Company => {
                    let sql = "SELECT id, name FROM company WHERE account = (SELECT account FROM domain WHERE id = $1)";
                    names.extend(db.all::<(String, String)>(sql, args![domain]).await?);
                    continue;
                }
                Dimension::Team => {
                    let teams = teams::list_with_deleted(db, domain).await?.into_iter();
                    names.extend(teams.map(|team| (team.id, team.name)));
                    continue;
                }
                Dimension::Presence => {
                    let statuses = statuses::list(db, domain).await?.into_iter();
                    names.extend(
                        statuses.map(|status| (format!("unavailable:{}", status.reason), status.name)),
                    );
                    continue;
                }
                Dimension::SlaPolicy => {
                    names.extend(
                        policies::list(db, domain).await?.into_iter().map(|policy| (policy.id, policy.name)),
                    );
                    continue;
                }
                _ => continue,
            };
            let listed = cluster_config::with_unique_names(cluster_config::list(db, domain, kind).await?);
            names.extend(listed.into_iter().map(|resource| (resource.id, resource.name)));
        }
        Ok(Self(names))
    }

    /// Falls back to the ID if there is no name.
    pub(crate) fn of<'a>(&'a self, id: &'a str) -> &'a str {
        self.0.get(id).filter(|name| !name.is_empty()).map_or(id, String::as_str)
    }
}
