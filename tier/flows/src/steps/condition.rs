//! The Condition step, which takes the first branch whose expression is true.

use super::Behaviour;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::{ERROR, Exit, OTHERWISE};
use crate::facts::{Figures, Value};
use crate::format::{Step, part};
use crate::limits::ENTRIES_MAX;
use crate::run::Input;
use crate::run::machine::{Machine, StepResult, exit};

part! {
    /// The first branch that holds gives the exit.
    #[ts(rename = "ConditionStep")]
    pub struct Condition {
        branches: Vec<Branch>,
    }

    /// A branch of a condition.
    #[ts(rename = "FlowBranch")]
    pub struct Branch {
        /// The name of its exit.
        name: String,
        /// A CEL expression.
        when: String,
    }
}

impl Behaviour for Condition {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        let branches = self.branches.iter().map(|branch| Exit::required(&branch.name));
        branches.chain([Exit::required(OTHERWISE), Exit::optional(ERROR)]).collect()
    }

    fn check(&self, check: &mut Check) {
        check.names("branches", self.branches.iter().map(|branch| &branch.name), ENTRIES_MAX);
        self.branches.iter().for_each(|branch| check.text("when", &branch.when, usize::MAX));
    }

    fn uses(&self) -> Uses<'_> {
        Uses {
            expressions: self.branches.iter().map(|branch| branch.when.as_str()).collect(),
            ..Uses::default()
        }
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        match machine.figures_request(&self.uses().expressions)? {
            Some(request) => machine.request(request, 0),
            None => self.branch(machine, &Figures::default()),
        }
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Figures(figures) => self.branch(machine, &figures),
            other => machine.resume_default(&other),
        }
    }
}

impl Condition {
    fn branch(&self, machine: &Machine<'_>, figures: &Figures) -> StepResult {
        for branch in &self.branches {
            match machine.expression(&branch.when)?.value(machine.run.scope(), figures) {
                Ok(Value::Bool(true)) => return exit(&branch.name),
                Ok(Value::Bool(false)) => {}
                Ok(_) => return Err(format!("{}: its value is neither true nor false", branch.name)),
                Err(cause) => return Err(format!("{}: {cause}", branch.name)),
            }
        }
        exit(OTHERWISE)
    }
}
