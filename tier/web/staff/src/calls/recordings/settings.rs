//! The administrator's page for recording.

use crate::done;
use messages::organisation::rights::Right;
use messages::voice::recordings::settings::{self, Settings};
use messages::voice::recordings::{transcripts, usage};
use web_base::Caller;
use web_base::Result;
use web_base::api::{Nothing, answers};

answers! {
    pub(crate) struct RecordingOverview {
        settings: Settings,
        /// Of the whole account.
        used_bytes: i64,
        bytes_max: i64,
        has_transcription_server: bool,
        transcripts: transcripts::Backlog,
    }
}

pub(super) async fn read(caller: &Caller, _: Nothing) -> Result<RecordingOverview> {
    let (store, domain) = (caller.store(), &caller.domain);
    Ok(RecordingOverview {
        settings: settings::get(store, &domain.id).await?,
        used_bytes: usage::bytes(store, &domain.account).await?,
        bytes_max: caller.tier.config.limits.recording_bytes(),
        has_transcription_server: transcripts::has_server(store, &domain.id).await?,
        transcripts: transcripts::backlog(store, &domain.id).await?,
    })
}

pub(super) async fn save(caller: &Caller, wanted: Settings) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    caller.require_unchanged(&tx, settings::get(&tx, &caller.domain.id)).await?;
    // A shorter period deletes recordings, so it takes the same right as deleting one.
    if wanted.retention_days != settings::get(&tx, &caller.domain.id).await?.retention_days {
        caller.require(Right::ManageCustomerData)?;
    }
    settings::save(&tx, &caller.domain.id, wanted).await?;
    done(tx).await
}

pub(super) async fn retry_transcripts(caller: &Caller, _: Nothing) -> Result<Nothing> {
    transcripts::retry_failed(caller.store(), &caller.domain.id).await?;
    Ok(Nothing {})
}
