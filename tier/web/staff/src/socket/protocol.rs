//! The messages of a window's socket.

use crate::desk::inbox_feed::InboxUpdate;
use crate::desk::session::DeskUpdate;
use crate::desk::watch::ThreadView;
use messages::ConversationId;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use web_base::problem::Refusal;
use web_calls::browser::page::BrowserParty;

/// A message of the page.
#[derive(Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(super) enum ClientMessage {
    /// The page's script is running, so its tab is not asleep.
    Awake,
    /// The user has used the keyboard or the mouse.
    Active,
    /// It asks for the desk; with `force` also from another window.
    Desk {
        window: String,
        #[serde(default)]
        force: bool,
    },
    Watch {
        #[serde(default)]
        tag: i64,
        #[serde(default)]
        conversation: ConversationId,
        #[serde(default)]
        after: i64,
        /// `change` of the last update that the page has.
        #[serde(default)]
        change: i64,
    },
    /// It asks for the inbox's rows, in place of hints.
    Inbox,
    /// It asks for the calls of the user's browser.
    Phone,
    Unwatch {
        tag: i64,
    },
    Seen {
        conversation: ConversationId,
        #[serde(default)]
        number: i64,
    },
    /// The user is typing a reply in a watched conversation.
    Typing {
        conversation: ConversationId,
    },
    /// From a newer page, during a rollout.
    #[serde(other)]
    Unknown,
}

/// A message to the page.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(super) enum ServerMessage {
    /// The inbox has changed.
    Inbox {
        #[serde(skip_serializing_if = "Option::is_none")]
        update: Option<InboxUpdate>,
    },
    /// The whole directory, or what has changed of its parts.
    Directory {
        directory: Box<RawValue>,
    },
    Desk(DeskUpdate),
    /// The guests of the user's call have changed.
    Conference,
    Phone {
        parties: Vec<BrowserParty>,
    },
    Mentions {
        unseen: usize,
    },
    /// The customer of a watched conversation types.
    Typing {
        tag: i64,
    },
    Thread {
        tag: i64,
        #[serde(flatten)]
        view: Option<Box<ThreadView>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        problem: Option<Refusal>,
    },
}
