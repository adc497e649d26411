//! The data that conditions and placeholders read.

use crate::format::part;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Texts by name.
pub type Fields = BTreeMap<String, String>;
/// A run's variables.
pub type Variables = BTreeMap<String, Value>;

/// The entry of a call's data that has its caller's number; empty if that is withheld.
pub const CALLER: &str = "caller";
const VOICE: &str = "voice";
/// The channels with buttons, and the longest label of each in units of UTF-16.
const BUTTON_LABELS_MAX: [(&str, usize); 3] = [("chat", 160), ("whatsapp", 20), ("messenger", 20)];

/// The value of a variable.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(untagged, expecting = "a text, a number, true or false")]
#[ts(rename = "FlowValue")]
pub enum Value {
    /// True or false.
    Bool(bool),
    /// CEL's `int`.
    Whole(i64),
    /// CEL's `double`.
    Fraction(f64),
    /// A text.
    Text(String),
}

impl std::fmt::Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Bool(value) => value.fmt(f),
            Self::Whole(value) => value.fmt(f),
            Self::Fraction(value) => value.fmt(f),
            Self::Text(value) => value.fmt(f),
        }
    }
}

part! {
    /// The facts about a conversation.
    #[ts(rename = "FlowFacts")]
    pub struct Facts {
        /// The channel's short name.
        channel: String = "chat".to_owned(),
        /// For a call: whether its line carries audio, so that the flow can speak.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<bool>", optional)]
        has_audio: bool,
        /// The touchpoint's name.
        touchpoint: String,
        /// The subject of an e-mail, or of an app's thread.
        subject: String,
        /// The address of the visitor's page.
        page: String,
        /// The country of national phone numbers.
        country: String,
        /// For a flow that asks for dates: the time, as in RFC 3339, from which "tomorrow" is counted.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        now: String,
        /// The code of the language of the visitor's widget.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        language: String,
        /// The customer.
        contact: Contact,
        /// The conversation's case.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Case>", optional)]
        case: Case,
        /// That case's company.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Company>", optional)]
        company: Company,
        /// The answers in the form before a chat.
        form: Fields,
        /// Data of the site or app; of a call, its numbers and headers.
        data: Fields,
        /// Decides the splits.
        seed: u32,
        /// For a test: the share that a split takes, by the step's name.
        splits: Fields,
    }

    /// A customer, as far as a channel, a token or an agent has named it.
    #[ts(rename = "FlowContact")]
    pub struct Contact {
        name: String,
        /// The company's id for it.
        id: String,
        /// Its first e-mail address.
        email: String,
        /// Its first phone number.
        phone: String,
        /// The company's own fields.
        properties: Fields,
    }

    /// A customer's matter.
    #[ts(rename = "FlowCustomerCase")]
    pub struct Case {
        /// The number that its customer can quote.
        number: String,
        /// One of [`CASE_STATES`](crate::action::CASE_STATES).
        state: String,
        fields: Fields,
    }

    /// The organisation that a customer belongs to.
    #[ts(rename = "FlowCompany")]
    pub struct Company {
        name: String,
        fields: Fields,
    }

    /// The current state of some queues and of an agent.
    #[ts(rename = "FlowFigures")]
    pub struct Figures {
        /// By name. In a test, one that is missing has the defaults.
        queues: BTreeMap<String, QueueFigures>,
        /// Whether the agent of an assignment is available.
        is_agent_available: bool = true,
        /// Whether the workspace calls customers back.
        has_callbacks: bool = true,
    }

    /// The current state of a queue.
    #[ts(rename = "FlowQueue")]
    pub struct QueueFigures {
        /// Whether it is within its hours, and not paused.
        open: bool = true,
        /// Its available agents, busy ones too.
        available: i64 = 1,
        /// Its waiting conversations, with those in its inbox.
        waiting: i64,
        /// The expected wait, if the cluster can tell.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[ts(optional)]
        wait_s: Option<i64>,
    }
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Figures {
    pub(crate) fn queue(&self, name: &str) -> Result<&QueueFigures, String> {
        self.queues.get(name).ok_or_else(|| format!("the queue '{name}' does not exist"))
    }
}

impl Facts {
    /// Sets the time to a whole hour, so that a run's facts seldom change.
    pub fn set_now(&mut self, unix_ms: i64) {
        let hour = jiff::Timestamp::from_millisecond(unix_ms - unix_ms % 3_600_000);
        self.now = hour.map(|time| time.to_string()).unwrap_or_default();
    }

    pub(crate) fn has_buttons(&self) -> bool {
        self.shows_buttons(&[])
    }

    /// Whether the customer sees these choices as buttons, and not as numbered lines.
    pub(crate) fn shows_buttons(&self, labels: &[String]) -> bool {
        let fit = |max: usize| labels.iter().all(|label| label.encode_utf16().count() <= max);
        BUTTON_LABELS_MAX.iter().any(|(channel, max)| *channel == self.channel && fit(*max))
    }

    /// Whether the customer is on the phone, and so reads and writes nothing.
    #[must_use]
    pub fn is_call(&self) -> bool {
        self.channel == VOICE
    }

    /// Whether the customer is a caller who hears the flow.
    #[must_use]
    pub fn is_spoken(&self) -> bool {
        self.is_call() && self.has_audio
    }

    /// The caller's number as the phone network reports it. It is not verified.
    #[must_use]
    pub fn caller(&self) -> Option<&str> {
        self.data.get(CALLER).map(String::as_str).filter(|number| self.is_call() && !number.is_empty())
    }
}
