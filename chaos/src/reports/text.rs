//! Plans and verdicts for a terminal.

use super::verdict::{Impact, Response, Verdict};
use crate::checks::alerts::State;
use crate::scenario::{Abort, Bounds, Plan, Span};
use comfy_table::{CellAlignment, ContentArrangement, Table, presets};

pub(super) const FIGURES: [&str; 5] =
    ["without offers", "without messages", "slowest message", "longest wait for an agent", "recovery"];

pub fn seconds(seconds: f64) -> String {
    if seconds < 0.9995 { format!("{:.0} ms", seconds * 1_000.0) } else { format!("{seconds:.1} s") }
}

/// In the order of [`FIGURES`].
pub(super) fn figures(impact: &Impact) -> [String; 5] {
    let figure = |figure: Option<f64>| figure.map_or_else(|| "–".to_owned(), seconds);
    [
        seconds(impact.without_offers_s),
        figure(impact.without_messages_s),
        figure(impact.message_delay_s),
        figure(impact.first_turn_s),
        impact.recovery_s.map_or_else(|| "not seen".to_owned(), seconds),
    ]
}

pub fn response(Response { alert, state, owed }: &Response) -> String {
    let duty = match owed {
        State::Silent => "",
        _ if state >= owed => ", as it should",
        State::Pending => ", but should have been pending",
        State::Rang => ", but should have rung",
    };
    format!("{alert} {}{duty}", state.words())
}

fn table(heads: &[&str]) -> Table {
    let mut table = Table::new();
    table.load_style(presets::UTF8_FULL_CONDENSED);
    table.set_content_arrangement(ContentArrangement::Dynamic).set_header(heads);
    table
}

/// The limits that are set, such as "5s without offers".
fn limits(limits: &[(Option<Span>, &str)]) -> Vec<String> {
    limits.iter().filter_map(|(most, words)| most.map(|most| format!("{most} {words}"))).collect()
}

/// `None` if there are none for a fault.
pub fn bounds(bounds: &Bounds) -> Option<String> {
    let mut set = limits(&[
        (bounds.without_offers, "without offers"),
        (bounds.without_messages, "without messages"),
        (bounds.message_delay, "for a message"),
        (bounds.recovery, "to recover"),
        (bounds.without_audio, "without audio"),
        (bounds.recording_loss, "missing from a recording"),
    ]);
    set.extend(bounds.lost_packets.map(|most| format!("{most} lost packets")));
    (!set.is_empty()).then(|| format!("at most {}", set.join(", ")))
}

fn aborts(abort: &Abort) -> String {
    let mut causes =
        limits(&[(abort.without_offers, "without offers"), (abort.without_messages, "without messages")]);
    causes.extend(abort.alerts.iter().cloned());
    causes.push("a repeated or overtaken message".to_owned());
    causes.join(", ")
}

pub fn plan(plan: &Plan) -> String {
    let mut faults = table(&["at", "for", "fault", "alerts that should notice it"]);
    for fault in &plan.faults {
        faults.add_row([
            fault.at.to_string(),
            fault.lasts.to_string(),
            fault.to_string(),
            fault.alerts.join(", "),
        ]);
    }
    let centre = if plan.load.centre.is_some() { ", and a centre" } else { "" };
    let phone_calls = match plan.load.phone_calls {
        0 => String::new(),
        count => format!(", {count} phone calls"),
    };
    let steady = &plan.steady;
    let mut state = format!("an offer in each probe every {}", steady.without_offers);
    if plan.load.centre.is_some() {
        state += &format!(
            ", a message every {}, none later than {}",
            steady.without_messages, steady.message_delay
        );
    }
    let lines = [
        format!("{}, seed {}. {}", plan.name, plan.seed, plan.question),
        format!(
            "load: {} calls a second in each of {} probes{phone_calls}{centre}",
            plan.load.calls, plan.load.probes
        ),
        format!("steady state, for {}: all members, {state}", steady.lasts),
        format!("bounds of each fault: {}", bounds(&plan.bounds).as_deref().unwrap_or("none")),
        format!("abort at: {}", aborts(&plan.abort)),
        faults.to_string(),
    ];
    lines.join("\n")
}

pub fn verdict(verdict: &Verdict) -> String {
    let mut lines = Vec::new();
    if !verdict.faults.is_empty() {
        let mut faults = table(&[&["fault"], &FIGURES[..]].concat());
        for impact in &verdict.faults {
            faults.add_row([impact.fault.clone()].into_iter().chain(figures(impact)));
        }
        faults.column_iter_mut().skip(1).for_each(|column| column.set_cell_alignment(CellAlignment::Right));
        lines.push(faults.to_string());
    }
    for check in &verdict.checks {
        lines.push(format!("{:<8}{}: {}", check.status.word(), check.name, check.summary));
        lines.extend(check.findings.iter().map(|finding| format!("          {finding}")));
    }
    lines.push(format!("{} has {}", verdict.name, if verdict.passed { "passed" } else { "FAILED" }));
    lines.join("\n")
}
