//! The unencrypted part of a message.

use crate::ConversationId;
use crate::conversations::conversation_row::Author;

words! {
    /// The kind of a message.
    #[derive(ts_rs::TS)]
    #[ts(rename = "MessageKind")]
    pub enum Kind {
        /// A text, a file, or both.
        Text = "text",
        /// A text from before the conversation, such as with a bot.
        Earlier = "earlier",
        /// An event that the customer sees too.
        Notice = "notice",
        /// A text for staff alone.
        Note = "note",
        /// A message that awaits no reply, for staff alone: an absence note, a bounce, a reaction, a keyword.
        Aside = "aside",
        /// An event for staff alone.
        Event = "event",
    }
}

record! {
    /// The unencrypted part of a message.
    #[derive(ts_rs::TS)]
    pub struct Head in "message" {
        pub number: i64,
        pub conversation: ConversationId,
        pub sent_at: i64,
        pub author: Author,
        pub kind: Kind,
        pub sender_id: String,
    }
}
