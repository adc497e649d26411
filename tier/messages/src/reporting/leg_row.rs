//! A segment's row, without the columns that only statements write: gaps, talk time and the agent's shared time.

use crate::ConversationId;
use crate::reporting::requirements::Requirements;
use crate::sql::Json;

record! {
    pub struct Leg in "leg" {
        pub(crate) conversation: ConversationId,
        pub(crate) part: i64,
        pub(crate) domain: String,
        pub(crate) channel: String,
        pub(crate) touchpoint: String,
        pub(crate) origin: String,
        pub(crate) continues_case: bool,
        pub(crate) priority: Option<i64>,
        pub(crate) requirements: Json<Requirements>,
        pub(crate) waiting_at: i64,
        pub(crate) queue: String,
        pub(crate) target_ms: Option<i64>,
        pub(crate) target_percent: Option<i64>,
        pub(crate) short_abandon_ms: Option<i64>,
        pub(crate) offered_at: Option<i64>,
        pub(crate) agent: String,
        pub(crate) answered_at: Option<i64>,
        pub(crate) points: Option<i64>,
        pub(crate) contact_ended_at: Option<i64>,
        pub(crate) ended_at: Option<i64>,
        pub(crate) outcome: String,
        pub(crate) disposition: String,
        pub(crate) first_reply_at: Option<i64>,
        pub(crate) customer_messages: Option<i64>,
        pub(crate) agent_messages: Option<i64>,
        pub(crate) business_wait_ms: Option<i64>,
        pub(crate) business_reply_ms: Option<i64>,
        pub(crate) business_ms: Option<i64>,
        pub(crate) resolution_ms: Option<i64>,
        pub(crate) business_resolution_ms: Option<i64>,
        /// These two are of calls.
        pub(crate) talk_ms: Option<i64>,
        pub(crate) hold_ms: Option<i64>,
    }
}

impl Leg {
    /// The columns that change in the cache.
    pub(crate) const CHANGING: [&str; 23] = [
        "requirements",
        "queue",
        "target_ms",
        "target_percent",
        "short_abandon_ms",
        "offered_at",
        "agent",
        "answered_at",
        "points",
        "contact_ended_at",
        "ended_at",
        "outcome",
        "disposition",
        "first_reply_at",
        "customer_messages",
        "agent_messages",
        "business_wait_ms",
        "business_reply_ms",
        "business_ms",
        "resolution_ms",
        "business_resolution_ms",
        "talk_ms",
        "hold_ms",
    ];
}
