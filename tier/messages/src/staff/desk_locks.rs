//! Ensures that an agent's desk is open in only one window, across all instances.

use crate::base::signals::Topic;
use crate::{Db, Patience, Result, Store, Write, transact};

/// Time for a new holder's session to show in the store.
const OPENING_MS: i64 = 10_000;

/// Claims an agent's desk for a window's socket. Without `force` it has no effect while another window is there, so ask
/// for the [`holder`] afterwards.
pub async fn claim(store: &Store, agent: &str, window: &str, socket: &str, force: bool) -> Result {
    let row = values![agent, window_id = window, socket, claimed_at = store.now()];
    let mut upsert =
        Write::insert("desk", row).on_conflict_update("agent", &["window_id", "socket", "claimed_at"]);
    if !force {
        upsert = upsert.only_if(&format!(
            "desk.window_id = $window_id OR desk.socket = '' OR desk.claimed_at < $claimed_at - {OPENING_MS}
                AND (SELECT online FROM resource WHERE id = $agent) = 0"
        ));
    }
    transact!(store, |tx| {
        tx.wake(Topic::Desk(agent));
        upsert.clone().run(tx).await
    })
    .await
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
pub async fn release(store: &Store, agent: &str, socket: &str) -> Result {
    transact!(store, |tx| {
        tx.patience = Patience::Short;
        Write::update("desk", values![agent, socket], values![]).set("socket = ''").run(tx).await
    })
    .await
}
