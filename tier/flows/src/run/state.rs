//! The stored state of a run.

use super::{Input, Recording, Request};
use crate::facts::{Facts, Fields, Value, Variables};
use crate::limits::OPENING_S;
use crate::reply::Choice;
use crate::spoken::{CallerState, Exchange, ListensFor};
use crate::variable_name::Scope;
use serde::{Deserialize, Serialize};

/// The entry of a site's or an app's data, and the property of a contact, that names a language.
const LANGUAGE: &str = "language";

/// A step of a flow or of one of its sub-flows.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowPlace")]
#[allow(missing_docs)]
pub struct Place {
    /// The sub-flow; empty in the main one.
    pub flow: String,
    pub step: String,
}

/// A step that a run has passed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowPassage")]
pub struct Passage {
    /// The step.
    #[serde(flatten)]
    pub place: Place,
    /// The exit that it took; empty where the run or its sub-flow ended.
    pub exit: String,
    /// The cause of an error.
    pub cause: String,
    /// The time at which it left.
    pub at: i64,
}

/// How a run has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowEnding")]
pub enum Ending {
    /// A step gave the conversation to agents.
    Assigned,
    /// A step closed it.
    Closed,
    /// Its caller got an SMS with a link.
    LinkSent,
    /// Its caller will be called back.
    Callback,
    /// Its caller has left a message.
    Voicemail,
    /// Its caller was connected to an outside number.
    Forwarded,
    /// The fallback queue took it.
    Fallback,
    /// Its customer left.
    Left,
}

impl Ending {
    /// All of them.
    pub const ALL: [Self; 8] = [
        Self::Assigned,
        Self::Closed,
        Self::LinkSent,
        Self::Callback,
        Self::Voicemail,
        Self::Forwarded,
        Self::Fallback,
        Self::Left,
    ];

    /// Its name in files and metrics.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Assigned => "assigned",
            Self::Closed => "closed",
            Self::LinkSent => "link_sent",
            Self::Callback => "callback",
            Self::Voicemail => "voicemail",
            Self::Forwarded => "forwarded",
            Self::Fallback => "fallback",
            Self::Left => "left",
        }
    }
}

/// The end of a run.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowOutcome")]
pub struct Outcome {
    /// Its kind.
    pub ending: Ending,
    /// The queues with the agent or the skills; the touchpoint of a link; the number of a forwarded call; or the disposition.
    pub destination: String,
}

/// The thing that a run waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowAwaited")]
pub enum Awaited {
    /// A message.
    Customer,
    /// The end of a message in fragments.
    Pause,
    /// The end of a step that waits.
    Time,
    /// The statistics of queues.
    Figures,
    /// A look-up's response.
    Response,
    /// A bot's answer.
    Bot,
    /// The end of an action.
    Action,
    /// The agents.
    Agent,
    /// The queueing of an SMS.
    Link,
    /// The booking of a callback. The cluster has the call meanwhile.
    Callback,
    /// The end of a step's audio.
    Playback,
    /// A caller's keys.
    Keys,
    /// The end of a caller's message.
    Voicemail,
    /// The answer of the number to which the call is forwarded.
    Forward,
}

/// The progress within a step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Phase {
    Opening,
    Asking { tries: u32, fragments: Vec<String> },
    Sleeping,
    Requesting { request: Request, turns: u32 },
    Listening { turns: u32 },
    Acting,
    Queued,
    Sending,
    Booking,
    Forwarding,
    Speaking { exchange: Exchange, tries: u32 },
    Ended(Outcome),
}

/// A value that the customer is asked to confirm.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct PendingConfirmation {
    pub(crate) value: Value,
    /// The values to suggest after a no.
    pub(crate) alternatives: Vec<Value>,
    /// The messages that it was read from.
    pub(crate) fragments: Vec<String>,
    /// The number of the message that asks, once it is known.
    pub(crate) message: Option<i64>,
}

/// One conversation in its flow.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Run {
    /// The facts as they are now.
    pub facts: Facts,
    pub variables: Variables,
    /// The steps that it has passed.
    pub path: Vec<Passage>,
    /// The step that it waits at, or ended at.
    pub place: Place,
    /// Counts its requests, awaited actions and assignments. A result with another count is late, and its caller drops it.
    pub turn: i64,
    /// The deadline of its wait. Only a wait for agents or a callback may lack one, since the cluster keeps the conversation.
    pub due_at: Option<i64>,
    /// Its inputs.
    pub recording: Recording,
    pub(crate) phase: Phase,
    pub(crate) began_at: i64,
    /// The steps that have called the current sub-flow.
    pub(crate) callers: Vec<Place>,
    /// The customer's last message.
    pub(crate) message: String,
    /// The messages that no question and no bot has taken.
    pub(crate) unheard: Vec<String>,
    /// The buttons that the customer last got.
    pub(crate) offered: Vec<Choice>,
    /// The payload of the button that the last message pressed.
    pub(crate) payload: String,
    /// Our messages since the customer's last.
    pub(crate) unanswered: usize,
    #[serde(default)]
    pub(crate) doubt: Option<PendingConfirmation>,
    /// The number of the message that first asked the open question, once it is known.
    #[serde(default)]
    pub(crate) question_message: Option<i64>,
    /// The questions repeated after messages that were not meant for them.
    #[serde(default)]
    pub(crate) repeats: u32,
    /// The language that a step has set.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) chosen_language: String,
    /// The main labels of the offered buttons, by their translations.
    #[serde(default, skip_serializing_if = "Fields::is_empty")]
    pub(crate) main_labels: Fields,
    #[serde(default, skip_serializing_if = "crate::facts::is_default")]
    pub(crate) caller_state: CallerState,
}

impl Run {
    /// A run that awaits its first message for a moment.
    #[must_use]
    pub fn new(facts: Facts, now: i64) -> Self {
        Self {
            recording: Recording::new(facts.clone()),
            facts,
            variables: Variables::new(),
            path: Vec::new(),
            place: Place::default(),
            turn: 0,
            due_at: Some(after(now, OPENING_S)),
            phase: Phase::Opening,
            began_at: now,
            callers: Vec::new(),
            message: String::new(),
            unheard: Vec::new(),
            offered: Vec::new(),
            payload: String::new(),
            unanswered: 0,
            doubt: None,
            question_message: None,
            repeats: 0,
            chosen_language: String::new(),
            main_labels: Fields::new(),
            caller_state: CallerState::default(),
        }
    }

    /// Its end, once it has one.
    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        match &self.phase {
            Phase::Ended(outcome) => Some(outcome),
            _ => None,
        }
    }

    /// The request whose result it waits for.
    #[must_use]
    pub fn request(&self) -> Option<&Request> {
        match &self.phase {
            Phase::Requesting { request, .. } => Some(request),
            _ => None,
        }
    }

    /// The thing that it waits for, until it ends.
    #[must_use]
    pub fn awaited(&self) -> Option<Awaited> {
        Some(match &self.phase {
            Phase::Asking { fragments, .. } if !fragments.is_empty() => Awaited::Pause,
            Phase::Listening { .. } if !self.unheard.is_empty() => Awaited::Pause,
            Phase::Opening | Phase::Asking { .. } | Phase::Listening { .. } => Awaited::Customer,
            Phase::Sleeping => Awaited::Time,
            Phase::Requesting { request: Request::Figures { .. } | Request::Callbacks, .. } => {
                Awaited::Figures
            }
            Phase::Requesting { request: Request::LookUp(_), .. } => Awaited::Response,
            Phase::Requesting { request: Request::Bot { .. }, .. } => Awaited::Bot,
            Phase::Acting => Awaited::Action,
            Phase::Queued => Awaited::Agent,
            Phase::Sending => Awaited::Link,
            Phase::Booking => Awaited::Callback,
            Phase::Forwarding => Awaited::Forward,
            Phase::Speaking { exchange, .. } => match exchange.listens_for {
                ListensFor::Nothing => Awaited::Playback,
                ListensFor::Keys(_) => Awaited::Keys,
                ListensFor::Voicemail { .. } => Awaited::Voicemail,
            },
            Phase::Ended(_) => return None,
        })
    }

    /// The input with which it starts at once. A caller writes no first message.
    #[must_use]
    pub fn opening_input(&self) -> Option<Input> {
        (self.phase == Phase::Opening && self.facts.is_call()).then_some(Input::Timeout)
    }

    /// The input at its deadline.
    #[must_use]
    pub fn due_input(&self) -> Input {
        match self.awaited() {
            Some(Awaited::Pause) => Input::Pause,
            Some(Awaited::Playback | Awaited::Keys) => {
                Input::Interrupted("the call's audio has stopped".to_owned())
            }
            Some(Awaited::Voicemail) => Input::Done(String::new()),
            _ => Input::Timeout,
        }
    }

    /// The code of the customer's language; empty if nothing names one.
    #[must_use]
    pub fn language(&self) -> &str {
        let Facts { data, language, contact, .. } = &self.facts;
        let sources = [
            Some(&self.chosen_language),
            data.get(LANGUAGE),
            Some(language),
            contact.properties.get(LANGUAGE),
        ];
        sources
            .into_iter()
            .flatten()
            .map(|code| code.trim())
            .find(|code| !code.is_empty())
            .unwrap_or_default()
    }

    pub(crate) fn scope(&self) -> Scope<'_> {
        Scope { facts: &self.facts, variables: &self.variables, message: &self.message, context: None }
    }
}

pub(crate) fn after(now: i64, seconds: u32) -> i64 {
    now + i64::from(seconds) * 1_000
}
