//! The states of a case.

words! {
    /// Whose turn it is.
    #[derive(Hash, ts_rs::TS)]
    #[ts(rename = "CaseState")]
    pub enum State {
        /// It needs an agent.
        Open = "open",
        /// It waits for the customer.
        Pending = "pending",
        /// It waits for a third party, or until a time.
        OnHold = "on_hold",
        /// A reply still reopens it.
        Solved = "solved",
        /// A reply starts a new case.
        Closed = "closed",
    }
}

/// The SQL for the states that are not finished, exactly as the partial indexes have it.
pub(crate) const UNSOLVED: &str = "state IN ('open', 'pending', 'on_hold')";
/// The same for the others.
pub(crate) const FINISHED: &str = "state IN ('solved', 'closed')";

impl State {
    /// Whether it is solved or closed.
    #[must_use]
    pub fn is_finished(self) -> bool {
        matches!(self, Self::Solved | Self::Closed)
    }

    /// Whether it is pending or on hold.
    #[must_use]
    pub fn is_paused(self) -> bool {
        matches!(self, Self::Pending | Self::OnHold)
    }
}
