//! The states that both kinds of request pass through.

use messages::staff::request_texts::RequestTexts;
use messages::{Error, Result, Tx, Write};
use store::validation;

words! {
    /// How far a request has come.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ScheduleRequestState")]
    pub enum State {
        /// It waits for a planner.
        Pending = "pending",
        /// A swap waits for the colleague.
        Offered = "offered",
        Approved = "approved",
        Declined = "declined",
        DeclinedByColleague = "declined_by_colleague",
        /// The agent took it back before it was decided.
        Withdrawn = "withdrawn",
        /// A planner took approved leave back.
        Cancelled = "cancelled",
        /// One of a swap's shifts began before it was decided. This follows from the time, and is not stored.
        Expired = "expired",
    }
}

impl State {
    /// The states in which a request waits for somebody.
    pub(super) const OPEN: &[Self] = &[Self::Offered, Self::Pending];

    /// Refuses a step that is possible only in other states.
    pub(super) fn require(self, allowed: &[Self]) -> Result {
        if allowed.contains(&self) {
            return Ok(());
        }
        Err(Error::conflict(wording!(
            "request_state_changed",
            "this request is not waiting for that step: reload the page to see its state"
        )))
    }
}

/// Who closes a request, and with what words.
#[derive(Debug, Clone, Copy)]
pub struct Decision<'a> {
    /// The user's id.
    pub user: &'a str,
    /// A note for the agent, which may be empty.
    pub answer: &'a str,
}

impl Decision<'_> {
    pub(super) async fn save(
        self,
        tx: &Tx,
        table: &'static str,
        id: &str,
        texts: RequestTexts,
        state: State,
    ) -> Result {
        let answer = validation::name("note", self.answer)?;
        RequestTexts { answer, ..texts }.save(tx, table, id).await?;
        let changes = values![state, decided_by = self.user, decided_at = tx.now()];
        Write::update(table, values![id], changes).run(tx).await
    }
}
