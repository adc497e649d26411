//! The checks of one action, in a rule or in a flow.

use super::{Action, CASE_STATES, Call, Case, Mail, TICKET_PRIORITIES, TICKET_STATUSES, Tag, Ticket};
use crate::Fault;
use crate::check::settings::{Check, is_path};
use crate::facts::Fields;
use crate::limits::{CASE_WAIT_MAX_S, ENTRIES_MAX, NAME_MAX, RECIPIENTS_MAX, TEXT_MAX};
use crate::variable_name::is_identifier;
use std::collections::BTreeMap;

/// The client signs each call with these.
const SIGNATURE_HEADERS: [&str; 3] = ["webhook-id", "webhook-timestamp", "webhook-signature"];

/// The errors found so far, by field.
#[derive(Default)]
pub(crate) struct Findings(BTreeMap<&'static str, Check>);

impl Findings {
    pub(crate) fn at(&mut self, field: &'static str) -> &mut Check {
        self.0.entry(field).or_default()
    }

    /// Each error once, with its field.
    pub(crate) fn into_faults(self) -> impl Iterator<Item = (&'static str, Fault)> {
        self.0.into_iter().flat_map(|(field, mut check)| {
            check.faults.dedup();
            check.faults.into_iter().map(move |fault| (field, fault))
        })
    }

    fn required(&mut self, field: &'static str, text: &str) {
        self.at(field).unless(!text.trim().is_empty(), Fault::Missing { field });
    }

    fn list(&mut self, field: &'static str, entries: &[String], max: usize) {
        self.at(field).count(field, entries.len(), max);
        entries.iter().for_each(|entry| self.required(field, entry));
    }

    fn entries(&mut self, field: &'static str, entries: &Fields) {
        self.at(field).count(field, entries.len(), ENTRIES_MAX);
        entries.keys().for_each(|name| self.at(field).text(field, name, NAME_MAX));
    }

    fn one_of(&mut self, field: &'static str, text: &str, choices: &[&str]) {
        let fits = text.is_empty() || has_placeholder(text) || choices.contains(&text);
        self.at(field).unless(fits, Fault::NotOneOf { field, choices: choices.join(", ") });
    }

    /// As [`Self::one_of`], for a setting that is required and has no placeholders.
    pub(crate) fn exactly_one_of(&mut self, field: &'static str, text: &str, choices: &[&str]) {
        self.at(field)
            .unless(choices.contains(&text), Fault::NotOneOf { field, choices: choices.join(", ") });
    }

    fn ticket(&mut self, ticket: &Ticket) {
        self.one_of("status", &ticket.status, &TICKET_STATUSES);
        self.one_of("priority", &ticket.priority, &TICKET_PRIORITIES);
        self.list("tags", &ticket.tags, ENTRIES_MAX);
        self.entries("fields", &ticket.fields);
        for name in ticket.fields.keys().filter(|name| name.parse::<u64>().is_err()) {
            self.at("fields").faults.push(Fault::BadTicketField { name: name.clone() });
        }
    }

    fn case(&mut self, case: &Case) {
        self.entries("fields", &case.fields);
        for name in case.fields.keys().filter(|name| !is_identifier(name)) {
            self.at("fields").faults.push(Fault::BadCaseField { name: name.clone() });
        }
    }

    fn mail(&mut self, mail: &Mail) {
        self.at("to").unless(!mail.to.is_empty(), Fault::Missing { field: "to" });
        self.at("to").count("to", mail.to.len(), RECIPIENTS_MAX);
        for name in mail.to.iter().filter(|one| !has_placeholder(one) && !is_mailbox(one.trim())) {
            self.at("to").faults.push(Fault::BadRecipient { name: name.clone() });
        }
        self.required("subject", &mail.subject);
        self.required("text", &mail.text);
    }

    fn call(&mut self, call: &Call) {
        self.at("path").unless(is_path(&call.path), Fault::BadPath);
        self.entries("body", &call.body);
        self.entries("headers", &call.headers);
        self.at("headers").headers(&call.headers);
        for name in call.headers.keys() {
            let is_free = !SIGNATURE_HEADERS.contains(&name.to_ascii_lowercase().as_str());
            self.at("headers").unless(is_free, Fault::BadHeader { name: name.clone() });
        }
    }

    fn tag(&mut self, Tag { add, remove }: &Tag) {
        self.at("add").unless(add.len() + remove.len() > 0, Fault::Missing { field: "add" });
        self.list("add", add, ENTRIES_MAX);
        self.list("remove", remove, ENTRIES_MAX);
        self.at("remove").distinct(add.iter().chain(remove).cloned());
    }
}

/// The errors of an action's settings. Its placeholders, and the things that it names, are for its rule or its flow to check.
pub(crate) fn findings(action: &Action) -> Findings {
    let mut found = Findings::default();
    if let Some(connection) = action.connection() {
        found.required("connection", connection);
    }
    let texts = action.texts();
    texts.iter().for_each(|(field, text)| found.at(field).length(field, text, TEXT_MAX));
    let is_empty = texts.iter().all(|(_, text)| text.trim().is_empty());
    match action {
        Action::Ticket(_) | Action::Case(_) if is_empty => found.required("subject", ""),
        Action::Ticket(ticket) => found.ticket(ticket),
        Action::Case(case) => found.case(case),
        Action::Slack(slack) => found.required("text", &slack.text),
        Action::Mail(mail) => found.mail(mail),
        Action::Call(call) => found.call(call),
        Action::Tag(tag) => found.tag(tag),
        Action::Priority(_) => {}
        Action::Note(note) => found.required("text", &note.text),
        Action::Reply(reply) => found.required("text", &reply.text),
        Action::Assign(_) => found.at("queue").unless(!is_empty, Fault::Missing { field: "queue" }),
        Action::Fields(set) => {
            found.at("fields").unless(!set.fields.is_empty(), Fault::Missing { field: "fields" });
            found.entries("fields", &set.fields);
        }
        Action::State(set) => {
            found.exactly_one_of("state", &set.state, &CASE_STATES);
            found.at("reminder_s").range("reminder_s", set.reminder_s, 0..=CASE_WAIT_MAX_S);
        }
    }
    found
}

pub(super) fn has_placeholder(text: &str) -> bool {
    text.contains('{')
}

/// Whether a text has the shape of one bare address. The mail's server has the last word.
fn is_mailbox(text: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty() && !part.contains(|sign: char| sign.is_whitespace() || "@,;<>".contains(sign))
    };
    text.split_once('@').is_some_and(|(local, domain)| is_plain(local) && is_plain(domain))
}
