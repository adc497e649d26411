//! Tracks which instance's switchboard owns a call. The parties exist only in its memory, so a call ends with that
//! instance, unless it has a [room](super::rooms).

use super::progress;
use crate::base::limits::PAGE;
use crate::conversations::conversation;
use crate::touchpoints::touchpoint_configs::{self, SWITCHBOARDS};
use crate::voice::call_record::{self, Call, End, Outcome, State};
use crate::{ConversationId, Db, Result, Store, Tx};

/// A touchpoint without a switchboard for this long gets no successor soon.
const UNOWNED_MS_MAX: i64 = 15_000;
/// The condition for a call `k` that a successor can continue.
const HAS_ROOM: &str = "(k.has_audio = 1 AND LENGTH(k.dialogs) > 0)";

/// A page of a touchpoint's calls that need a switchboard and have none: outbound ones, and callbacks at an agent.
pub async fn unheld(db: &Db, touchpoint: &str) -> Result<Vec<ConversationId>> {
    let sql = format!(
        "SELECT conversation FROM call WHERE touchpoint = $1 AND holder = '' AND ended_at IS NULL
        AND (is_booked = 0 OR offers <> '[]') LIMIT {PAGE}"
    );
    db.all(&sql, args![touchpoint]).await
}

/// Gives a live call without a holder to a switchboard. False if it has ended, or has one.
pub async fn claim(tx: &mut Tx, id: &ConversationId, holder: &str) -> Result<bool> {
    call_record::change(tx, id, |call| {
        let is_free = call.holder.is_empty() && call.ended_at.is_none();
        if is_free {
            holder.clone_into(&mut call.holder);
        }
        is_free
    })
    .await
}

/// Releases a booked callback without parties, which then outlives the instance. False if it is no longer booked.
pub async fn release(tx: &mut Tx, id: &ConversationId) -> Result<bool> {
    let (_, conversation) = conversation::lock(tx, id).await?;
    let mut call = call_record::get(tx, id).await?;
    if !call.is_booked || call.is_over() {
        return Ok(false);
    }
    call.holder.clear();
    call.answered_at = None;
    call.enter(tx, State::Waiting, tx.now()).await?;
    call.save(tx, &conversation).await.map(|()| true)
}

/// Ends the calls that previous switchboards have held at a touchpoint, and returns their count.
pub async fn interrupt_orphans(store: &Store, touchpoint: &str, holder: &str) -> Result<usize> {
    interrupt(store, store.all(&orphans_sql(), args![touchpoint, holder]).await?).await
}

/// Like [`interrupt_orphans`], but leaves the calls that can be adopted.
pub async fn interrupt_roomless_orphans(store: &Store, touchpoint: &str, holder: &str) -> Result<usize> {
    let sql = format!("{} AND NOT {HAS_ROOM}", orphans_sql());
    interrupt(store, store.all(&sql, args![touchpoint, holder]).await?).await
}

fn orphans_sql() -> String {
    format!(
        "SELECT {} FROM call k WHERE touchpoint = $1 AND ended_at IS NULL AND holder <> '' AND holder <> $2",
        Call::columns("k")
    )
}

/// Ends a page of the calls that no switchboard will serve, and returns their count.
pub async fn interrupt_unowned(store: &Store) -> Result<usize> {
    Ok(interrupt_unleased(store).await? + fail_undiallable(store).await?)
}

/// A callback whose turn comes while its line is disabled would ring at one desk after another, and at no phone.
async fn fail_undiallable(store: &Store) -> Result<usize> {
    let sql = format!(
        "SELECT conversation, touchpoint FROM call WHERE ended_at IS NULL AND holder = '' AND offers <> '[]' LIMIT {PAGE}"
    );
    let mut ended = 0;
    for (id, touchpoint) in store.all::<(ConversationId, String)>(&sql, args![]).await? {
        if touchpoint_configs::get(store, &touchpoint).await?.and_then(|config| config.calls()).is_none() {
            let mut tx = store.begin().await?;
            progress::end(&mut tx, &id, End::by_system(Outcome::Failed, store.now())).await?;
            tx.commit().await?;
            ended += 1;
        }
    }
    Ok(ended)
}

/// Ends the calls whose touchpoint has had no switchboard for a while. A call with a room waits for the next one.
async fn interrupt_unleased(store: &Store) -> Result<usize> {
    let sql = format!(
        "SELECT {} FROM call k JOIN conversation c ON c.id = k.conversation
        WHERE k.ended_at IS NULL AND (k.holder <> '' OR k.is_booked = 0) AND c.started_at < $2 AND NOT EXISTS
            (SELECT 1 FROM lease WHERE kind = $1 AND subject = k.touchpoint AND (leased_until >= $2 OR {HAS_ROOM}))
        LIMIT {PAGE}",
        Call::columns("k")
    );
    interrupt(store, store.all(&sql, args![SWITCHBOARDS, store.now() - UNOWNED_MS_MAX]).await?).await
}

/// A booked callback waits for its next switchboard instead.
async fn interrupt(store: &Store, orphans: Vec<Call>) -> Result<usize> {
    let mut ended = 0;
    for Call { conversation: id, holder, .. } in orphans {
        let mut tx = store.begin().await?;
        conversation::lock(&tx, &id).await?;
        let call = call_record::get(&tx, &id).await?;
        if call.holder == holder && !call.is_over() && !release(&mut tx, &id).await? {
            progress::end(&mut tx, &id, End::by_system(Outcome::Interrupted, store.now())).await?;
            ended += 1;
        }
        tx.commit().await?;
    }
    Ok(ended)
}
