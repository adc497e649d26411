//! Passes a message that was set aside to the agents.

use super::provider_message::deliver_released;
use crate::blobs::{Blob, Reader, Writer};
use crate::content::message::Mark;
use crate::content::uploads::Missing;
use crate::delivery::set_aside::{Action, Entry, remove_one};
use crate::touchpoints::touchpoint_configs;
use crate::{ConversationId, Error, Result, Store};

/// Moves a message into its thread's open conversation, or into a new one, and returns that conversation.
pub async fn release(store: &Store, domain: &str, id: &str) -> Result<ConversationId> {
    let entry = Entry::get(store, domain, id).await?;
    let config =
        touchpoint_configs::get(store, &entry.touchpoint).await?.ok_or(Error::Unknown("touchpoint"))?;
    let (mut message, _) = entry.read(store).await?;
    // A blob has one owner, and these belong to the entry or to the message in the ended conversation.
    for part in &mut message.parts {
        part.blob = copy(store, part.blob.clone()).await?;
    }
    let body = &mut message.body;
    message.references.retain(|reference| {
        body.files.get(reference.position).is_some_and(|file| file.missing == Some(Missing::Fetching))
    });
    body.marks.retain(|mark| *mark != Mark::Automatic);
    body.amendment = None;

    let thread = Some(&entry.thread).filter(|thread| !thread.is_empty());
    let (mut tx, conversation) = deliver_released(store, &config, message, thread).await?;
    // If a colleague released it at the same time, this fails and the whole transaction is rolled back.
    remove_one(&mut tx, domain, id, Action::Released).await?;
    tx.commit().await?;
    Ok(conversation)
}

async fn copy(store: &Store, blob: Blob) -> Result<Blob> {
    let mut reader = Reader::open(store, blob).await?;
    let mut writer = Writer::new(store);
    while let Some(chunk) = reader.next().await? {
        writer.write(&chunk).await?;
    }
    writer.finish().await
}
