//! Splits and joins the messages of Rasa or a language model to fit a reply's limits, without dropping text.

use flows::limits::{BOT_MESSAGES_MAX, TEXT_MAX};
use flows::reply::BotMessage;

const PARAGRAPH_BREAK: &str = "\n\n";

/// Splits the messages that are too long, and joins neighbours if there are too many.
pub(super) fn messages(messages: Vec<BotMessage>) -> Vec<BotMessage> {
    let messages: Vec<BotMessage> = messages.into_iter().flat_map(split).collect();
    if messages.len() <= BOT_MESSAGES_MAX { messages } else { join(messages) }
}

/// The choices stay with the last part.
fn split(BotMessage { text, choices }: BotMessage) -> Vec<BotMessage> {
    let mut parts = Vec::new();
    let mut rest = text.trim();
    while let Some((limit, _)) = rest.char_indices().nth(TEXT_MAX) {
        let late_break = |mark| rest[..limit].rfind(mark).filter(|at| *at > limit / 2);
        let end = late_break('\n').or_else(|| late_break(' ')).unwrap_or(limit);
        parts.push(BotMessage { text: rest[..end].to_owned(), choices: Vec::new() });
        rest = rest[end..].trim_start();
    }
    parts.push(BotMessage { text: rest.to_owned(), choices });
    parts
}

/// Nothing is added to a message with choices, so that they stay under their question.
fn join(messages: Vec<BotMessage>) -> Vec<BotMessage> {
    let mut joined: Vec<BotMessage> = Vec::new();
    for next in messages {
        let added = PARAGRAPH_BREAK.len() + next.text.chars().count();
        match joined.last_mut() {
            Some(last) if last.choices.is_empty() && last.text.chars().count() + added <= TEXT_MAX => {
                last.text.extend([PARAGRAPH_BREAK, next.text.as_str()]);
                last.choices = next.choices;
            }
            _ => joined.push(next),
        }
    }
    joined
}
