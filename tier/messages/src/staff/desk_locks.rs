//! Ensures that an agent's desk is open in only one window, across all instances.

use crate::base::signals::Topic;
use crate::staff::users::User;
use crate::{Db, Result, Store, Write};

/// Time for a new holder's session to show in the store.
const OPENING_MS: i64 = 10_000;

/// Claims a user's desk for a window's socket. Without `force` it fails while another window is there.
pub async fn claim(store: &Store, user: &User, window: &str, socket: &str, force: bool) -> Result<bool> {
    let tx = store.begin().await?;
    let row = values![agent = user.agent, window_id = window, socket, claimed_at = store.now()];
    let upsert = Write::insert("desk", row)
        .on_conflict_update("agent", &["window_id", "socket", "claimed_at"])
        .only_if(
            "$force = 1 OR desk.window_id = $window_id OR desk.socket = ''
            OR desk.claimed_at < $claimed_at - $opening_ms
                AND (SELECT online FROM resource
            WHERE id = $agent) = 0",
        )
        .bind(values![force, opening_ms = OPENING_MS])
        .returning("agent");
    let claimed = upsert.any(&tx).await?;
    if claimed {
        tx.wake(Topic::User(&user.id));
    }
    tx.commit().await?;
    Ok(claimed)
}

/// The holder of a desk, as one socket of one window sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Holder {
    /// That socket.
    Socket,
    /// Another socket of its window. One of the two is a leftover of an instance that stood still.
    Window,
    /// Another window.
    Other,
}

/// The current holder of an agent's desk.
pub async fn holder(db: &Db, agent: &str, window: &str, socket: &str) -> Result<Holder> {
    let sql = "SELECT window_id, socket FROM desk WHERE agent = $1";
    Ok(match db.one::<(String, String)>(sql, args![agent]).await? {
        Some((_, holding)) if holding == socket => Holder::Socket,
        Some((holding, _)) if holding == window => Holder::Window,
        _ => Holder::Other,
    })
}

/// Frees the desk of a socket that has closed.
pub async fn release(store: &Store, user: &User, socket: &str) -> Result {
    store
        .write("UPDATE desk SET socket = '' WHERE agent = $1 AND socket = $2", args![user.agent, socket])
        .await
}
