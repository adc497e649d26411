//! What groups have given each user, so that only this is taken away again, and what could not be given.

use crate::base::limits;
use crate::sql::Json;
use crate::staff::users::User;
use crate::{Db, Result, Tx, Write};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The teams that groups have given a user.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct GivenTeams {
    /// The team of which the groups last made or found the user a member.
    pub team: String,
    /// Whether the user was in that team already. Groups may then move the user, but not just take the team away.
    pub was_member_before: bool,
    /// The teams whose lead the groups have made the user.
    pub led: BTreeSet<String>,
}

/// What groups have put on a user's desk.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct GivenDesk {
    /// The ids of the queues.
    pub queues: BTreeSet<String>,
    /// The names of the skills.
    pub skills: BTreeSet<String>,
}

/// Why a user did not get all that the groups give, in the form in which pages translate a refusal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs, reason = "the fields are those of any refusal")]
pub struct MappingRefusal {
    pub reason: String,
    pub message: String,
    pub about: String,
    pub code: String,
    pub values: BTreeMap<String, String>,
}

record! {
    /// The last result for one user.
    pub struct MappingResult {
        pub teams: Json<GivenTeams>,
        pub desk: Json<GivenDesk>,
        pub refusal: Json<Option<MappingRefusal>>,
    }
}

record! {
    /// A user who did not get everything.
    #[derive(ts_rs::TS)]
    pub struct RefusedUser { pub id: String, pub name: String, pub email: String, pub refusal: Json<MappingRefusal> }
}

/// A user's last result; an empty one if there is none.
pub async fn get(db: &Db, user: &str) -> Result<MappingResult> {
    let sql = format!("SELECT {} FROM mapping_result r WHERE staff = $1", MappingResult::columns("r"));
    Ok(db.one(&sql, args![user]).await?.unwrap_or_default())
}

/// Replaces the teams of a user's result.
pub async fn set_teams(tx: &Tx, user: &User, teams: &GivenTeams) -> Result {
    let row = values![staff = user.id, account = user.account, teams = Json(teams)];
    Write::insert("mapping_result", row).on_conflict_update("staff", &["teams"]).run(tx).await
}

/// Replaces the desk of a user's result.
pub async fn set_desk(tx: &Tx, user: &User, desk: &GivenDesk) -> Result {
    let row = values![staff = user.id, account = user.account, desk = Json(desk)];
    Write::insert("mapping_result", row).on_conflict_update("staff", &["desk"]).run(tx).await
}

/// Replaces or clears the refusal of a user's result.
pub async fn set_refusal(tx: &Tx, user: &User, refusal: Option<&MappingRefusal>) -> Result {
    let row = values![staff = user.id, account = user.account, refusal = Json(refusal)];
    Write::insert("mapping_result", row).on_conflict_update("staff", &["refusal"]).run(tx).await
}

/// The ids of an account's users who did not get everything.
pub async fn refused_ids(db: &Db, account: &str) -> Result<Vec<String>> {
    db.all("SELECT staff FROM mapping_result WHERE account = $1 AND refusal <> 'null'", args![account]).await
}

/// The first page of those users, by name.
pub async fn refused(db: &Db, account: &str) -> Result<Vec<RefusedUser>> {
    let sql = format!(
        "SELECT u.id, u.name, u.email, r.refusal FROM mapping_result r JOIN staff u ON u.id = r.staff
        WHERE r.account = $1 AND r.refusal <> 'null' ORDER BY LOWER(u.name), u.id LIMIT {}",
        limits::PAGE
    );
    db.all(&sql, args![account]).await
}
