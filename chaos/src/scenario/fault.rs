//! One fault of a scenario.

use super::{Offset, RUN_MAX, Span, Targets};
use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::time::Duration;

const DELAY_MAX: Duration = Duration::from_secs(60);
const KEYS: [&str; 10] =
    ["at", "for", "kind", "target", "from", "alerts", "one_way", "delay", "offset", "drift"];

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    /// Its start, from the moment at which the steady state has held.
    pub at: Span,
    #[serde(rename = "for")]
    pub lasts: Span,
    #[serde(flatten)]
    pub action: Action,
    #[serde(default, skip_serializing_if = "Targets::is_empty")]
    pub target: Targets,
    /// The other side of a network fault; by default all others.
    #[serde(default, skip_serializing_if = "Targets::is_empty")]
    pub from: Targets,
    /// The alerts that should notice it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub alerts: Vec<String>,
}

/// Variants have braces, since serde ignores the unknown keys of one without.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", deny_unknown_fields)]
pub enum Action {
    Kill {},
    Restart {},
    Freeze {},
    Drain {},
    Failover {},
    /// The database takes the instances' signals, and passes none on.
    DropSignals {},
    /// Some commits get no answer. Half of them take effect.
    LoseCommits {},
    Partition {
        /// Only the connections that the target opens are cut.
        #[serde(default)]
        one_way: bool,
    },
    Delay {
        /// In each direction.
        delay: Span,
    },
    /// Open connections carry nothing; new ones work.
    Silence {},
    SlowDisk {
        /// Of each sync.
        delay: Span,
    },
    FullDisk {},
    Clock {
        #[serde(default)]
        offset: Offset,
        /// Seconds gained in each second.
        #[serde(default)]
        drift: f64,
    },
    ProviderHangs {},
    ProviderFails {},
    CertificateExpires {},
}

/// The thing that a fault takes hold of. Two faults cannot hold the same of one member, except for its network.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Resource {
    Process,
    Network,
    Disk,
    Clock,
    Provider,
    Certificate,
    Signals,
}

impl Action {
    pub(super) fn resource(self) -> Resource {
        match self {
            Self::Kill {} | Self::Restart {} | Self::Freeze {} | Self::Drain {} | Self::Failover {} => {
                Resource::Process
            }
            Self::Partition { .. } | Self::Delay { .. } | Self::Silence {} | Self::LoseCommits {} => {
                Resource::Network
            }
            Self::SlowDisk { .. } | Self::FullDisk {} => Resource::Disk,
            Self::Clock { .. } => Resource::Clock,
            Self::ProviderHangs {} | Self::ProviderFails {} => Resource::Provider,
            Self::CertificateExpires {} => Resource::Certificate,
            Self::DropSignals {} => Resource::Signals,
        }
    }
}

impl Fault {
    pub fn end(&self) -> Duration {
        self.at.0 + self.lasts.0
    }

    /// Serde would name only the keys of the fault's kind.
    pub(super) fn check_keys(fault: &toml::Table) -> Result<()> {
        for key in fault.keys() {
            ensure!(KEYS.contains(&key.as_str()), "`{key}` is no key of a fault: use {}", KEYS.join(", "));
        }
        Ok(())
    }

    pub(super) fn check(&self, has_sms: bool) -> Result<()> {
        let resource = self.action.resource();
        ensure!(self.lasts.0 >= Duration::from_secs(1), "`for` must be 1s or more");
        ensure!(self.end() <= RUN_MAX, "it must end within 6h");
        ensure!(self.from.is_empty() || resource == Resource::Network, "`from` is for faults of the network");
        match self.action {
            Action::ProviderHangs {} | Action::ProviderFails {} => {
                ensure!(self.target.is_empty(), "the provider is the load's own: remove `target`");
                ensure!(has_sms, "no customer uses the provider: give load.centre some arrivals.sms");
                return Ok(());
            }
            Action::Failover {} | Action::DropSignals {} | Action::LoseCommits {} => return Ok(()),
            Action::Delay { delay } | Action::SlowDisk { delay } => {
                ensure!(!delay.0.is_zero() && delay.0 <= DELAY_MAX, "`delay` must be from 1ms to 60s");
            }
            Action::Clock { offset, drift } => {
                ensure!((-0.9..=10.0).contains(&drift), "`drift` must be from -0.9 to 10");
                ensure!(drift != 0.0 || !offset.size.0.is_zero(), "give `offset`, `drift` or both");
            }
            _ => {}
        }
        ensure!(!self.target.is_empty(), "give a `target`, such as \"any-node\"");
        Ok(())
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { target, from, .. } = self;
        let from = if from.is_empty() { "all others".to_owned() } else { from.to_string() };
        match self.action {
            Action::Kill {} => write!(f, "kill of {target}"),
            Action::Restart {} => write!(f, "restart of {target}"),
            Action::Freeze {} => write!(f, "freeze of {target}"),
            Action::Drain {} => write!(f, "drain of {target}"),
            Action::Failover {} => write!(f, "failover of the database"),
            Action::DropSignals {} => write!(f, "loss of all signals between instances"),
            Action::LoseCommits {} => write!(f, "loss of the answers to commits of {from}"),
            Action::Partition { one_way: false } => write!(f, "partition of {target} from {from}"),
            Action::Partition { one_way: true } => write!(f, "one-way partition of {target} from {from}"),
            Action::Delay { delay } => write!(f, "delay of {delay} between {target} and {from}"),
            Action::Silence {} => write!(f, "silent connections between {target} and {from}"),
            Action::SlowDisk { delay } => write!(f, "syncs of {delay} at {target}"),
            Action::FullDisk {} => write!(f, "full disk at {target}"),
            Action::Clock { offset, drift: 0.0 } => write!(f, "clock jump of {offset} at {target}"),
            Action::Clock { offset, drift } if offset.size.0.is_zero() => {
                write!(f, "clock drift of {drift:+}s a second at {target}")
            }
            Action::Clock { offset, drift } => {
                write!(f, "clock jump of {offset} and drift of {drift:+}s a second at {target}")
            }
            Action::ProviderHangs {} => write!(f, "hanging provider"),
            Action::ProviderFails {} => write!(f, "failing provider"),
            Action::CertificateExpires {} => write!(f, "expired certificate at {target}"),
        }
    }
}
