//! The installation that a run targets.

use crate::faults::duration::Hold;
use crate::faults::{kubernetes, machine};
use crate::kubernetes::Namespace;
use crate::machine::Machine;
use crate::scenario::{Action, Fault, Layout};
use anyhow::{Context, Result, bail};
use simulator::centre::{ProviderState, Remote};

pub enum Installation {
    Machine(Box<Machine>),
    Kubernetes(Box<Namespace>),
    /// Its faults come from another tool.
    Watched,
}

impl Installation {
    pub fn layout(&self) -> Layout {
        match self {
            Self::Machine(machine) => machine.layout.clone(),
            Self::Kubernetes(namespace) => namespace.layout.clone(),
            Self::Watched => Layout::default(),
        }
    }

    /// Causes a fault, holds it, and undoes it.
    pub async fn play(&self, fault: &Fault, hold: &Hold, centre: Option<&Remote>) -> Result<()> {
        let break_provider = async |state| {
            let centre = centre.context("the load has no provider")?;
            centre.set_provider(state);
            hold.wait().await;
            centre.set_provider(ProviderState::Well);
            Ok(())
        };
        match (fault.action, self) {
            (Action::ProviderHangs {}, _) => break_provider(ProviderState::Hangs).await,
            (Action::ProviderFails {}, _) => break_provider(ProviderState::Fails).await,
            (_, Self::Machine(machine)) => machine::play(machine, fault, hold).await,
            (_, Self::Kubernetes(namespace)) => kubernetes::play(namespace, fault, hold).await,
            (_, Self::Watched) => bail!("a watched installation gets no faults"),
        }
    }

    /// Whether a fault's effect lasts for its `for`, so that alerts must notice it.
    pub fn times(&self, fault: &Fault) -> bool {
        !matches!(self, Self::Kubernetes(_)) || !kubernetes::is_deletion(fault)
    }

    /// The reason why the tier is not whole.
    pub async fn trouble(&self) -> Option<String> {
        match self {
            Self::Machine(machine) => machine.trouble(),
            Self::Kubernetes(namespace) => namespace.trouble().await,
            Self::Watched => None,
        }
    }

    /// A member that has ended by itself, although none of these faults allows it to.
    pub fn crash(&self, in_force: &[&Fault]) -> Option<String> {
        let Self::Machine(machine) = self else { return None };
        machine.hosts.iter().find_map(|(member, host)| {
            let may_end =
                in_force.iter().any(|fault| fault.action == Action::FullDisk {} && fault.target.has(*member));
            let status = host.process.crash().filter(|_| !may_end)?;
            Some(format!("{member} has ended ({status}): {}", host.process.last_words()))
        })
    }
}
