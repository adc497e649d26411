//! The parameters with which a conversation starts at the cluster.

use crate::touchpoints::touchpoint_configs::Route;
use flows::format::Assign;
use serde::{Deserialize, Serialize};

/// The parameters of a start, fixed so that a retry is the same request.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Start {
    /// The cluster's id of the previous conversation.
    pub continues: String,
    /// The route that the customer's fields chose.
    pub route: Route,
    /// For an outbound conversation: the agent and its session's epoch.
    pub desk: Option<(String, u64)>,
    /// A flow's choice, in place of a route. It has ids for its names.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub assignment: Option<Box<Assign>>,
    /// An agent calls an emergency number, and needs no capacity for it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_emergency: bool,
    /// The cluster's feature level is too low for a call that stays with its agent, or that ignores the capacity.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_level_low: bool,
}
