//! A flow as its file has it: names, and neither ids nor secrets.

use crate::facts::Variables;
use crate::test_cases::Case;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The newest format of files.
pub const FORMAT: u32 = 1;

/// A part of a file. Each field has its default after `=`, or else that of its type. An unknown field is refused.
macro_rules! part {
    ($(
        $(#[$meta:meta])*
        pub struct $name:ident { $($(#[$doc:meta])* $field:ident: $type:ty $(= $default:expr)?,)* }
    )*) => {$(
        #[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
        #[serde(default, deny_unknown_fields)]
        $(#[$meta])*
        pub struct $name { $($(#[$doc])* pub $field: $type,)* }

        impl Default for $name {
            fn default() -> Self {
                Self { $($field: $crate::format::part!(@default $($default)?),)* }
            }
        }
    )*};
    (@default) => { Default::default() };
    (@default $default:expr) => { $default };
}
pub(crate) use part;

/// Leaves an unused setting out of a file, so that an older release can still read the flow.
fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// One step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[ts(rename = "FlowStep")]
pub struct Step {
    /// Its name, which no other step of the flow has.
    pub name: String,
    /// Its kind and settings.
    #[serde(flatten)]
    pub action: Action,
    /// The next step's name, by [exit](crate::exits).
    #[serde(default)]
    pub exits: BTreeMap<String, String>,
}

/// The kind and settings of a step.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ts_rs::TS)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[expect(missing_docs, reason = "each variant's type has them")]
pub enum Action {
    Message(Message),
    Question(Question),
    Condition(Condition),
    Split(Split),
    Hours(Hours),
    Set(Set),
    LookUp(LookUp),
    #[serde(rename = "action")]
    Act(Act),
    Wait(Wait),
    Bot(Bot),
    SubFlow(SubFlow),
    Return(Return),
    Assign(Assign),
    SendLink(SendLink),
    Callback(Callback),
    Close(Close),
}

part! {
    /// A flow. Texts may have blanks, such as `{contact.name|there}`.
    pub struct Flow {
        /// The format of its file.
        format: u32 = FORMAT,
        /// Its name.
        name: String,
        /// The queue that takes every error without an exit of its own.
        fallback_queue: String,
        /// The first step.
        start: String,
        /// First values. A sub-flow also lists here those that it expects from its caller.
        variables: Variables,
        /// Its steps, in any order.
        steps: Vec<Step>,
        /// Its tests.
        cases: Vec<Case>,
    }

    /// A message to the customer.
    #[ts(rename = "MessageStep")]
    pub struct Message {
        /// Its text.
        text: String,
        /// Suggested replies, for the question or the virtual agent that follows.
        buttons: Vec<String>,
    }

    /// A question, and the wait for its answer.
    #[ts(rename = "QuestionStep")]
    pub struct Question {
        /// Its text.
        text: String,
        /// The kind of answer.
        expects: Expected,
        /// The labels of a choice.
        choices: Vec<String>,
        /// The least number.
        min: Option<f64>,
        /// The greatest number.
        max: Option<f64>,
        /// The dates that fit.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Dates>", optional)]
        dates: Dates,
        /// The language in which a doubtful answer is confirmed.
        #[serde(skip_serializing_if = "is_default")]
        #[ts(as = "Option<Confirm>", optional)]
        confirm: Confirm,
        /// The variable that takes the answer; optional.
        variable: String,
        /// The text after an answer that does not fit; empty: the question again.
        retry: String,
        /// Answers before the exit `invalid`.
        tries: u32 = 3,
        /// Silence before the exit `timeout`.
        timeout_s: u32 = 600,
        /// Silence that ends an answer in several messages.
        pause_s: u32 = 2,
    }

    /// The first branch that holds gives the exit.
    #[ts(rename = "ConditionStep")]
    pub struct Condition {
        /// Its branches.
        branches: Vec<Branch>,
    }

    /// A branch of a condition.
    #[ts(rename = "FlowBranch")]
    pub struct Branch {
        /// The name of its exit.
        name: String,
        /// A CEL expression.
        when: String,
    }

    /// Each exit takes its share of the runs.
    #[ts(rename = "SplitStep")]
    pub struct Split {
        /// Together 100 per cent.
        shares: Vec<Share>,
    }

    /// A share of a split.
    #[ts(rename = "FlowShare")]
    pub struct Share {
        /// The name of its exit.
        name: String,
        /// Its size.
        percent: u32,
    }

    /// The opening hours of a queue.
    #[ts(rename = "HoursStep")]
    pub struct Hours {
        /// The queue.
        queue: String,
    }

    /// Gives a value to a variable, or to a property of the contact.
    #[ts(rename = "SetStep")]
    pub struct Set {
        /// The kind of its target.
        target: Target,
        /// The target's name.
        field: String,
        /// A text with blanks, or a CEL expression.
        value: String,
        /// Whether the value is CEL.
        is_expression: bool,
    }

    /// An HTTP request.
    #[ts(rename = "LookUpStep")]
    pub struct LookUp {
        /// The connection that gives the beginning of the address, and a secret; optional.
        connection: String,
        /// The address, or its rest after the connection's.
        address: String,
        /// The method.
        method: Method,
        /// Further headers.
        headers: BTreeMap<String, String>,
        /// The fields of a POST's JSON.
        body: BTreeMap<String, String>,
        /// By variable, its path in the response's JSON, such as `orders.0.state`.
        save: BTreeMap<String, String>,
        /// Its time.
        timeout_s: u32 = 3,
    }

    /// An action, as in a rule. Its texts may have the names of rules too.
    #[ts(rename = "ActionStep")]
    pub struct Act {
        /// Its kind and settings.
        action: crate::action::Action,
        /// The variable that takes the id of the ticket or the case; optional.
        variable: String,
        /// The wait for its end before the exit `error`; 0: the run goes on at once.
        wait_s: u32,
    }

    /// A pause.
    #[ts(rename = "WaitStep")]
    pub struct Wait {
        /// Its length.
        wait_s: u32 = 5,
    }

    /// A virtual agent's talk with the customer.
    #[ts(rename = "BotStep")]
    pub struct Bot {
        /// The virtual agent.
        bot: String,
        /// Its opening. Without one it first answers what the customer has written so far.
        text: String,
        /// The label of the button that asks for a person.
        person: String = "Talk to a person".to_owned(),
        /// Its answers before the exit `hand_over`.
        turns_max: u32 = 20,
        /// Silence before the exit `silence`.
        timeout_s: u32 = 600,
        /// Silence that ends a question in several messages.
        pause_s: u32,
    }

    /// Another flow, until it returns. Both have the same variables.
    #[ts(rename = "SubFlowStep")]
    pub struct SubFlow {
        /// That flow.
        flow: String,
    }

    /// The end of a sub-flow. Without a caller, the fallback queue takes the conversation.
    #[ts(rename = "ReturnStep", type = "object")]
    pub struct Return {}

    /// Gives the conversation to agents.
    #[ts(rename = "AssignStep")]
    pub struct Assign {
        /// In order of preference; none: the fallback queue.
        queues: Vec<String>,
        /// Skills that the agent must have.
        skills: Vec<String>,
        /// One agent, in place of skills.
        agent: String,
        /// The time for which the skills or the agent are required; 0: for ever.
        insist_s: u32 = 60,
        /// In place of the touchpoint's.
        priority: Option<u8>,
        /// The way in which agents get it.
        accept: Accept,
        /// The time for which an offer rings.
        ring_s: u32 = 30,
        /// The wait before the exit `timeout`; 0: no limit.
        wait_s: u32,
    }

    /// Ends a call, and sends its caller an SMS with a link to a written channel.
    #[ts(rename = "SendLinkStep")]
    pub struct SendLink {
        /// The SMS touchpoint that sends it.
        sender: String,
        /// The words before the link.
        text: String,
        /// The WhatsApp, Messenger or chat touchpoint that the link leads to.
        leads_to: String,
        /// For a chat: the address of a page that shows it.
        page: String,
    }

    /// Ends a call, and keeps its caller's place in line. An agent calls back.
    #[ts(rename = "CallbackStep")]
    pub struct Callback {
        /// Empty: as the last assignment says, or else the fallback queue.
        queue: String,
    }

    /// Ends the conversation without an agent.
    #[ts(rename = "CloseStep")]
    pub struct Close {
        /// A last message; optional.
        text: String,
        /// The disposition in the history; optional.
        disposition: String,
    }
}

/// A setting that is one of some words. The first is the default.
macro_rules! choice {
    ($($(#[$meta:meta])* pub enum $name:ident { $($(#[$doc:meta])* $variant:ident,)* })*) => {$(
        #[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
        #[serde(rename_all = "snake_case")]
        $(#[$meta])*
        pub enum $name { #[default] $($(#[$doc])* $variant,)* }
    )*};
}
pub(crate) use choice;

choice! {
    /// The kind of answer to a question.
    #[ts(rename = "FlowExpected")]
    pub enum Expected {
        /// Any text.
        Text,
        /// One of its choices.
        Choice,
        /// A number.
        Number,
        /// A word with digits, such as an order's number. It stays a text.
        Code,
        /// An e-mail address.
        Email,
        /// A phone number.
        Phone,
        /// A date. Its value is a text such as `2027-03-31`.
        Date,
    }

    /// The dates that answer a question.
    #[ts(rename = "FlowDates")]
    pub enum Dates {
        /// All.
        Any,
        /// Today and later.
        Future,
        /// Today and earlier.
        Past,
    }

    /// The language of "Did you mean …?".
    #[ts(rename = "FlowConfirm")]
    pub enum Confirm {
        /// That of the question's text.
        Auto,
        /// English.
        En,
        /// Spanish.
        Es,
        /// German.
        De,
        /// French.
        Fr,
        /// Italian.
        It,
        /// Portuguese.
        Pt,
        /// None: the question is asked again instead.
        Never,
    }

    /// The thing that a step sets.
    #[ts(rename = "FlowTarget")]
    pub enum Target {
        /// A variable of the run.
        Variable,
        /// A property of the contact.
        Property,
    }

    /// The method of a look-up.
    #[ts(rename = "FlowMethod")]
    pub enum Method {
        /// GET.
        Get,
        /// POST with JSON.
        Post,
    }

    /// The way in which agents get a conversation.
    #[ts(rename = "FlowAccept")]
    pub enum Accept {
        /// As the touchpoint says.
        Touchpoint,
        /// An offer that the agent accepts.
        Manual,
        /// An offer that the desk accepts.
        Automatic,
        /// The inbox. A chat has none, and is offered.
        Inbox,
    }
}

impl Flow {
    /// Reads a file's text.
    ///
    /// # Errors
    /// The cause with its place in the file.
    pub fn read(text: &str) -> Result<Self, String> {
        let mut json = serde_json::Deserializer::from_str(text.trim_start_matches('\u{feff}'));
        let flow = serde_path_to_error::deserialize(&mut json).map_err(|error| error.to_string())?;
        json.end().map_err(|error| error.to_string())?;
        Ok(flow)
    }

    /// The step with a name.
    #[must_use]
    pub fn step(&self, name: &str) -> Option<&Step> {
        self.steps.iter().find(|step| step.name == name)
    }
}
