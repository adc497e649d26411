//! The Split step, which divides runs between its exits by percentage.

use super::Behaviour;
use crate::Fault;
use crate::check::settings::Check;
use crate::exits::Exit;
use crate::format::{Step, part};
use crate::limits::ENTRIES_MAX;
use crate::run::machine::{Machine, StepResult, exit};
use twox_hash::XxHash3_64;

part! {
    /// Each exit takes its share of the runs.
    #[ts(rename = "SplitStep")]
    pub struct Split {
        /// They must add up to 100 per cent.
        shares: Vec<Share>,
    }

    /// A share of a split.
    #[ts(rename = "FlowShare")]
    pub struct Share {
        /// The name of its exit.
        name: String,
        percent: u32,
    }
}

impl Behaviour for Split {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        self.shares.iter().map(|share| Exit::required(&share.name)).collect()
    }

    fn check(&self, check: &mut Check) {
        check.names("shares", self.shares.iter().map(|share| &share.name), ENTRIES_MAX);
        let sum = self.shares.iter().fold(0, |sum, share| share.percent.saturating_add(sum));
        check.unless(sum == 100, Fault::Shares { sum });
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        let place = &machine.run.place;
        if let Some(share) = machine.run.facts.splits.get(&place.step) {
            return exit(share);
        }
        // The draw depends only on the seed, the step and its visits, so a replay of a changed flow repeats it.
        let passages = machine.run.path.iter().filter(|passage| passage.place == *place).count();
        let draw = format!("{} {} {passages}", place.flow, place.step);
        let mut point = XxHash3_64::oneshot_with_seed(machine.run.facts.seed.into(), draw.as_bytes()) % 100;
        for share in &self.shares {
            match point.checked_sub(share.percent.into()) {
                Some(rest) => point = rest,
                None => return exit(&share.name),
            }
        }
        Err("the shares are less than 100 per cent".to_owned())
    }
}
