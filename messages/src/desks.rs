//! One agent, one desk: the window that holds it, across instances.

use crate::signals::Topic;
use crate::users::User;
use crate::{Db, Result, Store, now};

/// Time for a new holder's session to show in the store.
const OPENING_MS: i64 = 10_000;

/// Claims a user's desk for a window's socket. Without `force` it fails while another window is there.
pub async fn claim(store: &Store, user: &User, window: &str, socket: &str, force: bool) -> Result<bool> {
    let mut tx = store.begin().await?;
    let sql = "INSERT INTO desk VALUES ($1, $2, $3, $4)
        ON CONFLICT (agent) DO UPDATE SET window_id = $2, socket = $3, claimed_at = $4
        WHERE $5 = 1 OR desk.window_id = $2 OR desk.socket = ''
          OR desk.claimed_at < $4 - $6 AND (SELECT online FROM resource WHERE id = $1) = 0 RETURNING agent";
    let claimed = tx.any(sql, args![user.agent, window, socket, now(), force, OPENING_MS]).await?;
    if claimed {
        tx.wake(Topic::User(&user.id));
    }
    tx.commit().await?;
    Ok(claimed)
}

/// Whether a socket still holds an agent's desk.
pub async fn holds(db: &Db, agent: &str, socket: &str) -> Result<bool> {
    db.any("SELECT agent FROM desk WHERE agent = $1 AND socket = $2", args![agent, socket]).await
}

/// Frees the desk of a socket that has closed.
pub async fn release(store: &Store, user: &User, socket: &str) -> Result {
    store
        .write("UPDATE desk SET socket = '' WHERE agent = $1 AND socket = $2", args![user.agent, socket])
        .await
}
