//! A case as another system had it.

use crate::base::limits::Fields;
use crate::cases::state::State;
use crate::content::message::Author;
use crate::content::uploads::Upload;
use serde::Deserialize;

/// A case as another system had it. Only the REST API sets the values that are skipped here.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct ImportedCase {
    /// Its id there. If the workspace has this id already, the messages that it lacks are added, and its values are
    /// updated unless it was changed here.
    pub external_id: String,
    pub subject: String,
    pub state: State,
    pub customer_name: String,
    pub customer_email: String,
    pub customer_phone: String,
    pub created_at: i64,
    /// When it entered its state; by default, the time of its last message.
    pub updated_at: Option<i64>,
    /// A queue's id; by default, the mailbox's first queue.
    pub queue: String,
    /// An agent's id; optional.
    pub owner: String,
    pub priority: u8,
    pub fields: Fields,
    pub messages: Vec<ImportedMessage>,
    /// Whether a later import removes the values that it leaves out. Otherwise they stay.
    #[serde(skip)]
    pub is_complete: bool,
    /// Its number there, which it keeps if that is free.
    #[serde(skip)]
    pub number: Option<i64>,
    /// The id of its customer; optional.
    #[serde(skip)]
    pub contact: String,
    #[serde(skip)]
    pub contact_source_id: String,
    #[serde(skip)]
    pub company_source_id: String,
    /// The addresses that get a copy of replies.
    #[serde(skip)]
    pub cc: Vec<String>,
    #[serde(skip)]
    pub tags: Vec<String>,
    #[serde(skip)]
    pub rating: Option<Rating>,
    #[serde(skip)]
    pub linked_external_ids: Vec<String>,
    /// Further `Message-ID`s by which a reply finds it.
    #[serde(skip)]
    pub message_ids: Vec<String>,
}

/// A message of such a case.
#[derive(Debug, Clone, Default, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct ImportedMessage {
    pub sent_at: i64,
    /// `customer` or `agent`.
    pub author: Author,
    /// The author's name; optional.
    pub name: String,
    pub text: String,
    /// Whether only staff have seen it.
    pub is_note: bool,
    /// The `Message-ID` of an e-mail, so that a later reply to it finds the case; optional.
    pub message_id: String,
    /// Its id there; optional.
    #[serde(skip)]
    pub external_id: String,
    /// The sender's address, if that is not the customer's.
    #[serde(skip)]
    pub email: String,
    #[serde(skip)]
    pub cc: Vec<String>,
    #[serde(skip)]
    pub html: String,
    #[serde(skip)]
    pub files: Vec<Upload>,
    /// The names of files that could not be had.
    #[serde(skip)]
    pub missing_files: Vec<String>,
}

/// The customer's rating of such a case.
#[derive(Debug, Clone)]
#[allow(missing_docs)]
pub struct Rating {
    pub score: u8,
    pub comment: String,
}

impl ImportedCase {
    /// When it entered its state.
    pub(super) fn state_since(&self) -> i64 {
        let last_at = self.messages.iter().map(|message| message.sent_at).max();
        self.updated_at.or(last_at).unwrap_or_default().max(self.created_at)
    }
}

impl ImportedMessage {
    /// It is the same in each import of the message. Only its fingerprint is stored.
    pub(super) fn identity(&self) -> String {
        if self.external_id.is_empty() {
            self.identity_by_text()
        } else {
            format!("imported id {}", self.external_id)
        }
    }

    /// That of an import which gave no id.
    pub(super) fn identity_by_text(&self) -> String {
        let Self { sent_at, is_note, text, .. } = self;
        format!("imported {sent_at} {is_note} {}", text.trim())
    }

    pub(super) fn is_customers(&self) -> bool {
        self.author == Author::Customer && !self.is_note
    }
}
