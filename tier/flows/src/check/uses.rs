//! The texts, expressions and names in a step.

use crate::format::{Act, Action, Step, Target};

/// The variable that takes the queue which a virtual agent proposes.
pub(crate) const BOT_QUEUE: &str = "bot_queue";

/// The kind of a thing of the installation that a flow names.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs)]
pub enum Kind {
    Queue,
    Agent,
    Skill,
    Bot,
    Connection,
    Flow,
    Tag,
    Touchpoint,
}

/// The service of a touchpoint that sends SMS.
pub const SMS: &str = "sms";
/// The service of a touchpoint whose provider has a link to it.
pub const LINK: &str = "link";
/// The service of a touchpoint that a page shows.
pub const CHAT: &str = "chat";

/// A thing of the installation that a flow names.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Reference {
    /// Its kind.
    pub kind: Kind,
    /// Its name.
    pub name: String,
    /// The word of the service that a connection or a touchpoint must be of.
    pub service: Option<&'static str>,
}

impl Reference {
    /// One to any thing of a kind with a name.
    #[must_use]
    pub fn new(kind: Kind, name: &str) -> Self {
        Self { kind, name: name.to_owned(), service: None }
    }
}

#[derive(Default)]
pub(crate) struct Uses<'a> {
    /// Those that may have blanks.
    pub(crate) texts: Vec<&'a str>,
    pub(crate) expressions: Vec<&'a str>,
    /// The variables that it sets.
    pub(crate) sets: Vec<&'a str>,
    /// Without the queues in its expressions.
    pub(crate) references: Vec<Reference>,
}

impl<'a> Uses<'a> {
    pub(crate) fn of(step: &'a Step) -> Self {
        let mut uses = Self::default();
        match &step.action {
            Action::Message(message) => uses.texts.push(&message.text),
            Action::Question(question) => {
                uses.texts.extend([question.text.as_str(), &question.retry]);
                uses.sets.push(&question.variable);
            }
            Action::Condition(condition) => {
                uses.expressions.extend(condition.branches.iter().map(|branch| branch.when.as_str()));
            }
            Action::Hours(hours) => uses.name(Kind::Queue, &hours.queue),
            Action::Set(set) => {
                if set.is_expression { &mut uses.expressions } else { &mut uses.texts }.push(&set.value);
                uses.sets.extend((set.target == Target::Variable).then_some(set.field.as_str()));
            }
            Action::LookUp(look_up) => {
                uses.of_service(Kind::Connection, &look_up.connection, Some("http"));
                uses.texts.push(&look_up.address);
                uses.texts.extend(look_up.headers.values().chain(look_up.body.values()).map(String::as_str));
                uses.sets.extend(look_up.save.keys().map(String::as_str));
            }
            Action::Act(Act { action, variable, .. }) => {
                uses.of_service(Kind::Connection, action.connection().unwrap_or_default(), action.service());
                action.listed_tags().for_each(|tag| uses.name(Kind::Tag, tag));
                uses.texts.extend(action.texts().into_iter().map(|(_, text)| text.as_str()));
                uses.sets.push(variable);
            }
            Action::Bot(bot) => {
                uses.name(Kind::Bot, &bot.bot);
                uses.texts.push(&bot.text);
                uses.sets.push(BOT_QUEUE);
            }
            Action::SubFlow(sub_flow) => uses.name(Kind::Flow, &sub_flow.flow),
            Action::Assign(assign) => {
                assign.queues.iter().for_each(|queue| uses.name(Kind::Queue, queue));
                assign.skills.iter().for_each(|skill| uses.name(Kind::Skill, skill));
                uses.name(Kind::Agent, &assign.agent);
            }
            Action::SendLink(send) => {
                uses.of_service(Kind::Touchpoint, &send.sender, Some(SMS));
                let service = if send.page.is_empty() { LINK } else { CHAT };
                uses.of_service(Kind::Touchpoint, &send.leads_to, Some(service));
                uses.texts.push(&send.text);
            }
            Action::Callback(callback) => uses.name(Kind::Queue, &callback.queue),
            Action::Close(close) => uses.texts.push(&close.text),
            Action::Split(_) | Action::Wait(_) | Action::Return(_) => {}
        }
        uses.sets.retain(|name| !name.is_empty());
        uses
    }

    fn name(&mut self, kind: Kind, name: &str) {
        if !name.is_empty() {
            self.references.push(Reference::new(kind, name));
        }
    }

    fn of_service(&mut self, kind: Kind, name: &str, service: Option<&'static str>) {
        if !name.is_empty() {
            self.references.push(Reference { service, ..Reference::new(kind, name) });
        }
    }
}
