//! The input of a bot: a customer's message and its context.

use channels::Channel;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The question to a bot, with all that it may know. A webhook gets it as its body.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[allow(missing_docs)]
pub struct Turn {
    /// Stays the same in a retry.
    pub id: String,
    /// The conversation's id.
    pub conversation: String,
    pub channel: Channel,
    /// The customer's new words.
    pub text: String,
    /// The payload of a pressed button that this bot offered; else empty.
    pub payload: String,
    /// The messages before this turn, oldest first.
    pub history: Vec<Line>,
    /// The variables of the flow's run.
    pub variables: BTreeMap<String, serde_json::Value>,
    /// The contact's id.
    pub contact: String,
    /// The URL to which the bot can post a delayed reply.
    pub answer_url: String,
    /// Whether an earlier attempt was cut short.
    pub is_repeat: bool,
    /// The code of the customer's language, if it is known.
    #[serde(skip)]
    pub language: Option<String>,
    /// The hash of a chat visitor's network address; else empty.
    #[serde(skip)]
    pub network: String,
    /// The customer's message in the store. A test has none.
    #[serde(skip)]
    pub message: Option<StoredMessage>,
}

/// The place of a message in the store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredMessage {
    /// The id of its thread.
    pub thread: String,
    /// Its number within the thread.
    pub number: i64,
}

/// An earlier message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "BotLine")]
#[allow(missing_docs)]
pub struct Line {
    /// Whether the customer wrote it.
    pub is_customer: bool,
    pub text: String,
}
