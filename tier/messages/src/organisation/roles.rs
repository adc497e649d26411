//! Roles: the built-in ones, and an account's own.

use super::rights::{Right, RightSet};
use crate::base::limits;
use crate::base::name_comparison::fold;
use crate::base::name_comparison::require_unique;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use std::sync::Arc;

/// The most roles that an account can add.
pub const ROLES_MAX: usize = 200;

words! {
    /// A role that every account has. Its word is its id.
    #[derive(ts_rs::TS)]
    pub enum BuiltInRole {
        Agent = "agent",
        Supervisor = "supervisor",
        Administrator = "administrator",
        /// A team's leads hold it for that team.
        TeamLead = "team_lead",
        Planner = "planner",
        Author = "author",
        Reviewer = "reviewer",
        ReadOnly = "read_only",
        /// For the API key of an identity provider.
        Provisioning = "provisioning",
    }
}

impl BuiltInRole {
    /// All, in the order in which screens list them.
    pub const ALL: [Self; 9] = [
        Self::Agent,
        Self::Supervisor,
        Self::Administrator,
        Self::TeamLead,
        Self::Planner,
        Self::Author,
        Self::Reviewer,
        Self::ReadOnly,
        Self::Provisioning,
    ];

    /// Its rights. Those of the first three are released, and may only grow by rights to new features.
    #[must_use]
    pub fn rights(self) -> RightSet {
        use Right::*;
        let rights: &[Right] = match self {
            Self::Agent => &[UseDesk, SearchContacts, EditContacts, ViewOwnReports],
            Self::Supervisor => &[
                UseDesk,
                SearchContacts,
                EditContacts,
                ViewContacts,
                ManageContacts,
                ViewOwnReports,
                Share,
                ViewLive,
                ViewConversations,
                ExportConversations,
                ManageConversations,
                ManageAgents,
                ViewReports,
                ViewPlanning,
                MonitorCalls,
                PlayRecordings,
                ReadTranscripts,
                ManageSetAside,
            ],
            Self::Administrator => Right::ALL,
            Self::TeamLead => &[
                SearchContacts,
                ViewLive,
                ViewConversations,
                ManageConversations,
                ManageAgents,
                ViewReports,
                ViewPeople,
                ReviewQuality,
                DecideAppeals,
                MonitorCalls,
                PlayRecordings,
                ReadTranscripts,
            ],
            Self::Planner => &[Share, ViewLive, ViewReports, ViewPeople, ViewPlanning, ManagePlanning],
            Self::Author => &[ManageFlows, ManageTemplates, WriteArticles, PublishArticles],
            Self::Reviewer => &[
                SearchContacts,
                ViewConversations,
                ViewReports,
                ReviewQuality,
                PlayRecordings,
                ReadTranscripts,
            ],
            Self::ReadOnly => &[
                SearchContacts,
                ViewContacts,
                ViewLive,
                ViewConversations,
                ReadTranscripts,
                ViewReports,
                ViewPeople,
                ViewPlanning,
            ],
            Self::Provisioning => &[Provision],
        };
        rights.iter().copied().collect()
    }
}

record! {
    /// A role that an account has defined. A new one has no id.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct CustomRole in "custom_role" {
        pub id: String,
        #[serde(skip)]
        pub account: String,
        pub name: String,
        pub description: String,
        pub rights: Json<Vec<Right>>,
    }
}

impl CustomRole {
    /// Its rights as a set.
    #[must_use]
    pub fn right_set(&self) -> RightSet {
        self.rights.iter().copied().collect()
    }
}

/// An account's own roles, by name.
pub async fn list(db: &Db, account: &str) -> Result<Arc<Vec<CustomRole>>> {
    let columns = CustomRole::columns("r");
    let sql = format!("SELECT {columns} FROM custom_role r WHERE account = $1 ORDER BY LOWER(name), id");
    db.cached().even_if_empty().all(&sql, args![account]).await
}

/// One of an account's own roles.
pub async fn get(db: &Db, account: &str, id: &str) -> Result<CustomRole> {
    let sql =
        format!("SELECT {} FROM custom_role r WHERE account = $1 AND id = $2", CustomRole::columns("r"));
    db.one(&sql, args![account, id]).await?.ok_or(Error::Unknown("role"))
}

/// Creates or replaces a role, and returns its id.
pub async fn save(tx: &Tx, mut role: CustomRole) -> Result<String> {
    role.name = limits::required("name", &role.name)?;
    role.description = limits::name("description", &role.description)?;
    role.rights = Json(role.right_set().iter().collect());
    if role.rights.is_empty() {
        return Err(Error::invalid(wording!("role_without_rights", "choose at least one right")));
    }
    tx.exclusively("users").await?;
    role.id = if role.id.is_empty() { new_id() } else { get(tx, &role.account, &role.id).await?.id };
    let all = list(tx, &role.account).await?;
    let others: Vec<&CustomRole> = all.iter().filter(|other| other.id != role.id).collect();
    limits::count("roles", others.len() + 1, ROLES_MAX)?;
    let taken = wording!("role_name_taken", "another role has this name: choose another");
    if BuiltInRole::from_word(&fold(&role.name).replace([' ', '-'], "_")).is_some() {
        return Err(Error::conflict(taken));
    }
    require_unique(&role.id, &role.name, all.iter().map(|other| (&other.id, &other.name)), taken)?;
    Write::insert_record(&role).on_conflict_update("id", &["name", "description", "rights"]).run(tx).await?;
    Ok(role.id)
}

/// Deletes a role, unless a user, an API key or a group holds it.
pub async fn delete(tx: &Tx, account: &str, id: &str) -> Result {
    tx.exclusively("users").await?;
    let role = get(tx, account, id).await?;
    let sql = "SELECT name FROM staff WHERE account = $1 AND assignments LIKE $2
        UNION ALL SELECT name FROM api_key WHERE account = $1 AND assignment LIKE $2 AND revoked_at IS NULL
        UNION ALL SELECT group_name FROM group_mapping WHERE account = $1 AND assignment LIKE $2
        LIMIT 1";
    if let Some(name) = tx.one::<String>(sql, args![account, format!("%\"{}\"%", role.id)]).await? {
        return Err(Error::conflict(wording!(
            "role_in_use",
            "'{name}' holds this role: take it from all people, API keys and group mappings first",
            name
        )));
    }
    Write::delete("custom_role", values![id]).run(tx).await
}
