//! Records that a domain's history is simulated or imported, and how much of it is loaded.

use jiff::civil::Date;
use messages::sql::Json;
use messages::{Db, Result, Store, Tx, Write, args, values};
use serde::{Deserialize, Serialize};

/// The origin of a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "HistorySource")]
pub enum Source {
    /// A model of the centre.
    Simulated,
    /// The calls of another system.
    CallLog,
}

/// Describes a simulated or imported history to the readers of reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "HistoryNote")]
#[allow(missing_docs, reason = "a plain record")]
pub struct Note {
    pub source: Source,
    /// Its first day.
    #[ts(type = "string")]
    pub from: Date,
    /// Its last day.
    #[ts(type = "string")]
    pub to: Date,
    /// Whether all of it is stored.
    pub is_complete: bool,
}

/// How much of a history is stored. It commits with each batch, so that a restart adds no batch twice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Progress {
    pub note: Note,
    /// When loading started. A simulated history ends at this time.
    pub begun_at: i64,
    /// Identifies the call log.
    pub checksum: String,
    /// The days of a simulation, or the batches of a log, that are stored.
    pub parts_stored: usize,
}

impl Progress {
    /// Records that a history is about to be loaded.
    pub async fn begin(store: &Store, domain: &str, note: Note, checksum: &str) -> Result<Self> {
        let progress = Self { note, begun_at: store.now(), checksum: checksum.to_owned(), parts_stored: 0 };
        let tx = store.begin().await?;
        progress.save(&tx, domain).await?;
        tx.commit().await?;
        Ok(progress)
    }

    /// Reads the progress, if the domain has such a history.
    pub async fn of(db: &Db, domain: &str) -> Result<Option<Self>> {
        let sql = "SELECT detail FROM mark WHERE name = $1";
        let stored = db.one::<Json<Option<Self>>>(sql, args![mark(domain)]).await?;
        Ok(stored.and_then(|stored| stored.0))
    }

    pub(super) async fn save(&self, tx: &Tx, domain: &str) -> Result {
        let row = values![name = mark(domain), made_at = tx.now(), detail = Json(self)];
        Write::insert("mark", row).on_conflict_update("name", &["made_at", "detail"]).run(tx).await
    }
}

/// The note on a domain's history. A domain whose facts are all its own has none.
pub async fn note(db: &Db, domain: &str) -> Result<Option<Note>> {
    Ok(Progress::of(db, domain).await?.map(|progress| progress.note))
}

fn mark(domain: &str) -> String {
    format!("history {domain}")
}
