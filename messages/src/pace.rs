//! Providers' rates, kept by all instances together.

use crate::threads::Thread;
use crate::{Result, Store, Tx};
use channels::{Line, Rate};

/// A send that would wait longer for its turn takes none, and comes back.
const WAIT_MAX_US: i64 = 5_000_000;

/// The time until a message may leave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Turn {
    /// It has its turn after so many milliseconds.
    After(i64),
    /// It has none, and may ask again after so many.
    Later(i64),
}

/// Takes a turn for one message of a thread.
pub async fn take_turn(store: &Store, line: &Line, thread: &Thread) -> Result<Turn> {
    if line.rate.or(line.customer_rate).is_none() {
        return Ok(Turn::After(0));
    }
    let tx = store.begin().await?;
    let mut wait_us = 0;
    // One customer's wait must not hold a turn that the others could use.
    for (id, rate, wait_max_us) in
        [(&*thread.id, line.customer_rate, 0), (&thread.touchpoint, line.rate, WAIT_MAX_US)]
    {
        let Some(rate) = rate else { continue };
        wait_us = book(&tx, id, rate).await?;
        if wait_us > wait_max_us {
            return Ok(Turn::Later(wait_us / 1_000 + 1));
        }
    }
    tx.commit().await.map(|()| Turn::After(wait_us / 1_000))
}

/// Books the next turn, and returns the time until it.
async fn book(tx: &Tx, id: &str, Rate { every_us, burst }: Rate) -> Result<i64> {
    let now_us = tx.now() * 1_000;
    let sql = "INSERT INTO pace (id, used_until_us) VALUES ($1, $2) ON CONFLICT (id) DO UPDATE
        SET used_until_us = CASE WHEN pace.used_until_us + $3 > $2 THEN pace.used_until_us + $3 ELSE $2 END
        RETURNING used_until_us";
    let used_until_us: i64 = tx.one(sql, args![id, now_us + every_us, every_us]).await?.unwrap_or(now_us);
    Ok((used_until_us - burst * every_us - now_us).max(0))
}

/// Deletes the rows that hold nothing up any more.
pub async fn expire(store: &Store) -> Result {
    store.write("DELETE FROM pace WHERE used_until_us < $1", args![store.now() * 1_000]).await
}
