//! Imports cases.

use super::{ImportResults, each};
use crate::call::Call;
use crate::errors::unknown_reference;
use crate::resources::cases::{self, Case, CaseState};
use crate::resources::files;
use crate::values::{FieldChanges, Optional, Time, choices, inputs};
use messages::content::message::Author;
use messages::imports::cases::{self as stored, Rating};
use web_base::Result;
use web_staff::cases::changes;

choices! {
    /// A message of the `customer` or of a person in copy, an `agent`'s reply, or a `note` that only staff have seen.
    enum ImportedMessageKind { Customer, Agent, Note }
}

inputs! {
    pub(crate) struct ImportedCases {
        /// At most 100. Give each with all of its values: a later import removes those that it leaves out.
        cases: Vec<ImportedCase>,
        /// Stores nothing, and only tells which cases and messages are new, so that you upload no file twice.
        #[serde(default)]
        dry_run: Optional<bool>,
    }

    /// A case as another system had it. An import sends nothing, runs no rule, and does not count in reports. A value
    /// that does not fit is left out with a warning. Give at least one of the customer's values.
    pub(crate) struct ImportedCase {
        /// Its id there. If the workspace has this id already, the messages that it lacks are added, and its values are
        /// updated unless it was changed here.
        external_id: String,
        /// Its number there. It keeps this number unless another case has it.
        #[serde(default)]
        #[schemars(range(max = u32::MAX))]
        number: Optional<u32>,
        /// The mailbox through which its customer is answered.
        touchpoint_id: String,
        /// The id of its customer.
        #[serde(default)]
        contact_id: Optional<String>,
        /// Or the `source_id` of an imported contact.
        #[serde(default)]
        contact_source_id: Optional<String>,
        /// The address that replies go to; by default the contact's.
        #[serde(default)]
        customer_email: Optional<String>,
        #[serde(default)]
        customer_phone: Optional<String>,
        #[serde(default)]
        customer_name: Optional<String>,
        /// The `source_id` of an imported company; by default the contact's company.
        #[serde(default)]
        company_source_id: Optional<String>,
        /// The e-mail addresses that get a copy of replies.
        #[serde(default)]
        cc: Optional<Vec<String>>,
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
        /// They need not be in the workspace's list.
        #[serde(default)]
        tags: Optional<Vec<String>>,
        #[serde(default)]
        rating: Optional<ImportedRating>,
        /// The `external_id`s of related cases, such as one that it was merged into. Those that are there are linked.
        #[serde(default)]
        linked_external_ids: Optional<Vec<String>>,
        /// Further `Message-ID`s that the other system's e-mails about it have, so that a reply finds the case.
        #[serde(default)]
        email_message_ids: Optional<Vec<String>>,
        /// At most 500. Send the case again with the next ones, oldest first.
        messages: Vec<ImportedMessage>,
    }

    struct ImportedRating {
        /// From 1 to 5.
        score: u8,
        #[serde(default)]
        comment: Optional<String>,
    }

    struct ImportedMessage {
        /// Its id there, by which a later import knows it. Without one, it is known by its time and text.
        #[serde(default)]
        external_id: Optional<String>,
        kind: ImportedMessageKind,
        #[serde(default)]
        author_name: Optional<String>,
        /// For the kind `customer`: the sender, if that is not the case's customer.
        #[serde(default)]
        author_email: Optional<String>,
        /// The e-mail addresses that got a copy.
        #[serde(default)]
        cc: Optional<Vec<String>>,
        /// Plain text of any length. A long one is shortened, and attached in full as a file.
        text: String,
        /// The same with its formatting. It shows one of its files as a picture by `<img src="cid:0">`, counting from 0.
        #[serde(default)]
        html: Optional<String>,
        /// At most 100 ids from `upload_file`.
        #[serde(default)]
        file_ids: Optional<Vec<String>>,
        /// The names of files that could not be had.
        #[serde(default)]
        missing_files: Optional<Vec<String>>,
        sent_at: Time,
        /// The `Message-ID` of an e-mail, so that a later reply to it finds the case.
        #[serde(default)]
        email_message_id: Optional<String>,
    }
}

impl ImportedMessage {
    fn into_stored(self, call: &Call) -> Result<stored::ImportedMessage> {
        Ok(stored::ImportedMessage {
            external_id: self.external_id.or_default(),
            sent_at: self.sent_at.0,
            author: if self.kind == ImportedMessageKind::Customer { Author::Customer } else { Author::Agent },
            name: self.author_name.or_default(),
            email: self.author_email.or_default(),
            cc: self.cc.or_default(),
            text: self.text,
            html: self.html.or_default(),
            files: files::uploads(call, &self.file_ids.or_default())?,
            missing_files: self.missing_files.or_default(),
            is_note: self.kind == ImportedMessageKind::Note,
            message_id: self.email_message_id.or_default(),
        })
    }
}

impl ImportedCase {
    fn into_stored(self, call: &Call, is_complete: bool) -> Result<stored::ImportedCase> {
        let rating =
            |given: ImportedRating| Rating { score: given.score, comment: given.comment.or_default() };
        Ok(stored::ImportedCase {
            external_id: self.external_id,
            is_complete,
            number: self.number.0.map(i64::from),
            subject: self.subject,
            state: self.state.stored(),
            contact: self.contact_id.or_default(),
            contact_source_id: self.contact_source_id.or_default(),
            customer_name: self.customer_name.or_default(),
            customer_email: self.customer_email.or_default(),
            customer_phone: self.customer_phone.or_default(),
            company_source_id: self.company_source_id.or_default(),
            cc: self.cc.or_default(),
            created_at: self.created_at.0,
            updated_at: self.state_changed_at.0.map(|time| time.0),
            queue: self.queue_id.or_default(),
            owner: self.agent_id.or_default(),
            priority: self.priority.or_default(),
            fields: self.fields.or_default().into_texts(),
            tags: self.tags.or_default(),
            rating: self.rating.0.map(rating),
            linked_external_ids: self.linked_external_ids.or_default(),
            message_ids: self.email_message_ids.or_default(),
            messages: self.messages.into_iter().map(|one| one.into_stored(call)).collect::<Result<_>>()?,
        })
    }
}

pub(crate) async fn import_several(call: &Call, given: ImportedCases) -> Result<ImportResults> {
    let is_dry_run = given.dry_run.or_default();
    let import = |given: ImportedCase| async move {
        let mailbox = changes::mailbox(&call.caller, &given.touchpoint_id).await?;
        let case = given.into_stored(call, true)?;
        Ok(match is_dry_run {
            true => stored::preview(call.store(), &mailbox, &case).await?,
            false => stored::import(call.store(), &mailbox, &case).await?,
        })
    };
    each(call, given.cases, |case| case.external_id.clone(), import).await
}

/// The values that a later import leaves out stay.
pub(crate) async fn import_one(call: &Call, given: ImportedCase) -> Result<Case> {
    let mailbox = changes::mailbox(&call.caller, &given.touchpoint_id).await?;
    let case = given.into_stored(call, false)?;
    let imported = stored::import(call.store(), &mailbox, &case).await.map_err(unknown_reference)?;
    let warnings = imported.warnings.iter().map(ToString::to_string).collect();
    Ok(cases::read(call, &imported.id).await?.with_import_warnings(warnings))
}
