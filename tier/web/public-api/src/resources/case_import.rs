//! Takes over a case from another system.

use super::cases::{self, Case, CaseState};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::values::{FieldChanges, Optional, Time, choices, inputs};
use messages::cases::import::{self, ImportedCase as StoredImport, ImportedMessage as StoredMessage};
use messages::content::message::Author;
use web_base::Result;
use web_staff::cases::changes;

choices! {
    /// A message of the `customer`, an `agent`'s reply, or a `note` that only staff have seen.
    enum ImportedMessageKind { Customer, Agent, Note }
}

inputs! {
    /// A case as another system had it. An import sends nothing, runs no rule, and does not count in reports.
    pub(crate) struct ImportedCase {
        /// Its id there. If the workspace has this id already, only the messages that it lacks are added.
        external_id: String,
        /// The mailbox through which its customer is answered.
        touchpoint_id: String,
        customer_email: String,
        #[serde(default)]
        customer_name: Optional<String>,
        subject: String,
        state: CaseState,
        created_at: Time,
        /// By default the time of its last message.
        #[serde(default)]
        state_changed_at: Optional<Time>,
        /// By default the mailbox's first queue.
        #[serde(default)]
        queue_id: Optional<String>,
        #[serde(default)]
        agent_id: Optional<String>,
        #[serde(default)]
        priority: Optional<u8>,
        #[serde(default)]
        fields: Optional<FieldChanges>,
        messages: Vec<ImportedMessage>,
    }

    struct ImportedMessage {
        kind: ImportedMessageKind,
        #[serde(default)]
        author_name: Optional<String>,
        text: String,
        sent_at: Time,
        /// The `Message-ID` of an e-mail, so that a later reply to it finds the case.
        #[serde(default)]
        email_message_id: Optional<String>,
    }
}

impl ImportedMessage {
    fn into_stored(self) -> StoredMessage {
        StoredMessage {
            sent_at: self.sent_at.0,
            author: if self.kind == ImportedMessageKind::Customer { Author::Customer } else { Author::Agent },
            name: self.author_name.or_default(),
            text: self.text,
            is_note: self.kind == ImportedMessageKind::Note,
            message_id: self.email_message_id.or_default(),
        }
    }
}

pub(crate) async fn import(call: &Call, given: ImportedCase) -> Result<Case> {
    let mailbox = changes::mailbox(&call.caller, &given.touchpoint_id).await?;
    let case = StoredImport {
        external_id: given.external_id,
        subject: given.subject,
        state: given.state.stored(),
        customer_name: given.customer_name.or_default(),
        customer_email: given.customer_email,
        created_at: given.created_at.0,
        updated_at: given.state_changed_at.0.map(|time| time.0),
        queue: given.queue_id.or_default(),
        owner: given.agent_id.or_default(),
        priority: given.priority.or_default(),
        fields: given.fields.or_default().into_texts(),
        messages: given.messages.into_iter().map(ImportedMessage::into_stored).collect(),
    };
    let mut tx = call.store().begin().await?;
    let stored = import::add(&mut tx, &mailbox, &case).await.map_err(unknown_reference)?;
    tx.commit().await?;
    cases::read(call, &stored.id).await
}
