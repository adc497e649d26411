//! A mapping says what the members of a group get in one domain.

use super::lookup::Lookup;
use super::{claims, due, groups, members, scim_users};
use crate::accounts::cluster_config::domain_of;
use crate::base::limits;
use crate::organisation::assignments::Assignment;
use crate::organisation::teams;
use crate::sql::{Json, Value};
use crate::{Db, Error, Result, Tx, Write, new_id};
use serde::{Deserialize, Serialize};

/// The most mappings of a domain.
pub const MAPPINGS_MAX: usize = 1_000;
/// The queues that an agent can be in, and the skills that it can have.
const LISTED_MAX: usize = 64;
/// The cluster's limits of a skill. Beyond them it would refuse each member's desk.
const SKILL_BYTES_MAX: usize = 64;
const LEVEL_MAX: u32 = 100;
const WILDCARD: char = '*';

words! {
    /// What a mapping makes a person in its team.
    #[derive(ts_rs::TS)]
    pub enum TeamPosition { None = "none", Member = "member", Lead = "lead" }
}

/// A skill that a mapping gives.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct MappedSkill {
    /// Its name.
    pub name: String,
    /// Of several mappings' levels, the highest counts.
    pub level: u32,
}

record! {
    /// A mapping. A new one has no id.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    #[ts(rename = "GroupMapping")]
    pub struct Mapping in "group_mapping" {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        #[serde(skip)]
        pub domain: String,
        /// Case is ignored, and a `*` at the end stands for any text. Empty: everybody who is provisioned.
        pub group_name: String,
        #[serde(skip)]
        pub lower_name: String,
        pub assignment: Json<Option<Assignment>>,
        pub team_position: TeamPosition,
        /// Empty: the team whose name is the text that `*` has matched.
        pub team: String,
        pub queues: Json<Vec<String>>,
        pub skills: Json<Vec<MappedSkill>>,
    }
}

impl Mapping {
    /// Whether it applies to all provisioned users, regardless of their groups.
    #[must_use]
    pub fn is_for_everybody(&self) -> bool {
        self.group_name.is_empty()
    }

    /// Whether it gives queues or skills.
    #[must_use]
    pub fn changes_desks(&self) -> bool {
        !self.queues.is_empty() || !self.skills.is_empty()
    }

    /// If it names a group: the text that `*` stands for, which is empty without a `*`.
    #[must_use]
    pub fn matches<'a>(&self, group: &'a str) -> Option<&'a str> {
        let Some(prefix) = self.group_name.strip_suffix(WILDCARD) else {
            return (self.group_name.to_lowercase() == group.to_lowercase()).then_some("");
        };
        let (end, _) = group.char_indices().nth(prefix.chars().count())?;
        let (start, rest) = group.split_at(end);
        (start.to_lowercase() == prefix.to_lowercase() && !rest.trim().is_empty()).then_some(rest.trim())
    }
}

fn select(condition: &str) -> String {
    format!("SELECT {} FROM group_mapping m WHERE {condition} ORDER BY lower_name, id", Mapping::columns("m"))
}

/// An account's mappings, by the name of their group.
pub async fn of_account(db: &Db, account: &str) -> Result<Vec<Mapping>> {
    db.all(&select("account = $1"), args![account]).await
}

/// The same for one domain.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Mapping>> {
    db.all(&select("domain = $1"), args![domain]).await
}

/// One of a domain's mappings.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Mapping> {
    db.one(&select("domain = $1 AND id = $2"), args![domain, id]).await?.ok_or(Error::Unknown("mapping"))
}

/// The mappings that could apply to a member of some groups.
pub async fn candidates(db: &Db, account: &str, groups: &[String]) -> Result<Vec<Mapping>> {
    let mut names: Vec<String> = groups.iter().map(|name| name.to_lowercase()).collect();
    names.push(String::new());
    let is_named = db.dialect.is_in("$2");
    let sql = select(&format!("account = $1 AND (lower_name {is_named} OR lower_name LIKE '%{WILDCARD}')"));
    db.all(&sql, args![account, Value::array(&names)]).await
}

/// Creates or replaces a mapping, and returns its id. The caller has checked its assignment.
pub async fn save(tx: &Tx, mapping: Mapping) -> Result<String> {
    let mut mapping = checked(mapping)?;
    tx.exclusively("users").await?;
    if !mapping.team.is_empty() {
        teams::get(tx, &mapping.domain, &mapping.team).await?;
    }
    if mapping.id.is_empty() {
        limits::count("mappings", list(tx, &mapping.domain).await?.len() + 1, MAPPINGS_MAX)?;
        mapping.id = new_id();
    } else {
        delete(tx, &mapping.domain, &mapping.id).await?;
    }
    Write::insert_record(&mapping).run(tx).await?;
    due::add(tx, &affected_users(tx, &mapping).await?).await?;
    Ok(mapping.id)
}

/// Deletes a mapping. People lose what it gave them.
pub async fn delete(tx: &Tx, domain: &str, id: &str) -> Result {
    tx.exclusively("users").await?;
    let mapping = get(tx, domain, id).await?;
    due::add(tx, &affected_users(tx, &mapping).await?).await?;
    Write::delete("group_mapping", values![id]).run(tx).await
}

fn checked(mut mapping: Mapping) -> Result<Mapping> {
    mapping.group_name = limits::name("name", &mapping.group_name)?;
    mapping.lower_name = mapping.group_name.to_lowercase();
    if mapping.team_position == TeamPosition::None {
        mapping.team.clear();
    } else if mapping.team.is_empty() && !mapping.group_name.ends_with(WILDCARD) {
        return Err(Error::invalid(wording!(
            "mapping_without_team",
            "choose a team, or end the group's name with * to take the team's name from it"
        )));
    }
    if mapping.assignment.is_none() && mapping.team_position == TeamPosition::None && !mapping.changes_desks()
    {
        return Err(Error::invalid(wording!(
            "mapping_gives_nothing",
            "choose a role, a team, queues or skills for the group's members"
        )));
    }
    limits::count("queues", mapping.queues.len(), LISTED_MAX)?;
    let is_own_queue = |id: &String| {
        id.starts_with("queue_") && id.len() <= limits::NAME_MAX && domain_of(id) == mapping.domain
    };
    if !mapping.queues.iter().all(is_own_queue) {
        return Err(Error::Unknown("queue"));
    }
    limits::count("skills", mapping.skills.len(), LISTED_MAX)?;
    for skill in &mut mapping.skills.0 {
        skill.name = limits::required("name", &skill.name)?;
        if skill.name.len() > SKILL_BYTES_MAX || !(1..=LEVEL_MAX).contains(&skill.level) {
            return Err(Error::invalid(wording!(
                "mapping_skill",
                "a skill needs a name of at most {SKILL_BYTES_MAX} bytes, and a level from 1 to {LEVEL_MAX}",
                SKILL_BYTES_MAX,
                LEVEL_MAX
            )));
        }
    }
    Ok(mapping)
}

/// The users to whom a mapping applies, and perhaps some more.
async fn affected_users(db: &Db, mapping: &Mapping) -> Result<Vec<String>> {
    if mapping.is_for_everybody() {
        return scim_users::find(db, &mapping.account, Lookup::All).await;
    }
    let mut named = groups::names(db, &mapping.account).await?;
    named.retain(|(_, name)| mapping.matches(name).is_some());
    let ids: Vec<String> = named.into_iter().map(|(id, _)| id).collect();
    let mut users = members::ids(db, &ids).await?;
    for (user, names) in claims::of_account(db, &mapping.account).await? {
        if names.iter().any(|name| mapping.matches(name).is_some()) {
            users.push(user);
        }
    }
    Ok(users)
}
