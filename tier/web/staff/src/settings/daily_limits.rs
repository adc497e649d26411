//! The endpoints for the daily limits of touchpoints, bots and connections.

use crate::done;
use messages::accounts::audit::changes::Target;
use messages::accounts::daily_limits::{self, Change, Entry};
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::api::Nothing;

pub(crate) async fn list(caller: &Caller, _: Nothing) -> Result<Vec<Entry>> {
    Ok(daily_limits::list(caller.store(), &caller.domain.id).await?)
}

pub(crate) async fn save(caller: &Caller, change: Change) -> Result<Nothing> {
    let mut tx = caller.store().begin().await?;
    let stored = async || {
        let entries = daily_limits::list(&tx, &caller.domain.id).await?;
        messages::Result::Ok(
            entries.into_iter().find(|entry| entry.id == change.id && entry.kind == change.kind),
        )
    };
    caller.require_unchanged(&tx, stored()).await?;
    if let Some(Entry { id, name, kind, limit, .. }) = stored().await? {
        let target = Target { kind: "daily_limit", id: &id, name: &name };
        caller.note_change(target, &json!({ kind.word(): limit }), &json!({ kind.word(): change.limit }));
    }
    daily_limits::save(&mut tx, &caller.domain.id, change).await?;
    done(tx).await
}
