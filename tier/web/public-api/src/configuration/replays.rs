//! Tries a configuration on last week's conversations, without applying it.

use super::files::Request;
use super::names::Names;
use super::outcome::ReplayChanges;
use super::plan;
use super::sections::SECTIONS;
use crate::call::Call;
use crate::operation::Identified;
use crate::values::{NoInput, outputs};
use planning::replay::what_if::Comparison;
use web_base::{Problem, Result};
use web_services::background::planning::what_if::WhatIf;
use web_staff::planning::{jobs, what_if};
use workforce::jobs::State;
use workforce::what_if::{self as stored, Group, Warning};

/// What an idempotency key remembers of a request that had nothing to try.
const NOT_STARTED: &str = "none";

outputs! {
    #[schemars(rename = "ConfigurationReplayStart")]
    pub(crate) struct Started {
        /// `null` if none of the changes can be tried.
        id: Option<String>,
        /// The changed items that the replay leaves out, such as flows and new queues.
        not_tried: Vec<String>,
    }

    #[schemars(rename = "ConfigurationReplay")]
    pub(crate) struct Replay {
        /// Until it is true, ask again every second or so.
        ended: bool,
        /// Why it ended without a result.
        failure: Option<String>,
        /// The whole workspace, and then each queue that had work.
        rows: Vec<Row>,
        /// What the week's records lack.
        warnings: Vec<String>,
    }

    #[schemars(rename = "ConfigurationReplayRow")]
    struct Row {
        /// The queue's name, or `null` for the whole workspace.
        queue: Option<String>,
        /// Whether the replay without changes is too far from what happened to rely on.
        large_error: bool,
        service_level: Figure,
        mean_wait_ms: Figure,
        abandoned: Figure,
    }

    /// A value is `null` where there was nothing to measure. A service level is a fraction of 1.
    #[schemars(rename = "ConfigurationReplayFigure")]
    struct Figure {
        real: Option<f64>,
        /// The replay without the changes. Its distance from `real` is the replay's own error.
        replayed: Option<f64>,
        changed: Option<f64>,
        changed_low: Option<f64>,
        changed_high: Option<f64>,
    }
}

impl From<Comparison> for Figure {
    fn from(Comparison { real, replayed, changed, .. }: Comparison) -> Self {
        Self {
            real,
            replayed: replayed.map(|estimate| estimate.expected),
            changed: changed.map(|estimate| estimate.expected),
            changed_low: changed.map(|estimate| estimate.low),
            changed_high: changed.map(|estimate| estimate.high),
        }
    }
}

impl Identified for Started {
    fn id(&self) -> String {
        self.id.as_deref().unwrap_or(NOT_STARTED).to_owned()
    }
}

async fn planned_changes(Call { caller, .. }: &Call, request: Request) -> Result<ReplayChanges> {
    // This also checks the key's right to each section.
    if let Some(first) = plan::make(caller, &request).await?.problems.first() {
        return Err(Problem::invalid(format!("the plan has problems, and the first is {first}")));
    }
    let mut names = Names::load(caller).await?;
    let mut changes = ReplayChanges::default();
    for section in SECTIONS {
        if let Some(given) = request.given(section) {
            let comparison = (section.compare)(caller, &names, given).await?;
            comparison.add_to_replay(&mut names, &mut changes);
        }
    }
    Ok(changes)
}

/// Answers a retry with the replay that the first request started.
pub(crate) async fn read_started(call: &Call, id: &str) -> Result<Started> {
    let changes = planned_changes(call, call.body()?).await?;
    Ok(Started { id: (id != NOT_STARTED).then(|| id.to_owned()), not_tried: changes.not_tried })
}

pub(crate) async fn start(call: &Call, request: Request) -> Result<Started> {
    let caller = &call.caller;
    let ReplayChanges { tried, not_tried } = planned_changes(call, request).await?;
    if tried.is_empty() {
        return Ok(Started { id: None, not_tried });
    }
    let request = stored::Request::last_week(&caller.domain.settings.time_zone, caller.store().now(), tried)?;
    let job = what_if::start(caller, request).await?;
    Ok(Started { id: Some(job.id), not_tried })
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<Replay> {
    let caller = &call.caller;
    let job = jobs::of_kind::<WhatIf>(caller).await?.into_iter().find(|job| job.id == call.id());
    let job = job.ok_or_else(|| Problem::unknown("calculation"))?;
    let ended = !matches!(job.state, State::Queued | State::Running);
    let failure = job.failure.0.map(|failure| failure.message);
    let mut replay = Replay { ended, failure, rows: Vec::new(), warnings: Vec::new() };
    if job.state == State::Done {
        let report = what_if::whole_result(caller, call.id()).await?;
        replay.warnings = report.warnings.iter().map(sentence).collect();
        replay.warnings.extend(report.caveats.iter().map(ToString::to_string));
        replay.rows = report.groups.into_iter().map(row).collect();
    }
    Ok(replay)
}

fn row(Group { queue, name, series, has_large_error }: Group) -> Row {
    Row {
        queue: queue.and(Some(name)),
        large_error: has_large_error,
        service_level: series.total.service_level.into(),
        mean_wait_ms: series.total.mean_wait_ms.into(),
        abandoned: series.total.abandoned.into(),
    }
}

fn sentence(warning: &Warning) -> String {
    let days: Vec<String> = warning.days.iter().map(ToString::to_string).collect();
    format!("{}: {}", warning.gap.explanation(), days.join(", "))
}
