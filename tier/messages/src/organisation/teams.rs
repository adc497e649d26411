//! Teams: sets of users with leads. Routing does not know them. A user is in one team at most, and may lead several.

use super::team_changes;
use crate::base::limits;
use crate::base::name_comparison::fold;
use crate::base::name_comparison::require_unique;
use crate::base::signals::Topic;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use std::collections::HashMap;
use std::sync::Arc;

/// The most teams of a domain.
pub const TEAMS_MAX: usize = 2_000;
/// The most leads of a team.
pub const LEADS_MAX: usize = 20;

record! {
    /// A team. A new one has no id.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct Team in "team" {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        #[serde(skip)]
        pub domain: String,
        pub name: String,
        /// The ids of the users who lead it.
        pub leads: Json<Vec<String>>,
        #[serde(skip)]
        pub is_deleted: bool,
    }
}

fn select(condition: &str) -> String {
    format!("SELECT {} FROM team t WHERE {condition} ORDER BY LOWER(name), id", Team::columns("t"))
}

/// An account's teams by name, from the cache.
pub async fn of_account(db: &Db, account: &str) -> Result<Arc<Vec<Team>>> {
    db.cached().even_if_empty().all(&select("account = $1 AND is_deleted = 0"), args![account]).await
}

/// A domain's teams, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Team>> {
    db.all(&select("domain = $1 AND is_deleted = 0"), args![domain]).await
}

/// The same with the deleted ones, which reports still name.
pub async fn list_with_deleted(db: &Db, domain: &str) -> Result<Vec<Team>> {
    db.all(&select("domain = $1"), args![domain]).await
}

/// One of a domain's teams.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Team> {
    let sql = select("domain = $1 AND id = $2 AND is_deleted = 0");
    db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("team"))
}

/// A team that no other transaction can change until this one ends. Read a team this way to save a change of it.
pub async fn lock(tx: &Tx, domain: &str, id: &str) -> Result<Team> {
    tx.exclusively("users").await?;
    get(tx, domain, id).await
}

/// The agents of a team's members, from the cache.
pub async fn agents(db: &Db, team: &str) -> Result<Arc<Vec<String>>> {
    let sql = "SELECT agent FROM staff WHERE team = $1 AND team <> '' AND agent <> ''";
    db.cached().even_if_empty().all(sql, args![team]).await
}

/// The team of each of an account's agents that is in one, from the cache.
pub async fn by_agent(db: &Db, account: &str) -> Result<HashMap<String, String>> {
    let sql = "SELECT agent, team FROM staff WHERE account = $1 AND team <> '' AND agent <> ''";
    let rows = db.cached().even_if_empty().all::<(String, String)>(sql, args![account]).await?;
    Ok(rows.iter().cloned().collect())
}

/// The number of enabled members in each of an account's teams that has any.
pub async fn sizes(db: &Db, account: &str) -> Result<HashMap<String, i64>> {
    let sql =
        "SELECT team, COUNT(*) FROM staff WHERE account = $1 AND team <> '' AND disabled = 0 GROUP BY team";
    Ok(db.all::<(String, i64)>(sql, args![account]).await?.into_iter().collect())
}

/// Creates or replaces a team, and returns its id.
pub async fn save(tx: &Tx, mut team: Team) -> Result<String> {
    team.name = limits::required("name", &team.name)?;
    team.leads.0.sort();
    team.leads.0.dedup();
    limits::count("leads", team.leads.len(), LEADS_MAX)?;
    tx.exclusively("users").await?;
    let (former, others): (Vec<Team>, Vec<Team>) =
        list(tx, &team.domain).await?.into_iter().partition(|other| other.id == team.id);
    let former = former.first();
    if team.id.is_empty() {
        team.id = new_id();
    } else if former.is_none() {
        return Err(Error::Unknown("team"));
    }
    limits::count("teams", others.len() + 1, TEAMS_MAX)?;
    if former.is_none_or(|former| former.name != team.name) {
        let taken = wording!("team_name_taken", "another team has this name: choose another");
        require_unique(&team.id, &team.name, others.iter().map(|other| (&other.id, &other.name)), taken)?;
        tx.wake(Topic::Directory(&team.domain));
    }
    for lead in team.leads.iter() {
        let sql = "SELECT id FROM staff WHERE id = $1 AND account = $2";
        if !tx.any(sql, args![lead, team.account]).await? {
            return Err(Error::Unknown("user"));
        }
    }
    let former_leads = former.into_iter().flat_map(|former| former.leads.iter());
    former_leads.chain(team.leads.iter()).for_each(|lead| tx.wake(Topic::User(lead)));
    Write::insert_record(&team).on_conflict_update("id", &["name", "leads"]).run(tx).await?;
    Ok(team.id)
}

/// The id of a domain's team of this name, ignoring case and accents. A missing team is created.
pub async fn find_or_create(tx: &Tx, account: &str, domain: &str, name: &str) -> Result<String> {
    let name = limits::required("name", name)?;
    let sql = "SELECT id FROM team WHERE domain = $1 AND name = $2 AND is_deleted = 0";
    tx.exclusively("users").await?;
    // The name is nearly always spelled the same, and then the other teams need not be read.
    if let Some(id) = tx.one(sql, args![domain, name]).await? {
        return Ok(id);
    }
    let folded = fold(&name);
    match list(tx, domain).await?.into_iter().find(|team| fold(&team.name) == folded) {
        Some(team) => Ok(team.id),
        None => {
            let (account, domain) = (account.to_owned(), domain.to_owned());
            save(tx, Team { account, domain, name, ..Team::default() }).await
        }
    }
}

/// Deletes a team. Its members are then in none, and its past stays in the reports.
pub async fn delete(tx: &Tx, domain: &str, id: &str) -> Result {
    let team = lock(tx, domain, id).await?;
    let sql = "UPDATE staff SET team = '' WHERE team = $1 AND team <> '' RETURNING agent";
    for agent in tx.all::<String>(sql, args![id]).await?.iter().filter(|agent| !agent.is_empty()) {
        team_changes::record(tx, agent, "").await?;
    }
    team.leads.iter().for_each(|lead| tx.wake(Topic::User(lead)));
    tx.wake(Topic::Directory(domain));
    tx.run("UPDATE team SET is_deleted = 1, leads = '[]' WHERE id = $1", args![id]).await
}
