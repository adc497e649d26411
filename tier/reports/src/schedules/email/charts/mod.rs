//! Renders a report's result as the charts and tables of an e-mail.

mod columns;
mod grids;

use super::layout::{Block, Figure, Trend};
use super::locale_format::LocaleFormat;
use crate::library::{Chart, ShownReport, is_step};
use crate::{GoodDirection, Key, Language, Measure, QueryResult, Row};
use texts::{Text, text};

/// Measures that fit beside each other.
const MEASURES_MAX: usize = 6;

/// One report of an e-mail.
pub(super) struct ChartRenderer<'a> {
    pub(super) shown: &'a ShownReport,
    pub(super) chart: Chart,
    pub(super) language: Language,
    /// The most rows that a table shows.
    pub(super) rows_max: usize,
}

impl ChartRenderer<'_> {
    /// Its chart if an e-mail can show that, else its table.
    pub(super) fn blocks(&self) -> Vec<Block> {
        let result = self.result();
        let has_value = |row: &Row| row.values.iter().flatten().any(|value| *value != 0.0);
        let mut blocks = if self.chart == Chart::Figures || result.groupings.is_empty() {
            vec![self.figures(result.measures.len())]
        } else if !result.rows.iter().any(has_value) {
            vec![self.remark(text!("report_email.empty"))]
        } else {
            self.chart_blocks().unwrap_or_else(|| self.table())
        };
        for dimension in &self.shown.unfiltered {
            let filter = dimension.title(self.language);
            let remark = text!("report_email.filter_ignored").fill(self.language, &[("filter", filter)]);
            blocks.push(Block::Remark(remark));
        }
        blocks
    }

    fn result(&self) -> &QueryResult {
        &self.shown.result
    }

    fn translate(&self, text: Text) -> &'static str {
        text.in_language(self.language)
    }

    fn remark(&self, text: Text) -> Block {
        Block::Remark(self.translate(text).to_owned())
    }

    fn value(&self, measure: Measure, value: Option<f64>) -> String {
        LocaleFormat(self.language).value(value, measure.unit())
    }

    /// The totals of the first measures.
    fn figures(&self, count: usize) -> Block {
        Block::Figures((0..count.min(self.result().measures.len())).map(|at| self.figure(at)).collect())
    }

    fn figure(&self, at: usize) -> Figure {
        let result = self.result();
        let (measure, value) = (result.measures[at], result.totals[at]);
        let previous = result.previous.as_ref().and_then(|previous| previous.totals[at]);
        let change = value.zip(previous).and_then(|(value, previous)| {
            LocaleFormat(self.language).change(value, previous, measure.unit())
        });
        let trend = match (measure.good(), value > previous) {
            (GoodDirection::Neither, _) => Trend::Neutral,
            (GoodDirection::Up, true) | (GoodDirection::Down, false) => Trend::Better,
            (GoodDirection::Up, false) | (GoodDirection::Down, true) => Trend::Worse,
        };
        let describe = |value| {
            let value = self.value(measure, Some(value));
            text!("report_email.previous_value").fill(self.language, &[("value", &value)])
        };
        Figure {
            title: measure.title(self.language).to_owned(),
            value: self.value(measure, value),
            change: change.unwrap_or_default(),
            trend,
            previous: previous.map(describe).unwrap_or_default(),
        }
    }

    fn chart_blocks(&self) -> Option<Vec<Block>> {
        let result = self.result();
        let is_over_time =
            matches!(self.chart, Chart::Line | Chart::Bars | Chart::Stacked) && is_step(result.groupings[0]);
        let is_stacked =
            self.chart == Chart::Stacked && result.measures.iter().all(|measure| measure.adds_up());
        match result.groupings.len() {
            2 if self.chart == Chart::HeatMap => Some(vec![self.heat_map()?]),
            2 if is_over_time && is_stacked && result.measures.len() == 1 => {
                Some(vec![self.columns_by_key()?])
            }
            1 if is_over_time && is_stacked => Some(vec![self.columns_by_measure(result.measures.len())?]),
            1 if is_over_time && result.measures.len() == 1 => Some(vec![self.columns_by_measure(1)?]),
            // A column chart cannot overlay measures as lines can, so the others show only their totals.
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
