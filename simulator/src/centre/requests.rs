//! What a desk sends while conversations are under way.

use serde::Serialize;

/// A message of a desk's socket.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub(super) enum Order<'a> {
    Awake,
    Desk { window: &'a str, force: bool },
    Inbox,
    Watch { tag: u64, conversation: &'a str, after: i64, change: i64 },
    Unwatch { tag: u64 },
    Seen { conversation: &'a str, number: i64 },
    Typing { conversation: &'a str },
}

/// A desk's command to the cluster, which knows a conversation by its own id.
#[derive(Clone, Copy, Serialize)]
#[serde(untagged)]
pub(super) enum Command<'a> {
    SetPresence { intent: Intent },
    Accept { offer: &'a str },
    Assign { conversation: &'a str },
    EndContact { conversation: &'a str },
    Complete { conversation: &'a str },
}

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Intent {
    Available {},
    Unavailable { reason: &'static str },
}

impl Command<'_> {
    pub(super) fn method(self) -> &'static str {
        match self {
            Self::SetPresence { .. } => "SetPresence",
            Self::Accept { .. } => "Accept",
            Self::Assign { .. } => "Assign",
            Self::EndContact { .. } => "EndContact",
            Self::Complete { .. } => "Complete",
        }
    }
}

/// A command, with the epoch of the desk's session.
#[derive(Serialize)]
pub(super) struct InSession<'a> {
    pub(super) epoch: u64,
    #[serde(flatten)]
    pub(super) command: Command<'a>,
}

/// An agent's message.
#[derive(Serialize)]
pub(super) struct Reply<'a> {
    pub(super) conversation: &'a str,
    pub(super) id: uuid::Uuid,
    pub(super) text: &'a str,
}
