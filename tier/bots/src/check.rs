//! Validates every reply of a bot before a customer sees it.

use crate::definition::one_line;
use crate::{Cause, Failure};
use flows::limits::{BOT_MESSAGES_MAX, CHOICES_MAX, NAME_MAX, TEXT_MAX};
use flows::reply::{BotMessage, Next, Reply};

/// Checks the limits, removes empty messages, and spells the queue's name as in `queues`.
pub fn reply(mut reply: Reply, queues: &[String]) -> Result<Reply, Failure> {
    reply.messages.retain(|said| !said.text.trim().is_empty() || !said.choices.is_empty());
    at_most("messages", reply.messages.len(), BOT_MESSAGES_MAX)?;
    reply.messages.iter_mut().try_for_each(message)?;
    if reply.messages.is_empty() && reply.next == Next::Continue {
        return Err(Cause::Empty.into());
    }
    let proposed = std::mem::take(&mut reply.queue).trim().to_lowercase();
    if reply.next == Next::HandOver && !proposed.is_empty() {
        let listed = queues.iter().find(|queue| queue.to_lowercase() == proposed);
        reply.queue = listed.ok_or_else(|| Cause::Invented.with("a queue that is not in its list"))?.clone();
    }
    Ok(reply)
}

fn message(said: &mut BotMessage) -> Result<(), Failure> {
    said.text = said.text.trim().to_owned();
    if said.text.is_empty() {
        return Err(Cause::Broken.with("choices without a text"));
    }
    at_most("characters in a message", said.text.chars().count(), TEXT_MAX)?;
    at_most("choices", said.choices.len(), CHOICES_MAX)?;
    for choice in &mut said.choices {
        choice.label = one_line(&choice.label).chars().take(NAME_MAX).collect();
        if choice.label.is_empty() {
            return Err(Cause::Broken.with("a choice without a label"));
        }
        at_most("characters in a payload", choice.payload.chars().count(), TEXT_MAX)?;
    }
    Ok(())
}

fn at_most(what: &str, count: usize, max: usize) -> Result<(), Failure> {
    if count > max {
        return Err(Cause::Broken.with(format!("{count} {what}, and the limit is {max}")));
    }
    Ok(())
}
