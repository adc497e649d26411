//! A user's choice between the browser and a phone number.

use crate::base::signals::Topic;
use crate::{Db, Result, Tx, Write};

/// How a user takes calls.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "PhonePreferences")]
pub struct Preferences {
    /// Whether the browser rings, and not a phone number. It always does for a user without a number.
    pub is_chosen: bool,
    /// Whether the browser answers an offered call by itself.
    pub answers_automatically: bool,
}

record! {
    pub struct Row { phone: String, prefers_browser: bool, answers_automatically: bool }
}

/// A user's preferences, from the cache.
pub async fn preferences(db: &Db, user: &str) -> Result<Preferences> {
    let sql = "SELECT phone, prefers_browser, answers_automatically FROM staff WHERE id = $1";
    let row: Option<Row> = db.cached().one(sql, args![user]).await?;
    Ok(row.map_or_else(Preferences::default, |row| Preferences {
        is_chosen: row.prefers_browser || row.phone.is_empty(),
        answers_automatically: row.answers_automatically,
    }))
}

/// Whether a user's browser rings for the calls of lines that carry audio.
pub async fn is_chosen(db: &Db, user: &str) -> Result<bool> {
    Ok(preferences(db, user).await?.is_chosen)
}

/// Replaces a user's preferences.
pub async fn save_preferences(tx: &Tx, user: &str, preferences: Preferences) -> Result {
    tx.wake(Topic::User(user));
    let Preferences { is_chosen, answers_automatically } = preferences;
    let changes = values![prefers_browser = is_chosen, answers_automatically];
    Write::update("staff", values![id = user], changes).run(tx).await
}

/// The id of an agent's user, if it has one.
pub async fn user_of_agent(db: &Db, agent: &str) -> Result<Option<String>> {
    db.cached().one("SELECT id FROM staff WHERE agent = $1 AND agent <> ''", args![agent]).await
}
