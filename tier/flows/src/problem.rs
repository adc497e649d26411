//! The errors that prevent a flow from being published or a rule from being saved.

use serde::Serialize;

/// An error and the step that has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "FlowProblem")]
pub struct Problem {
    /// The step; empty for the flow as a whole.
    pub step: String,
    /// The error.
    #[serde(flatten)]
    pub fault: Fault,
}

impl std::fmt::Display for Problem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if !self.step.is_empty() {
            write!(f, "step '{}': ", self.step)?;
        }
        self.fault.fmt(f)
    }
}

/// An error. Pages translate it by its code; `field` is a field of the file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, thiserror::Error, ts_rs::TS)]
#[serde(tag = "code", rename_all = "snake_case")]
#[ts(rename = "FlowFault")]
#[expect(missing_docs, reason = "each has its sentence")]
pub enum Fault {
    #[error("the file has format {format}, which this release does not know: upgrade it")]
    Format { format: u32 },
    #[error("`{field}` is missing")]
    Missing { field: &'static str },
    #[error("`{field}` is too long: the limit is {max}")]
    TooLong { field: &'static str, max: usize },
    #[error("`{field}` has too many entries: the limit is {max}")]
    TooMany { field: &'static str, max: usize },
    #[error("`{field}` must be from {min} to {max}")]
    OutOfRange { field: &'static str, min: u32, max: u32 },
    #[error("the name '{name}' is used twice: change one")]
    Twice { name: String },
    #[error("the exit '{exit}' leads nowhere: give it a next step")]
    OpenExit { exit: String },
    #[error("this step has no exit '{exit}': spell it as the step does, or remove it")]
    UnknownExit { exit: String },
    #[error("there is no step '{name}'")]
    UnknownStep { name: String },
    #[error("no way leads to this step: connect it, or delete it")]
    Unreachable,
    #[error("it is in a loop without a wait: put a question or a wait into the loop")]
    Loop,
    #[error("the sub-flow '{name}' leads back into itself")]
    Recursion { name: String },
    #[error("there is no queue '{name}'")]
    UnknownQueue { name: String },
    #[error("there is no agent '{name}'")]
    UnknownAgent { name: String },
    #[error("no agent has the skill '{name}'")]
    UnknownSkill { name: String },
    #[error("there is no bot '{name}'")]
    UnknownBot { name: String },
    #[error("there is no connection '{name}'")]
    UnknownConnection { name: String },
    #[error("there is no published flow '{name}'")]
    UnknownFlow { name: String },
    #[error("there is no touchpoint '{name}'")]
    UnknownTouchpoint { name: String },
    #[error("the touchpoint '{name}' sends no SMS: choose one that does")]
    NoSms { name: String },
    #[error("no link leads to '{name}': choose WhatsApp or Messenger, or a chat and give its `page`")]
    NoLink { name: String },
    #[error("'{name}' is no chat: remove `page`")]
    NoChat { name: String },
    #[error("the page's address must begin with https:// and a host, and have neither spaces nor #")]
    BadPage,
    #[error("the number must have its country code, as in +34 600 111 222, or be an extension")]
    BadPhone,
    #[error("several queues, agents or touchpoints are called '{name}': rename one")]
    Ambiguous { name: String },
    #[error("no step sets the variable '{name}': set it, or give it a first value")]
    UnknownVariable { name: String },
    #[error("'{name}' is not known: names look like contact.name, vars.order or data.plan")]
    UnknownName { name: String },
    #[error("'{name}' cannot name a variable: begin with a letter, and use a to z, digits and _")]
    BadVariable { name: String },
    #[error("a variable lacks its closing brace: write {{{{ for a brace in the text")]
    #[serde(rename = "open_blank")]
    OpenPlaceholder,
    #[error("the expression cannot be read: {detail}")]
    BadExpression { detail: String },
    #[error("the shares are {sum} per cent together: make them 100")]
    Shares { sum: u32 },
    #[error("the least number is above the greatest")]
    EmptyRange,
    #[error("an assignment has skills or an agent, not both")]
    SkillsAndAgent,
    #[error("an inbox is for all agents of its queue: remove the skills and the agent, or choose an offer")]
    InboxForAll,
    #[error(
        "the address must begin with https:// and a host without variables, or be the rest after a connection's"
    )]
    BadAddress,
    #[error("'{name}' cannot be set as a header")]
    BadHeader { name: String },
    #[error("the header '{name}' holds a secret: put that into a connection")]
    Secret { name: String },
    #[error("'{name}' is known only in rules and in the texts of an action step")]
    OnlyInActions { name: String },
    #[error("'{name}' is known only in flows: for a queue's figures, use the trigger of queues")]
    OnlyInFlows { name: String },
    #[error("'{name}' never has a value at this moment: remove it, or use it in a rule with another trigger")]
    NoValue { name: String },
    #[error("the condition is neither true nor false: compare its value with something")]
    NotACondition,
    #[error("a queue's trigger has no conversation: post to Slack, send a mail or call an address")]
    NoConversation,
    #[error("this connection is for another service: choose one for {service}")]
    WrongService { service: &'static str },
    #[error("there is no tag '{name}': add it in the settings")]
    UnknownTag { name: String },
    #[error("`{field}` must be one of: {choices}")]
    NotOneOf { field: &'static str, choices: String },
    #[error("'{name}' is not one e-mail address: give each by itself, as in ana@example.com")]
    BadRecipient { name: String },
    #[error("'{name}' is not the ID of a Zendesk field: use its number, as in 360012345678")]
    BadTicketField { name: String },
    #[error("'{name}' is not the API name of a Salesforce field: write it as in Order_Number__c")]
    BadCaseField { name: String },
    #[error("the path must be the rest after the connection's address, without spaces, as in /orders")]
    BadPath,
    #[error("the variable gets its value only if the step waits: give it a wait")]
    VariableWithoutWait,
    #[error(
        "the flow's timeout leads here, so a silent customer would go in circles: connect the exit '{exit}'"
    )]
    TimeoutLoop { exit: String },
    #[error("'{name}' is not the code of a language: write it as in es or pt-BR")]
    BadLanguage { name: String },
    #[error(
        "'{name}' is translated, but this step has no such label: spell it as the step does, or remove it"
    )]
    UnknownLabel { name: String },
    #[error("a card needs a title, unless it is only a picture")]
    CardWithoutTitle,
    #[error("a card's button needs both a link and a label")]
    IncompleteLink,
    #[error("a card's link must begin with https:// and a host without variables, and have no spaces")]
    BadLink,
    #[error("a picture is not stored in this account: upload it again")]
    UnknownPicture,
    #[error("there is no prompt '{name}'")]
    UnknownPrompt { name: String },
    #[error("each choice needs a key of its own: use digits, * or #, as in 1 2 0")]
    BadKeys,
    #[error("only a code can be secret: change the kind of answer")]
    SecretNeedsCode,
    #[error("the variable '{name}' is secret: use it only in the headers or the body of a look-up")]
    SecretVariable { name: String },
}
