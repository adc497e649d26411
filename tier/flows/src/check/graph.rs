//! Checks the connections between steps: open exits, unreachable steps and loops that never wait.

use crate::format::Step;
use crate::{Fault, Flow, Problem};
use std::collections::BTreeSet;

pub(super) fn problems(flow: &Flow) -> Vec<Problem> {
    let mut problems = Vec::new();
    if !flow.start.is_empty() && flow.step(&flow.start).is_none() {
        problems
            .push(Problem { step: String::new(), fault: Fault::UnknownStep { name: flow.start.clone() } });
    }
    let reachable = reach(flow, vec![&flow.start], |_, _| true);
    let is_immediate = |step: &Step, exit: &str| !step.kind.behaviour().waits_before(exit);
    let mut in_reported_loop = BTreeSet::new();
    for step in &flow.steps {
        let mut faults = of_exits(flow, step);
        if !reachable.contains(step.name.as_str()) {
            faults.push(Fault::Unreachable);
        }
        let following = reach(flow, successors(step, is_immediate), is_immediate);
        if following.contains(step.name.as_str()) && !in_reported_loop.contains(step.name.as_str()) {
            faults.push(Fault::Loop);
            in_reported_loop.extend(following);
        }
        problems.extend(faults.into_iter().map(|fault| Problem { step: step.name.clone(), fault }));
    }
    problems
}

fn of_exits(flow: &Flow, step: &Step) -> Vec<Fault> {
    let possible = step.possible_exits();
    let open = possible.iter().filter(|exit| exit.is_required && step.next(exit.name).is_none());
    let mut faults: Vec<_> = open.map(|exit| Fault::OpenExit { exit: exit.name.to_owned() }).collect();
    for (exit, next) in step.exits.iter().filter(|(_, next)| !next.is_empty()) {
        if !possible.iter().any(|known| known.name == exit) {
            faults.push(Fault::UnknownExit { exit: exit.clone() });
        } else if flow.step(next).is_none() {
            faults.push(Fault::UnknownStep { name: next.clone() });
        }
    }
    faults
}

fn successors(step: &Step, follows: impl Fn(&Step, &str) -> bool) -> Vec<&str> {
    let exits = step.possible_exits().into_iter().filter(|exit| follows(step, exit.name));
    exits.filter_map(|exit| step.next(exit.name)).collect()
}

/// All steps that can be reached from those in `open`, including themselves.
fn reach<'a>(
    flow: &'a Flow,
    mut open: Vec<&'a str>,
    follows: impl Fn(&Step, &str) -> bool + Copy,
) -> BTreeSet<&'a str> {
    let mut reached = BTreeSet::new();
    while let Some(name) = open.pop() {
        if reached.insert(name)
            && let Some(step) = flow.step(name)
        {
            open.extend(successors(step, follows));
        }
    }
    reached
}
