//! The states of rule runs and action runs.

words! {
    /// The state of a rule run or an action run.
    #[derive(ts_rs::TS)]
    #[ts(rename = "RunState")]
    pub enum State {
        Waiting = "waiting",
        Done = "done",
        Failed = "failed",
        /// It may have been done, and only a person repeats it.
        Unclear = "unclear",
        /// Only for rule runs: a loop limit has stopped it.
        Stopped = "stopped",
    }
}

impl State {
    /// The state of a rule run whose action runs have these states.
    pub(crate) fn of_all(action_runs: &[Self]) -> Self {
        let most_urgent_first = [Self::Waiting, Self::Failed, Self::Unclear];
        most_urgent_first.into_iter().find(|state| action_runs.contains(state)).unwrap_or(Self::Done)
    }
}
