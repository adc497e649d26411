//! The part of a migration that needs Rust.
//!
//! Each batch commits with the progress, which is a row of `mark`. So a killed instance loses one batch at most, and
//! instances that start together take turns.

use crate::sql::Json;
use crate::transaction::Shared;
use crate::{Db, Result, Tx, Write};
use futures::future::BoxFuture;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Work on stored rows, in batches.
pub struct Backfill {
    /// The name of its row in `mark`. Deleting the row makes the next start do the work again.
    pub name: &'static str,
    /// Does the batch after a position, at first the empty one. Returns the next position, or `None` when no row was left.
    pub batch: for<'a> fn(&'a Tx, String) -> BoxFuture<'a, Result<Option<String>>>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Progress {
    after: String,
    is_done: bool,
}

impl Backfill {
    /// Returns when the work is complete.
    pub(crate) async fn run(&self, db: &Db, shared: &Arc<Shared>) -> Result {
        let mut progress = self.progress(db).await?;
        let mut is_announced = false;
        while !progress.is_done {
            progress = self.advance(Tx::new(db, shared, Some(shared.database.begin().await?))).await?;
            if !progress.is_done && !is_announced {
                tracing::info!(step = self.name, "migrating stored rows, once");
                is_announced = true;
            }
        }
        Ok(())
    }

    async fn progress(&self, db: &Db) -> Result<Progress> {
        let sql = "SELECT detail FROM mark WHERE name = $1";
        Ok(db.one::<Json<Progress>>(sql, args![self.name]).await?.unwrap_or_default().0)
    }

    async fn advance(&self, tx: Tx) -> Result<Progress> {
        tx.exclusively(self.name).await?;
        let former = self.progress(&tx).await?;
        if former.is_done {
            return Ok(former);
        }
        let next = (self.batch)(&tx, former.after).await?;
        let progress = Progress { is_done: next.is_none(), after: next.unwrap_or_default() };
        let row = values![name = self.name, made_at = tx.now(), detail = Json(&progress)];
        Write::insert("mark", row).on_conflict_update("name", &["made_at", "detail"]).run(&tx).await?;
        tx.commit().await?;
        Ok(progress)
    }
}
