//! Lists the queues, agents, tags and other values that a user can filter by.

use super::{Reader, Scope};
use crate::{Dimension, Key};
use messages::accounts::cluster_config::{self, Kind, Resource};
use messages::cases::policies;
use messages::customers::custom_fields::{self, Field};
use messages::organisation::rights::Right;
use messages::organisation::statuses::{self, Status};
use messages::organisation::teams;
use messages::self_service::{bots, flows};
use messages::sql::Value;
use messages::{Db, Result};
use std::collections::{BTreeMap, BTreeSet};

/// Further companies are reached by clicking a row that is grouped by company.
const COMPANIES_MAX: usize = 2_000;
/// So many of an account's latest cases are searched for the companies of some queues or teams.
const LATEST_CASES: usize = 20_000;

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
        let companies = self.companies(db).await?.into_iter();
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

    /// Ids and names. A role for some queues or teams gets only the companies that have cases there.
    async fn companies(self, db: &Db) -> Result<Vec<(String, String)>> {
        let account = &self.domain.account;
        let all = "SELECT id, name FROM company WHERE account = $1";
        let order = format!("ORDER BY folded_name LIMIT {COMPANIES_MAX}");
        let mut area = self.area();
        if area.is_whole
            || self.scope() == Scope::Own && self.permissions.has_everywhere(Right::ViewOwnReports)
        {
            return db.all(&format!("{all} {order}"), args![account]).await;
        }
        if self.permissions.has(Right::ViewOwnReports) && !self.user.agent.is_empty() {
            area.agents.push(self.user.agent.clone());
        }
        let (in_queues, in_agents) = (db.dialect.is_in("$2"), db.dialect.is_in("$3"));
        let sql = format!(
            "{all} AND id IN (SELECT company FROM
               (SELECT company, queue, owner FROM support_case WHERE account = $1 ORDER BY number DESC LIMIT {LATEST_CASES}) k
             WHERE queue {in_queues} OR owner {in_agents}) {order}"
        );
        db.all(&sql, [args![account], vec![Value::array(&area.queues), Value::array(&area.agents)]].concat())
            .await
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
