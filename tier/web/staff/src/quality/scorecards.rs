//! The endpoints for scorecards.

use crate::done;
use quality_reviews::scorecards::{self, Scorecard};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, requests};

requests! {
    pub(crate) struct SaveScorecard {
        scorecard: Scorecard,
    }
}

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Scorecard>> {
    Ok(scorecards::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn save(caller: &Caller, SaveScorecard { scorecard }: SaveScorecard) -> Result<Scorecard> {
    let tx = caller.store().begin().await?;
    let saved = scorecards::save(&tx, &caller.domain.id, scorecard).await?;
    tx.commit().await?;
    Ok(saved)
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    scorecards::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}
