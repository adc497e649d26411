//! Evaluates the measures' formulas, to produce the rows and totals of a result.

use super::aggregation::Aggregation;
use super::comparison::{Intervals, Place};
use super::groups::{Group, TOTAL};
use super::{Key, Row};
use crate::dictionary::{Expression, Formula, Series};
use crate::names::Names;
use crate::period::HOUR_MS;
use crate::timeline::Timeline;
use crate::{Dimension, Language, Measure, Time};
use messages::Result;
use messages::reporting::facts::Fact;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// The figures of one period.
pub(super) struct Figures {
    pub(super) rows: Vec<Row>,
    /// One for each row.
    pub(super) places: Vec<Place>,
    pub(super) target: Option<f64>,
    pub(super) totals: Vec<Option<f64>>,
    pub(super) is_truncated: bool,
}

/// The context that is needed to turn tallies into figures.
pub(super) struct Evaluation {
    /// One for each of a row's values.
    pub(super) columns: Vec<Expression>,
    /// The measure that gives a row's target.
    pub(super) target: Option<Measure>,
    /// The formulas of all measures in those two.
    pub(super) formulas: Vec<Formula>,
    pub(super) time: Time,
    /// The facts that the reader may count, each with the time from which it was recorded.
    pub(super) known_since: BTreeMap<Fact, i64>,
    /// The first and the last hour in which the backlog was counted, if a measure needs them.
    pub(super) backlog_hours: Option<RangeInclusive<i64>>,
    pub(super) names: Names,
    pub(super) language: Language,
}

/// The sort key of a row.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Number(i64),
    Name(String, String),
    None,
}

impl Evaluation {
    /// Intervals that start after `now` have no figures.
    pub(super) fn figures(&self, aggregation: &Aggregation, now: i64) -> Result<Figures> {
        let counted_hours = self.counted_hours(&aggregation.timeline);
        let value = |measure: Measure, group: usize| {
            let formula = measure.formula_in(self.time);
            let value = self.value(aggregation, formula, group, now)?;
            let hours = match formula {
                Formula::HourlyMean(_) if group == TOTAL => {
                    counted_hours.values().copied().reduce(|sum, hours| sum + hours)?
                }
                Formula::HourlyMean(_) => *counted_hours.get(&aggregation.groups.all[group].time.start)?,
                _ => 1,
            };
            Some(value / f64::from(hours))
        };
        let values = |group: usize| -> Vec<Option<f64>> {
            self.columns.iter().map(|column| column.value(&|measure| value(measure, group))).collect()
        };
        let target = |group: usize| value(self.target?, group);
        let has_values = |group| {
            let mut series = self.formulas.iter().flat_map(|formula| formula.series());
            series.any(|series| aggregation.tally(series, group).is_some())
        };
        let intervals = Intervals::of(aggregation);
        let mut rows: Vec<(Vec<Rank>, Row, Place)> = Vec::new();
        for (number, group) in aggregation.groups.all.iter().enumerate() {
            if number != TOTAL && (aggregation.is_by_time_alone() || has_values(number)) {
                let (ranks, keys): (Vec<Rank>, Vec<Key>) = self.keys(aggregation, group).unzip();
                let place = intervals.place(group.codes, &keys, now)?;
                let row = Row {
                    keys,
                    values: values(number),
                    target: target(number),
                    partial: place.partial,
                    previous_row: None,
                };
                rows.push((ranks, row, place));
            }
        }
        rows.sort_by(|(one, ..), (other, ..)| one.cmp(other));
        let (rows, places) = rows.into_iter().map(|(_, row, place)| (row, place)).unzip();
        let is_truncated = aggregation.groups.is_truncated;
        Ok(Figures { rows, places, target: target(TOTAL), totals: values(TOTAL), is_truncated })
    }

    /// The number of hours in which the backlog was counted, by the start of their slot.
    fn counted_hours(&self, timeline: &Timeline) -> BTreeMap<i64, u32> {
        let mut hours = BTreeMap::new();
        let all = self.backlog_hours.clone().into_iter().flat_map(|all| all.step_by(HOUR_MS as usize));
        for slot in all.filter_map(|hour| timeline.slot_at(hour)) {
            *hours.entry(timeline.slots[slot].time.start).or_default() += 1;
        }
        hours
    }

    fn keys(&self, aggregation: &Aggregation, group: &Group) -> impl Iterator<Item = (Rank, Key)> {
        aggregation.groupings.iter().zip(group.codes).map(move |(dimension, code)| {
            if dimension.is_time() {
                return (Rank::Number(code), aggregation.timeline.key(*dimension, code, self.language));
            }
            let id = aggregation.groups.keys.text(code as u32);
            let name = match dimension {
                Dimension::Disposition | Dimension::Tag | Dimension::Field | Dimension::DeclineReason => id,
                _ => self.names.of(id),
            };
            let name = dimension.name_of(name, self.language);
            let rank = match (dimension, id.parse()) {
                _ if id.is_empty() => Rank::None,
                (Dimension::Priority | Dimension::Score, Ok(number)) => Rank::Number(number),
                _ => Rank::Name(name.to_lowercase(), id.to_owned()),
            };
            (rank, Key { id: id.to_owned(), name: name.to_owned() })
        })
    }

    /// An hourly mean is still to be divided by its hours.
    fn value(&self, aggregation: &Aggregation, formula: Formula, group: usize, now: i64) -> Option<f64> {
        let (fact, time) = (formula.subject().fact(), &aggregation.groups.all[group].time);
        let tally = |series: Series| aggregation.tally(series, group);
        let has_facts = tally(formula.subject().every_fact()).is_some();
        let is_recorded = *self.known_since.get(&fact)? < time.end && time.start <= now;
        if !(has_facts || is_recorded) || group != TOTAL && !aggregation.has_rows_of(fact) {
            return None;
        }
        match formula {
            Formula::HourlyMean(series) => Some(tally(series).map_or(0, |tally| tally.sum) as f64),
            Formula::Max(series) => tally(series)?.max().map(|max| max as f64),
            Formula::Percentile(series, percent) => tally(series)?.percentile(percent).map(|it| it as f64),
            _ => formula.fraction(tally)?.value(),
        }
    }
}
