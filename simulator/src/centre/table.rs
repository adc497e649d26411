//! The report's tables and sentences, and their form for a terminal.

use super::figures::{Delivery, Measure, Report, Stage};
use super::usage::{Memory, Trend, Usage};
use comfy_table::{CellAlignment, presets};

/// A table whose columns from `first_number` on are numbers.
pub(super) struct Table {
    pub(super) title: &'static str,
    pub(super) heads: &'static [&'static str],
    pub(super) first_number: usize,
    pub(super) rows: Vec<Vec<String>>,
}

/// The tables that have rows.
pub(super) fn tables(report: &Report) -> Vec<Table> {
    let mut tables = Vec::new();
    tables.extend(report.is_search.then(|| stages(report)));
    tables.extend(
        report.main_stage().into_iter().flat_map(|stage| [times(stage), processes(stage), troubles(stage)]),
    );
    tables.retain(|table| !table.rows.is_empty());
    tables
}

fn stages(report: &Report) -> Table {
    let row = |stage: &Stage| {
        let to_desk = stage.times.get(&Measure::ToDesk).cloned().unwrap_or_default();
        let result = stage.breaches.first().map_or("held", String::as_str).to_owned();
        let rate = format!("{:.0}", stage.messages_per_s);
        vec![result, format!("{:.2}", stage.speed), rate, ms(to_desk.p50_ms), ms(to_desk.p99_ms)]
    };
    let heads = &["stage", "speed", "messages a second", "to_desk p50 ms", "to_desk p99 ms"];
    Table { title: "Stages", heads, first_number: 1, rows: report.stages.iter().map(row).collect() }
}

fn times(stage: &Stage) -> Table {
    let rows = stage.times.iter().map(|(measure, times)| {
        let (name, meaning) = (measure.name(), measure.meaning().to_owned());
        vec![name, meaning, times.count.to_string(), ms(times.p50_ms), ms(times.p99_ms), ms(times.max_ms)]
    });
    let heads = &["measure", "time of", "count", "p50 ms", "p99 ms", "max ms"];
    Table { title: "Times", heads, first_number: 2, rows: rows.collect() }
}

fn processes(stage: &Stage) -> Table {
    let rows = stage.usage.iter().map(|(name, Usage { cores, ms_per_message, memory })| {
        let Memory { min_mib, max_mib, mib_per_hour, trend } = memory;
        let trend = match trend {
            Trend::TooShort => "too short a run to tell".to_owned(),
            Trend::Level => format!("none: {mib_per_hour:+.0} MiB an hour"),
            Trend::Rising => format!("rising: {mib_per_hour:+.0} MiB an hour"),
            Trend::Falling => format!("falling: {mib_per_hour:+.0} MiB an hour"),
        };
        let per_message = ms_per_message.map(|ms| format!("{ms:.2}")).unwrap_or_default();
        vec![name.clone(), format!("{cores:.2}"), per_message, format!("{min_mib:.0} to {max_mib:.0}"), trend]
    });
    let heads = &["process", "cores", "ms a message", "memory MiB", "trend of memory"];
    Table { title: "Processes", heads, first_number: 1, rows: rows.collect() }
}

fn troubles(stage: &Stage) -> Table {
    let rows = [("given up", &stage.failures), ("tried again", &stage.retries)].into_iter().flat_map(
        |(fate, causes)| {
            causes.iter().map(move |(cause, count)| vec![fate.to_owned(), cause.clone(), count.to_string()])
        },
    );
    Table { title: "Refusals", heads: &["request", "cause", "count"], first_number: 2, rows: rows.collect() }
}

pub(super) fn ms(value: f64) -> String {
    if value < 100.0 { format!("{value:.1}") } else { format!("{value:.0}") }
}

pub(super) fn counted(count: usize, thing: &str) -> String {
    format!("{count} {thing}{}", if count == 1 { "" } else { "s" })
}

/// The centre, and the part of it that the figures cover.
pub(super) fn subject(report: &Report) -> String {
    let mut text = format!("{} in {}", counted(report.agents, "agent"), counted(report.queues, "queue"));
    if report.backlog > 0 {
        text += &format!(", a backlog of {}", report.backlog);
    }
    if report.generator_count > 1 {
        text += &format!(", by {} of {} generators", report.generators.len(), report.generator_count);
    }
    if let Some(Stage { conversations, duration_s, speed, .. }) = report.main_stage() {
        text += &format!(
            "; {} in {duration_s:.0} s, at {speed:.2} times the profile's speed",
            counted(*conversations as usize, "conversation")
        );
    }
    text
}

/// The report as text.
#[must_use]
pub fn table(report: &Report) -> String {
    let mut lines = vec![subject(report)];
    for Table { heads, first_number, rows, .. } in tables(report) {
        let mut drawn = comfy_table::Table::new();
        drawn.load_style(presets::UTF8_FULL_CONDENSED);
        drawn.set_header(heads).add_rows(rows);
        drawn
            .column_iter_mut()
            .skip(first_number)
            .for_each(|column| column.set_cell_alignment(CellAlignment::Right));
        lines.push(drawn.to_string());
    }
    if let Some(stage) = report.main_stage() {
        let is_limit = report.is_search && report.limit().is_some();
        let label = if is_limit { "the most that held" } else { "load" };
        lines.push(format!("{label}: {:.1} messages a second", stage.messages_per_s));
    }
    let Delivery { acknowledged, missing, repeated, out_of_order } = report.delivery;
    lines.push(format!(
        "messages: {acknowledged} acknowledged, {missing} {}, {repeated} repeated, {out_of_order} out of order",
        report.word_for_missing()
    ));
    lines.join("\n") + "\n"
}
