//! Measures full-text search in messages.

use crate::figures::{Figures, Times};
use crate::site::Site;
use anyhow::{Result, ensure};
use serde_json::json;
use std::time::Duration;
use store::args;
use tokio::time::{Instant, sleep};

const WORDS_EACH: u64 = 12;
const VOCABULARY: f64 = 50_000.0;
const SEARCHES: u64 = 50;
/// For each conversation.
const INDEXING_MAX: Duration = Duration::from_millis(20);

fn word(rank: u64) -> String {
    format!("w{rank}")
}

/// Only the first message of this contact has it.
fn own_word(contact: u64) -> String {
    format!("order{contact}")
}

/// Made-up words, as uneven as real ones: a word's share is inverse to its rank.
pub fn text(contact: u64, number: i64) -> String {
    let first = (contact * 16 + number.cast_unsigned()) * WORDS_EACH;
    let draw = |position: u64| {
        let mixed = position.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let mixed = (mixed ^ mixed >> 29).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        word(VOCABULARY.powf(mixed as f64 / u64::MAX as f64) as u64)
    };
    let own = (number == 1).then(|| own_word(contact));
    (first..first + WORDS_EACH).map(draw).chain(own).collect::<Vec<_>>().join(" ")
}

pub async fn measure(site: &Site, contacts: u64, figures: &mut Figures) -> Result<()> {
    index(site, contacts, figures).await?;
    let mut staff = site.staff(0).await?;
    let kinds: [(&str, &dyn Fn(u64) -> String); 5] = [
        ("a word of one message", &|step| own_word(step * 7_919_993 % contacts)),
        ("a word of rank 500", &|step| word(500 + step)),
        ("a word of rank 100", &|step| word(100 + step)),
        ("a word of rank 1", &|step| word(1 + step % 5)),
        ("two words of rank 100", &|step| format!("{} {}", word(100 + step), word(101 + step))),
    ];
    for (label, query) in kinds {
        let mut times = Vec::new();
        for query in (0..SEARCHES).map(query) {
            let start = Instant::now();
            let found =
                staff.post("/api/conversations/history", json!({ "filter": { "search": query } })).await?;
            times.push(start.elapsed());
            ensure!(found["rows"].get(0).is_some(), "'{query}' was not found");
        }
        figures.add_times(label, &Times::new(times));
    }
    Ok(())
}

/// Enables the search, and waits until all old messages are indexed.
async fn index(site: &Site, contacts: u64, figures: &mut Figures) -> Result<()> {
    let start = Instant::now();
    site.staff(0).await?.post("/api/search/save", json!({ "is_enabled": true })).await?;
    let pending = "SELECT id FROM account WHERE reindex_below <> ''
        UNION ALL SELECT id FROM conversation WHERE is_indexed = 0 LIMIT 1";
    while !site.database.query(pending, args![]).await?.is_empty() {
        ensure!(start.elapsed() < INDEXING_MAX.mul_f64(contacts as f64), "the indexing does not end");
        sleep(Duration::from_millis(500)).await;
    }
    figures.add("conversations indexed a second", contacts as f64 / start.elapsed().as_secs_f64());
    Ok(())
}
