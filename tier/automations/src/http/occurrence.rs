//! The part of a webhook's default body that says what has happened, when, and to what, with the REST API's ids. Its doc
//! comments are published in the OpenAPI file.

use flows::action::CASE_STATES;
use schemars::JsonSchema;
use serde::Serialize;

#[derive(Debug, Default, Serialize, JsonSchema)]
#[allow(missing_docs)]
pub struct Occurrence {
    /// The time of the event. The header `webhook-timestamp` has that of the attempt.
    #[schemars(extend("format" = "date-time"))]
    pub occurred_at: String,
    /// The conversation's contact in the REST API. It does not show that the sender is verified.
    pub contact_id: Option<String>,
    /// The queue of the conversation or case, or the one that has passed a threshold.
    pub queue_id: Option<String>,
    /// The conversation's present or last agent. For an event of a case, its owner.
    pub agent_id: Option<String>,
    /// The case in Centralita.
    pub support_case: Option<WebhookCase>,
    /// For the events `state_changed` and `field_changed`.
    pub change: Option<WebhookChange>,
    /// For the event `deadline`.
    pub deadline: Option<WebhookDeadline>,
    /// For the event `time_passed`: the time that the case has spent in its state.
    pub time_in_state_s: Option<i64>,
}

/// A case.
#[derive(Debug, Serialize, JsonSchema)]
#[allow(missing_docs)]
pub struct WebhookCase {
    /// Its id in the REST API.
    pub id: String,
    /// The number that staff and customers see.
    pub number: i64,
    pub state: WebhookCaseState,
}

/// The state of a case.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(extend("enum" = CASE_STATES))]
pub struct WebhookCaseState(pub &'static str);

/// What has changed in a case.
#[derive(Debug, Serialize, JsonSchema)]
#[allow(missing_docs)]
pub struct WebhookChange {
    pub kind: WebhookChangeKind,
    /// For the kinds `state` and `merge`.
    pub old_state: Option<WebhookCaseState>,
    /// For the same kinds.
    pub new_state: Option<WebhookCaseState>,
    /// For the kind `fields`: the names of the workspace's own fields, or `priority`, `owner`, `queue`, `company` or
    /// `subject`.
    pub fields: Vec<String>,
    /// For the kind `merge`: the case that has taken over its conversations.
    pub merged_into: Option<WebhookCase>,
}

/// `state`: the case has entered another state. `merge`: it has closed because it was merged into another. `fields`:
/// some of its fields have changed.
#[derive(Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs)]
pub enum WebhookChangeKind {
    State,
    Merge,
    Fields,
}

/// A deadline of an SLA policy.
#[derive(Debug, Serialize, JsonSchema)]
#[allow(missing_docs)]
pub struct WebhookDeadline {
    /// `first_reply`, `next_reply` or `resolution`.
    pub target: String,
    #[schemars(extend("format" = "date-time"))]
    pub due_at: String,
    /// Whether it has passed. Otherwise it is near.
    pub missed: bool,
}
