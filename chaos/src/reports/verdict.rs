//! The result of a run, as its JSON has it. Moments are seconds from the plan's start.

use crate::checks::alerts::State;
use crate::checks::timeline::Cause;
use serde::Serialize;

#[derive(Debug, Clone, Default, Serialize)]
pub struct Verdict {
    pub name: String,
    pub question: String,
    pub seed: u32,
    /// Whether no check has failed.
    pub passed: bool,
    pub calls_acknowledged: usize,
    pub messages_acknowledged: Option<u64>,
    pub checks: Vec<Check>,
    pub faults: Vec<Impact>,
    pub troubles: Vec<Trouble>,
    pub alerts: Vec<Alert>,
    pub samples: Vec<Sample>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Passed,
    Failed,
    /// The run gave it nothing to judge.
    Skipped,
}

impl Status {
    pub fn word(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "FAILED",
            Self::Skipped => "skipped",
        }
    }
}

#[derive(Debug, Clone, Serialize)]
pub struct Check {
    pub name: &'static str,
    pub status: Status,
    /// The things that it checked, or the reason why it did not.
    pub summary: String,
    pub findings: Vec<String>,
}

impl Check {
    const FINDINGS_MAX: usize = 20;

    /// It has passed if there are no findings.
    pub fn of(name: &'static str, summary: impl Into<String>, mut findings: Vec<String>) -> Self {
        if let Some(more @ 1..) = findings.len().checked_sub(Self::FINDINGS_MAX) {
            findings.truncate(Self::FINDINGS_MAX);
            findings.push(format!("and {more} more"));
        }
        let status = if findings.is_empty() { Status::Passed } else { Status::Failed };
        Self { name, status, summary: summary.into(), findings }
    }

    pub fn skipped(name: &'static str, reason: &str) -> Self {
        Self { name, status: Status::Skipped, summary: reason.to_owned(), findings: Vec::new() }
    }
}

/// A fault and its cost, up to the next fault. Figures of messages are absent without a centre.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Impact {
    pub fault: String,
    pub began_s: f64,
    pub ended_s: f64,
    /// In the probe that had the longest gap.
    pub without_offers_s: f64,
    pub without_messages_s: Option<f64>,
    /// Of the slowest message between a customer and an agent.
    pub message_delay_s: Option<f64>,
    /// The longest wait of a new customer for an agent.
    pub first_turn_s: Option<f64>,
    /// From its end. Absent if the steady state did not return.
    pub recovery_s: Option<f64>,
    pub alerts: Vec<Response>,
}

/// An alert's response to a fault.
#[derive(Debug, Clone, Serialize)]
pub struct Response {
    pub alert: String,
    pub state: State,
    /// The least that it should have done.
    pub owed: State,
}

#[derive(Debug, Clone, Serialize)]
pub struct Trouble {
    pub cause: Cause,
    pub began_s: f64,
    pub ended_s: f64,
}

#[derive(Debug, Clone, Serialize)]
pub struct Alert {
    pub alert: String,
    pub state: State,
    pub began_s: f64,
    pub ended_s: f64,
}

/// One interval of the run.
#[derive(Debug, Clone, Serialize)]
pub struct Sample {
    pub began_s: f64,
    pub ended_s: f64,
    pub offers_per_s: f64,
    pub messages_per_s: Option<f64>,
    /// Of the slowest message that arrived in it.
    pub message_delay_s: Option<f64>,
}
