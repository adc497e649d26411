//! A guest as it is stored.

use crate::staff::users::User;
use crate::{ConversationId, Db, Result};

words! {
    /// A guest's part in a call.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallGuestRole")]
    pub enum Role {
        Consulted = "consulted",
        Member = "member",
        /// Talks on with the customer after the conversation has ended.
        Successor = "successor",
        Listening = "listening",
        Whispering = "whispering",
        /// A supervisor whom everyone hears.
        Joined = "joined",
    }
}

impl Role {
    /// Whether it needs the right to monitor calls.
    #[must_use]
    pub fn is_supervisor(self) -> bool {
        matches!(self, Self::Listening | Self::Whispering | Self::Joined)
    }

    /// Whether it stays out of the conversation's timeline.
    #[must_use]
    pub fn is_private(self) -> bool {
        matches!(self, Self::Listening | Self::Whispering)
    }
}

words! {
    /// The way in which a guest has left a call, or has failed to enter it.
    #[derive(ts_rs::TS)]
    #[ts(rename = "CallGuestOutcome")]
    pub enum Outcome {
        Live = "",
        Left = "left",
        /// The owner has hung the guest up.
        Removed = "removed",
        /// The guest owns the call now.
        TookOver = "took_over",
        /// The call has ended, or has another owner.
        CallOver = "call_over",
        TimeLimit = "time_limit",
        Busy = "busy",
        NoAnswer = "no_answer",
        WrongNumber = "wrong_number",
        Failed = "failed",
    }
}

record! {
    /// A party of a call besides its customer and its owner.
    pub struct Guest in "call_guest" {
        pub conversation: ConversationId,
        pub id: String,
        pub role: Role,
        pub user as "staff": String,
        pub agent: String,
        pub name: String,
        pub host: String,
        pub offer: String,
        pub takes_over: bool,
        pub started_at: i64,
        pub answered_at: Option<i64>,
        pub ended_at: Option<i64>,
        pub outcome: Outcome,
    }
}

impl Guest {
    /// A member of staff who is still to be added to a call.
    #[must_use]
    pub fn of_user(user: &User, role: Role) -> Self {
        Self {
            user: user.id.clone(),
            agent: user.agent.clone(),
            name: user.name.clone(),
            role,
            ..Self::default()
        }
    }

    /// The number to dial, unless the guest is a member of staff.
    #[must_use]
    pub fn outside_number(&self) -> Option<&str> {
        self.user.is_empty().then_some(&self.name)
    }

    /// Whether its phone rings or is connected.
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.ended_at.is_none()
    }

    /// Whether the owner has invited this member of staff, who can therefore become the next owner.
    #[must_use]
    pub fn is_colleague(&self) -> bool {
        !self.agent.is_empty() && matches!(self.role, Role::Consulted | Role::Member)
    }
}

/// A call's guests, oldest first. Some that have left are among them.
pub async fn list(db: &Db, id: &ConversationId) -> Result<Vec<Guest>> {
    let columns = Guest::columns("g");
    let sql = format!("SELECT {columns} FROM call_guest g WHERE conversation = $1 ORDER BY started_at, id");
    db.all(&sql, args![id]).await
}

/// The guest who gets the customer if the owner leaves.
#[must_use]
pub fn heir(guests: &[Guest]) -> Option<&Guest> {
    let rank = |guest: &&Guest| match guest.role {
        Role::Successor => 0,
        _ if guest.takes_over => 1,
        Role::Consulted => 2,
        _ if guest.is_colleague() => 3,
        _ => 4,
    };
    guests.iter().filter(|guest| guest.is_live() && !guest.role.is_private()).min_by_key(rank)
}
