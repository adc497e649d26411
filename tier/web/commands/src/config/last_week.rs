//! `config plan --try-last-week`: has the installation replay last week with a plan's changes, and prints the result.

use crate::failure::{Failure, Kind};
use comfy_table::Table;
use comfy_table::presets::NOTHING;
use hyper::Method;
use importer::api_client::ApiClient;
use node::terminal;
use serde::Deserialize;
use serde_json::Value;
use std::time::Duration;

const POLL: Duration = Duration::from_secs(1);

#[derive(Deserialize)]
struct Started {
    id: Option<String>,
    not_tried: Vec<String>,
}

#[derive(Deserialize)]
struct Replay {
    ended: bool,
    failure: Option<String>,
    rows: Vec<Row>,
    warnings: Vec<String>,
}

#[derive(Deserialize)]
struct Row {
    queue: Option<String>,
    large_error: bool,
    service_level: Figure,
    mean_wait_ms: Figure,
    abandoned: Figure,
}

#[derive(Deserialize)]
struct Figure {
    real: Option<f64>,
    replayed: Option<f64>,
    changed: Option<f64>,
    changed_low: Option<f64>,
    changed_high: Option<f64>,
}

pub(super) async fn try_changes(api: &ApiClient, request: &Value) -> Result<(), Failure> {
    let Started { id, not_tried } = api.send(Method::POST, "/configuration/replays", request).await?;
    if !not_tried.is_empty() {
        println!("A replay cannot try these: {}.", terminal::line(&not_tried.join(", ")));
    }
    let Some(id) = id else {
        println!("There is nothing to try on last week.");
        return Ok(());
    };
    println!("Replaying the last seven days.");
    let replay = wait_for(api, &id).await?;
    if let Some(failure) = replay.failure {
        return Err(Failure::new(Kind::Other, failure));
    }
    print(&replay);
    Ok(())
}

async fn wait_for(api: &ApiClient, id: &str) -> Result<Replay, Failure> {
    loop {
        tokio::time::sleep(POLL).await;
        let replay: Replay = api.get(&format!("/configuration/replays/{id}")).await?;
        if replay.ended {
            return Ok(replay);
        }
    }
}

fn print(replay: &Replay) {
    let mut table = Table::new();
    table.load_style(NOTHING).set_header(["Queue", "Measure", "Real", "Replayed", "Changed", "Interval"]);
    for row in &replay.rows {
        table.add_row(row.service_level.cells(&row.name(), "Service level (%)", 100.0));
        table.add_row(row.mean_wait_ms.cells("", "Average wait (s)", 0.001));
        table.add_row(row.abandoned.cells("", "Abandoned", 1.0));
    }
    println!("{}", table.trim_fmt());
    println!("Compare Changed with Replayed. The gap between Real and Replayed is the replay's own error.");
    let unreliable: Vec<String> = replay.rows.iter().filter(|row| row.large_error).map(Row::name).collect();
    if !unreliable.is_empty() {
        println!("warning: that error is large, so take these as a rough guide: {}", unreliable.join(", "));
    }
    for warning in &replay.warnings {
        println!("warning: {}", terminal::line(warning));
    }
}

impl Row {
    fn name(&self) -> String {
        terminal::line(self.queue.as_deref().unwrap_or("All queues")).into_owned()
    }
}

impl Figure {
    fn cells(&self, queue: &str, measure: &str, scale: f64) -> [String; 6] {
        let number = |value: f64| format!("{:.1}", value * scale);
        let values = [self.real, self.replayed, self.changed];
        let [real, replayed, changed] = values.map(|value| value.map_or_else(|| "-".to_owned(), number));
        let bounds = self.changed_low.zip(self.changed_high);
        let interval = bounds.map(|(low, high)| format!("{} to {}", number(low), number(high)));
        [queue.to_owned(), measure.to_owned(), real, replayed, changed, interval.unwrap_or_default()]
    }
}
