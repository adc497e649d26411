//! The effects of a step, which its caller commits together with the run.

use crate::action::Action;
use crate::facts::{Fields, Variables};
use crate::format::{Assign, Card, Method, SendLink};
use crate::spoken::Utterance;
use serde::{Deserialize, Serialize};

/// An effect of a step.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)]
pub enum Effect {
    /// The customer gets a message.
    Send(OutgoingMessage),
    /// The caller hears this. A real call reads it from the run's [exchange](super::Run::exchange) or farewell.
    Speak(Utterance),
    /// The call ends, and its case waits in the queue with this name.
    Voicemail(String),
    /// The contact gets a property.
    Property {
        name: String,
        /// Its value; an empty one removes it.
        value: String,
    },
    /// The run's [request](super::Run::request) is made.
    Request,
    /// An action is carried out.
    Action(Box<ActionRequest>),
    /// The conversation goes to agents. [`super::Input::Taken`], `Timeout` or `Failure` follows.
    Assign(Assign),
    /// The caller gets an SMS, whose placeholders are filled, and the call ends. [`super::Input::Done`] or `Failure` follows.
    SendLink(SendLink),
    /// The call goes to agents, and becomes a callback. [`super::Input::Done`] follows; or `Taken`, if an agent is
    /// quicker; or `Failure`.
    Callback(Assign),
    /// This number is rung for the caller. [`super::Input::Done`], `Busy`, `Timeout` or `Refused` follows.
    Forward(String),
    /// The conversation ends, and its caller stays with the number that has answered.
    Forwarded,
    /// The conversation goes to the fallback queue.
    Fallback,
    /// The conversation ends, with this disposition.
    Close(String),
}

/// An action of a run. Its placeholders are filled when it is carried out.
#[derive(Debug, Clone, PartialEq)]
pub struct ActionRequest {
    /// The action, with its connection's name.
    pub action: Action,
    /// The run's variables at its step.
    pub variables: Variables,
    /// If the run waits for it, the turn whose result is [`super::Input::Done`] or `Failure`.
    pub turn: Option<i64>,
}

/// A message to the customer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowSpeech")]
#[allow(missing_docs)]
pub struct OutgoingMessage {
    pub text: String,
    /// The labels of its buttons, or of its numbered choices.
    pub choices: Vec<String>,
    /// The label of a further choice that asks for a person; optional.
    pub person: String,
    /// The bot that says it; empty for the flow itself.
    pub bot: String,
    /// Whether this is the bot's first message.
    pub is_first: bool,
    /// Its pictures and cards. A message with these has nothing else.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[ts(as = "Option<Vec<Card>>", optional)]
    pub cards: Vec<Card>,
}

/// A request that the caller makes for the run, because it needs the cluster or the network.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum Request {
    /// The statistics of queues, and of an optional agent.
    Figures {
        /// Their names.
        queues: Vec<String>,
        /// Its name.
        agent: String,
        /// Whether expected waits are needed too.
        has_waits: bool,
    },
    /// Whether the workspace calls customers back. The result is statistics.
    Callbacks,
    /// An HTTP request.
    LookUp(LookUpRequest),
    /// A bot's turn.
    Bot {
        /// Its name.
        bot: String,
        /// The customer's new messages.
        texts: Vec<String>,
        /// The payload of the button that the customer pressed.
        payload: String,
    },
}

/// A look-up with its placeholders filled.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct LookUpRequest {
    /// The connection's name; optional.
    pub connection: String,
    /// The address, or its rest after the connection's.
    pub address: String,
    pub method: Method,
    /// Further headers.
    pub headers: Fields,
    /// A POST's JSON.
    pub body: Variables,
    pub timeout_s: u32,
}
