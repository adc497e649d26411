//! The kinds of limits on what a user's reports count.

words! {
    /// The facts that a user's reports count.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReportScope")]
    pub enum Scope {
        /// Only the user's own work.
        Own = "own",
        /// Only the queues that a supervisor is limited to.
        Queues = "queues",
        /// Only some teams, and perhaps some queues and the user's own work besides.
        Teams = "teams",
        Domain = "domain",
    }
}
