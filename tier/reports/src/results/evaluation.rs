//! Evaluates the measures' formulas, to produce the rows and totals of a result.

use super::aggregation::Aggregation;
use super::groups::{Group, TOTAL};
use super::{Key, Row};
use crate::dictionary::{Formula, Series};
use crate::names::Names;
use crate::{Dimension, Language};
use messages::reporting::facts::Fact;
use std::collections::BTreeMap;

/// The figures of one period.
pub(super) struct Figures {
    pub(super) rows: Vec<Row>,
    pub(super) totals: Vec<Option<f64>>,
    pub(super) is_truncated: bool,
}

/// The context that is needed to turn tallies into figures.
pub(super) struct Evaluation {
    pub(super) formulas: Vec<Formula>,
    /// The facts that the reader may count, each with the time from which it was recorded.
    pub(super) known_since: BTreeMap<Fact, i64>,
    pub(super) now: i64,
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
    pub(super) fn figures(&self, aggregation: &Aggregation) -> Figures {
        let values =
            |group| self.formulas.iter().map(|formula| self.value(aggregation, *formula, group)).collect();
        let has_values = |group| {
            let mut series =
                self.formulas.iter().flat_map(|it| it.divisor().into_iter().chain([it.subject()]));
            series.any(|series| aggregation.tally(series, group).is_some())
        };
        let mut rows: Vec<(Vec<Rank>, Row)> = Vec::new();
        for (number, group) in aggregation.groups.all.iter().enumerate() {
            if number != TOTAL && (aggregation.is_by_time_alone() || has_values(number)) {
                let (ranks, keys) = self.keys(aggregation, group).unzip();
                rows.push((ranks, Row { keys, values: values(number) }));
            }
        }
        rows.sort_by(|(one, _), (other, _)| one.cmp(other));
        let rows = rows.into_iter().map(|(_, row)| row).collect();
        Figures { rows, totals: values(TOTAL), is_truncated: aggregation.groups.is_truncated }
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

    fn value(&self, aggregation: &Aggregation, formula: Formula, group: usize) -> Option<f64> {
        let (fact, time) = (formula.subject().fact(), &aggregation.groups.all[group].time);
        let tally = |series: Series| aggregation.tally(series, group);
        let has_facts = tally(formula.subject().every_fact()).is_some();
        let is_recorded = *self.known_since.get(&fact)? < time.end && time.start <= self.now;
        if !(has_facts || is_recorded) || group != TOTAL && !aggregation.has_rows_of(fact) {
            return None;
        }
        let count = |series| tally(series).map_or(0.0, |tally| tally.count as f64);
        let sum = |series| tally(series).map(|tally| tally.sum as f64);
        let divide = |dividend: f64, divisor: f64| (divisor > 0.0).then(|| dividend / divisor);
        match formula {
            Formula::Count(series) => Some(count(series)),
            Formula::Sum(series) => sum(series).or((!has_facts).then_some(0.0)),
            Formula::Mean(series) => divide(sum(series)?, count(series)),
            Formula::Max(series) => tally(series)?.max().map(|max| max as f64),
            Formula::Percentile(series, percent) => tally(series)?.percentile(percent).map(|it| it as f64),
            Formula::Share(part, whole) => divide(count(part), count(whole)),
            Formula::Ratio(part, whole) => divide(sum(part)?, sum(whole)?),
        }
    }
}
