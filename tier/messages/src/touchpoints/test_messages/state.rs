//! The state of a round-trip test, as it is stored and as administrators see it.

use crate::{DAY_MS, Result, Store, Tx, Write};
use outside::{Fault, Trace};
use serde::{Deserialize, Serialize};
pub use texts::Language;

const PLACE: &str = "round trip";

words! {
    /// The order of a round trip's steps.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RoundTripMode")]
    pub enum Mode {
        /// We write to a typed address, and the administrator replies.
        SendFirst = "send_first",
        /// The provider does not let us write first, so the administrator sends the code and we reply.
        ReceiveFirst = "receive_first",
        /// An e-mail connection reads no replies.
        SendOnly = "send_only",
    }
}

/// The reason why a test message has not arrived.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "RoundTripFailure")]
pub(super) struct Failure {
    cause: String,
    detail: String,
    trace: Trace,
}

impl Failure {
    pub(super) fn of(fault: &Fault) -> Self {
        let Fault { cause, detail, trace, .. } = fault.anonymous();
        Self { cause: cause.word().to_owned(), detail, trace }
    }

    pub(super) fn daily_limit() -> Self {
        Self { cause: "own_daily_limit".to_owned(), ..Self::default() }
    }
}

/// How far a round trip has come.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "RoundTrip")]
pub struct Progress {
    pub(super) mode: Mode,
    pub(super) code: String,
    pub(super) started_at: i64,
    /// From then on nothing is sent, and no reply counts.
    pub(super) expires_at: i64,
    pub(super) has_expired: bool,
    pub(super) accepted_at: Option<i64>,
    pub(super) delivered_at: Option<i64>,
    pub(super) received_at: Option<i64>,
    pub(super) failure: Option<Failure>,
}

#[derive(Default, Serialize, Deserialize)]
pub(super) struct RoundTrip {
    pub(super) id: String,
    pub(super) language: Language,
    /// It is removed when the one attempt to send starts.
    pub(super) recipient: Option<String>,
    /// The keyed hash of the recipient, once the message is on its way.
    pub(super) sent_to: String,
    pub(super) provider_ids: Vec<String>,
    pub(super) progress: Progress,
}

impl RoundTrip {
    /// Locks and reads a round-trip test of a touchpoint or connection.
    pub(super) async fn lock(tx: &Tx, destination: &str, id: &str) -> Result<Option<Self>> {
        tx.exclusively(&format!("{PLACE} {id}")).await?;
        let sql = "SELECT state FROM round_trip WHERE id = $1 AND destination = $2";
        let Some(encrypted) = tx.one::<Vec<u8>>(sql, args![id, destination]).await? else { return Ok(None) };
        let mut trip: Self = tx.key_for(PLACE).decrypt_json(id, encrypted)?;
        trip.progress.has_expired = trip.progress.expires_at <= tx.now();
        Ok(Some(trip))
    }

    pub(super) async fn lock_latest(tx: &Tx, destination: &str) -> Result<Option<Self>> {
        let sql = "SELECT id FROM round_trip WHERE destination = $1 ORDER BY started_at DESC LIMIT 1";
        let Some(id) = tx.one::<String>(sql, args![destination]).await? else { return Ok(None) };
        Self::lock(tx, destination, &id).await
    }

    pub(super) async fn insert(&self, tx: &Tx, destination: &str) -> Result {
        let Progress { code, started_at, .. } = &self.progress;
        let row = values![id = self.id, destination, code, started_at, state = self.encrypted(tx)];
        Write::insert("round_trip", row).run(tx).await
    }

    pub(super) async fn save(&self, tx: &Tx) -> Result {
        tx.run("UPDATE round_trip SET state = $2 WHERE id = $1", args![self.id, self.encrypted(tx)]).await
    }

    fn encrypted(&self, tx: &Tx) -> Vec<u8> {
        tx.key_for(PLACE).encrypt_json(&self.id, self)
    }
}

/// Deletes the round trips that are older than a day.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM round_trip WHERE started_at < $1", args![store.now() - DAY_MS]).await
}
