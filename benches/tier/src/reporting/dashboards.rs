//! Measures the default dashboards over HTTP, compared with the same queries in plain SQL.

use super::plain_sql::{Plain, Table};
use super::statements::Selection;
use super::year::Year;
use super::{ADMINISTRATOR, SUPERVISED, SUPERVISOR};
use crate::Args;
use crate::figures::{Times, rounded};
use crate::site::Site;
use anyhow::{Context, Result};
use reports::library::{Report, defaults};
use reports::{Language, Period, Query};
use serde::Deserialize;
use serde_json::json;
use std::collections::BTreeMap;
use std::time::Duration;
use tokio::time::Instant;

const DASHBOARDS: [&str; 4] = ["overview", "queues-dashboard", "agents-dashboard", "channels-dashboard"];
/// The periods beside the whole year.
const DAYS: [u64; 2] = [WEEK_DAYS, 30];
const WEEK_DAYS: u64 = 7;
const READERS: [Reader; 2] = [
    Reader { name: "administrator", desk: ADMINISTRATOR, queues: None },
    Reader { name: "supervisor", desk: SUPERVISOR, queues: Some(&SUPERVISED) },
];

#[derive(Clone, Copy)]
struct Reader {
    name: &'static str,
    desk: usize,
    queues: Option<&'static [u64]>,
}

#[derive(Deserialize)]
struct Results {
    results: Vec<Tile>,
}

#[derive(Deserialize)]
struct Tile {
    question: Query,
    answer: Answer,
}

#[derive(Deserialize)]
struct Answer {
    #[serde(flatten)]
    present: Table,
    former: Option<Table>,
}

/// The work of plain SQL on a dashboard's first tiles.
#[derive(Default)]
struct Comparison {
    time: Duration,
    tiles: usize,
    figures: usize,
}

pub async fn measure(site: &Site, year: Year, args: &Args) -> Result<()> {
    println!(
        "| dashboard | days | reader | first, ms | median, ms | plain SQL, ms | ratio | tiles | equal figures |"
    );
    println!("| --- | --- | --- | --- | --- | --- | --- | --- | --- |");
    let mut medians_ms = BTreeMap::new();
    for days in DAYS.into_iter().filter(|days| *days < year.days).chain([year.days]) {
        for reader in READERS {
            for id in DASHBOARDS {
                let outcome = measure_one(site, id, reader, &year.last_days(days), args).await;
                let median_ms = outcome.with_context(|| format!("{id}, {days} days, {}", reader.name))?;
                medians_ms.insert((id, reader.name, days), median_ms);
            }
        }
    }
    println!("\n| dashboard | reader | time of {} days, relative to a week |", year.days);
    println!("| --- | --- | --- |");
    for Reader { name, .. } in READERS {
        for id in DASHBOARDS {
            let ratio = medians_ms[&(id, name, year.days)] / medians_ms[&(id, name, WEEK_DAYS)];
            println!("| {} | {name} | {ratio:.1} |", id.trim_end_matches("-dashboard"));
        }
    }
    Ok(())
}

fn reports_of(id: &str) -> Result<Vec<Report>> {
    let content = defaults::find(id, Language::default()).context("no such dashboard")?.content;
    Ok(content.tiles().into_iter().map(|tile| tile.report).collect())
}

/// Returns the median time, in milliseconds.
async fn measure_one(site: &Site, id: &str, reader: Reader, period: &Period, args: &Args) -> Result<f64> {
    let request = json!({ "reports": reports_of(id)?, "period": period }).to_string();
    let mut http = site.staff(reader.desk).await?;
    let mut ask = async || -> Result<(Results, Duration)> {
        let start = Instant::now();
        Ok((http.send("/api/reports/ask", request.clone().into()).await?, start.elapsed()))
    };
    let (Results { results: tiles }, first) = ask().await?;
    let mut times = Vec::new();
    for _ in 0..args.rounds {
        times.push(ask().await?.1);
    }
    let median_ms = Times::new(times).percentile_ms(50);

    let plain = compare(site, reader, &tiles, Duration::from_secs(args.sql_seconds)).await?;
    let plain_ms = plain.time.as_secs_f64() * 1e3;
    let over = if plain.tiles < tiles.len() { "over " } else { "" };
    let cells = [
        id.trim_end_matches("-dashboard").to_owned(),
        period.days().to_string(),
        reader.name.to_owned(),
        rounded(first.as_secs_f64() * 1e3),
        rounded(median_ms),
        format!("{over}{}", rounded(plain_ms)),
        format!("{over}{}", rounded(plain_ms / median_ms)),
        format!("{} of {}", plain.tiles, tiles.len()),
        plain.figures.to_string(),
    ];
    println!("| {} |", cells.join(" | "));
    Ok(median_ms)
}

/// It starts no tile once it has taken `time_max`.
async fn compare(site: &Site, reader: Reader, tiles: &[Tile], time_max: Duration) -> Result<Comparison> {
    let mut comparison = Comparison::default();
    for Tile { question, answer } in tiles {
        if comparison.time >= time_max {
            break;
        }
        let former_period = question.period.previous();
        let former = answer.former.as_ref().map(|table| (&former_period, table));
        for (period, table) in [(&question.period, &answer.present)].into_iter().chain(former) {
            let selection = Selection { period, groupings: &question.groupings, queues: reader.queues };
            let start = Instant::now();
            let plain = Plain::ask(site.database.as_ref(), selection, &question.measures).await?;
            comparison.time += start.elapsed();
            comparison.figures +=
                plain.check(table).with_context(|| format!("tile {}", comparison.tiles + 1))?;
        }
        comparison.tiles += 1;
    }
    Ok(comparison)
}
