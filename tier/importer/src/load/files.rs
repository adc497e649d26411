//! Copies the files of a ticket's messages, one at a time.

use crate::Result;
use crate::records::{File, Thing, Ticket};
use crate::run::Run;
use crate::source::{ReadError, Source};
use serde::Deserialize;

/// The server's limits.
const BYTES_MAX: usize = 25 << 20;
const PER_MESSAGE_MAX: usize = 100;

#[derive(Deserialize)]
struct Uploaded {
    id: String,
}

/// A stored message never gets further files. So a passing failure fails the ticket, except at its last attempt.
pub(super) async fn copy(
    run: &Run<'_>,
    source: &impl Source,
    ticket: &mut Ticket,
    new_message_ids: &[String],
    is_last_attempt: bool,
) -> Result<(), ReadError> {
    for message in ticket.messages.iter_mut().filter(|message| new_message_ids.contains(&message.id)) {
        for file in std::mem::take(&mut message.files) {
            let place = message.file_ids.len();
            match copy_one(run, source, &file, place).await {
                Ok(id) => {
                    let (old, new) = (format!("src=\"{}\"", file.address), format!("src=\"cid:{place}\""));
                    message.html = message.html.as_ref().map(|html| html.replace(&old, &new));
                    message.file_ids.push(id);
                }
                Err(ReadError::Passing(cause)) if !is_last_attempt => return Err(ReadError::Passing(cause)),
                Err(ReadError::Passing(cause) | ReadError::Lasting(cause)) => {
                    let remark = format!("its file '{}' is left out: {cause}", file.name);
                    run.remark(Thing::Case, &ticket.number.to_string(), &ticket.subject, &remark)?;
                    message.missing_files.push(file.name);
                }
                Err(fatal) => return Err(fatal),
            }
        }
    }
    Ok(())
}

async fn copy_one(
    run: &Run<'_>,
    source: &impl Source,
    file: &File,
    place: usize,
) -> Result<String, ReadError> {
    if let Some(obstacle) = file.obstacle {
        return Err(ReadError::Lasting(obstacle.to_owned()));
    }
    if place >= PER_MESSAGE_MAX {
        return Err(ReadError::Lasting(format!("a message has at most {PER_MESSAGE_MAX} files")));
    }
    let content = source.download(file, BYTES_MAX).await?;
    let uploaded = run.workspace.api.upload(&file.name, content).await?;
    uploaded.map(|Uploaded { id }| id).map_err(ReadError::Lasting)
}
