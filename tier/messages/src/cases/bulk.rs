//! Changes of all cases of a list, which run in the background. The cases are those that the list had at the start. Each is
//! changed once, by the transaction that strikes it off.

use crate::automations::rules::manual_rules;
use crate::base::ids::CaseId;
use crate::base::limits::{self, PAGE};
use crate::cases::actions::{self, Actor, Update};
use crate::cases::locking;
use crate::cases::row::{Case, Failure, Removal};
use crate::cases::state::State;
use crate::conversations::{conversation, tags};
use crate::sql::Json;
use crate::{DAY_MS, Db, Error, Result, Store, Tx, Wording, Write, new_id};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The most cases of one change.
pub const CASES_MAX: usize = 10_000;
/// The most changes of a domain that run at once.
const RUNNING_MAX: usize = 10;
/// After this time, another instance continues a change.
const TURN_MS: i64 = 30_000;

/// What is done with each case.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "BulkAction")]
#[allow(missing_docs)]
pub enum Action {
    /// Its state, owner, queue, priority or removal.
    Update(Box<Update>),
    Tags {
        add: Vec<String>,
        remove: Vec<String>,
    },
    /// The id of a macro.
    Macro(String),
}

impl Default for Action {
    fn default() -> Self {
        Self::Update(Box::default())
    }
}

/// Why a case was not changed, as an endpoint would say it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "BulkRefusal")]
#[allow(missing_docs)]
pub struct Refusal {
    pub number: i64,
    pub code: String,
    pub values: BTreeMap<String, String>,
    pub message: String,
}

/// How far a change has come.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
#[ts(rename = "BulkProgress")]
#[allow(missing_docs)]
pub struct Progress {
    pub id: String,
    pub total: i64,
    pub remaining: i64,
    pub refused: i64,
    /// The first of those.
    pub refusals: Vec<Refusal>,
}

/// Starts a change in a user's name, and returns its id. The caller has checked the user's right to each case.
pub async fn start(tx: &Tx, domain: &str, user: &str, action: Action, cases: &[Case]) -> Result<String> {
    limits::count("cases", cases.len(), CASES_MAX)?;
    let action = match action {
        // Texts are left out, since they could not be erased with their customers.
        Action::Update(update) => {
            let Update { state, until, priority, owner, queue, removal, .. } = *update;
            let failure = Some(Failure::None);
            Action::Update(Box::new(Update {
                state,
                until,
                priority,
                owner,
                queue,
                removal,
                failure,
                ..Update::default()
            }))
        }
        Action::Tags { add, remove } => {
            limits::count("tags", add.len().max(remove.len()), limits::TAGS_MAX)?;
            add.iter().chain(&remove).try_for_each(|tag| limits::length("tag", tag, limits::TAG_MAX))?;
            Action::Tags { add, remove }
        }
        Action::Macro(rule) => Action::Macro(rule),
    };
    tx.exclusively(&format!("bulk {domain}")).await?;
    let sql = "SELECT id FROM bulk_change WHERE domain = $1 AND due_at IS NOT NULL";
    if tx.all::<String>(sql, args![domain]).await?.len() >= RUNNING_MAX {
        let message =
            wording!("bulk_is_busy", "too many changes of cases are under way: wait until one has ended");
        return Err(Error::conflict(message));
    }
    let (id, total, now) = (new_id(), cases.len() as i64, tx.now());
    let row = values![id, domain, staff = user, action = Json(action), total, started_at = now, due_at = now];
    let of_case = |case: &Case| {
        Write::insert("bulk_case", values![bulk_change = id, number = case.number, case_id = case.id])
            .within("bulk_change")
    };
    tx.apply_all(cases.iter().map(of_case).collect()).await?;
    Write::insert("bulk_change", row).run(tx).await.map(|()| id)
}

/// A user's changes in a domain that have not been dismissed, oldest first.
pub async fn list(db: &Db, domain: &str, user: &str) -> Result<Vec<Progress>> {
    let sql = "SELECT id, total FROM bulk_change WHERE domain = $1 AND staff = $2 ORDER BY started_at, id";
    let mut all = Vec::new();
    for (id, total) in db.all::<(String, i64)>(sql, args![domain, user]).await? {
        let sql = "SELECT COUNT(*) FILTER (WHERE refusal = ''), COUNT(*) FILTER (WHERE refusal <> '')
            FROM bulk_case WHERE bulk_change = $1";
        let (remaining, refused) = db.one(sql, args![id]).await?.unwrap_or_default();
        let sql = format!(
            "SELECT refusal FROM bulk_case WHERE bulk_change = $1 AND refusal <> '' ORDER BY number LIMIT {PAGE}"
        );
        let refusals =
            db.all::<Json<Refusal>>(&sql, args![id]).await?.into_iter().map(|refusal| refusal.0).collect();
        all.push(Progress { id, total, remaining, refused, refusals });
    }
    Ok(all)
}

/// Stops a user's change, or dismisses one that has ended.
pub async fn remove(tx: &Tx, user: &str, id: &str) -> Result {
    if tx.any("DELETE FROM bulk_change WHERE id = $1 AND staff = $2 RETURNING id", args![id, user]).await? {
        tx.run("DELETE FROM bulk_case WHERE bulk_change = $1", args![id]).await?;
    }
    Ok(())
}

/// Deletes the changes that nobody has dismissed within a week.
pub async fn expire(store: &Store) -> Result {
    let before = || args![store.now() - 7 * DAY_MS];
    let sql = "DELETE FROM bulk_case WHERE bulk_change IN (SELECT id FROM bulk_change WHERE started_at < $1)";
    store.write(sql, before()).await?;
    store.write("DELETE FROM bulk_change WHERE started_at < $1", before()).await
}

record! {
    /// A change whose turn it is.
    pub struct Turn { id: String, staff: String, action: Json<Action>, started_at: i64 }
}

/// Does a page of the change that has waited longest. True if there may be more.
pub async fn advance(store: &Store, base_url: &str) -> Result<bool> {
    let tx = store.begin().await?;
    let sql = "UPDATE bulk_change SET due_at = $2 WHERE due_at <= $1
        AND id = (SELECT id FROM bulk_change WHERE due_at <= $1 ORDER BY due_at LIMIT 1) RETURNING id, staff, action, started_at";
    let turn: Option<Turn> = tx.one(sql, args![tx.now(), tx.now() + TURN_MS]).await?;
    tx.commit().await?;
    let Some(turn) = turn else { return Ok(false) };

    let name: String =
        store.one("SELECT name FROM staff WHERE id = $1", args![turn.staff]).await?.unwrap_or_default();
    let by = Actor { name: &name, user: &turn.staff };
    let sql = format!(
        "SELECT number, case_id FROM bulk_case WHERE bulk_change = $1 AND refusal = '' ORDER BY number LIMIT {PAGE}"
    );
    let page: Vec<(i64, CaseId)> = store.all(&sql, args![turn.id]).await?;
    for (number, case) in &page {
        let refusal = match change(store, &turn, (*number, case), by, base_url).await {
            Ok(()) => continue,
            Err(Error::Invalid(wording) | Error::Conflict(wording)) => wording,
            Err(error @ (Error::Unknown(_) | Error::Refused { .. })) => Wording::from(error.to_string()),
            Err(error) => return Err(error),
        };
        let values = refusal.values.into_iter().map(|(name, value)| (name.to_owned(), value)).collect();
        let refusal =
            Refusal { number: *number, code: refusal.code.to_owned(), values, message: refusal.text };
        let sql = "UPDATE bulk_case SET refusal = $3 WHERE bulk_change = $1 AND number = $2";
        store.write(sql, args![turn.id, number, Json(refusal)]).await?;
    }
    let due_at = (page.len() == PAGE).then(|| store.now());
    store.write("UPDATE bulk_change SET due_at = $2 WHERE id = $1", args![turn.id, due_at]).await?;
    Ok(true)
}

async fn change(
    store: &Store,
    turn: &Turn,
    (number, id): (i64, &CaseId),
    by: Actor<'_>,
    base_url: &str,
) -> Result {
    let mut tx = store.begin().await?;
    let sql = "DELETE FROM bulk_case WHERE bulk_change = $1 AND number = $2 RETURNING number";
    if !tx.any(sql, args![turn.id, number]).await? {
        return Ok(());
    }
    let case = locking::lock(&tx, id).await?;
    let ends_work = match &turn.action.0 {
        Action::Update(update) => {
            update.state.is_some_and(|state| state != State::Open)
                || update.removal.is_some_and(|one| one != Removal::None)
        }
        Action::Tags { .. } => false,
        Action::Macro(_) => true,
    };
    if ends_work
        && conversation::get(&tx, &case.conversation).await?.customer_wrote_at > Some(turn.started_at)
    {
        return Err(actions::has_news());
    }
    match &turn.action.0 {
        Action::Update(update) => actions::update(&mut tx, id, update, by).await?,
        Action::Tags { add, remove } => tags::change(&mut tx, &case.conversation, add, remove).await?,
        Action::Macro(rule) => {
            drop(manual_rules::run(&mut tx, rule, &case.conversation, by.name, base_url).await?)
        }
    }
    tx.commit().await
}
