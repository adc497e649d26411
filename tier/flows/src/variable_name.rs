//! The names of data in conditions and placeholders, such as `contact.name`.

use crate::context::Context;
use crate::facts::{Facts, Value, Variables};
use crate::rule_variables::Term;

/// The names without parts.
pub(crate) const TEXTS: [&str; 5] = ["message", "channel", "touchpoint", "subject", "page"];
/// The names whose parts the company or the flow chooses.
pub(crate) const MAPS: [&str; 3] = ["vars", "form", "data"];
pub(crate) const CONTACT_FIELDS: [&str; 5] = ["name", "id", "email", "phone", "properties"];
pub(crate) const QUEUE_FIELDS: [&str; 4] = ["open", "available", "waiting", "wait_s"];

/// All that an expression or a text can name.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'a> {
    pub(crate) facts: &'a Facts,
    pub(crate) variables: &'a Variables,
    /// The customer's last message.
    pub(crate) message: &'a str,
    /// In a rule or an action.
    pub(crate) context: Option<&'a Context>,
}

/// The name of one value.
#[derive(Debug, Clone)]
pub(crate) enum Name {
    Text(&'static str),
    Variable(String),
    Form(String),
    Data(String),
    Contact(&'static str),
    Property(String),
    CaseNumber,
    CaseState,
    CaseField(String),
    Company,
    CompanyField(String),
    /// One that only rules and actions know.
    OfRules(&'static Term),
}

impl Name {
    pub(crate) fn read(dotted: &str) -> Option<Self> {
        if let Some(term) = Term::of_rules(dotted) {
            return Some(Self::OfRules(term));
        }
        let Some((root, rest)) = dotted.split_once('.') else {
            return TEXTS.into_iter().find(|text| *text == dotted).map(Self::Text);
        };
        if let Some(property) = dotted.strip_prefix("contact.properties.") {
            return Some(Self::Property(property.to_owned()));
        }
        match (root, rest.strip_prefix("fields.")) {
            ("case", Some(field)) => return Some(Self::CaseField(field.to_owned())),
            ("company", Some(field)) => return Some(Self::CompanyField(field.to_owned())),
            _ => {}
        }
        match root {
            "case" if rest == "number" => Some(Self::CaseNumber),
            "case" if rest == "state" => Some(Self::CaseState),
            "company" if rest == "name" => Some(Self::Company),
            "vars" => Some(Self::Variable(rest.to_owned())),
            "form" => Some(Self::Form(rest.to_owned())),
            "data" => Some(Self::Data(rest.to_owned())),
            "contact" if rest != "properties" => {
                CONTACT_FIELDS.into_iter().find(|field| *field == rest).map(Self::Contact)
            }
            _ => None,
        }
    }

    pub(crate) fn dotted(&self) -> String {
        match self {
            Self::Text(name) => (*name).to_owned(),
            Self::Variable(name) => format!("vars.{name}"),
            Self::Form(name) => format!("form.{name}"),
            Self::Data(name) => format!("data.{name}"),
            Self::Contact(name) => format!("contact.{name}"),
            Self::Property(name) => format!("contact.properties.{name}"),
            Self::CaseNumber => "case.number".to_owned(),
            Self::CaseState => "case.state".to_owned(),
            Self::CaseField(name) => format!("case.fields.{name}"),
            Self::Company => "company.name".to_owned(),
            Self::CompanyField(name) => format!("company.fields.{name}"),
            Self::OfRules(term) => term.name.to_owned(),
        }
    }

    pub(crate) fn value(&self, Scope { facts, variables, message, context }: Scope<'_>) -> Option<Value> {
        let text = match self {
            Self::Variable(name) => return variables.get(name).cloned(),
            Self::OfRules(term) => {
                // A flow's test run has no such values, and shows the placeholder.
                let placeholder = || Some(Value::Text(format!("{{{}}}", term.name)));
                return context.map_or_else(placeholder, |context| term.value(context));
            }
            Self::Form(name) => facts.form.get(name)?,
            Self::Data(name) => facts.data.get(name)?,
            Self::Property(name) => facts.contact.properties.get(name)?,
            Self::CaseNumber => &facts.case.number,
            Self::CaseState => &facts.case.state,
            Self::CaseField(name) => facts.case.fields.get(name)?,
            Self::Company => &facts.company.name,
            Self::CompanyField(name) => facts.company.fields.get(name)?,
            Self::Text("message") => message,
            Self::Text("channel") => &facts.channel,
            Self::Text("touchpoint") => &facts.touchpoint,
            Self::Text("subject") => &facts.subject,
            Self::Text(_) => &facts.page,
            Self::Contact("name") => &facts.contact.name,
            Self::Contact("id") => &facts.contact.id,
            Self::Contact("email") => &facts.contact.email,
            Self::Contact(_) => &facts.contact.phone,
        };
        Some(Value::Text(text.to_owned()))
    }
}

/// Whether `vars.NAME` is CEL.
pub(crate) fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name.chars().all(|character| character.is_ascii_alphanumeric() || character == '_')
        && !["true", "false", "null", "in"].contains(&name)
}
