//! Whether a customer's message is meant for the question that its run asks.

use super::locked_run::{LockedRun, Row};
use crate::content::message::{Author, Draft};
use crate::conversations::threads::Thread;
use crate::delivery::delivery_status::State;
use crate::{Result, Tx};
use channels::incoming::{Keyword, KeywordIntent};
use flows::run::Prompt;

/// A question that has left more recently is not repeated: the customer is about to read it.
const REPEAT_AFTER_MS: i64 = 10_000;

/// A customer's message, as a run needs it.
pub(crate) struct CustomerMessage {
    pub(super) text: String,
    /// By the provider's clock, or for an e-mail by the sender's. Chats and apps have none.
    written_at: Option<i64>,
    /// The message that it replies to or edits, or whose button it presses.
    refers_to: Option<i64>,
    is_edit: bool,
    is_mail: bool,
}

impl CustomerMessage {
    pub(crate) fn of(Draft { body, replies_to, .. }: &Draft) -> Self {
        Self {
            text: body.text.clone(),
            written_at: body.written_at,
            refers_to: body.about.or(*replies_to),
            is_edit: body.amendment.is_some(),
            is_mail: body.envelope.is_some(),
        }
    }

    /// WhatsApp and mail give whole seconds, so the end of that second counts.
    fn is_written_before(&self, time: i64) -> bool {
        self.written_at.is_some_and(|at| if at % 1_000 == 0 { at + 999 < time } else { at < time })
    }
}

record! {
    /// The delivery of a question.
    pub struct QuestionDelivery { number: i64, state: State, left_at: Option<i64> }
}

/// The relation of a message to the open question.
enum Timing {
    Answer,
    /// It was written before the question was sent.
    Early,
    /// It is about an earlier question.
    Late,
}

impl LockedRun<'_> {
    /// Skips a message that does not answer the open question, and returns true. It stays in the conversation.
    pub(super) async fn skip_if_unrelated(&mut self, incoming: &CustomerMessage) -> Result<bool> {
        let prompt =
            incoming.written_at.and_then(|_| self.run.prompt(&self.compiled.program, &incoming.text));
        let Some(prompt) = prompt else { return Ok(false) };
        let Some(delivery) = self.delivery_of(prompt).await? else { return Ok(false) };
        if prompt.message.is_none() {
            self.run.note_prompt(delivery.number);
        }
        match self.timing(incoming, prompt, &delivery).await? {
            Timing::Answer => return Ok(false),
            Timing::Early => self.run.keep_early(&incoming.text),
            Timing::Late => {}
        }
        let now = self.tx.now();
        if delivery.state != State::Queued && delivery.left_at.is_some_and(|at| at + REPEAT_AFTER_MS <= now) {
            let effects = self.run.repeat_prompt(&self.compiled.program, now);
            if let Some(next) = self.apply_effects(effects).await? {
                self.apply(next).await?;
            }
        }
        self.save().await.map(|()| true)
    }

    /// Until the customer writes, the prompt is the run's latest message.
    async fn delivery_of(&self, prompt: Prompt) -> Result<Option<QuestionDelivery>> {
        let sql = "SELECT m.number, d.state, d.left_at
            FROM message m JOIN delivery d ON d.thread = m.thread AND d.number = m.number
            WHERE m.thread = $1 AND m.author = $2 AND m.number <= $3 ORDER BY m.number DESC LIMIT 1";
        self.tx.one(sql, args![self.thread.id, Author::Bot, prompt.message.unwrap_or(i64::MAX)]).await
    }

    async fn is_sending(&self) -> Result<bool> {
        let sql = "SELECT 1 FROM job WHERE thread = $1 AND kind = 'send' AND is_running = 1 LIMIT 1";
        self.tx.any(sql, args![self.thread.id]).await
    }

    async fn timing(
        &self,
        incoming: &CustomerMessage,
        prompt: Prompt,
        delivery: &QuestionDelivery,
    ) -> Result<Timing> {
        let mut follows_own_message = false;
        if let Some(number) = incoming.refers_to {
            if number == delivery.number {
                return Ok(Timing::Answer);
            }
            let sql = "SELECT author, sent_at FROM message WHERE thread = $1 AND number = $2";
            let referred: Option<(Author, i64)> = self.tx.one(sql, args![self.thread.id, number]).await?;
            let Some((author, sent_at)) = referred else { return Ok(Timing::Late) };
            follows_own_message = author == Author::Customer;
            let is_earlier = !follows_own_message && prompt.introduced_at.is_none_or(|at| sent_at < at);
            if number < delivery.number && (incoming.is_edit || is_earlier) {
                return Ok(Timing::Late);
            }
        }
        // An answer can arrive before the outcome of the attempt that has sent the question.
        let is_unsent =
            delivery.state == State::Queued && (delivery.left_at.is_none() || !self.is_sending().await?);
        // An e-mail that replies to ours has seen it, even if its sender's clock is slow.
        let trusts_time = !incoming.is_mail || follows_own_message;
        let is_early =
            is_unsent || trusts_time && delivery.left_at.is_some_and(|at| incoming.is_written_before(at));
        Ok(if is_early { Timing::Early } else { Timing::Answer })
    }
}

/// A message's keyword, unless it is one of the company's own words and the thread's run offers it as a choice.
pub(crate) async fn unless_offered(
    tx: &Tx,
    thread: Option<&Thread>,
    text: &str,
    keyword: Option<Keyword>,
) -> Result<Option<Keyword>> {
    // A word for starting is an ordinary word already, except after an opt-out.
    let may_be_choice =
        keyword.as_ref().is_some_and(|keyword| keyword.is_own && keyword.wish != KeywordIntent::Start);
    let Some(thread) = thread.filter(|thread| may_be_choice && thread.open) else { return Ok(keyword) };
    let row = Row::get(tx, &thread.conversation).await?;
    let Some(row) = row.filter(|row| row.ended_at.is_none()) else { return Ok(keyword) };
    let compiled = row.program(tx).await?;
    let is_offered = row.open(&thread.key(tx)?).is_ok_and(|run| run.offers(&compiled.program, text));
    Ok(keyword.filter(|_| !is_offered))
}
