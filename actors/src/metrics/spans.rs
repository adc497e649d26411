//! Tracing spans for a command. The field `conversation` puts a span into that conversation's trace.

use routing::entry::Request;
use routing::outcome::DoneWhat;
use routing::{Command, Done, ShardId};
use tracing::Span;
use tracing::field::{Empty, display};

/// Never entered: that would fix its trace before an arrival has its id.
pub(crate) struct CommandSpan(Span);

impl CommandSpan {
    pub(crate) fn begin(name: &'static str, shard: ShardId, request: &Request) -> Self {
        let conversation = match request.command {
            Command::Abandon { conversation }
            | Command::EndContact { conversation, .. }
            | Command::Transfer { conversation, .. }
            | Command::Close { conversation, .. } => Some(display(conversation)),
            _ => None,
        };
        Self(tracing::debug_span!(
            target: "conversation", "command",
            otel.name = name, shard = i64::from(shard.0), domain = %request.domain, conversation, sequence = Empty,
        ))
    }

    pub(crate) fn done(&self, done: &Done) {
        self.0.record("sequence", done.sequence.0);
        if let DoneWhat::Conversation { id: conversation, .. }
        | DoneWhat::Resumed { id: conversation, .. }
        | DoneWhat::Assigned { conversation, .. }
        | DoneWhat::Connecting { conversation, .. }
        | DoneWhat::Consulting { conversation, .. } = done.what
        {
            self.0.record("conversation", display(conversation));
        }
    }
}
