//! The change that an action makes to a conversation's ticket.

use super::html::COMMENT_BYTES_MAX;
use crate::attempt::{RequestContext, VerifiedAddresses};
use crate::text;
use flows::action::Ticket;
use flows::rule::Context;
use outside::{Cause, Fault};
use serde::{Deserialize, Serialize};
use serde_json::Value;

const LINE_MAX: usize = 255;
const TAG_MAX: usize = 80;

/// The request of a ticket's action. Whether it creates or updates is decided at each attempt.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Change {
    pub(super) conversation: String,
    #[serde(rename = "deed")]
    pub(super) action_run: String,
    pub(super) subject: Option<String>,
    pub(super) replaces_subject: bool,
    pub(super) comment: Option<Comment>,
    /// The first comment of a new ticket if the action has none, since Zendesk requires one.
    pub(super) opening: String,
    pub(super) status: Option<String>,
    pub(super) priority: Option<String>,
    pub(super) assignee: Option<String>,
    pub(super) group: Option<String>,
    pub(super) brand: Option<String>,
    pub(super) form: Option<String>,
    pub(super) submitter: Option<String>,
    pub(super) tags: Vec<String>,
    pub(super) fields: Vec<CustomField>,
    pub(super) customer_name: String,
    #[serde(rename = "proven")]
    pub(super) verified: VerifiedAddresses,
    /// Set within an attempt, for the write that leaves out a status which Zendesk has rejected.
    #[serde(skip)]
    pub(super) is_status_refused: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Comment {
    /// Plain text.
    pub(super) body: String,
    pub(super) public: bool,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct CustomField {
    id: u64,
    value: Value,
}

pub(crate) fn prepare(
    action: &Ticket,
    context: &Context,
    subject: RequestContext<'_>,
) -> Result<Change, Fault> {
    let word = |template| text::given(&line(&context.text(template)).to_lowercase());
    let name = |template| text::given(&text::cut(&text::line(&context.text(template)), LINE_MAX));
    let comment = text::given(&paragraphs(&context.text(&action.comment)));
    let mut fields = Vec::new();
    for (id, template) in &action.fields {
        let not_a_number =
            |_| Cause::Unsendable.with(format!("'{id}' is not a field ID: it looks like 360001234567"));
        let id = id.trim().parse().map_err(not_a_number)?;
        let value = match serde_json::json!(context.value(template)) {
            Value::String(value) => text::given(&paragraphs(&value)).map(Value::String),
            other => Some(other),
        };
        fields.extend(value.map(|value| CustomField { id, value }));
    }
    Ok(Change {
        conversation: subject.conversation.to_owned(),
        action_run: subject.action_run.to_owned(),
        subject: text::given(&line(&context.text(&action.subject))),
        replaces_subject: action.replaces_subject,
        comment: comment.map(|body| Comment { body, public: action.is_public }),
        opening: text::given(&line(&context.text("{link}")))
            .unwrap_or_else(|| subject.conversation.to_owned()),
        status: word(&action.status),
        priority: word(&action.priority),
        assignee: name(&action.assignee),
        group: name(&action.group),
        brand: name(&action.brand),
        form: name(&action.form),
        submitter: name(&action.submitter),
        tags: action.tags.iter().filter_map(|template| tag(&context.text(template))).collect(),
        fields,
        customer_name: line(&context.text("{contact.name}")),
        verified: subject.verified.clone(),
        is_status_refused: false,
    })
}

pub(super) fn line(filled: &str) -> String {
    text::cut(&without_placeholders(&text::line(filled)), LINE_MAX)
}

fn paragraphs(filled: &str) -> String {
    text::cut_bytes(&without_placeholders(&text::printable(filled)), COMMENT_BYTES_MAX)
}

/// Disables Zendesk's own `{{…}}` and `{%…%}`. This runs on the whole text, because the two characters may come from
/// different variables.
fn without_placeholders(filled: &str) -> String {
    let mut safe = String::with_capacity(filled.len());
    for character in filled.chars() {
        if matches!(character, '{' | '%') && safe.ends_with('{') {
            safe.push(' ');
        }
        safe.push(character);
    }
    safe
}

/// One tag, which Zendesk would split at spaces and commas.
fn tag(filled: &str) -> Option<String> {
    let lower = filled.to_lowercase();
    let words =
        lower.split(|c: char| !c.is_alphanumeric() && !"_-/:".contains(c)).filter(|word| !word.is_empty());
    text::given(&words.collect::<Vec<_>>().join("_").chars().take(TAG_MAX).collect::<String>())
}
