//! Draws a sample of the work that has not been reviewed. A seed decides the draw, so it can be repeated.

use super::scoring::check_range;
use super::subjects::{self, MEMBERS, Subject};
use messages::base::limits;
use messages::organisation::area::Area;
use messages::sql::Statement;
use messages::{DAY_MS, Db, Error, Result, encryption};
use std::collections::HashMap;

/// The most reviews that one sample creates.
pub const SIZE_MAX: usize = 500;
/// The longest period of a sample.
const DAYS_MAX: i64 = 92;
/// The most candidates that a sample is drawn from. Drawing from only some of them would bias it, so more are refused.
const CANDIDATES_MAX: usize = 100_000;

/// The work that a sample is drawn from. An empty condition matches everything.
#[derive(Debug, Clone, Default, serde::Deserialize, ts_rs::TS)]
#[serde(default)]
#[ts(rename = "SampleFilter")]
pub struct Filter {
    /// The earliest end of a conversation.
    pub from: i64,
    /// The end of the period, exclusive.
    pub until: i64,
    /// A team, of which the agent is a member now.
    pub team: String,
    /// The queue of the agent's last segment.
    pub queue: String,
    /// A channel's short name.
    pub channel: String,
    /// An agent.
    pub agent: String,
    /// A tag of the conversation.
    pub tag: String,
    /// The conversation's disposition.
    pub disposition: String,
    /// The lowest rating by the customer. With either bound, unrated conversations are left out.
    pub rating_min: Option<i64>,
    /// The highest rating.
    pub rating_max: Option<i64>,
}

/// What the people involved may review.
#[derive(Debug, Clone, Copy)]
pub struct Restrictions<'a> {
    /// The work must be within each of these.
    pub areas: &'a [Area],
    /// The reviewer's own agent, whose conversations are left out; optional.
    pub reviewers_agent: &'a str,
}

/// The work that matches a filter and has no review yet.
pub async fn candidates(
    db: &Db,
    domain: &str,
    filter: &Filter,
    restrictions: Restrictions<'_>,
) -> Result<Vec<Subject>> {
    // A day is an hour longer when the clocks go back.
    if !(1..=DAYS_MAX * DAY_MS + DAY_MS / 24).contains(&filter.until.saturating_sub(filter.from)) {
        return Err(Error::invalid(wording!(
            "sample_period",
            "choose a period of at most {DAYS_MAX} days, which ends after it starts",
            DAYS_MAX
        )));
    }
    let mut select = Statement::default();
    select.push(subjects::SELECT, args![]);
    select.push(
        "AND c.domain = ? AND c.ended_at >= ? AND c.ended_at < ?",
        args![domain, filter.from, filter.until],
    );
    select.push(
        "AND NOT EXISTS (SELECT 1 FROM review r WHERE r.conversation = c.id AND r.agent = l.agent AND r.calibration = '')",
        args![],
    );
    select.filter(
        "NOT EXISTS (SELECT 1 FROM leg own WHERE own.conversation = c.id AND own.agent = ?)",
        restrictions.reviewers_agent,
    );
    for area in restrictions.areas {
        select.push("AND", args![]);
        subjects::push_within(&mut select, "l", area);
    }
    select.filter(&format!("l.agent IN ({MEMBERS} = ?)"), &filter.team);
    select.filter("l.queue = ?", &filter.queue);
    select.filter("l.agent = ?", &filter.agent);
    select.filter("c.channel = ?", &filter.channel);
    select.filter("c.disposition = ?", filter.disposition.trim());
    select.filter("EXISTS (SELECT 1 FROM tag WHERE conversation = c.id AND name = ?)", &filter.tag);
    if filter.rating_min.or(filter.rating_max).is_some() {
        select.push(
            "AND EXISTS (SELECT 1 FROM rating WHERE conversation = c.id AND score >= ? AND score <= ?)",
            args![filter.rating_min.unwrap_or(0), filter.rating_max.unwrap_or(i64::MAX)],
        );
    }
    select.push(&format!("LIMIT {}", CANDIDATES_MAX + 1), args![]);
    let candidates: Vec<Subject> = db.all(&select.sql, select.parameters).await?;
    if candidates.len() > CANDIDATES_MAX {
        return Err(Error::invalid(wording!(
            "sample_too_wide",
            "more than {CANDIDATES_MAX} conversations match: choose a shorter period, a team or a queue",
            CANDIDATES_MAX
        )));
    }
    Ok(candidates)
}

/// A seed that is short enough to write down.
#[must_use]
pub fn new_seed() -> String {
    format!("{:08x}", u32::from_le_bytes(encryption::random()))
}

/// Takes the candidates whose hashes with the seed are lowest: `size` in all, or as many of each agent. Each has the
/// same chance, and their order does not matter.
pub fn draw(mut candidates: Vec<Subject>, seed: &str, size: i64, is_per_agent: bool) -> Result<Vec<Subject>> {
    check_range("size of the sample", size, 1..=SIZE_MAX as i64)?;
    candidates
        .sort_by_cached_key(|one| encryption::hash(format!("{seed} {} {}", one.conversation, one.agent)));
    let mut taken: HashMap<String, i64> = HashMap::new();
    candidates.retain(|one| {
        let group = if is_per_agent { one.agent.clone() } else { String::new() };
        let count = taken.entry(group).or_default();
        *count += 1;
        *count <= size
    });
    limits::count("reviews", candidates.len(), SIZE_MAX)?;
    Ok(candidates)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The agents have 60, 30 and 10 of a hundred conversations.
    fn hundred() -> Vec<Subject> {
        let subject = |number: usize| Subject {
            conversation: format!("conversation {number}").into(),
            agent: ["ana", "ana", "ana", "ana", "ana", "ana", "bo", "bo", "bo", "cy"][number % 10].into(),
            ..Subject::default()
        };
        (0..100).map(subject).collect()
    }

    #[test]
    fn the_seed_alone_decides_the_draw() {
        let drawn = draw(hundred(), "march", 10, false).unwrap();
        assert_eq!(drawn.len(), 10);
        assert_eq!(draw(hundred().into_iter().rev().collect(), "march", 10, false).unwrap(), drawn);
        assert_ne!(draw(hundred(), "april", 10, false).unwrap(), drawn);
    }

    #[test]
    fn a_size_per_agent_takes_all_of_an_agent_with_fewer() {
        let drawn = draw(hundred(), "march", 20, true).unwrap();
        let count = |agent| drawn.iter().filter(|one| one.agent == agent).count();
        assert_eq!(["ana", "bo", "cy"].map(count), [20, 20, 10]);
    }

    #[test]
    fn every_candidate_has_about_the_same_chance() {
        let mut counts: HashMap<_, usize> = HashMap::new();
        for seed in 0..500 {
            for one in draw(hundred(), &seed.to_string(), 20, false).unwrap() {
                *counts.entry(one.conversation).or_default() += 1;
            }
        }
        assert_eq!(counts.len(), 100);
        assert!(counts.values().all(|count| (55..=145).contains(count)), "{counts:?}");
    }

    #[test]
    fn a_sample_per_agent_is_limited_in_all() {
        let own_agent = |number: usize| Subject { agent: number.to_string(), ..Subject::default() };
        assert!(draw((0..SIZE_MAX).map(own_agent).collect(), "march", 1, true).is_ok());
        assert!(draw((0..=SIZE_MAX).map(own_agent).collect(), "march", 1, true).is_err());
    }
}
