//! A customer's turn.

use channels::Channel;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The question to a bot, with all that it may know. A webhook gets it as its body.
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
pub struct Turn {
    /// Its id, which a repeat keeps.
    pub id: String,
    /// The conversation's id.
    pub conversation: String,
    /// The conversation's channel.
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
    /// The address that takes a later answer.
    pub answer_url: String,
    /// Whether an earlier attempt was cut short.
    pub is_repeat: bool,
}

/// An earlier message.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "BotLine")]
pub struct Line {
    /// Whether the customer wrote it.
    pub is_customer: bool,
    /// Its text.
    pub text: String,
}
