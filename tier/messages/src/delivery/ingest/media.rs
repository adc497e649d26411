//! Files that a job fetches from their provider, after their message is stored.

use crate::content::attachments::{self, Part};
use crate::content::message::{self, View};
use crate::content::uploads::{File, Missing, Upload};
use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::delivery::delivery_status::{self, Delivery, Source, State};
use crate::delivery::outbox::{self, Fetch, Task};
use crate::delivery::prepared_message::Reference;
use crate::{Db, Error, Result, ThreadId, Tx};

fn place(thread: &Thread, number: i64) -> String {
    format!("{}/reference", message::place(&thread.id, number))
}

pub(super) async fn queue(tx: &mut Tx, thread: &Thread, number: i64, references: Vec<Reference>) -> Result {
    for Reference { position, reference } in references {
        let encrypted_reference = thread.key(tx)?.encrypt_json(&place(thread, number), &reference);
        let conversation = conversation::get(tx, &thread.conversation).await?;
        outbox::push(tx, &conversation, Task::Fetch(Fetch { number, position, encrypted_reference })).await?;
    }
    Ok(())
}

/// A file to fetch.
#[allow(missing_docs)]
pub struct PendingFile {
    pub name: String,
    /// The provider's reference.
    pub reference: String,
}

/// The file of a job.
pub async fn wanted(db: &Db, thread: &Thread, fetch: &Fetch) -> Result<PendingFile> {
    let files = message::get(db, thread, View::All, fetch.number).await?.body.files;
    let File { name, .. } = files.into_iter().nth(fetch.position).ok_or(Error::Unknown("file"))?;
    let reference =
        thread.key(db)?.decrypt_json(&place(thread, fetch.number), fetch.encrypted_reference.clone())?;
    Ok(PendingFile { name, reference })
}

/// Gives a message its file, or the reason why it stays missing.
pub async fn settle(
    tx: &mut Tx,
    thread: &ThreadId,
    fetch: &Fetch,
    outcome: std::result::Result<Upload, Missing>,
) -> Result {
    let (thread, number) = (threads::lock(tx, thread).await?, fetch.number);
    let mut body = message::get(tx, &thread, View::All, number).await?.body;
    let Some(file) = body.files.get_mut(fetch.position).filter(|file| file.missing.is_some()) else {
        return Ok(());
    };
    let key = thread.key(tx)?;
    match outcome {
        Ok(upload) => {
            *file = upload.file;
            let part = Part { position: fetch.position as i64, blob: upload.blob };
            attachments::add(tx, &thread.id, &key, number, &[part]).await?;
        }
        Err(missing) => file.missing = Some(missing),
    }
    body.file = None;
    let encrypted = key.encrypt_json(&message::place(&thread.id, number), &body);
    tx.run(
        "UPDATE message SET body = $3 WHERE thread = $1 AND number = $2",
        args![thread.id, number, encrypted],
    )
    .await?;
    delivery_status::record(tx, &thread, number, &Delivery::of(State::Received), Source::Job).await.map(drop)
}
