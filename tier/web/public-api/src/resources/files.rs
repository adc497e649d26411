//! Files that are uploaded ahead of their message.

use crate::call::Call;
use crate::values::{inputs, outputs};
use messages::base::limits::{self, STREAMED_BYTES_MAX};
use messages::content::uploads::{File, Rules, Upload};
use messages::touchpoints::touchpoint_configs;
use std::collections::BTreeSet;
use web_base::http::{Request, upload};
use web_base::{Problem, Result};

inputs! {
    pub(crate) struct UploadQuery {
        /// The file's name with its ending, such as `invoice.pdf`.
        name: String,
    }
}

outputs! {
    /// A file that waits for its message.
    pub(crate) struct UploadedFile {
        /// It serves for one message of this workspace, within an hour. It may have some thousand characters.
        id: String,
        name: String,
        /// By its first bytes: the type of a picture, or `application/octet-stream`.
        media_type: String,
        size_bytes: usize,
    }
}

/// Stores a request's body. The file's touchpoint is not known yet, so it may be as large as any touchpoint allows.
pub(crate) async fn receive(call: &Call, request: &mut Request) -> Result<Upload> {
    let UploadQuery { name } = call.query()?;
    upload::store(request, Rules { bytes_max: STREAMED_BYTES_MAX, ..Rules::default() }, &name).await
}

/// Describes the file that [`receive`] has stored.
pub(crate) async fn describe(call: &Call, _: UploadQuery) -> Result<UploadedFile> {
    let upload = call.upload.as_ref().ok_or_else(|| Problem::unknown("file"))?;
    let File { name, media_type, size, .. } = upload.file().clone();
    let id = upload.token(call.store(), &call.caller.domain.id);
    Ok(UploadedFile { id, name, media_type, size_bytes: size })
}

/// The uploads with these ids. One that has expired or is used is refused only when its message is stored, so that a
/// repeated request still finds the message of its first attempt.
pub(super) fn uploads(call: &Call, ids: &[String]) -> Result<Vec<Upload>> {
    if BTreeSet::from_iter(ids).len() < ids.len() {
        return Err(Problem::invalid("file_ids: an id is given twice: upload the file once for each use"));
    }
    let unknown =
        |_| Problem::invalid("file_ids: this is no upload of this workspace: give an id from POST /files");
    ids.iter()
        .map(|id| Upload::from_token(call.store(), &call.caller.domain.id, id).map_err(unknown))
        .collect()
}

/// The same for a message at a touchpoint, whose rules for files they must meet.
pub(super) async fn uploads_at(call: &Call, touchpoint: &str, ids: &[String]) -> Result<Vec<Upload>> {
    let uploads = uploads(call, ids)?;
    if uploads.is_empty() {
        return Ok(uploads);
    }
    let config = touchpoint_configs::get(call.store(), touchpoint).await?.unwrap_or_default();
    let rules = config.settings.file_rules();
    for File { name, size, .. } in uploads.iter().map(Upload::file) {
        rules.check_type(name)?;
        rules.check_size(*size)?;
    }
    if config.channel.has_letters() {
        let bytes = uploads.iter().map(|upload| upload.file().size).sum();
        limits::count("bytes in the files", bytes, rules.bytes_max)?;
    }
    Ok(uploads)
}
