//! The Action step, which runs one of the rules' actions and can wait for its result.

use super::{Behaviour, StepKind};
use crate::Fault;
use crate::action::check::findings;
use crate::check::settings::Check;
use crate::check::uses::{Kind, Uses};
use crate::exits::{ERROR, Exit, NEXT};
use crate::facts::Value;
use crate::format::{Step, part};
use crate::limits::{ACTION_MAX_S, RUN_ACTIONS_MAX, STEP_BYTES_MAX};
use crate::run::machine::{Machine, StepResult, exit};
use crate::run::state::Phase;
use crate::run::{ActionRequest, Effect, Input};

part! {
    /// An action, as in a rule. Its texts may have the names of rules too.
    pub struct ActionStep {
        /// Its kind and settings.
        action: crate::action::Action,
        /// The variable that takes the id of the ticket or the case; optional.
        variable: String,
        /// How long to wait for the result before taking the exit `error`. With 0, the run continues immediately.
        wait_s: u32,
    }
}

impl Behaviour for ActionStep {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        if self.wait_s > 0 {
            vec![Exit::required(NEXT), Exit::optional(ERROR)]
        } else {
            vec![Exit::required(NEXT)]
        }
    }

    fn check(&self, check: &mut Check) {
        check.faults.extend(findings(&self.action).into_faults().map(|(_, fault)| fault));
        check.range("wait_s", self.wait_s, 0..=ACTION_MAX_S);
        check.unless(self.variable.is_empty() || self.wait_s > 0, Fault::VariableWithoutWait);
    }

    fn uses(&self) -> Uses<'_> {
        let Self { action, variable, .. } = self;
        let texts = action.texts().into_iter().map(|(_, text)| text.as_str()).collect();
        Uses { texts, sets: vec![variable], allows_rule_variables: true, ..Uses::default() }
            .naming_service(Kind::Connection, action.connection().unwrap_or_default(), action.service())
            .naming(Kind::Tag, action.listed_tags())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        if actions_run(machine) >= RUN_ACTIONS_MAX {
            return Err(format!("the run has had {RUN_ACTIONS_MAX} actions"));
        }
        self.action.check_size(machine.run.scope())?;
        check_variables(machine)?;
        let is_awaited = self.wait_s > 0;
        machine.run.turn += i64::from(is_awaited);
        machine.effects.push(Effect::Action(Box::new(ActionRequest {
            action: self.action.clone(),
            variables: machine.run.variables.clone(),
            turn: is_awaited.then_some(machine.run.turn),
        })));
        if is_awaited { machine.wait(Phase::Acting, self.wait_s) } else { exit(NEXT) }
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Done(id) => {
                machine.set(&self.variable, Value::Text(id))?;
                exit(NEXT)
            }
            other => machine.resume_default(&other),
        }
    }
}

/// Each action stores a copy of the variables, and their initial values are limited only by the size of the flow.
fn check_variables(machine: &Machine<'_>) -> Result<(), String> {
    let bytes: usize =
        machine.run.variables.iter().map(|(name, value)| name.len() + value.to_string().len()).sum();
    if bytes > STEP_BYTES_MAX {
        return Err(format!(
            "the variables have more than {} KiB: shorten their initial values",
            STEP_BYTES_MAX >> 10
        ));
    }
    Ok(())
}

fn actions_run(machine: &Machine<'_>) -> usize {
    let steps = machine.run.path.iter().filter_map(|passage| machine.program.step(&passage.place));
    steps.filter(|step| matches!(step.kind, StepKind::Action(_))).count()
}
