//! An agent's Cases screen, which reads its rows and the counts of its views as often as the page does.

use super::figures::Measure;
use super::handling::Agent;
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use serde_json::{Value, json};
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{Instant, sleep};

const ROWS_EVERY: Duration = Duration::from_secs(10);
/// The counts are read with every third reading of the rows.
const READINGS_PER_COUNT: usize = 3;

/// The filters of the built-in views that the page counts.
fn counted_views() -> Value {
    json!([
        { "is_in_inbox": true },
        { "is_waiting": true },
        { "is_mine": true },
        { "is_followed": true },
        { "states": ["pending"] },
        { "states": ["on_hold"] },
        {},
        { "states": ["solved"] },
        { "removal": "spam" },
    ])
}

pub(super) async fn run(agent: Arc<Agent>, mut random: ChaCha8Rng) {
    sleep((ROWS_EVERY * READINGS_PER_COUNT as u32).mul_f64(random.random())).await;
    for reading in 0.. {
        read(&agent, "/api/cases", json!({ "filter": {}, "order": "priority" })).await;
        if reading % READINGS_PER_COUNT == 0 {
            read(&agent, "/api/cases/count", json!({ "filters": counted_views() })).await;
        }
        sleep(ROWS_EVERY).await;
    }
}

async fn read(agent: &Agent, path: &str, request: Value) {
    let (began, meter) = (Instant::now(), &agent.shared.meter);
    match agent.caller().post(path, request).await {
        Ok(()) => meter.record(Measure::Cases, began),
        Err(fault) => meter.note_failure(fault),
    }
}
