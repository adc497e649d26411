//! A bot's rate, and the pause that its server has asked for. All instances share both, as two rows of `pace`.

use crate::base::jobs::throttle::Rate;
use crate::touchpoints::rate_limits;
use crate::{Result, Store, Tx, Write};

/// The id of the row that holds the end of a bot's pause. The row of its rate has the bot's own id.
pub(super) fn pause_id(bot: &str) -> String {
    format!("{bot} pause")
}

/// Books the next free turn, and returns the time until it. If that is too far off, nothing is booked.
pub async fn book(store: &Store, bot: &str, per_minute: u32, wait_ms_max: i64) -> Result<Option<i64>> {
    let tx = store.begin().await?;
    let wait_ms = rate_limits::take_turn(&tx, bot, Rate::per_minute(per_minute.into())).await?;
    if wait_ms > wait_ms_max {
        return Ok(None);
    }
    tx.commit().await?;
    Ok(Some(wait_ms))
}

/// Holds a bot's turns until a time, unless they are held for longer already.
pub async fn pause(store: &Store, bot: &str, until: i64) -> Result {
    let row = values![id = pause_id(bot), used_until_us = until * 1_000];
    let upsert = Write::insert("pace", row)
        .on_conflict_update("id", &["used_until_us"])
        .only_if("pace.used_until_us < $used_until_us");
    store.apply(upsert).await
}

/// Forgets both, because another key, model or rate has other limits.
pub(super) async fn reset(tx: &Tx, bot: &str) -> Result {
    tx.run("DELETE FROM pace WHERE id IN ($1, $2)", args![bot, pause_id(bot)]).await
}
