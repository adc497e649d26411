//! A run's row.

use crate::ConversationId;
use crate::delivery::routing_start::Start;
use crate::sql::Json;
use std::collections::BTreeMap;

record! {
    /// A stored run.
    pub struct Row in "run" {
        pub conversation: ConversationId,
        pub flow: String,
        pub version: String,
        pub sub_versions: Json<BTreeMap<String, String>>,
        pub turn: i64,
        pub start: Json<Start>,
        pub started_at: i64,
        pub due_at: Option<i64>,
        pub ended_at: Option<i64>,
        pub state: Vec<u8>,
        pub replay_lag_ms: i64,
    }
}

impl Row {
    /// The columns that change in the cache.
    pub(crate) const CHANGING: [&str; 6] = ["turn", "start", "due_at", "ended_at", "state", "replay_lag_ms"];
}
