//! Reads the audit log: in pages for people, and from a position for programs.

use super::Entry;
use crate::base::limits::PAGE;
use crate::sql::{Parameter, Statement, marks};
use crate::{Db, Result, Store};
use std::collections::{BTreeMap, BTreeSet};

/// The most ids whose names one statement looks up.
const LOOKED_UP_MAX: usize = 500;
/// An entry without an outcome gets none after this time, since no request lasts so long.
pub const UNFINISHED_MS: i64 = 180_000;

/// The entries to list. An empty field matches everything.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "AuditRequest")]
pub struct Filter {
    /// `next` of the previous page.
    pub before: String,
    /// The id of the user or key that acted.
    pub actor_id: String,
    /// The e-mail address that the user had at the time, or a key's id. It also finds the entries of earlier releases.
    pub actor: String,
    /// Selects only sign-ins, or everything except sign-ins.
    pub sign_ins: Option<bool>,
    /// Selects only what was refused or has failed.
    pub is_refused: bool,
    /// The start of the period.
    pub from: Option<i64>,
    /// The first moment after the period.
    pub until: Option<i64>,
}

/// A page of an account's entries, newest first.
pub async fn page(db: &Db, account: &str, filter: &Filter) -> Result<Vec<Entry>> {
    let mut select = Statement::default();
    select.push(&format!("SELECT {} FROM audit WHERE account = ?", Entry::columns("audit")), args![account]);
    select.filter("actor = ?", &filter.actor);
    select.filter("actor_id = ?", &filter.actor_id);
    if let Some(is_wanted) = filter.sign_ins {
        let not = if is_wanted { "" } else { "NOT" };
        select.push(&format!("AND {not} (action LIKE 'sign-in/%' OR action = 'me/end-session')"), args![]);
    }
    if filter.is_refused {
        select.push("AND outcome NOT IN ('OK', '')", args![]);
    }
    let period = args![filter.from.unwrap_or(0), filter.until.unwrap_or(i64::MAX)];
    select.push("AND made_at >= ? AND made_at < ?", period);
    // Each order is that of an index. The one by e-mail address has no time, and the ids follow the time closely.
    let order = if filter.actor.is_empty() {
        select.filter("(made_at, id) < ((SELECT made_at FROM audit WHERE id = ?), ?)", &filter.before);
        "made_at DESC, id DESC"
    } else {
        select.filter("id < ?", &filter.before);
        "id DESC"
    };
    db.all(&format!("{} ORDER BY {order} LIMIT {PAGE}", select.sql), select.parameters).await
}

/// An account's complete entries after a position, in the order of their positions.
pub async fn after(store: &Store, account: &str, position: i64, limit: usize) -> Result<Vec<(Entry, i64)>> {
    let columns = Entry::columns("audit");
    let sql = format!(
        "SELECT {columns}, position FROM audit WHERE account = $1 AND position > $2 ORDER BY position LIMIT $3"
    );
    let read = || store.all(&sql, args![account, position, limit as i64]);
    let entries = read().await?;
    if entries.len() == limit {
        return Ok(entries);
    }
    give_positions(store, account).await?;
    read().await
}

/// Puts complete entries at the end of the list, more of them than a page has.
///
/// Neither ids nor times are in the order of commits, so a reader who went by them would miss entries. Positions are
/// given under a lock, by the readers, so that they cost an action nothing. They start from the clock, so that those
/// given after a restore are above any that a reader has.
async fn give_positions(store: &Store, account: &str) -> Result {
    const DUE: &str =
        "SELECT id FROM audit WHERE account = $1 AND position = 0 AND (outcome <> '' OR made_at < $2)";
    let unfinished_before = store.now() - UNFINISHED_MS;
    if !store.any(&format!("{DUE} LIMIT 1"), args![account, unfinished_before]).await? {
        return Ok(());
    }
    let tx = store.begin().await?;
    tx.exclusively(&format!("audit positions of {account}")).await?;
    let sql = "SELECT position FROM audit WHERE account = $1 ORDER BY position DESC LIMIT 1";
    let last: i64 = tx.one(sql, args![account]).await?.unwrap_or_default();
    let sql = format!(
        "UPDATE audit SET position = $3 + due.number
        FROM (SELECT id, ROW_NUMBER() OVER (ORDER BY id) AS number FROM ({DUE} ORDER BY id LIMIT 1000) oldest) due
        WHERE audit.id = due.id"
    );
    tx.run(&sql, args![account, unfinished_before, last.max(tx.now() * 1_000)]).await?;
    tx.commit().await
}

/// The current names of an account, its workspaces and its actors, by id.
/// It also names what the catalogue no longer lists but the store keeps: former users, and revoked keys and links.
pub async fn names(db: &Db, account: &str, keys: BTreeSet<&str>) -> Result<BTreeMap<String, String>> {
    const OF_ACCOUNT: &str = "account = ?";
    const SOURCES: [(&str, &str); 6] = [
        ("account", "id = ?"),
        ("domain", OF_ACCOUNT),
        ("staff", OF_ACCOUNT),
        ("api_key", OF_ACCOUNT),
        ("wallboard_link", OF_ACCOUNT),
        ("report_key", "domain IN (SELECT id FROM domain WHERE account = ?)"),
    ];
    let keys: Vec<_> = keys.into_iter().map(Parameter::value).collect();
    let mut names = BTreeMap::new();
    for keys in keys.chunks(LOOKED_UP_MAX) {
        for (table, scope) in SOURCES {
            let mut select = Statement::default();
            select.push(&format!("SELECT id, name FROM {table} WHERE {scope}"), args![account]);
            select.push(&format!("AND id IN ({})", marks(keys.len())), keys.to_vec());
            names.extend(db.all::<(String, String)>(&select.sql, select.parameters).await?);
        }
    }
    Ok(names)
}
