//! An action step: its errand, and the wait for it.

use super::machine::{Course, Machine, exit};
use super::state::Phase;
use super::{ActionRequest, Effect};
use crate::exits::NEXT;
use crate::facts::Value;
use crate::format::{Act, Action};
use crate::limits::{RUN_ACTIONS_MAX, STEP_BYTES_MAX};

impl Machine<'_> {
    pub(super) fn act(&mut self, act: &Act) -> Course {
        if self.actions_passed() >= RUN_ACTIONS_MAX {
            return Err(format!("the run has had {RUN_ACTIONS_MAX} actions"));
        }
        act.action.check_size(self.run.scope())?;
        self.check_variables()?;
        let is_awaited = act.wait_s > 0;
        self.run.turn += i64::from(is_awaited);
        self.effects.push(Effect::Act(Box::new(ActionRequest {
            action: act.action.clone(),
            variables: self.run.variables.clone(),
            turn: is_awaited.then_some(self.run.turn),
        })));
        if is_awaited { self.wait(Phase::Acting, act.wait_s) } else { exit(NEXT) }
    }

    pub(super) fn take_done(&mut self, act: &Act, id: String) -> Course {
        self.set(&act.variable, Value::Text(id))?;
        exit(NEXT)
    }

    /// Each action stores a copy of the variables, and their initial values are limited only by the size of the flow.
    fn check_variables(&self) -> Result<(), String> {
        let bytes: usize =
            self.run.variables.iter().map(|(name, value)| name.len() + value.to_string().len()).sum();
        if bytes > STEP_BYTES_MAX {
            return Err(format!(
                "the variables have more than {} KiB: shorten their initial values",
                STEP_BYTES_MAX >> 10
            ));
        }
        Ok(())
    }

    fn actions_passed(&self) -> usize {
        let steps = self.run.path.iter().filter_map(|passage| self.program.step(&passage.place));
        steps.filter(|step| matches!(step.action, Action::Act(_))).count()
    }
}
