//! Calls about the daily limits of touchpoints, bots and connections.

use super::{Caller, done};
use crate::Result;
use crate::api::Nothing;
use messages::daily_limits::{self, Change, Entry};

pub(super) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Entry>> {
    Ok(daily_limits::list(caller.store(), &caller.domain.id).await?)
}

pub(super) async fn save(caller: &Caller, change: Change) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    daily_limits::save(&mut tx, &caller.domain.id, change).await?;
    done(tx).await
}
