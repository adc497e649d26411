//! The checks before a rule is saved.

use super::{Rule, Trigger};
use crate::Fault;
use crate::action::check::{Findings, findings};
use crate::action::{Action, CASE_STATES};
use crate::context::{Context, Event};
use crate::expression::Expression;
use crate::facts::Value;
use crate::limits::{
    ACTIONS_MAX, CASE_WAIT_MAX_S, NAME_MAX, OVERDUE_MIN_S, THRESHOLD_MAX, WAIT_MAX_S, WATCHED_QUEUES_MAX,
};
use crate::rule_variables::Term;
use crate::template::Template;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The things of the installation that rules may name.
#[derive(Debug, Clone, Default)]
pub struct Known {
    /// The name of each connection's service, by the connection's id.
    pub connections: BTreeMap<String, String>,
    /// The connections to Slack that leave the channel to their actions.
    pub without_channel: BTreeSet<String>,
    /// The tags in the workspace's list.
    pub tags: BTreeSet<String>,
    /// The ids of the queues.
    pub queues: BTreeSet<String>,
    /// The names of the fields of cases.
    pub case_fields: BTreeSet<String>,
}

/// An error of a rule, and its place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ts_rs::TS)]
#[allow(missing_docs)]
pub struct RuleProblem {
    /// The action, counted from 0; none for the rule's own fields and its trigger's.
    pub action: Option<usize>,
    /// The field, such as `condition`, `after_s` or `subject`.
    pub field: &'static str,
    pub fault: Fault,
}

impl std::fmt::Display for RuleProblem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        if let Some(index) = self.action {
            write!(f, "action {}, ", index + 1)?;
        }
        write!(f, "{}: {}", self.field, self.fault)
    }
}

/// All errors of a rule.
#[must_use]
pub fn check(rule: &Rule, known: &Known) -> Vec<RuleProblem> {
    let event = rule.trigger.event();
    let mut own = Findings::default();
    own.at("name").text("name", &rule.name, NAME_MAX);
    own.at("actions").unless(!rule.actions.is_empty(), Fault::Missing { field: "actions" });
    own.at("actions").count("actions", rule.actions.len(), ACTIONS_MAX);
    check_trigger(&mut own, &rule.trigger, known);
    check_condition(&mut own, &rule.condition, event);

    let mut problems = placed(None, own);
    for (index, action) in rule.actions.iter().enumerate().take(ACTIONS_MAX) {
        problems.extend(placed(Some(index), of_action(action, event, known)));
    }
    problems
}

fn placed(action: Option<usize>, found: Findings) -> Vec<RuleProblem> {
    found.into_faults().map(|(field, fault)| RuleProblem { action, field, fault }).collect()
}

fn of_action(action: &Action, event: Event, known: &Known) -> Findings {
    let needs_conversation = !matches!(action, Action::Slack(_) | Action::Mail(_) | Action::Call(_));
    if event == Event::Queue && needs_conversation {
        let mut found = Findings::default();
        found.at("kind").faults.push(Fault::NoConversation);
        return found;
    }
    let mut found = findings(action);
    for (field, text) in action.texts() {
        match Template::read(text) {
            Ok(template) => check_names(&mut found, field, template.dotted_names(), event),
            Err(fault) => found.at(field).faults.push(fault),
        }
    }
    if let Some((id, service)) = action.connection().filter(|id| !id.is_empty()).zip(action.service()) {
        let check = found.at("connection");
        match known.connections.get(id) {
            Some(actual) => check.unless(actual == service, Fault::WrongService { service }),
            None => check.faults.push(Fault::UnknownConnection { name: id.to_owned() }),
        }
    }
    if let Action::Slack(post) = action {
        let has_channel =
            !post.channel.trim().is_empty() || !known.without_channel.contains(&post.connection);
        found.at("channel").unless(has_channel, Fault::Missing { field: "channel" });
    }
    if let Action::Fields(set) = action {
        for name in set.fields.keys().filter(|name| !known.case_fields.contains(*name)) {
            found.at("fields").faults.push(Fault::UnknownName { name: name.clone() });
        }
    }
    for name in action.listed_tags() {
        found.at("add").unless(known.tags.contains(name), Fault::UnknownTag { name: name.clone() });
    }
    found
}

/// Refuses the names that never have a value at an event.
fn check_names(found: &mut Findings, field: &'static str, names: Vec<String>, event: Event) {
    for name in names {
        let has_value = Term::of(&name).is_none_or(|term| term.events.contains(&event));
        found.at(field).unless(has_value, Fault::NoValue { name });
    }
}

fn check_trigger(found: &mut Findings, trigger: &Trigger, known: &Known) {
    match trigger {
        Trigger::Overdue { after_s } => {
            found.at("after_s").range("after_s", *after_s, OVERDUE_MIN_S..=WAIT_MAX_S);
        }
        Trigger::Queue { queues, above, .. } => {
            found.at("above").range("above", *above, 0..=THRESHOLD_MAX);
            let check = found.at("queues");
            check.count("queues", queues.len(), WATCHED_QUEUES_MAX);
            for queue in queues.iter().take(WATCHED_QUEUES_MAX) {
                check.unless(known.queues.contains(queue), Fault::UnknownQueue { name: queue.clone() });
            }
        }
        Trigger::StateChanged { state } if !state.is_empty() => {
            found.exactly_one_of("state", state, &CASE_STATES)
        }
        Trigger::FieldChanged { field } => found.at("field").length("field", field, NAME_MAX),
        Trigger::TimePassed { state, after_s } => {
            // Nothing can be done with a closed case.
            found.exactly_one_of("state", state, &CASE_STATES[..CASE_STATES.len() - 1]);
            found.at("after_s").range("after_s", *after_s, OVERDUE_MIN_S..=CASE_WAIT_MAX_S);
        }
        _ => {}
    }
}

fn check_condition(found: &mut Findings, source: &str, event: Event) {
    if source.trim().is_empty() {
        return;
    }
    let expression = match Expression::read(source).and_then(|read| read.check_patterns().map(|()| read)) {
        Ok(expression) => expression,
        Err(fault) => return found.at("condition").faults.push(fault),
    };
    check_names(found, "condition", expression.dotted_names(), event);
    let check = found.at("condition");
    if let Some(queue) = expression.queues.first() {
        check.faults.push(Fault::OnlyInFlows { name: format!("queues[\"{queue}\"]") });
    }
    // A test run that fails says nothing, since real values may suit the expression.
    let trial = expression.lenient_value(Context::default().scope());
    check.unless(matches!(trial, Ok(Value::Bool(_)) | Err(_)), Fault::NotACondition);
}
