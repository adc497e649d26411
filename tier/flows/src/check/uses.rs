//! The texts, expressions and names in a step.

use crate::format::Step;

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
#[allow(missing_docs)]
pub struct Reference {
    pub kind: Kind,
    pub name: String,
    /// The service that the connection or touchpoint must provide.
    pub service: Option<&'static str>,
}

impl Reference {
    /// A reference that does not require a particular service.
    #[must_use]
    pub fn new(kind: Kind, name: &str) -> Self {
        Self { kind, name: name.to_owned(), service: None }
    }
}

/// What a step's settings contain and need. The checks that apply to all steps read this.
#[derive(Default)]
pub(crate) struct Uses<'a> {
    /// The texts that may contain placeholders.
    pub(crate) texts: Vec<&'a str>,
    /// Those of the texts that get the answers to secret questions.
    pub(crate) confidential_texts: Vec<&'a str>,
    pub(crate) expressions: Vec<&'a str>,
    /// The variables that it sets.
    pub(crate) sets: Vec<&'a str>,
    /// Whether those variables are secret.
    pub(crate) sets_secret: bool,
    /// What the settings name, apart from queues inside expressions.
    pub(crate) references: Vec<Reference>,
    /// The labels of the buttons or choices that the customer gets.
    pub(crate) labels: &'a [String],
    /// A text from which the flow's language can be detected.
    pub(crate) language_sample: Option<&'a String>,
    /// Whether the texts may use the variables of rules, such as `{transcript}`.
    pub(crate) allows_rule_variables: bool,
    /// Whether the step works only on a phone call.
    pub(crate) needs_call: bool,
    /// Whether the step has a setting for lines that carry audio.
    pub(crate) needs_audio: bool,
    /// Whether the step reads the current time from the run's facts.
    pub(crate) needs_time: bool,
}

impl<'a> Uses<'a> {
    pub(crate) fn of(step: &'a Step) -> Self {
        let mut uses = step.kind.behaviour().uses();
        let translations = step.translations.values();
        uses.texts.extend(translations.flat_map(|one| [one.text.as_str(), one.retry.as_str()]));
        uses.sets.retain(|name| !name.is_empty());
        uses
    }

    /// Adds references to things in the workspace. Empty names are ignored.
    pub(crate) fn naming(self, kind: Kind, names: impl IntoIterator<Item = &'a String>) -> Self {
        names.into_iter().fold(self, |uses, name| uses.naming_service(kind, name, None))
    }

    /// Adds a reference to a connection or touchpoint that must provide a service.
    pub(crate) fn naming_service(mut self, kind: Kind, name: &str, service: Option<&'static str>) -> Self {
        if !name.is_empty() {
            self.references.push(Reference { service, ..Reference::new(kind, name) });
        }
        self
    }
}
