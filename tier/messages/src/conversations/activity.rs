//! The columns of a conversation that each message changes.
//!
//! `conversation` has many indexes, and an update of it writes them all. So while an agent has a conversation, these
//! columns are stored in its thread's row, which a message updates anyway. Timers then find them by the agents' work.

use crate::conversations::conversation_row::Conversation;

record! {
    /// The columns as a thread stores them. All are empty unless an agent has its last conversation.
    pub struct Activity in "thread" {
        last_text: Option<i64>,
        waits_since: Option<i64>,
        idle_due: Option<i64>,
        answered_at: Option<i64>,
        warned_at: Option<i64>,
        customer_wrote_at: Option<i64>,
        replied_at: Option<i64>,
        /// The agent's read mark.
        seen_number: Option<i64>,
    }
}

impl Activity {
    /// Those that a conversation's row has too.
    const COLUMNS: [&str; 7] = [
        "last_text",
        "waits_since",
        "idle_due",
        "answered_at",
        "warned_at",
        "customer_wrote_at",
        "replied_at",
    ];

    /// What the thread of this last conversation stores.
    pub(crate) fn of(conversation: &Conversation, seen_number: Option<i64>) -> Self {
        if conversation.owner.is_empty() {
            return Self::default();
        }
        let &Conversation { last_text, waits_since, idle_due, answered_at, warned_at, .. } = conversation;
        let &Conversation { customer_wrote_at, replied_at, .. } = conversation;
        Self {
            last_text: Some(last_text),
            waits_since,
            idle_due,
            answered_at,
            warned_at,
            customer_wrote_at,
            replied_at,
            seen_number,
        }
    }

    pub(crate) fn has_read_mark(&self) -> bool {
        self.seen_number.is_some()
    }

    /// What is left for the row of the thread's last conversation.
    pub(crate) fn rest_of(&self, conversation: Conversation) -> Conversation {
        if self.last_text.is_none() {
            return conversation;
        }
        Conversation {
            last_text: 0,
            waits_since: None,
            idle_due: None,
            answered_at: None,
            warned_at: None,
            customer_wrote_at: None,
            replied_at: None,
            ..conversation
        }
    }
}

/// The SQL for one of these columns of the conversation `c`, wherever it is stored.
pub(crate) fn column(name: &str) -> String {
    format!(
        "COALESCE((SELECT {name} FROM thread WHERE id = c.thread AND conversation = c.id AND c.owner <> ''), c.{name})"
    )
}

/// The SQL for the whole [`Conversation`] `c`.
pub(crate) fn conversation_columns() -> String {
    let replace = |columns: String, name| columns.replace(&format!("c.{name}"), &column(name));
    Activity::COLUMNS.into_iter().fold(Conversation::columns("c"), replace)
}
