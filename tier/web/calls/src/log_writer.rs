//! Writes a line's calls to its touchpoint's log in the background, so that no phone waits for the store.

use super::log::Entry;
use super::shared::{Shared, with_timeout};
use messages::touchpoints::health::{self};
use messages::voice::calls;
use outside::Trace;
use outside::form::Credentials;
use tokio::sync::mpsc;
use web_base::Result;

/// While the store is unavailable, further entries are dropped.
pub(super) const WAITING_MAX: usize = 256;

pub(super) async fn write_all(
    shared: &Shared,
    mut entries: mpsc::Receiver<Entry>,
    credentials: &Credentials,
) {
    while let Some(mut entry) = entries.recv().await {
        entry.fault = entry.fault.map(|fault| fault.redacted(credentials).anonymous());
        if let Err(problem) = with_timeout(write(shared, entry)).await {
            tracing::debug!(%problem, "a call was not written to its touchpoint's log");
        }
    }
}

async fn write(shared: &Shared, Entry { kind, fault, measurement, conversation }: Entry) -> Result {
    let touchpoint_config = &shared.touchpoint().touchpoint_config;
    let Some(fault) = &fault else {
        health::count_success(&shared.tier.store, touchpoint_config, kind, measurement);
        return Ok(());
    };
    let Trace { status, code, request_id } = &measurement.trace;
    let cause = fault.cause.word();
    tracing::info!(
        touchpoint = touchpoint_config.touchpoint,
        cause,
        status,
        code,
        call_id = request_id,
        "a call has failed"
    );
    let mut tx = shared.tier.store.begin().await?;
    if let Some(id) = &conversation {
        calls::note_refusal(&mut tx, id, &fault.detail).await?;
    }
    health::record_measured(&mut tx, touchpoint_config, kind, Some(fault), measurement);
    Ok(tx.commit().await?)
}
