//! Lists the queues, agents, tags and other values that a user can filter by.

use super::{Reader, Scope};
use crate::{Dimension, Key};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::cases::policies;
use messages::customers::custom_fields::{self, Field};
use messages::organisation::statuses::{self, Status};
use messages::organisation::teams;
use messages::self_service::{bots, flows};
use messages::{Db, Result};
use std::collections::{BTreeMap, BTreeSet};

/// Further companies are reached by clicking a row that is grouped by company.
const COMPANIES_MAX: usize = 2_000;

impl Reader<'_> {
    /// The values within the user's rights, by dimension. Deleted queues, agents and touchpoints come last.
    pub async fn choices(self, db: &Db) -> Result<BTreeMap<Dimension, Vec<Key>>> {
        let (user, domain) = (self.user, self.domain);
        let mut queues =
            cluster_config::with_unique_names(cluster_config::list(db, &domain.id, Kind::Queue).await?);
        let mut agents =
            cluster_config::with_unique_names(cluster_config::list(db, &domain.id, Kind::Agent).await?);
        let area = self.area();
        let mut teams = teams::list_with_deleted(db, &domain.id).await?;
        teams.retain(|team| area.has_team(&team.id) || !area.queues.is_empty());
        teams.sort_by_key(|team| team.is_deleted);
        match self.scope() {
            Scope::Own => agents.retain(|agent| agent.id == user.agent),
            Scope::Queues | Scope::Teams => {
                let own = self.own_agent_among_others();
                let is_member =
                    |agent: &Resource| area.has_member(&agent.id) || own == Some(agent.id.as_str());
                agents.retain(|agent| area.has_any_queue(&agent.queues) || is_member(agent));
                let members = agents.iter().filter(|agent| is_member(agent));
                let of_members: BTreeSet<&String> = members.flat_map(|agent| agent.queues.iter()).collect();
                queues.retain(|queue| area.has_queue(&queue.id) || of_members.contains(&queue.id));
            }
            Scope::Domain => {}
        }
        let dispositions: BTreeSet<&String> =
            queues.iter().flat_map(|queue| queue.dispositions.iter()).collect();
        let flows = flows::list(db, &domain.id).await?.into_iter();
        let bots = bots::names(db, &domain.id).await?.into_iter();
        let fields = custom_fields::list(db, &domain.account).await?;
        let values_of = |field: &Field| {
            field.listed_values().iter().map(|value| field.report_key(value)).collect::<Vec<_>>()
        };
        let field_values: BTreeSet<String> = fields.iter().flat_map(values_of).collect();
        let sql = format!(
            "SELECT id, name FROM company WHERE account = $1 ORDER BY folded_name LIMIT {COMPANIES_MAX}"
        );
        let companies = db.all::<(String, String)>(&sql, args![domain.account]).await?.into_iter();
        let statuses = statuses::list(db, &domain.id).await?.into_iter();
        let policies = policies::list(db, &domain.id).await?.into_iter();
        Ok(BTreeMap::from([
            (Dimension::Field, keys_of_words(&field_values)),
            (Dimension::Company, companies.map(|(id, name)| Key { id, name }).collect()),
            (Dimension::SlaPolicy, policies.map(|policy| Key { id: policy.id, name: policy.name }).collect()),
            (Dimension::Disposition, keys_of_words(dispositions)),
            (Dimension::Queue, keys_of_resources(queues)),
            (Dimension::Team, teams.into_iter().map(|team| Key { id: team.id, name: team.name }).collect()),
            (Dimension::Presence, statuses.map(key_of_status).collect()),
            (Dimension::Agent, keys_of_resources(agents)),
            (
                Dimension::Touchpoint,
                keys_of_resources(cluster_config::list(db, &domain.id, Kind::Touchpoint).await?),
            ),
            (Dimension::Tag, keys_of_words(&domain.settings.tags)),
            (Dimension::DeclineReason, keys_of_words(&domain.settings.reject_reasons)),
            (Dimension::Flow, flows.map(|flow| Key { id: flow.id, name: flow.name }).collect()),
            (Dimension::Bot, bots.map(|(id, name)| Key { id, name }).collect()),
        ]))
    }
}

fn key_of_status(Status { reason, name, .. }: Status) -> Key {
    Key { id: format!("unavailable:{reason}"), name }
}

fn keys_of_resources(mut resources: Vec<Resource>) -> Vec<Key> {
    resources.sort_by_key(|resource| resource.deleted);
    resources.into_iter().map(|Resource { id, name, .. }| Key { id, name }).collect()
}

fn keys_of_words<'a>(words: impl IntoIterator<Item = &'a String>) -> Vec<Key> {
    words.into_iter().map(|word| Key { id: word.clone(), name: word.clone() }).collect()
}
