//! A report's answer as the blocks of a mail.

mod columns;
mod grids;

use super::layout::{Block, Figure, Trend};
use super::locale_format::Notation;
use crate::dictionary::Words;
use crate::library::{Chart, Shown, is_step};
use crate::{Answer, Good, Key, Language, Measure, Row};

/// Measures that fit beside each other.
const MEASURES_MAX: usize = 6;

/// One report of a mail.
pub(super) struct Drawing<'a> {
    pub(super) shown: &'a Shown,
    pub(super) chart: Chart,
    pub(super) language: Language,
    /// Rows of its table.
    pub(super) rows_max: usize,
}

impl Drawing<'_> {
    /// Its chart if a mail can show that, else its table.
    pub(super) fn blocks(&self) -> Vec<Block> {
        let answer = self.answer();
        let is_something = |row: &Row| row.values.iter().flatten().any(|value| *value != 0.0);
        let mut blocks = if self.chart == Chart::Figures || answer.groupings.is_empty() {
            vec![self.figures(answer.measures.len())]
        } else if !answer.rows.iter().any(is_something) {
            vec![self.remark(Words("Nothing in this period.", "Nada en este periodo."))]
        } else {
            self.picture().unwrap_or_else(|| self.table())
        };
        for dimension in &self.shown.unfiltered {
            let words = Words("This filter does not apply here", "Este filtro no se aplica aquí");
            blocks.push(Block::Remark(format!("{}: {}.", self.say(words), dimension.title(self.language))));
        }
        blocks
    }

    fn answer(&self) -> &Answer {
        &self.shown.answer
    }

    fn say(&self, words: Words) -> &'static str {
        words.in_language(self.language)
    }

    fn remark(&self, words: Words) -> Block {
        Block::Remark(self.say(words).to_owned())
    }

    fn value(&self, measure: Measure, value: Option<f64>) -> String {
        Notation(self.language).value(value, measure.unit())
    }

    /// The totals of the first measures.
    fn figures(&self, count: usize) -> Block {
        Block::Figures((0..count.min(self.answer().measures.len())).map(|at| self.figure(at)).collect())
    }

    fn figure(&self, at: usize) -> Figure {
        let answer = self.answer();
        let (measure, value) = (answer.measures[at], answer.totals[at]);
        let former = answer.former.as_ref().and_then(|former| former.totals[at]);
        let change = value
            .zip(former)
            .and_then(|(value, former)| Notation(self.language).change(value, former, measure.unit()));
        let trend = match (measure.good(), value > former) {
            (Good::Neither, _) => Trend::Neutral,
            (Good::Up, true) | (Good::Down, false) => Trend::Better,
            (Good::Up, false) | (Good::Down, true) => Trend::Worse,
        };
        let before = self.say(Words("before", "antes"));
        Figure {
            title: measure.title(self.language).to_owned(),
            value: self.value(measure, value),
            change: change.unwrap_or_default(),
            trend,
            former: former
                .map(|_| format!("{before}\u{a0}{}", self.value(measure, former)))
                .unwrap_or_default(),
        }
    }

    fn picture(&self) -> Option<Vec<Block>> {
        let answer = self.answer();
        let is_over_time =
            matches!(self.chart, Chart::Line | Chart::Bars | Chart::Stacked) && is_step(answer.groupings[0]);
        let is_stacked =
            self.chart == Chart::Stacked && answer.measures.iter().all(|measure| measure.adds_up());
        match answer.groupings.len() {
            2 if self.chart == Chart::HeatMap => Some(vec![self.heat_map()?]),
            2 if is_over_time && is_stacked && answer.measures.len() == 1 => {
                Some(vec![self.columns_by_key()?])
            }
            1 if is_over_time && is_stacked => Some(vec![self.columns_by_measure(answer.measures.len())?]),
            1 if is_over_time && answer.measures.len() == 1 => Some(vec![self.columns_by_measure(1)?]),
            // Columns cannot cross as lines do, so the other measures have their totals alone.
            1 if is_over_time => Some(vec![self.figures(MEASURES_MAX), self.columns_by_measure(1)?]),
            _ => None,
        }
    }
}

/// The different keys of a grouping, as they first appear.
fn keys_of(rows: &[Row], grouping: usize) -> Vec<&Key> {
    let mut seen = std::collections::HashSet::new();
    rows.iter().map(|row| &row.keys[grouping]).filter(|key| seen.insert(&key.id)).collect()
}
