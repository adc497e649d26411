//! The report as a self-contained HTML page.

use super::figures::{Delivery, Measure, Report, Sample, Stage};
use super::table::{self, Table};
use super::usage::GENERATOR;
use crate::report::CannotDraw;
use crate::report::html::{self, Tile, escaped};
use crate::report::plots::{self, Axis, BLUE, Curve, ORANGE, Style};

const PLOTTED: [(Measure, &str); 7] = [
    (Measure::ToDesk, "Customer to desk"),
    (Measure::ToCustomer, "Agent to customer"),
    (Measure::Acknowledged, "Acknowledgement"),
    (Measure::Wait, "A new conversation's wait"),
    (Measure::CallAnswer, "A call's wait"),
    (Measure::Reconnect, "A desk's return"),
    (Measure::Inbox, "Reading the inbox"),
];

/// Renders the page.
///
/// # Errors
/// A chart cannot be drawn.
pub fn page(report: &Report) -> Result<String, CannotDraw> {
    let mut page = html::opening("A centre under load", &escaped(&table::subject(report)));
    page += &html::tiles(&tiles(report));
    let faults: String = report.faults().iter().map(|fault| format!("<li>{}</li>", escaped(fault))).collect();
    if !faults.is_empty() {
        page += &format!("<div class=\"card above\"><h2>The run has failed</h2><ul>{faults}</ul></div>\n");
    }
    page += "<div class=\"cards\">\n";
    if report.is_search {
        html::card(&mut page, "Customer to desk, by load", &by_load(report)?);
    }
    if let Some(stage) = report.main_stage() {
        add_plots(&mut page, stage)?;
    }
    page += "</div>\n";
    page.extend(table::tables(report).iter().map(drawn));
    Ok(page + "</body></html>\n")
}

fn tiles(report: &Report) -> Vec<Tile> {
    let good = |name, value| Tile { name, value, is_bad: false };
    let fault = |name, count: u64| Tile { name, value: count.to_string(), is_bad: count > 0 };
    let mut tiles = Vec::new();
    if let Some(stage) = report.main_stage() {
        tiles.push(good("messages a second", format!("{:.1}", stage.messages_per_s)));
        if let Some(times) = stage.times.get(&Measure::ToDesk) {
            tiles.push(good("to the desk, median", table::ms(times.p50_ms) + " ms"));
            tiles.push(good("to the desk, p99", table::ms(times.p99_ms) + " ms"));
        }
    }
    let Delivery { acknowledged, missing, repeated, out_of_order } = report.delivery;
    tiles.push(good("acknowledged", acknowledged.to_string()));
    tiles.extend([
        fault(report.word_for_missing(), missing),
        fault("repeated", repeated),
        fault("out of order", out_of_order),
    ]);
    tiles
}

fn add_plots(page: &mut String, stage: &Stage) -> Result<(), CannotDraw> {
    let time =
        Axis { name: "seconds since the start", end: stage.samples.last().map_or(1.0, |last| last.at_s) };
    let curve = |value: &dyn Fn(&Sample) -> Option<f64>| -> Curve {
        stage.samples.iter().filter_map(|sample| Some((sample.at_s, value(sample)?))).collect()
    };
    let messages = curve(&|sample| Some(sample.messages_per_s));
    let plot = plots::curves(time, "messages a second", &[("acknowledged", &messages, Style::Filled(BLUE))])?;
    html::card(page, "Messages", &plot);
    let open = curve(&|sample| Some(sample.open_conversations as f64));
    html::card(
        page,
        "Conversations",
        &plots::curves(time, "conversations", &[("open", &open, Style::Filled(BLUE))])?,
    );
    for (measure, title) in PLOTTED.iter().filter(|(measure, _)| stage.times.contains_key(measure)) {
        let median = curve(&|sample| sample.p50_ms.get(measure).copied());
        let high = curve(&|sample| sample.p99_ms.get(measure).copied());
        html::card(page, title, &percentiles(time, &median, &high)?);
    }
    for name in stage.usage.keys().filter(|name| *name != GENERATOR) {
        let memory = curve(&|sample| Some(sample.processes.get(name)?.memory_mib));
        let plot = plots::curves(time, "MiB", &[("resident", &memory, Style::Filled(BLUE))])?;
        html::card(page, &format!("Memory of {}", escaped(name)), &plot);
    }
    Ok(())
}

fn by_load(report: &Report) -> Result<String, CannotDraw> {
    let mut stages: Vec<&Stage> = report.stages.iter().collect();
    stages.sort_by(|one, other| one.speed.total_cmp(&other.speed));
    let curve = |percent| -> Curve {
        let point =
            |stage: &&Stage| Some((stage.speed, stage.times.get(&Measure::ToDesk)?.percentile_ms(percent)));
        stages.iter().filter_map(point).collect()
    };
    let speed =
        Axis { name: "times the profile's speed", end: stages.last().map_or(1.0, |stage| stage.speed) };
    percentiles(speed, &curve(50.0), &curve(99.0))
}

fn percentiles(axis: Axis, median: &Curve, high: &Curve) -> Result<String, CannotDraw> {
    plots::curves(
        axis,
        "ms",
        &[("99th percentile", high, Style::Thin(ORANGE)), ("median", median, Style::Line(BLUE))],
    )
}

fn drawn(Table { title, heads, first_number, rows }: &Table) -> String {
    let row = |tag: &str, cells: &mut dyn Iterator<Item = &str>| -> String {
        let cell = |(place, text)| {
            let class = if place < *first_number { " class=\"words\"" } else { "" };
            format!("<{tag}{class}>{}</{tag}>", escaped(text))
        };
        format!("<tr>{}</tr>\n", cells.enumerate().map(cell).collect::<String>())
    };
    let head = row("th", &mut heads.iter().copied());
    let body: String = rows.iter().map(|cells| row("td", &mut cells.iter().map(String::as_str))).collect();
    format!("<div class=\"card wide\"><h2>{title}</h2><table>\n{head}{body}</table></div>\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_a_refusal_stay_text() {
        let words = "<script>alert(1)</script>";
        let stage = Stage {
            failures: [(words.to_owned(), 1)].into(),
            breaches: vec![words.into()],
            ..Stage::default()
        };
        let page = page(&Report { stages: vec![stage], is_search: true, ..Report::default() }).unwrap();
        assert!(!page.contains("<script"));
        assert_eq!(page.matches("&lt;script&gt;").count(), 3);
    }
}
