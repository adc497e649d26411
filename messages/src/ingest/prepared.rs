//! An incoming message whose files are stored, and whose thread is still to be found.

use super::fit::{self, Fitted};
use super::media::Reference;
use crate::attachments::Part;
use crate::entrances::Entrance;
use crate::message::{Body, Draft, Mark};
use crate::set_aside::Reason;
use crate::{Result, Store, new_id};
use channels::incoming::{Message, Sender, ThreadKey};
use serde::{Deserialize, Serialize};
use std::mem::take;

/// References of a message that are looked up.
const REFERENCES_MAX: usize = 100;
/// Thanks or a rating in more lines than this were only recognised by guessing that the rest is a signature.
const PLAIN_LINES_MAX: usize = 2;

/// A message that is set aside is stored in this form, so later releases must be able to read it.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Prepared {
    pub(crate) id: String,
    pub(crate) alias: String,
    pub(crate) about: String,
    pub(crate) from: Sender,
    pub(crate) key: ThreadKey,
    pub(crate) body: Body,
    pub(crate) parts: Vec<Part>,
    pub(crate) references: Vec<Reference>,
}

impl Prepared {
    /// Stores the files that came along, so call it outside any transaction.
    pub(super) async fn of(store: &Store, entrance: &Entrance, mut message: Message) -> Result<Self> {
        let id = if message.id.is_empty() { new_id() } else { message.id.clone() };
        let (alias, about) = (take(&mut message.alias), take(&mut message.about));
        let mut key = take(&mut message.thread);
        if let ThreadKey::References(ids) = &mut key {
            ids.truncate(REFERENCES_MAX);
        }
        let from = Sender { name: fit::line(&message.from.name), ..message.from.clone() };
        let Fitted { draft, references } = fit::message(store, entrance, message).await?;
        Ok(Self { id, alias, about, from, key, body: draft.body, parts: draft.parts, references })
    }

    pub(super) fn draft(&self) -> Draft {
        Draft { body: self.body.clone(), parts: self.parts.clone(), ..Draft::default() }
    }

    /// The reason for listing it, if a program seems to have written it.
    pub(super) fn automatic_reason(&self) -> Option<Reason> {
        self.body.marks.iter().find_map(|mark| match mark {
            Mark::Bounce => Some(Reason::Bounce),
            Mark::Automatic => Some(Reason::Automatic),
            _ => None,
        })
    }

    /// The reason for listing a message that only belongs in a known thread, and has none. There is no reason if the
    /// customer wrote nothing: for a click on a link, a deletion, or the company's own message from another program.
    pub(super) fn reason_without_thread(&self) -> Option<Reason> {
        let has_content = !self.body.text.is_empty() || self.body.envelope.is_some();
        let is_from_customer = has_content && !self.body.marks.contains(&Mark::Elsewhere);
        self.automatic_reason().or(is_from_customer.then_some(Reason::Reaction))
    }

    /// Whether thanks or a rating came with more, which was taken for a signature.
    pub(super) fn has_signature(&self) -> bool {
        let lines = self.body.text.lines().filter(|line| !line.trim().is_empty());
        lines.count() > PLAIN_LINES_MAX || !self.body.files.is_empty()
    }
}
