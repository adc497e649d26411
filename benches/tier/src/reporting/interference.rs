//! Measures message delivery to desks, with and without a heavy report running repeatedly.

use super::ADMINISTRATOR;
use super::year::Year;
use crate::desks::Desks;
use crate::figures::{self, Figures, Times};
use crate::measure::send_to_desks;
use crate::sends::{self, Schedule, Thread};
use crate::site::Site;
use crate::{Args, CONVERSATIONS};
use anyhow::{Result, ensure};
use serde_json::json;
use std::cell::Cell;
use tokio::time::Instant;

/// Asks until `is_over`, and returns the time of each answer. It parses none: that would delay this program's desks.
async fn ask_heavily(site: &Site, year: Year, is_over: &Cell<bool>) -> Result<Times> {
    let measures = ["arrived", "service_level", "wait_p90_ms", "handling_p90_ms", "first_reply_p90_ms"];
    let report =
        json!({ "data_set": "legs", "measures": measures, "groupings": ["agent", "queue", "month"] });
    let request = json!({ "reports": [report], "period": year.last_days(year.days) }).to_string();
    let (mut staff, mut times) = (site.staff(ADMINISTRATOR).await?, Vec::new());
    while !is_over.get() {
        let start = Instant::now();
        let answer = staff.send_for_bytes("/api/reports/ask", request.clone().into()).await?;
        times.push(start.elapsed());
        let head = String::from_utf8_lossy(&answer[..answer.len().min(500)]);
        ensure!(!head.contains("refusal"), "the heavy report is refused: {head}");
    }
    Ok(Times::new(times))
}

async fn round(
    site: &Site,
    year: Year,
    threads: &[Thread],
    desks: &mut Desks,
    args: &Args,
) -> Result<Figures> {
    eprintln!("sends alone");
    let alone = send_to_desks(site, threads, desks, Schedule::soon_at(args.rate), args.span()).await?;
    eprintln!("sends beside a heavy report");
    let is_over = Cell::new(false);
    let sending = async {
        let times = send_to_desks(site, threads, desks, Schedule::soon_at(args.rate), args.span()).await;
        is_over.set(true);
        times
    };
    let (reports, beside) = tokio::try_join!(ask_heavily(site, year, &is_over), sending)?;
    let mut figures = Figures::default();
    figures.add_times("send to desk, alone", &alone);
    figures.add_times("send to desk beside a heavy report", &beside);
    figures.add("its p99 as a multiple of the usual", beside.percentile_ms(99) / alone.percentile_ms(99));
    figures.add("the heavy report, median ms", reports.percentile_ms(50));
    Ok(figures)
}

pub async fn measure(site: &Site, year: Year, args: &Args) -> Result<()> {
    let threads = sends::begin_threads(site).await?;
    let mut desks = Desks::new();
    desks.grow_to(site, CONVERSATIONS).await?;
    desks.await_work().await?;
    desks.reads.await_calm().await?;
    // A cold instance is slow, which would flatter the ratio.
    send_to_desks(site, &threads, &mut desks, Schedule::soon_at(args.rate), args.span() / 2).await?;
    let mut rounds = Vec::new();
    for _ in 0..args.rounds {
        rounds.push(round(site, year, &threads, &mut desks, args).await?);
    }
    figures::print(&rounds, None);
    Ok(())
}
