//! Measures report freshness: the time from a conversation's end until a report counts it.

use super::ADMINISTRATOR;
use crate::figures::{Times, rounded};
use crate::http::Http;
use crate::sends::Thread;
use crate::site::{INBOX_TOUCHPOINT, Site};
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const CONVERSATIONS: u32 = 8;
/// Each conversation lasts this much longer than the one before, so their ends meet the sums' job at different moments.
const STAGGER: Duration = Duration::from_millis(270);
const LOOK_PAUSE: Duration = Duration::from_millis(50);
const AGE_MAX: Duration = Duration::from_secs(60);

/// At the touchpoint of the inbox, which the year does not use.
async fn abandoned(staff: &mut Http) -> Result<f64> {
    let filter = json!({ "dimension": "touchpoint", "values": [INBOX_TOUCHPOINT] });
    let report = json!({ "data_set": "legs", "measures": ["abandoned"], "filters": [filter] });
    let answer =
        staff.post("/api/reports/ask", json!({ "reports": [report], "span": "last_7_days" })).await?;
    answer["results"][0]["answer"]["totals"][0].as_f64().with_context(|| format!("no count in {answer}"))
}

pub async fn measure(site: &Site) -> Result<()> {
    let (mut app, mut staff) = (site.inbox_app().await?, site.staff(ADMINISTRATOR).await?);
    let mut ages = Vec::new();
    for number in 1..=CONVERSATIONS {
        let thread = Thread::begin(&mut app).await?;
        sleep(STAGGER * number).await;
        let ended = Instant::now();
        thread.close(&mut app).await?;
        while abandoned(&mut staff).await? < number.into() {
            ensure!(ended.elapsed() < AGE_MAX, "a conversation's end is not counted");
            sleep(LOOK_PAUSE).await;
        }
        ages.push(ended.elapsed());
    }
    let ages = Times::new(ages);
    let [median, longest] = [50, 100].map(|percent| rounded(ages.percentile_ms(percent)));
    println!("age of figures: median {median} ms, longest {longest} ms, of {CONVERSATIONS} conversations");
    Ok(())
}
