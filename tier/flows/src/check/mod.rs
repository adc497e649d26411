//! The checks before a flow is published.

mod calls;
mod graph;
mod keywords;
pub(crate) mod settings;
pub(crate) mod uses;

pub use calls::{Note, OnCall, is_for_calls, is_spoken, notes};
pub use keywords::{OptOutLabel, opt_out_labels};
pub use uses::{CHAT, Kind, LINK, Reference, SMS};

use crate::context::Event;
use crate::expression::malformed;
use crate::format::{FORMAT, Step};
use crate::limits::{CASES_MAX, FLOW_PATTERNS_SIZE_MAX, NAME_MAX, STEPS_MAX, SUB_FLOWS_MAX, WAIT_MAX_S};
use crate::rule_variables::Term;
use crate::template::Template;
use crate::variable_name::is_identifier;
use crate::{Fault, Flow, Problem, Program};
use std::collections::{BTreeMap, BTreeSet};
use uses::Uses;

/// Counts the things in the workspace that match a reference.
pub type Lookup<'a> = &'a dyn Fn(&Reference) -> usize;

/// All errors of a program's main flow.
#[must_use]
pub fn problems(program: &Program, lookup: Lookup<'_>) -> Vec<Problem> {
    let flow = program.main();
    let mut faults = of_whole(flow, lookup);
    let callees = callees(program, &mut faults);
    if callees.len() > SUB_FLOWS_MAX {
        faults.push(Fault::TooMany { field: "flow", max: SUB_FLOWS_MAX });
    }
    let has_small_patterns = program.patterns_size() <= FLOW_PATTERNS_SIZE_MAX;
    if !has_small_patterns {
        faults
            .push(malformed("the patterns of all steps together are too large: use fewer, or smaller ones"));
    }
    let secret: BTreeSet<&str> = callees.iter().copied().chain([flow]).flat_map(secret_variables).collect();
    let known: BTreeSet<&str> = callees.into_iter().chain([flow]).flat_map(variables).collect();

    let mut problems: Vec<_> =
        faults.into_iter().map(|fault| Problem { step: String::new(), fault }).collect();
    for step in flow.steps.iter().take(STEPS_MAX) {
        let mut faults = settings::faults(step);
        faults.extend(of_names(program, step, &known, lookup));
        if has_small_patterns {
            faults.extend(of_patterns(program, step));
        }
        faults.extend(misplaced_secrets(program, step, &secret));
        problems.extend(faults.into_iter().map(|fault| Problem { step: step.name.clone(), fault }));
    }
    if flow.steps.len() <= STEPS_MAX {
        problems.extend(graph::problems(flow));
    }
    problems.dedup();
    problems
}

/// The things of the installation that a program's main flow names.
#[must_use]
pub fn references(program: &Program) -> BTreeSet<Reference> {
    let flow = program.main();
    let of_steps = flow.steps.iter().flat_map(|step| references_of(program, step));
    of_steps.chain([Reference::new(Kind::Queue, &flow.fallback_queue)]).collect()
}

/// The names of the sub-flows that a flow calls itself.
#[must_use]
pub fn sub_flows(flow: &Flow) -> BTreeSet<String> {
    names_in(flow, Kind::Flow)
}

/// The indexes of some flows in an order in which they can be published. Those in a circle keep their order.
#[must_use]
pub fn sub_flows_first(flows: &[&Flow]) -> Vec<usize> {
    let callees: Vec<BTreeSet<String>> = flows.iter().map(|flow| sub_flows(flow)).collect();
    let (mut open, mut ordered): (Vec<usize>, _) = ((0..flows.len()).collect(), Vec::new());
    while !open.is_empty() {
        let is_ready = |one: &usize| open.iter().all(|other| !callees[*one].contains(&flows[*other].name));
        let next = open.iter().position(is_ready).unwrap_or(0);
        ordered.push(open.remove(next));
    }
    ordered
}

/// The names of one kind in the settings of a flow's steps.
#[must_use]
pub fn names_in(flow: &Flow, kind: Kind) -> BTreeSet<String> {
    let references = flow.steps.iter().flat_map(|step| Uses::of(step).references);
    references.filter(|one| one.kind == kind).map(|one| one.name).collect()
}

fn references_of(program: &Program, step: &Step) -> Vec<Reference> {
    let Uses { expressions, mut references, .. } = Uses::of(step);
    let read = expressions.into_iter().filter_map(|source| program.expression(source).ok());
    let queues = read.flat_map(|expression| &expression.queues);
    references.extend(queues.map(|name| Reference::new(Kind::Queue, name)));
    references
}

fn of_patterns(program: &Program, step: &Step) -> Vec<Fault> {
    let read = Uses::of(step).expressions.into_iter().filter_map(|source| program.expression(source).ok());
    read.filter_map(|expression| expression.check_patterns().err()).collect()
}

fn of_whole(flow: &Flow, lookup: Lookup<'_>) -> Vec<Fault> {
    let mut check = settings::Check::default();
    check.unless((1..=FORMAT).contains(&flow.format), Fault::Format { format: flow.format });
    check.text("name", &flow.name, NAME_MAX);
    check.text("fallback_queue", &flow.fallback_queue, usize::MAX);
    check.text("start", &flow.start, usize::MAX);
    check.range("timeout_s", flow.timeout_s, 1..=WAIT_MAX_S);
    check.count("steps", flow.steps.len(), STEPS_MAX);
    check.count("cases", flow.cases.len(), CASES_MAX);
    check.distinct(flow.steps.iter().map(|step| step.name.clone()));
    check.distinct(flow.cases.iter().map(|case| case.name.clone()));
    for name in flow.variables.keys() {
        check.unless(is_identifier(name), Fault::BadVariable { name: name.clone() });
    }
    if !flow.fallback_queue.is_empty() {
        check.faults.extend(unknown(Reference::new(Kind::Queue, &flow.fallback_queue), lookup));
    }
    check.faults
}

/// The flows that the main one calls, directly or not. A cycle among those alone was refused when it was published.
fn callees<'a>(program: &'a Program, faults: &mut Vec<Fault>) -> Vec<&'a Flow> {
    let mut found = BTreeMap::new();
    let mut open = vec![program.main()];
    while let Some(flow) = open.pop() {
        for name in sub_flows(flow) {
            if name == program.main().name {
                faults.push(Fault::Recursion { name });
            } else if let Some(callee) = program.flow(&name)
                && found.insert(name, callee).is_none()
            {
                open.push(callee);
            }
        }
    }
    found.into_values().collect()
}

fn variables(flow: &Flow) -> impl Iterator<Item = &str> {
    let set = flow.steps.iter().flat_map(|step| Uses::of(step).sets);
    set.chain(flow.variables.keys().map(String::as_str))
}

fn secret_variables(flow: &Flow) -> impl Iterator<Item = &str> {
    flow.steps.iter().map(Uses::of).filter(|uses| uses.sets_secret).flat_map(|uses| uses.sets)
}

/// The secret variables that a step reads where it would get only their masks.
fn misplaced_secrets(program: &Program, step: &Step, secret: &BTreeSet<&str>) -> Vec<Fault> {
    let Uses { texts, confidential_texts, expressions, .. } = Uses::of(step);
    let open_texts = texts.into_iter().filter(|text| !confidential_texts.contains(text));
    let mut names: BTreeSet<String> =
        open_texts.flat_map(|text| Template::lenient(text).dotted_names()).collect();
    for expression in expressions.into_iter().filter_map(|source| program.expression(source).ok()) {
        names.extend(expression.dotted_names());
    }
    let variables = names.iter().filter_map(|name| name.strip_prefix("vars."));
    variables
        .filter(|name| secret.contains(name))
        .map(|name| Fault::SecretVariable { name: name.to_owned() })
        .collect()
}

fn of_names(program: &Program, step: &Step, known: &BTreeSet<&str>, lookup: Lookup<'_>) -> Vec<Fault> {
    let uses = Uses::of(step);
    let mut faults = Vec::new();
    let mut names = BTreeSet::new();
    for text in uses.texts {
        match Template::read(text) {
            Ok(template) => names.extend(template.dotted_names()),
            Err(fault) => faults.push(fault),
        }
    }
    for source in uses.expressions.into_iter().filter(|source| !source.trim().is_empty()) {
        match program.expression(source) {
            Ok(expression) => names.extend(expression.dotted_names()),
            Err(fault) => faults.push(fault),
        }
    }
    for name in names {
        if let Some(variable) = name.strip_prefix("vars.").filter(|variable| !known.contains(variable)) {
            faults.push(Fault::UnknownVariable { name: variable.to_owned() });
        } else if let Some(term) = Term::of_rules(&name) {
            if !uses.allows_rule_variables {
                faults.push(Fault::OnlyInActions { name });
            } else if !term.events.contains(&Event::Flow) {
                faults.push(Fault::NoValue { name });
            }
        }
    }
    let malformed = uses.sets.into_iter().filter(|name| !is_identifier(name));
    faults.extend(malformed.map(|name| Fault::BadVariable { name: name.to_owned() }));
    faults.extend(references_of(program, step).into_iter().filter_map(|one| unknown(one, lookup)));
    faults
}

fn unknown(reference: Reference, lookup: Lookup<'_>) -> Option<Fault> {
    let fits = lookup(&reference);
    if let Some(service) = reference.service
        && fits == 0
        && lookup(&Reference::new(reference.kind, &reference.name)) > 0
    {
        return Some(match (reference.kind, service) {
            (Kind::Touchpoint, SMS) => Fault::NoSms { name: reference.name },
            (Kind::Touchpoint, CHAT) => Fault::NoChat { name: reference.name },
            (Kind::Touchpoint, _) => Fault::NoLink { name: reference.name },
            _ => Fault::WrongService { service },
        });
    }
    let name = reference.name;
    Some(match (fits, reference.kind) {
        (1, _) => return None,
        (2.., _) => Fault::Ambiguous { name },
        (0, Kind::Queue) => Fault::UnknownQueue { name },
        (0, Kind::Agent) => Fault::UnknownAgent { name },
        (0, Kind::Skill) => Fault::UnknownSkill { name },
        (0, Kind::Bot) => Fault::UnknownBot { name },
        (0, Kind::Connection) => Fault::UnknownConnection { name },
        (0, Kind::Flow) => Fault::UnknownFlow { name },
        (0, Kind::Tag) => Fault::UnknownTag { name },
        (0, Kind::Touchpoint) => Fault::UnknownTouchpoint { name },
    })
}
