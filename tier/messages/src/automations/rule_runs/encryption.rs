//! Encrypts the texts in the automation log, any of which may quote a customer.

use crate::conversations::conversation;
use crate::conversations::threads::{self, Thread};
use crate::encryption::Key;
use crate::{ConversationId, Db, Error, Result, Tx};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The key of a conversation's contact. The rule run of a queue has no customer, and is stored in plain text.
#[derive(Clone, Default)]
pub struct LogCipher(Option<Key>);

impl LogCipher {
    /// The cipher for a rule run's conversation, whose id may be empty.
    pub async fn of(db: &Db, conversation: &ConversationId) -> Result<Self> {
        if conversation.is_empty() {
            return Ok(Self::default());
        }
        let thread = conversation::get(db, conversation).await?.thread;
        Self::of_thread(db, &threads::get(db, &thread).await?)
    }

    pub(crate) fn of_thread(db: &Db, thread: &Thread) -> Result<Self> {
        Ok(Self(Some(thread.key(db)?)))
    }

    /// Encrypts a value for a column of the row with an id.
    pub(super) fn encrypt(&self, id: &str, column: &str, value: &impl Serialize) -> Vec<u8> {
        match &self.0 {
            Some(key) => key.encrypt_json(&format!("{id}/{column}"), value),
            None => serde_json::to_vec(value).expect("stored types have text keys"),
        }
    }

    /// `None` if the column is empty.
    pub(super) fn decrypt<T: DeserializeOwned>(
        &self,
        id: &str,
        column: &str,
        bytes: &[u8],
    ) -> Result<Option<T>> {
        if bytes.is_empty() {
            return Ok(None);
        }
        match &self.0 {
            Some(key) => key.decrypt_json(&format!("{id}/{column}"), bytes.to_vec()),
            None => serde_json::from_slice(bytes).map_err(Error::database),
        }
    }
}

/// Empties the log's texts about a conversation, after a redaction. An action run that still waits builds its request
/// again.
pub(crate) async fn forget_texts(tx: &Tx, conversation: &ConversationId) -> Result {
    let row = args![conversation, Vec::<u8>::new()];
    tx.run("UPDATE firing SET detail = $2, variables = $2 WHERE conversation = $1", row.clone()).await?;
    tx.run("UPDATE deed SET detail = $2, request = $2, exchanges = $2 WHERE conversation = $1", row).await
}
