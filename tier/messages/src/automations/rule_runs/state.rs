//! The states of firings and deeds.

words! {
    /// The state of a firing or a deed.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RunState")]
    pub enum State {
        Waiting = "waiting",
        Done = "done",
        Failed = "failed",
        /// It may have been done, and only a person repeats it.
        Unclear = "unclear",
        /// Of a firing alone: a bound against loops has refused it.
        Stopped = "stopped",
    }
}

impl State {
    /// That of a firing whose deeds have these.
    pub(crate) fn of_all(action_runs: &[Self]) -> Self {
        let most_urgent_first = [Self::Waiting, Self::Failed, Self::Unclear];
        most_urgent_first.into_iter().find(|state| action_runs.contains(state)).unwrap_or(Self::Done)
    }
}
