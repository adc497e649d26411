//! A bot's answer to one turn.

use serde::{Deserialize, Serialize};

/// A bot's answer to one turn.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default, deny_unknown_fields)]
#[ts(rename = "BotReply")]
pub struct Reply {
    /// Its messages to the customer.
    pub messages: Vec<BotMessage>,
    /// What happens after the bot's messages.
    pub next: Next,
    /// The queue that it proposes with a hand-over; optional.
    pub queue: String,
}

/// One message of a bot.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default, deny_unknown_fields)]
pub struct BotMessage {
    /// Its text, which is never read as a template.
    pub text: String,
    /// Its buttons.
    pub choices: Vec<Choice>,
}

/// A button.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default, deny_unknown_fields)]
#[ts(rename = "BotChoice")]
pub struct Choice {
    /// The text that the customer sees.
    pub label: String,
    /// The bot gets this back with the choice; optional.
    pub payload: String,
}

/// What happens after the bot's messages.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "BotNext")]
pub enum Next {
    /// The bot awaits the customer's next message.
    #[default]
    Continue,
    /// The step takes its exit `hand_over`.
    HandOver,
    /// The step takes its exit `solved`.
    Close,
}
