//! What a page reads and writes about its user's parties.

use super::party::{self, PartyId, Stage, StoredParty};
use crate::base::limits;
use crate::base::signals::Topic;
use crate::{Db, Error, Result, Store, Tx};

/// A user has one call, and perhaps another that rings.
const PARTIES_MAX: usize = 16;
/// The keys that may wait for the switchboard.
const KEYS_MAX: usize = 64;

/// A user's parties in live calls, each with the cluster's id of its call. One that a failed switchboard has left
/// ringing is not among them.
pub async fn list(db: &Db, user: &str) -> Result<Vec<(StoredParty, String)>> {
    let sql = format!(
        "SELECT {}, c.routing FROM browser_party p
        JOIN call k ON k.conversation = p.conversation JOIN conversation c ON c.id = p.conversation
        WHERE p.staff = $1 AND k.ended_at IS NULL
            AND (p.stage = 'answered' OR (p.stage = 'ringing' AND p.holder = k.holder))
        ORDER BY p.conversation, p.party LIMIT {PARTIES_MAX}",
        StoredParty::columns("p")
    );
    db.all(&sql, args![user]).await
}

/// A window's request for a connection to the media server.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "BrowserOffer")]
pub struct Offer {
    /// The window's id, which survives a reload.
    pub window: String,
    /// Whether to take the call's audio from another window.
    pub takes_over: bool,
    /// The WebRTC offer.
    pub sdp: String,
}

/// Stores an offer in place of any earlier one, and returns its number.
pub async fn offer(store: &Store, user: &str, id: &PartyId, offer: &Offer) -> Result<i64> {
    let window_id = limits::name("window", &offer.window)?;
    let (tx, stored) = begin(store, user, id).await?;
    if stored.window_id != window_id {
        if !stored.window_id.is_empty() && !offer.takes_over {
            return Err(Error::conflict(wording!("call_in_other_window", "this call is in another window")));
        }
        tx.wake(Topic::Phone(user));
    }
    let offer_number = stored.offer_number + 1;
    id.update(values![window_id, offer_number, sdp_offer = offer.sdp, sdp_answer = ""]).run(&tx).await?;
    tx.commit().await?;
    Ok(offer_number)
}

/// Answers or hangs up.
pub async fn set_stage(store: &Store, user: &str, id: &PartyId, stage: Stage) -> Result {
    let (tx, _) = begin(store, user, id).await?;
    id.update(values![stage]).run(&tx).await?;
    tx.wake(Topic::Phone(user));
    tx.commit().await
}

/// Adds keys to those that wait for the switchboard.
pub async fn press(store: &Store, user: &str, id: &PartyId, keys: &str) -> Result {
    let (tx, stored) = begin(store, user, id).await?;
    let waiting = id.decrypt_keys(&tx, stored.pressed_keys) + keys;
    limits::count("keys at once", waiting.len(), KEYS_MAX)?;
    id.update(values![pressed_keys = id.encrypt_keys(&tx, &waiting)]).run(&tx).await?;
    tx.commit().await
}

/// Locks a live party of this user, in a transaction that signals the switchboard.
async fn begin(store: &Store, user: &str, id: &PartyId) -> Result<(Tx, StoredParty)> {
    let tx = store.begin().await?;
    let stored = party::lock(&tx, id).await?;
    let own = stored.filter(|stored| stored.user == user && stored.stage != Stage::HungUp);
    tx.wake(Topic::Browsers(&id.conversation));
    Ok((tx, own.ok_or(Error::Unknown("call"))?))
}

/// The party of a simulated phone. It outlasts its call by a flow's last words.
pub async fn of_simulated_phone(db: &Db, user: &str) -> Result<Option<StoredParty>> {
    let columns = StoredParty::columns("p");
    let sql =
        format!("SELECT {columns} FROM browser_party p WHERE staff = $1 ORDER BY conversation DESC LIMIT 1");
    db.one(&sql, args![user]).await
}
