//! The endpoints for marked days and imported history.

use super::access;
use crate::done;
use base64::prelude::{BASE64_STANDARD, Engine};
use channels::Channel;
use web_base::Caller;
use web_base::api::{Id, Nothing, requests};
use web_base::{Problem, Result};
use web_services::background::planning::compute_briefly;
use workforce::forecasts::Workload;
use workforce::forecasts::calendar::Workspace;
use workforce::forecasts::imports::{self, HistoryFile, HistoryImport, HistoryPreview};
use workforce::forecasts::marked_days::{self, DayMark};

requests! {
    /// A preview needs only the content.
    pub(crate) struct HistoryUpload {
        queue: String,
        channel: Channel,
        name: String,
        /// The file, in base64.
        content: String,
    }
}

pub(super) async fn marked_days(caller: &Caller, _: Nothing) -> Result<Vec<DayMark>> {
    Ok(marked_days::list(caller.store(), &access::visible(caller).await?).await?)
}

pub(super) async fn mark_day(caller: &Caller, mark: DayMark) -> Result<Nothing> {
    access::check_manages(caller, &mark.queue).await?;
    let tx = caller.store().begin().await?;
    marked_days::save(&tx, &caller.domain.id, &mark).await?;
    done(tx).await
}

pub(super) async fn remove_mark(caller: &Caller, mark: DayMark) -> Result<Nothing> {
    access::check_manages(caller, &mark.queue).await?;
    let tx = caller.store().begin().await?;
    marked_days::delete(&tx, &caller.domain.id, &mark).await?;
    done(tx).await
}

pub(super) async fn list_imports(caller: &Caller, _: Nothing) -> Result<Vec<HistoryImport>> {
    Ok(imports::list(caller.store(), &access::visible(caller).await?).await?)
}

async fn read_file(caller: &Caller, content: String) -> Result<HistoryFile> {
    let workspace = Workspace::of(&caller.domain)?;
    compute_briefly(&caller.user.account, move |_| {
        let bytes =
            BASE64_STANDARD.decode(content).map_err(|_| Problem::invalid("the file is not base64"))?;
        Ok(HistoryFile::read(&bytes, &workspace)?)
    })
    .await
}

pub(super) async fn preview_import(caller: &Caller, upload: HistoryUpload) -> Result<HistoryPreview> {
    Ok(read_file(caller, upload.content).await?.preview)
}

pub(super) async fn add_import(caller: &Caller, upload: HistoryUpload) -> Result<HistoryImport> {
    let HistoryUpload { queue, channel, name, content } = upload;
    access::managed(caller).await?.queue(&queue)?;
    let file = read_file(caller, content).await?;
    let tx = caller.store().begin().await?;
    let import = imports::save(&tx, &caller.domain.id, Workload { queue, channel }, &name, &file).await?;
    tx.commit().await?;
    Ok(import)
}

pub(super) async fn remove_import(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let scope = access::managed(caller).await?;
    let tx = caller.store().begin().await?;
    imports::delete(&tx, &scope, &id).await?;
    done(tx).await
}
