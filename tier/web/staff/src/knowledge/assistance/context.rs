//! The conversation about which a model is asked.

use ::knowledge::assistance::languages::Language;
use articles::assistance::{Recipient, Transcript};
use articles::models::Use;
use messages::content::message::View;
use messages::content::redaction;
use messages::content::translations::{self, Translation};
use messages::conversations::conversation::Conversation;
use messages::conversations::threads::{self, Thread};
use messages::{ConversationId, Tx, wording};
use web_base::Caller;
use web_base::{Problem, Result};
use web_services::knowledge::models::{self, Part, Request};

/// A conversation that the caller may read, as it was before the model was asked.
pub(super) struct Context<'a> {
    caller: &'a Caller,
    pub(super) conversation: Conversation,
    pub(super) thread: Thread,
}

impl<'a> Context<'a> {
    pub(super) async fn open(caller: &'a Caller, id: &ConversationId) -> Result<Self> {
        let conversation = caller.readable(id).await?.conversation;
        let thread = threads::get(caller.store(), &conversation.thread).await?;
        Ok(Self { caller, conversation, thread })
    }

    /// The same for an action that shows something of the messages. For an ended conversation it is audited.
    pub(super) async fn read(caller: &'a Caller, id: &ConversationId, action: &str) -> Result<Self> {
        let context = Self::open(caller, id).await?;
        if context.conversation.ended_at.is_some() {
            web_base::audit::note_reading(caller, action, id).await?;
        }
        Ok(context)
    }

    pub(super) fn queue(&self) -> Option<&str> {
        Some(self.conversation.queue.as_str()).filter(|queue| !queue.is_empty())
    }

    pub(super) async fn transcript(&self, recipient: Recipient) -> Result<Transcript> {
        Ok(Transcript::read(self.caller.store(), &self.thread, self.view(), recipient).await?)
    }

    pub(super) fn view(&self) -> View<'_> {
        self.caller.view_of(&self.conversation)
    }

    /// Some of them may be of a transcript's lines, so a reader without its right gets none.
    pub(super) async fn translations(&self) -> Result<Vec<Translation>> {
        let View::Staff(id) = self.view() else { return Ok(Vec::new()) };
        Ok(translations::list(self.caller.store(), &self.thread, id).await?)
    }

    /// Asks the model, within the switches of the conversation's queue. Private parts are masked before they leave.
    pub(super) async fn ask(&self, purpose: Use, instructions: &str, input: &[Part<'_>]) -> Result<String> {
        let request = Request {
            purpose,
            queue: self.queue(),
            contact: "",
            network: "",
            instructions,
            input,
            deadline: None,
        };
        Ok(models::complete(&self.caller.tier, &self.caller.domain.id, request).await?)
    }

    /// Refuses if the conversation was erased or redacted while the model was writing. Neither can happen during the
    /// returned transaction.
    pub(super) async fn lock_unless_redacted(&self) -> Result<Tx> {
        let tx = self.caller.store().begin().await?;
        redaction::check_none_since(&tx, &self.conversation.id, self.thread.last_change).await?;
        Ok(tx)
    }

    /// The same check, for a result that is not stored.
    pub(super) async fn check_not_redacted(&self) -> Result {
        Ok(self.lock_unless_redacted().await?.commit().await?)
    }
}

pub(super) fn language_of(code: &str) -> Result<Language> {
    Language::from_code(code)
        .ok_or_else(|| Problem::invalid("this language is not offered: give a code such as 'en'"))
}

pub(super) fn no_text() -> Problem {
    Problem::wrong(wording!("no_text_for_model", "there is no text for the model to work on yet"))
}

pub(super) fn unusable_output() -> Problem {
    Problem::wrong(wording!(
        "model_text_unusable",
        "the model wrote nothing usable: try again, or go on without it"
    ))
}
