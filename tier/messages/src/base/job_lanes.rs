//! The lanes of the queue of jobs.

words! {
    /// A part of the queue with its own workers: a slow webhook holds up no routing.
    pub enum Lane {
        Cluster = "cluster",
        Webhook = "webhook",
        Intake = "intake",
        Provider = "provider",
        Media = "media",
        Notice = "notice",
        Flow = "flow",
        /// The work of rules that needs the store alone.
        Rule = "rule",
        /// Their requests to connections.
        Automation = "automation",
        Transcript = "transcript",
    }
}

impl Lane {
    /// All lanes.
    pub const ALL: [Self; 10] = [
        Self::Cluster,
        Self::Webhook,
        Self::Intake,
        Self::Provider,
        Self::Media,
        Self::Notice,
        Self::Flow,
        Self::Rule,
        Self::Automation,
        Self::Transcript,
    ];
}
