//! An incoming message whose files are stored, and whose thread is still to be found.

use crate::content::attachments::Part;
use crate::content::message::{Body, Draft, Mark};
use channels::incoming::{Sender, SetAsideReason as Reason, ThreadKey};
use serde::{Deserialize, Serialize};

/// Thanks or a rating in more lines than this were only recognised by guessing that the rest is a signature.
const PLAIN_LINES_MAX: usize = 2;

/// A file of a message that is about to be stored.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Reference {
    pub(crate) position: usize,
    pub(crate) reference: String,
}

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
    pub(crate) fn draft(&self) -> Draft {
        Draft { body: self.body.clone(), parts: self.parts.clone(), ..Draft::default() }
    }

    /// The reason for listing it, if a program seems to have written it.
    pub(crate) fn automatic_reason(&self) -> Option<Reason> {
        self.body.marks.iter().find_map(|mark| match mark {
            Mark::Bounce => Some(Reason::Bounce),
            Mark::Automatic => Some(Reason::Automatic),
            _ => None,
        })
    }

    /// The reason for listing a message that only belongs in a known thread, and has none. There is no reason if the
    /// customer wrote nothing: for a click on a link, a deletion, or the company's own message from another program.
    pub(crate) fn reason_without_thread(&self) -> Option<Reason> {
        let has_content = !self.body.text.is_empty() || self.body.envelope.is_some();
        let is_from_customer = has_content && !self.body.marks.contains(&Mark::Elsewhere);
        self.automatic_reason().or(is_from_customer.then_some(Reason::Reaction))
    }

    /// Whether thanks or a rating came with more, which was taken for a signature.
    pub(crate) fn has_signature(&self) -> bool {
        let lines = self.body.text.lines().filter(|line| !line.trim().is_empty());
        lines.count() > PLAIN_LINES_MAX || !self.body.files.is_empty()
    }
}
