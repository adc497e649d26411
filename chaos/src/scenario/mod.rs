//! A scenario's file (docs/reference/scenarios.md).

mod fault;
mod load;
mod member;
mod plan;
#[cfg(test)]
mod tests;
mod time;

pub use fault::{Action, Fault};
pub use load::{Centre, Load};
pub use member::{Layout, Member, Targets};
pub use plan::Plan;
pub use time::{Offset, Span};

use anyhow::{Context, Result, ensure};
use serde::{Deserialize, Serialize};
use std::path::Path;
use std::time::Duration;

/// A run keeps every call and message in memory.
pub const RUN_MAX: Duration = Duration::from_secs(6 * 3_600);
const FAULTS_MAX: usize = 200;
const FILE_BYTES_MAX: u64 = 1 << 20;

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Scenario {
    /// By default that of its file.
    pub name: String,
    /// The report's subtitle.
    pub question: String,
    pub seed: u32,
    pub load: Load,
    pub steady: Steady,
    pub bounds: Bounds,
    pub abort: Abort,
    pub machine: Machine,
    pub kubernetes: Kubernetes,
    #[serde(rename = "fault")]
    pub faults: Vec<Fault>,
}

/// The state before the first fault, and after recovery.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Steady {
    /// The time for which it must hold.
    #[serde(rename = "for")]
    pub lasts: Span,
    /// The longest wait for it.
    pub within: Span,
    pub without_offers: Span,
    pub without_messages: Span,
    pub message_delay: Span,
}

impl Default for Steady {
    fn default() -> Self {
        Self {
            lasts: Span::seconds(5),
            within: Span::seconds(90),
            without_offers: Span::seconds(1),
            without_messages: Span::seconds(2),
            message_delay: Span::seconds(2),
        }
    }
}

/// The most that each fault may cost.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Bounds {
    pub without_offers: Option<Span>,
    pub without_messages: Option<Span>,
    pub message_delay: Option<Span>,
    pub recovery: Option<Span>,
    pub without_audio: Option<Span>,
    /// Of the whole run: audio that was heard and is missing from its recording.
    pub recording_loss: Option<Span>,
    /// Of the whole run: packets of audio that did not reach the other phone.
    pub lost_packets: Option<u64>,
    /// Of the whole run: requests that were given up after their retries.
    pub failed_requests: u64,
}

impl Bounds {
    pub fn except_audio(&self) -> Self {
        Self { without_audio: None, recording_loss: None, lost_packets: None, ..self.clone() }
    }
}

/// The conditions that end a run at once.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Abort {
    pub without_offers: Option<Span>,
    pub without_messages: Option<Span>,
    /// Alerts that must not ring.
    pub alerts: Vec<String>,
}

/// The installation that the kit starts itself.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Machine {
    pub nodes: u8,
}

impl Default for Machine {
    fn default() -> Self {
        Self { nodes: 3 }
    }
}

/// The label selectors of an installation's pods.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Kubernetes {
    pub nodes: String,
    pub instances: String,
    pub database: Option<String>,
    pub standby: Option<String>,
    /// The mount path of their data.
    pub database_volume: String,
}

impl Default for Kubernetes {
    fn default() -> Self {
        Self {
            nodes: "app.kubernetes.io/name=centralita".to_owned(),
            instances: "app.kubernetes.io/name=centralita-web".to_owned(),
            database: None,
            standby: None,
            database_volume: "/var/lib/postgresql/data".to_owned(),
        }
    }
}

impl Scenario {
    pub fn read(path: &Path) -> Result<Self> {
        let read = || {
            let size =
                std::fs::metadata(path).context("give a TOML file, such as one of chaos/scenarios")?.len();
            ensure!(size <= FILE_BYTES_MAX, "it has over 1 MiB: is it a scenario?");
            let text = String::from_utf8(std::fs::read(path)?).ok().context("save the scenario as UTF-8")?;
            let table: toml::Table = toml::from_str(&text)?;
            let faults = table.get("fault").and_then(toml::Value::as_array).into_iter().flatten();
            for (number, fault) in (1..).zip(faults.filter_map(toml::Value::as_table)) {
                Fault::check_keys(fault).with_context(|| format!("fault {number}"))?;
            }
            let mut scenario: Self = toml::from_str(&text)?;
            if scenario.name.trim().is_empty() {
                scenario.name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            }
            scenario.load.locate(path);
            scenario.check()?;
            anyhow::Ok(scenario)
        };
        read().with_context(|| path.display().to_string())
    }

    /// The alerts that it demands or forbids.
    pub fn alerts(&self) -> impl Iterator<Item = &String> {
        self.faults.iter().flat_map(|fault| &fault.alerts).chain(&self.abort.alerts)
    }

    fn check(&self) -> Result<()> {
        ensure!(matches!(self.machine.nodes, 3 | 5), "machine.nodes must be 3 or 5");
        ensure!(self.faults.len() <= FAULTS_MAX, "a scenario has at most {FAULTS_MAX} faults");
        ensure!(self.steady.lasts.0 >= Duration::from_secs(1), "steady.for must be 1s or more");
        ensure!(self.steady.within > self.steady.lasts, "steady.within must be longer than steady.for");
        self.load.check()?;
        let of_messages =
            [self.bounds.without_messages, self.bounds.message_delay, self.abort.without_messages];
        ensure!(
            self.load.centre.is_some() || of_messages.iter().all(Option::is_none),
            "a bound or an abort about messages needs load.centre: add it, or remove them"
        );
        ensure!(
            self.load.phone_calls > 0 || self.bounds == self.bounds.except_audio(),
            "a bound about audio or recordings needs load.phone_calls: add it, or remove the bound"
        );
        let has_sms = self.load.profile()?.is_some_and(|profile| profile.has_sms());
        for (number, fault) in (1..).zip(&self.faults) {
            fault.check(has_sms).with_context(|| format!("fault {number}"))?;
        }
        Ok(())
    }
}
