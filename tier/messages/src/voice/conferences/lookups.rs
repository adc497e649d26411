//! Finds the people who are on calls.

use crate::staff::users::{self, User};
use crate::voice::calls;
use crate::{ConversationId, Db, Result};

/// A call that has lost its switchboard may end without ending its guests.
const LIVE_GUESTS: &str = "call_guest g JOIN call k ON k.conversation = g.conversation AND k.ended_at IS NULL AND g.ended_at IS NULL";

/// The live call that a user is on, as a guest or as its owner. The user's `agent` may be empty.
pub async fn call_of(db: &Db, user: &str, agent: &str) -> Result<Option<ConversationId>> {
    let sql = format!("SELECT g.conversation FROM {LIVE_GUESTS} WHERE g.staff = $1 LIMIT 1");
    let as_guest: Option<ConversationId> = db.one(&sql, args![user]).await?;
    if as_guest.is_some() || agent.is_empty() {
        return Ok(as_guest);
    }
    Ok(calls::live_of(db, agent).await?.map(|call| call.conversation))
}

/// Whether a user is on a call that began by a time.
pub async fn is_on_call_since(db: &Db, user: &User, time: i64) -> Result<bool> {
    let Some(call) = call_of(db, &user.id, &user.agent).await? else { return Ok(false) };
    db.any("SELECT id FROM conversation WHERE id = $1 AND started_at <= $2", args![call, time]).await
}

/// Whether a user has answered as a guest, and is still on that call.
pub async fn is_connected(db: &Db, user: &str) -> Result<bool> {
    let sql = format!("SELECT g.id FROM {LIVE_GUESTS} WHERE g.staff = $1 AND g.answered_at IS NOT NULL");
    db.any(&sql, args![user]).await
}

/// A domain's agents who are on a call.
pub async fn busy_agents(db: &Db, domain: &str) -> Result<Vec<String>> {
    let sql = format!(
        "SELECT c.owner FROM call k JOIN conversation c ON c.id = k.conversation
        WHERE k.ended_at IS NULL AND c.ended_at IS NULL AND c.domain = $1 AND c.owner <> ''
        UNION SELECT g.agent FROM {LIVE_GUESTS} JOIN conversation c ON c.id = g.conversation
        WHERE c.ended_at IS NULL AND c.domain = $1 AND g.agent <> ''"
    );
    db.all(&sql, args![domain]).await
}

/// The user who has an agent's desk.
pub async fn user_of(db: &Db, account: &str, agent: &str) -> Result<User> {
    let id: Option<String> =
        db.one("SELECT id FROM staff WHERE agent = $1 AND agent <> ''", args![agent]).await?;
    users::get(db, account, &id.unwrap_or_default()).await
}
