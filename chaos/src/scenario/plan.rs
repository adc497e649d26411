//! A plan is a scenario with all its random choices resolved.

use super::fault::Resource;
use super::{Action, Fault, Layout, Member, Scenario, Targets};
use anyhow::{Context, Result, ensure};
use rand::SeedableRng;
use rand_chacha::ChaCha8Rng;
use std::ops::Deref;

/// Tries to choose members that no other fault holds.
const DRAWS_MAX: usize = 50;

/// Its faults are in the order of their starts, and name their members. As a file it is a scenario that repeats the run.
#[derive(Debug, Clone, PartialEq)]
pub struct Plan(Scenario);

impl Deref for Plan {
    type Target = Scenario;

    fn deref(&self) -> &Scenario {
        &self.0
    }
}

impl Plan {
    pub fn new(mut scenario: Scenario, layout: &Layout) -> Result<Self> {
        let mut random = ChaCha8Rng::seed_from_u64(scenario.seed.into());
        for (number, fault) in (1..).zip(std::mem::take(&mut scenario.faults)) {
            let mut chosen = fault.clone();
            for _ in 0..DRAWS_MAX {
                chosen = fault.clone();
                resolve(&mut chosen, layout, &mut random).with_context(|| format!("fault {number}"))?;
                if !scenario.faults.iter().any(|other| clash(other, &chosen)) {
                    break;
                }
            }
            scenario.faults.push(chosen);
        }
        scenario.faults.sort_by_key(|fault| fault.at);
        for (index, later) in scenario.faults.iter().enumerate() {
            scenario.faults[..index].iter().try_for_each(|earlier| check_pair(earlier, later))?;
        }
        Ok(Self(scenario))
    }

    pub fn to_toml(&self) -> Result<String> {
        Ok(toml::to_string(&self.0)?)
    }
}

impl Fault {
    /// The other side of a planned network fault.
    pub fn peers(&self, layout: &Layout) -> Targets {
        match self.from.is_empty() {
            true => layout.members().filter(|member| !self.target.has(*member)).collect(),
            false => self.from.clone(),
        }
    }
}

fn resolve(fault: &mut Fault, layout: &Layout, random: &mut ChaCha8Rng) -> Result<()> {
    let database = Targets::from_iter([Member::Database]);
    if fault.action == (Action::Failover {}) {
        ensure!(
            fault.target.is_empty() || fault.target == database,
            "a failover is the database's: remove `target`"
        );
        fault.target = database.clone();
    }
    if fault.action == (Action::LoseCommits {}) {
        ensure!(
            fault.target.is_empty() || fault.target == database,
            "commits are the database's: remove `target`"
        );
    }
    if matches!(fault.action, Action::DropSignals {} | Action::LoseCommits {}) && fault.target.is_empty() {
        fault.target = Targets::from_iter([Member::Database]);
    }
    fault.target = fault.target.resolve(layout, random)?;
    if !fault.from.is_empty() {
        let from = fault.from.resolve(layout, random)?;
        fault.from = from.members().filter(|member| !fault.target.has(*member)).collect();
        ensure!(!fault.from.is_empty(), "`from` has only the target itself: name another member");
    }
    let resource = fault.action.resource();
    for member in fault.target.members() {
        let fits = match resource {
            Resource::Network | Resource::Provider => true,
            Resource::Process | Resource::Clock => member != Member::Callers,
            Resource::Disk => member.is_node() || member.is_postgres(),
            Resource::Signals => member == Member::Database,
            Resource::Certificate => member.is_node() || member.is_instance(),
        };
        ensure!(fits, "this kind of fault does not apply to {member}: choose another target");
    }
    Ok(())
}

/// Whether both hold the same thing at one time.
fn clash(one: &Fault, other: &Fault) -> bool {
    let resource = one.action.resource();
    let shares_member = one.target.members().any(|member| other.target.has(member));
    let is_exclusive = resource == Resource::Provider || resource != Resource::Network && shares_member;
    let overlap = other.at.0 <= one.end() && one.at.0 <= other.end();
    is_exclusive && resource == other.action.resource() && overlap
}

fn check_pair(earlier: &Fault, later: &Fault) -> Result<()> {
    ensure!(
        !clash(earlier, later),
        "the {later} at {} begins before the {earlier} is over: move it, or change its target",
        later.at
    );
    ensure!(
        !(earlier.action == (Action::Failover {}) && later.target.members().any(Member::is_postgres)),
        "the {later} follows a failover, after which the former primary is gone: put it before"
    );
    Ok(())
}
