//! The texts of an action that may have placeholders, each with the name of its field.

use super::{Action, Call, Case, Mail, Note, Reassign, Reply, SetFields, Slack, Tag, Ticket};
use crate::template::{Budget, Template, TooLong};
use crate::variable_name::Scope;

/// One list for both kinds of borrowing.
macro_rules! texts {
    ($action:expr, $values:ident) => {
        match $action {
            Action::Ticket(Ticket {
                subject,
                comment,
                status,
                priority,
                assignee,
                group,
                brand,
                form,
                submitter,
                tags,
                fields,
                ..
            }) => [("subject", subject), ("comment", comment), ("status", status), ("priority", priority)]
                .into_iter()
                .chain([("assignee", assignee), ("group", group), ("brand", brand), ("form", form)])
                .chain([("submitter", submitter)])
                .chain(named("tags", tags))
                .chain(named("fields", fields.$values()))
                .collect(),
            Action::Case(Case { subject, description, status, origin, fields, .. }) => {
                [("subject", subject), ("description", description), ("status", status), ("origin", origin)]
                    .into_iter()
                    .chain(named("fields", fields.$values()))
                    .collect()
            }
            Action::Slack(Slack { channel, text, .. }) => vec![("channel", channel), ("text", text)],
            Action::Mail(Mail { to, subject, text, .. }) => {
                named("to", to).chain([("subject", subject), ("text", text)]).collect()
            }
            Action::Call(Call { path, headers, body, .. }) => named("path", [path])
                .chain(named("headers", headers.$values()))
                .chain(named("body", body.$values()))
                .collect(),
            Action::Tag(Tag { add, remove }) => named("add", add).chain(named("remove", remove)).collect(),
            Action::Priority(_) | Action::State(_) => Vec::new(),
            Action::Note(Note { text }) | Action::Reply(Reply { text }) => vec![("text", text)],
            Action::Assign(Reassign { queue, agent }) => vec![("queue", queue), ("agent", agent)],
            Action::Fields(SetFields { fields }) => named("fields", fields.$values()).collect(),
        }
    };
}

fn named<T>(
    field: &'static str,
    texts: impl IntoIterator<Item = T>,
) -> impl Iterator<Item = (&'static str, T)> {
    texts.into_iter().map(move |text| (field, text))
}

impl Action {
    /// Fails if its texts together are too long once they are filled.
    pub(crate) fn check_size(&self, scope: Scope<'_>) -> Result<(), TooLong> {
        let budget = &mut Budget::of_action();
        for (_, text) in self.texts() {
            Template::lenient(text).text(scope, budget)?;
        }
        Ok(())
    }

    pub(crate) fn texts(&self) -> Vec<(&'static str, &String)> {
        texts!(self, values)
    }

    pub(crate) fn texts_mut(&mut self) -> Vec<(&'static str, &mut String)> {
        texts!(self, values_mut)
    }
}
