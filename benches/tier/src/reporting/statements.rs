//! Builds the SQL statements for a report query over the facts.

use super::formulas::{SPAN_MS, Source};
use super::year::{self, day_number};
use crate::site::DOMAIN;
use anyhow::{Result, bail};
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan};
use reports::{Dimension, Period};
use store::DAY_MS;

const HOUR_MS: i64 = 3_600_000;

/// The part of the facts that a question is about, and its groups.
#[derive(Clone, Copy)]
pub struct Selection<'a> {
    pub period: &'a Period,
    pub groupings: &'a [Dimension],
    /// The numbers of a supervisor's queues.
    pub queues: Option<&'a [u64]>,
}

fn list(ids: impl Iterator<Item = String>) -> String {
    ids.map(|id| format!("'{id}'")).collect::<Vec<_>>().join(", ")
}

impl Selection<'_> {
    /// A row for each group: its keys as text, then the aggregates.
    pub fn aggregates(self, source: Source, aggregates: &[&str]) -> Result<String> {
        let span_ms =
            if self.cuts_spans(source) { HOUR_MS.to_string() } else { "f.ended_at - f.began_at".to_owned() };
        let values =
            aggregates.iter().map(|sql| format!("CAST({} AS BIGINT)", sql.replace(SPAN_MS, &span_ms)));
        self.select(source, values.collect(), self.keys(source)?)
    }

    /// A row for each group and value of an expression of legs: the keys, the value, and its count. The values of a group
    /// rise. This is faster than sorting all legs, and both databases have it.
    pub fn histogram(self, of: &str) -> Result<String> {
        let groups = [self.keys(Source::Legs)?, vec![of.to_owned()]].concat();
        let select = self.select(Source::Legs, vec![of.to_owned(), "COUNT(*)".to_owned()], groups)?;
        Ok(format!("{select} ORDER BY {of}"))
    }

    fn select(self, source: Source, values: Vec<String>, groups: Vec<String>) -> Result<String> {
        let keys = self.keys(source)?.into_iter().map(|key| format!("CAST({key} AS TEXT)"));
        let columns = keys.chain(values).collect::<Vec<_>>().join(", ");
        let group_by =
            if groups.is_empty() { String::new() } else { format!("GROUP BY {}", groups.join(", ")) };
        Ok(format!(
            "SELECT {columns} FROM {} WHERE {} {group_by}",
            self.tables(source),
            self.condition(source)?
        ))
    }

    fn cuts_spans(self, source: Source) -> bool {
        source == Source::Presence && self.groupings.contains(&Dimension::HourOfDay)
    }

    /// Messages and talks get their queue from a leg, which only a supervisor's question needs.
    fn tables(self, source: Source) -> &'static str {
        match (source, self.queues) {
            (Source::Legs | Source::Work, _) => "leg f",
            (Source::Presence, _) if self.cuts_spans(source) => {
                "presence f JOIN (VALUES (0), (1), (2), (3)) hours ON f.began_at + column1 * 3600000 < f.ended_at"
            }
            (Source::Presence, _) => "presence f",
            (Source::Offers, _) => "offer f",
            (Source::Ratings, _) => "rating f",
            (Source::Traffic, None) => "traffic f",
            (Source::Traffic, Some(_)) => {
                "traffic f JOIN leg ON leg.conversation = f.conversation AND leg.part = f.part"
            }
            (Source::BotTalks, None) => "bot_talk f",
            (Source::BotTalks, Some(_)) => {
                "bot_talk f JOIN leg ON leg.conversation = f.conversation AND leg.part = 1"
            }
        }
    }

    /// By the time that has an index. No fact of the year spans a midnight.
    fn condition(self, source: Source) -> Result<String> {
        let time = match source {
            Source::Legs | Source::Work => "f.waiting_at",
            Source::Presence => "f.ended_at",
            Source::Offers => "f.offered_at",
            Source::Traffic => "f.sent_at",
            Source::Ratings => "f.rated_at",
            Source::BotTalks => "f.began_at",
        };
        let range = self.period.range()?;
        let all = format!("f.domain = '{DOMAIN}' AND {time} >= {} AND {time} < {}", range.start, range.end);
        let Some(queues) = self.queues else { return Ok(all) };
        Ok(match source {
            Source::Work | Source::Presence => {
                let is_member =
                    |desk: &u64| year::queues_of(*desk).iter().any(|queue| queues.contains(queue));
                format!(
                    "{all} AND f.agent IN ({})",
                    list((0..year::AGENTS).filter(is_member).map(year::agent_id))
                )
            }
            _ => format!("{all} AND queue IN ({})", list(queues.iter().copied().map(year::queue_id))),
        })
    }

    /// A day, week or month is the number of its first day.
    fn keys(self, source: Source) -> Result<Vec<String>> {
        let local = self.local_time(match source {
            Source::Legs => "f.waiting_at",
            Source::Work => "f.answered_at",
            Source::Presence if self.cuts_spans(source) => "f.began_at + column1 * 3600000",
            Source::Presence | Source::BotTalks => "f.began_at",
            Source::Offers => "f.offered_at",
            Source::Traffic => "f.sent_at",
            Source::Ratings => "f.rated_at",
        })?;
        let day = format!("{local} / {DAY_MS}");
        let key = |dimension: &Dimension| {
            Ok(match dimension {
                Dimension::Day => day.clone(),
                Dimension::Week => format!("{day} - ({day} + 3) % 7"),
                Dimension::Month => self.month_of(&day),
                Dimension::Weekday => format!("({day} + 3) % 7 + 1"),
                Dimension::HourOfDay => format!("{local} / {HOUR_MS} % 24"),
                Dimension::Queue | Dimension::Agent | Dimension::Channel | Dimension::Touchpoint => {
                    format!("f.{}", dimension.word())
                }
                Dimension::DeclineReason => "f.reason".to_owned(),
                Dimension::Presence => {
                    "CASE f.intent WHEN 'unavailable' THEN 'unavailable:' || f.reason ELSE f.intent END"
                        .to_owned()
                }
                other => bail!("a default dashboard groups by {}: give it a key here", other.word()),
            })
        };
        self.groupings.iter().map(key).collect()
    }

    /// By the zone's offsets in the period, since SQLite knows no zones.
    fn local_time(self, time: &str) -> Result<String> {
        let (zone, range) = (self.period.time_zone()?, self.period.range()?);
        let start = Timestamp::from_millisecond(range.start)?;
        let mut offset = (zone.to_offset(start).seconds() * 1000).to_string();
        for change in
            zone.following(start).take_while(|change| change.timestamp().as_millisecond() < range.end)
        {
            let (at, offset_ms) = (change.timestamp().as_millisecond(), change.offset().seconds() * 1000);
            offset = format!("CASE WHEN {time} >= {at} THEN {offset_ms} ELSE {offset} END");
        }
        Ok(format!("({time} + {offset})"))
    }

    fn month_of(self, day: &str) -> String {
        let (first, last) = (Date::from(self.period.from), Date::from(self.period.to));
        let months =
            last.first_of_month().series((-1).month()).take_while(|month| month.last_of_month() >= first);
        let cases = months.map(day_number).map(|month| format!("WHEN {day} >= {month} THEN {month} "));
        format!("CASE {}END", cases.collect::<String>())
    }
}
