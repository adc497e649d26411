//! Invented use of the articles, so that the measures and the list of missing articles are not empty.

use crate::company::DOMAIN;
use articles::insights::Event;
use articles::insights::counts::{self, Counts};
use articles::insights::searches::{self, Search};
use jiff::Timestamp;
use jiff::tz::TimeZone;
use messages::{DAY_MS, Store, Tx};
use web_base::{Problem, Result};

const DAYS: i64 = 28;
/// The views of the most popular article, from Monday to Sunday.
const TOP_VIEWS: [u32; 7] = [96, 88, 81, 77, 70, 52, 41];

pub(super) async fn add_counts(tx: &Tx, articles: &[i64]) -> Result {
    for days_ago in 1..=DAYS {
        let time = Timestamp::from_millisecond(tx.now() - days_ago * DAY_MS).map_err(Problem::invalid)?;
        let date = time.to_zoned(TimeZone::system()).date();
        let top_views = TOP_VIEWS[date.weekday().to_monday_zero_offset() as usize];
        counts::add(tx, DOMAIN, &date.to_string(), &counts_of_day(articles, top_views)).await?;
    }
    Ok(())
}

fn counts_of_day(articles: &[i64], top_views: u32) -> Counts {
    let mut counts = Counts::default();
    for (rank, &article) in (1..).zip(articles) {
        let views = top_views / rank;
        counts.add(Event::Viewed { article }, views);
        counts.add(Event::Rated { article, is_helpful: true }, views / 6);
        counts.add(Event::Rated { article, is_helpful: false }, views / 22);
        counts.add(Event::UsedByBot { article }, views / 5);
        counts.add(Event::AskedBot { is_answered: true }, views / 5);
        counts.add(Event::UsedAtDesk { article }, views / 8);
    }
    counts.add(Event::AskedBot { is_answered: false }, top_views / 6);
    counts.add(Event::Searched { is_answered: true }, top_views);
    counts.add(Event::Searched { is_answered: false }, top_views / 5);
    counts
}

pub(super) async fn add_unanswered_searches(store: &Store, tx: &Tx, texts: Vec<String>) -> Result {
    let search = |text| Search { text, language: "en".to_owned(), is_answered: false, asked_at: tx.now() };
    let batch: Vec<Search> = texts.into_iter().map(search).collect();
    Ok(searches::add(store, tx, DOMAIN, &batch).await?)
}
