//! The inputs of a run.

use crate::facts::{Facts, Figures};
use crate::reply::Reply;
use serde::{Deserialize, Serialize};

/// An input of a run.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowInput")]
pub enum Input {
    /// A message of the customer.
    Says(String),
    /// The customer has paused after some messages.
    Pause,
    /// The keys of a caller's answer.
    Keys(String),
    /// The caller has heard a step's audio to its end.
    Played,
    /// The deadline of the wait has passed.
    Timeout,
    /// The facts have changed.
    Facts(Box<Facts>),
    /// The statistics that were asked for.
    Figures(Figures),
    /// A look-up's response.
    Response(Response),
    /// A bot's answer.
    Bot(Reply),
    /// An action is done, a link sent, a callback booked, a voicemail over, or a forwarded call answered. The id of a
    /// ticket or case, if there is one.
    Done(String),
    /// The reason why a request, an action, an assignment or a link has failed.
    Failure(String),
    /// The number to which a call is forwarded is busy.
    Busy,
    /// The reason why the line or its carrier does not forward a call.
    Refused(String),
    /// Agents have taken over the conversation permanently.
    Taken,
    /// The customer has left, or the conversation has ended otherwise.
    Left,
    /// Sends the conversation to the fallback queue for this reason, at any step.
    Interrupted(String),
}

/// A look-up's response.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(deny_unknown_fields)]
#[ts(rename = "FlowResponse")]
#[allow(missing_docs)]
pub struct Response {
    pub status: u16,
    /// Its JSON; null if it has none.
    #[serde(default)]
    #[ts(type = "unknown")]
    pub body: serde_json::Value,
}
