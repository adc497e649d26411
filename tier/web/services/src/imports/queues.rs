//! Imports and exports rows of queues. The name identifies a queue, and an empty cell keeps the current value.

use super::cells;
use super::queue_names::Queues;
use super::report::Changes;
use super::sheet::{Column, Record, tidy};
use super::shown::shown;
use super::{Job, Key, Part, Row, Seen, Step};
use crate::people::PeopleEditor;
use messages::base::limits;
use messages::staff::people::fold;
use messages::wording;
use proto::v1;
use web_base::cluster::directory;
use web_base::{Problem, Result};

/// The titles of an export, in the order of [`QueueValues::cells`].
pub(super) const TITLES: [&str; 6] =
    ["name", "target_percent", "target_seconds", "dispositions", "disposition_required", "wrap_up_seconds"];

/// The cluster's limits, which a preview must know too.
const DISPOSITIONS_MAX: usize = 256;
const SECONDS_MAX: u32 = 24 * 3_600;

/// A queue's settings with its target.
#[derive(Clone)]
pub(super) struct QueueValues {
    settings: v1::QueueSettings,
    target: Option<v1::ServiceTarget>,
}

pub(super) async fn run(
    job: &Job<'_>,
    records: &[Record],
    seen: &mut Seen,
    step: Step,
    part: &mut Part,
) -> Result {
    let editor = PeopleEditor::new(job.store, job.cluster, job.domain).on_behalf_of(&job.actor.email);
    let all = editor.queues_with_settings().await?;
    let names = Queues::new(all.iter().cloned().map(directory::queue).collect());
    for record in records {
        let mut row = Row::of(record);
        let outcome = match check(record, &names, &all, &mut row, seen) {
            Ok((queue, wanted)) if step == Step::Apply && row.has_effect() => {
                save(&editor, queue, wanted).await
            }
            checked => checked.map(drop),
        };
        outcome.or_else(|problem| row.refuse(problem))?;
        part.rows.push(row);
    }
    Ok(())
}

/// The row's queue unless it is new, and the values that the row wants.
fn check<'a>(
    record: &Record,
    names: &Queues,
    all: &'a [v1::Queue],
    row: &mut Row,
    seen: &mut Seen,
) -> Result<(Option<&'a v1::Queue>, QueueValues)> {
    record.check()?;
    let typed = record.get(Column::Name);
    let name = limits::required("name", typed)?;
    // An older queue's name may have surplus spaces, which a new one loses.
    let id = match names.find(typed, &[])?.pop() {
        Some(id) => Some(id),
        None => names.find(&name, &[])?.pop(),
    };
    let queue = id.and_then(|id| all.iter().find(|queue| queue.id == id));
    // Such a row is a ruled line, or the end of a pasted block.
    if queue.is_none() && name.chars().all(|letter| letter.is_ascii_punctuation()) {
        return Err(Problem::wrong(wording!(
            "import_no_queue_name",
            "'{name}' is not a name for a queue: remove this row, or write a name",
            name
        )));
    }
    row.claim(vec![key(&name, queue, names)], seen)?;
    let present = queue.map_or_else(|| QueueValues::new(&name), QueueValues::of);
    let wanted = present.with_row(record)?;
    let before = if queue.is_some() { present.cells() } else { Default::default() };
    let mut changes = Changes::default();
    for ((title, before), after) in TITLES.iter().zip(before).zip(wanted.cells()) {
        changes.compare(title, &before, &after);
    }
    row.outcome = changes.outcome(queue.is_none());
    Ok((queue, wanted))
}

/// A queue has the same key before and after an earlier part of the file creates it. Only namesakes go by their ids.
fn key(name: &str, queue: Option<&v1::Queue>, names: &Queues) -> Key {
    match queue {
        Some(queue) if names.is_shared(name) => Key::of(&["id", &queue.id]),
        _ => Key::of(&[&fold(name)]),
    }
}

async fn save(editor: &PeopleEditor<'_>, queue: Option<&v1::Queue>, wanted: QueueValues) -> Result {
    let Some(queue) = queue else { return editor.create_queue(&wanted.settings, wanted.target).await };
    let change = editor.change_queue(queue, |settings, target| {
        *settings = wanted.settings;
        *target = wanted.target;
    });
    change.await
}

impl QueueValues {
    fn new(name: &str) -> Self {
        Self { settings: PeopleEditor::new_queue_settings(name), target: None }
    }

    pub(super) fn of(queue: &v1::Queue) -> Self {
        let target = queue.policy.as_ref().and_then(|state| state.policy.as_ref()?.target);
        Self { settings: queue.settings.clone().unwrap_or_default(), target }
    }

    pub(super) fn cells(&self) -> [String; 6] {
        let Self { settings, target } = self;
        [
            settings.name.clone(),
            target.map(|target| target.percent.to_string()).unwrap_or_default(),
            target.map(|target| in_seconds(target.within_ms)).unwrap_or_default(),
            cells::joined(&settings.dispositions),
            if settings.disposition_required { "yes" } else { "no" }.to_owned(),
            in_seconds(settings.wrap_up_max_ms),
        ]
    }

    fn with_row(&self, record: &Record) -> Result<Self> {
        let mut settings = self.settings.clone();
        settings.dispositions = dispositions(record.get(Column::Dispositions), &settings.dispositions)?;
        if let Some(typed) = record.all(Column::DispositionRequired).next() {
            settings.disposition_required = yes_or_no(typed)?;
        }
        if let Some(typed) = record.all(Column::WrapUpSeconds).next() {
            settings.wrap_up_max_ms = if cells::says_none(typed) {
                0
            } else {
                milliseconds(typed, Some(settings.wrap_up_max_ms), 0)?
            };
        }
        let target =
            target(record.get(Column::TargetPercent), record.get(Column::TargetSeconds), self.target)?;
        Ok(Self { settings, target })
    }
}

fn in_seconds(time_ms: u64) -> String {
    std::time::Duration::from_millis(time_ms).as_secs_f64().to_string()
}

/// A cell has whole seconds, unless it repeats the present time.
fn milliseconds(typed: &str, present_ms: Option<u64>, min: u32) -> Result<u64> {
    if let Some(present_ms) =
        present_ms.filter(|present_ms| in_seconds(*present_ms) == typed.replace(',', "."))
    {
        return Ok(present_ms);
    }
    let seconds = cells::seconds(typed).filter(|seconds| (min..=SECONDS_MAX).contains(seconds));
    seconds.map(|seconds| u64::from(seconds) * 1_000).ok_or_else(|| {
        let (typed, max) = (shown(typed), SECONDS_MAX);
        Problem::wrong(wording!(
            "import_no_seconds",
            "'{typed}' is not a time: write a whole number of seconds from {min} to {max}",
            typed,
            min,
            max
        ))
    })
}

fn target(
    percent: &str,
    seconds: &str,
    present: Option<v1::ServiceTarget>,
) -> Result<Option<v1::ServiceTarget>> {
    if percent.is_empty() && seconds.is_empty() {
        return Ok(present);
    }
    if [percent, seconds].iter().all(|cell| cell.is_empty() || cells::says_none(cell)) {
        return Ok(None);
    }
    let present_ms = present.map(|target| target.within_ms);
    let percent =
        if percent.is_empty() { present.map(|target| target.percent) } else { Some(percentage(percent)?) };
    let within_ms = if seconds.is_empty() { present_ms } else { Some(milliseconds(seconds, present_ms, 1)?) };
    match percent.zip(within_ms) {
        Some((percent, within_ms)) => Ok(Some(v1::ServiceTarget { within_ms, percent })),
        None => Err(Problem::wrong(wording!(
            "import_half_target",
            "a new service target needs both its percentage and its seconds: fill in the other cell"
        ))),
    }
}

fn percentage(typed: &str) -> Result<u32> {
    cells::up_to_hundred(typed).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_percentage",
            "'{typed}' is not a percentage: write a whole number from 1 to 100",
            typed
        ))
    })
}

fn yes_or_no(typed: &str) -> Result<bool> {
    cells::yes_or_no(typed).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_yes_or_no",
            "'{typed}' is neither yes nor no: write one of them",
            typed
        ))
    })
}

/// Reports count by a disposition's text, so one that the queue has keeps its spelling.
fn dispositions(cell: &str, present: &[String]) -> Result<Vec<String>> {
    let own = |name: &str| present.iter().find(|own| fold(own) == fold(name));
    // An export separates with `|`. Beside that, a comma belongs to a disposition.
    let names: Vec<&str> = if cell.contains('|') && !present.iter().any(|own| own.contains('|')) {
        cell.split(['|', '\n']).map(str::trim).filter(|name| !name.is_empty()).collect()
    } else {
        cells::split(cell, |name| own(name).is_some())
    };
    if names.is_empty() || cell == tidy(&cells::joined(present)) {
        return Ok(present.to_vec());
    }
    if cells::says_none(cell) && own(cell).is_none() {
        return Ok(Vec::new());
    }
    limits::count("dispositions", names.len(), DISPOSITIONS_MAX)?;
    let mut wanted: Vec<String> = Vec::new();
    for name in names {
        let name = match own(name) {
            Some(own) => own.clone(),
            None => limits::required("name", name)?,
        };
        if !wanted.iter().any(|earlier| fold(earlier) == fold(&name)) {
            wanted.push(name);
        }
    }
    Ok(wanted)
}
