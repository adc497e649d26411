//! Users' own reports and dashboards.
//!
//! A saved report is a query, never a result: each reader gets the figures that the reader's rights allow.

use super::Content;
use crate::{Span, schedules};
use messages::base::limits;
use messages::base::name_comparison::require_unique;
use messages::sql::{FromRow, Json, Row};
use messages::{Db, Error, Result, Tx, Write, args, new_id, values, wording};
use serde::{Deserialize, Serialize};

/// The most reports that a user can save in a domain.
const OWN_MAX: usize = 100;
/// The most shared reports in a domain.
const SHARED_MAX: usize = 200;
/// The most reports of disabled users that are listed.
const ORPHANS_LISTED_MAX: usize = 200;
/// The largest size of a definition as JSON.
const BYTES_MAX: usize = 32 << 10;

const SELECT: &str =
    "SELECT r.id, r.revision, r.name, r.is_shared, r.definition, r.owner, u.name, u.disabled, r.changed_at
    FROM saved_report r JOIN staff u ON u.id = r.owner WHERE r.domain = $1";

/// The part of a saved report that is stored as JSON.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "ReportDefinition")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Definition {
    /// The span that it opens with.
    pub span: Span,
    /// The IANA zone of its days; empty for the reader's.
    #[serde(default)]
    pub zone: String,
    pub content: Content,
}

/// A report or dashboard as a user saves it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "ReportDraft")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Draft {
    /// Empty for a new one.
    #[serde(default)]
    pub id: String,
    /// The revision that this draft replaces.
    #[serde(default)]
    pub revision: i64,
    /// It is unique among its owner's reports.
    pub name: String,
    /// Whether all users of the domain can open it.
    #[serde(default)]
    pub is_shared: bool,
    #[serde(flatten)]
    pub definition: Definition,
}

/// A stored report or dashboard.
#[derive(Debug, Clone, PartialEq, Serialize, ts_rs::TS)]
#[ts(rename = "StoredReport")]
pub struct Saved {
    /// What was saved, with its ID and revision.
    #[serde(flatten)]
    pub draft: Draft,
    /// The ID of its user.
    pub owner: String,
    /// That user's name.
    pub owner_name: String,
    /// Whether that user is disabled. An administrator who saves it then owns it.
    pub is_orphan: bool,
    /// The time of the last save.
    pub changed_at: i64,
}

impl FromRow for Saved {
    fn from_row(row: &mut Row) -> Result<Self> {
        let id = String::from_row(row)?;
        let revision = i64::from_row(row)?;
        let name = String::from_row(row)?;
        let is_shared = bool::from_row(row)?;
        let Json::<Option<Definition>>(definition) = Json::from_row(row)?;
        let definition = definition.ok_or(Error::Unknown("saved report"))?;
        Ok(Self {
            draft: Draft { id, revision, name, is_shared, definition },
            owner: String::from_row(row)?,
            owner_name: String::from_row(row)?,
            is_orphan: bool::from_row(row)?,
            changed_at: i64::from_row(row)?,
        })
    }
}

/// The user who opens or changes saved reports.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Author<'a> {
    pub id: &'a str,
    pub may_share: bool,
    pub manages_reports: bool,
}

impl Saved {
    fn is_open_to(&self, user: Author<'_>) -> bool {
        self.draft.is_shared || self.may_be_changed_by(user)
    }

    /// Its owner may change it; one who manages reports too, if it is shared or its owner is disabled.
    #[must_use]
    pub fn may_be_changed_by(&self, user: Author<'_>) -> bool {
        self.owner == user.id || user.manages_reports && (self.draft.is_shared || self.is_orphan)
    }
}

/// All saved reports of a domain, by name.
pub async fn all(db: &Db, domain: &str) -> Result<Vec<Saved>> {
    db.all(&format!("{SELECT} ORDER BY LOWER(r.name), r.id"), args![domain]).await
}

/// The saved reports that a user can open: own and shared ones by name, then those of disabled users.
pub async fn list(db: &Db, domain: &str, user: Author<'_>) -> Result<Vec<Saved>> {
    let sql = format!(
        "{SELECT} AND (r.owner = $2 OR r.is_shared = 1 OR u.disabled = 1 AND $3 = 1)
        ORDER BY u.disabled * (1 - r.is_shared), LOWER(r.name), r.id LIMIT {}",
        OWN_MAX + SHARED_MAX + ORPHANS_LISTED_MAX
    );
    db.all(&sql, args![domain, user.id, user.manages_reports]).await
}

/// A saved report that a user can open.
pub async fn get(db: &Db, domain: &str, user: Author<'_>, id: &str) -> Result<Saved> {
    let saved: Option<Saved> = db.one(&format!("{SELECT} AND r.id = $2"), args![domain, id]).await?;
    saved.filter(|saved| saved.is_open_to(user)).ok_or(Error::Unknown("saved report"))
}

async fn get_for_change(tx: &Tx, domain: &str, user: Author<'_>, id: &str) -> Result<Saved> {
    let saved = get(tx, domain, user, id).await?;
    if !saved.may_be_changed_by(user) {
        let owner = saved.owner_name;
        return Err(Error::conflict(wording!(
            "foreign_report",
            "this report is {owner}'s: save a copy, and change that",
            owner
        )));
    }
    Ok(saved)
}

/// Creates a report, or replaces the one with the draft's ID and revision.
pub async fn save(tx: &Tx, domain: &str, user: Author<'_>, draft: Draft) -> Result<Saved> {
    let mut draft = checked(draft)?;
    schedules::lock(tx, domain).await?;
    let mut owner = user.id.to_owned();
    let mut was_shared = false;
    if draft.id.is_empty() {
        draft.id = new_id();
        draft.revision = 0;
    } else {
        let previous = get_for_change(tx, domain, user, &draft.id).await?;
        if previous.draft.revision != draft.revision {
            return Err(Error::conflict(wording!(
                "report_changed",
                "this report was changed meanwhile: load it again, or save yours as a copy"
            )));
        }
        was_shared = previous.draft.is_shared;
        if !previous.is_orphan {
            owner = previous.owner;
        }
    }
    if draft.is_shared && !user.may_share {
        return Err(Error::invalid(wording!(
            "report_not_shareable",
            "you have no right to share reports: save it for yourself"
        )));
    }
    check_room(tx, domain, &owner, &draft).await?;
    if was_shared && !draft.is_shared {
        schedules::delete_of_report(tx, domain, &draft.id, Some(&owner)).await?;
    }
    let Draft { id, revision, name, is_shared, definition } = &draft;
    let row = values![
        id,
        domain,
        owner,
        name,
        is_shared,
        revision = revision + 1,
        definition = Json(definition),
        changed_at = tx.now()
    ];
    Write::insert("saved_report", row)
        .on_conflict_update("id", &["owner", "name", "is_shared", "revision", "definition", "changed_at"])
        .run(tx)
        .await?;
    let saved = tx.one(&format!("{SELECT} AND r.id = $2"), args![domain, id]).await?;
    saved.ok_or(Error::Unknown("saved report"))
}

fn checked(mut draft: Draft) -> Result<Draft> {
    draft.name = limits::required("name", &draft.name)?;
    if !draft.definition.zone.is_empty() {
        crate::time_zone(&draft.definition.zone)?;
    }
    draft.definition.content = draft.definition.content.checked()?;
    let bytes = serde_json::to_vec(&draft.definition).map_or(0, |json| json.len());
    limits::count("bytes in the report", bytes, BYTES_MAX)?;
    Ok(draft)
}

/// Rejects a report that exceeds a limit, or whose owner already has one with that name.
async fn check_room(tx: &Tx, domain: &str, owner: &str, draft: &Draft) -> Result {
    let sql = "SELECT id, name FROM saved_report WHERE domain = $1 AND owner = $2 AND id <> $3";
    let names: Vec<(String, String)> = tx.all(sql, args![domain, owner, draft.id]).await?;
    limits::count("saved reports", names.len() + 1, OWN_MAX)?;
    let name = &draft.name;
    let taken = wording!("report_name_taken", "another report is called '{name}': choose another name", name);
    require_unique(&draft.id, name, names.iter().map(|(id, name)| (id, name)), taken)?;
    if draft.is_shared {
        let sql = "SELECT id FROM saved_report WHERE domain = $1 AND is_shared = 1 AND id <> $2";
        let others: Vec<String> = tx.all(sql, args![domain, draft.id]).await?;
        limits::count("shared reports", others.len() + 1, SHARED_MAX)?;
    }
    Ok(())
}

/// Deletes a report with all its schedules.
pub async fn delete(tx: &Tx, domain: &str, user: Author<'_>, id: &str) -> Result {
    schedules::lock(tx, domain).await?;
    get_for_change(tx, domain, user, id).await?;
    schedules::delete_of_report(tx, domain, id, None).await?;
    tx.run("DELETE FROM saved_report WHERE id = $1", args![id]).await
}
