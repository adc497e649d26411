//! The work that can be reviewed: one agent's part in one ended conversation.

use messages::conversations::conversation::{self, Stage};
use messages::organisation::area::Area;
use messages::sql::{Statement, marks};
use messages::{ConversationId, Db, Error, Result};

/// Selects each agent of a conversation `c` once, with that agent's last segment `l`. Conditions may follow.
pub(super) const SELECT: &str = "SELECT c.id, l.agent, l.queue, c.channel, c.touchpoint, c.ended_at
    FROM conversation c JOIN leg l ON l.conversation = c.id
    WHERE c.ended_at IS NOT NULL AND l.agent <> '' AND NOT EXISTS
        (SELECT 1 FROM leg later WHERE later.conversation = c.id AND later.agent = l.agent AND later.part > l.part)";
/// The agents of the teams whose ids follow.
pub(super) const MEMBERS: &str = "SELECT agent FROM staff WHERE team <> '' AND agent <> '' AND team";

record! {
    /// An agent's work in an ended conversation.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReviewSubject")]
    pub struct Subject {
        pub conversation: ConversationId,
        pub agent: String,
        /// The queue of the agent's last segment.
        pub queue: String,
        pub channel: String,
        pub touchpoint: String,
        /// The end of the conversation.
        pub ended_at: i64,
    }
}

/// The work of each agent in an ended conversation, the last one first.
pub async fn of_conversation(db: &Db, domain: &str, id: &ConversationId) -> Result<Vec<Subject>> {
    let conversation = conversation::get(db, id).await?;
    if conversation.domain != domain {
        return Err(Error::Unknown("conversation"));
    }
    if conversation.stage != Stage::Ended {
        return Err(Error::conflict(wording!(
            "review_not_ended",
            "this conversation has not ended yet: review it afterwards"
        )));
    }
    db.all(&format!("{SELECT} AND c.id = $1 ORDER BY l.part DESC"), args![id]).await
}

/// Appends the condition, without `AND`, that an area has a table's `queue` or its `agent`.
pub(super) fn push_within(select: &mut Statement, table: &str, area: &Area) {
    let values = |ids: &[String]| ids.iter().flat_map(|id| args![id]).collect();
    select.push(if area.is_whole { "(TRUE" } else { "(FALSE" }, args![]);
    if !area.queues.is_empty() {
        select.push(&format!("OR {table}.queue IN ({})", marks(area.queues.len())), values(&area.queues));
    }
    if !area.teams.is_empty() {
        let teams = marks(area.teams.len());
        select.push(&format!("OR {table}.agent IN ({MEMBERS} IN ({teams}))"), values(&area.teams));
    }
    select.push(")", args![]);
}
