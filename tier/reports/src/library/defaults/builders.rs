//! Helpers that keep the definitions of default reports short.

use crate::library::{Chart, Ranking, Report};
use crate::{DataSet, Dimension, Measure};
use std::num::NonZeroU16;

pub(super) fn table(data_set: DataSet, groupings: &[Dimension], measures: &[Measure]) -> Report {
    Report { data_set, measures: measures.to_vec(), groupings: groupings.to_vec(), ..Report::default() }
}

pub(super) fn figures(data_set: DataSet, measures: &[Measure]) -> Report {
    table(data_set, &[], measures).drawn_as(Chart::Figures).compared()
}

/// Lines over time, with a step that suits the period.
pub(super) fn lines(data_set: DataSet, measures: &[Measure]) -> Report {
    table(data_set, &[Dimension::Day], measures).drawn_as(Chart::Line).with_fitting_step()
}

/// One measure over time, divided by a dimension.
pub(super) fn stacks(data_set: DataSet, division: Dimension, measure: Measure) -> Report {
    table(data_set, &[Dimension::Day, division], &[measure]).drawn_as(Chart::Stacked).with_fitting_step()
}

/// The keys with the highest values.
pub(super) fn bars(data_set: DataSet, grouping: Dimension, measure: Measure) -> Report {
    table(data_set, &[grouping], &[measure]).drawn_as(Chart::Bars).highest_first(measure).top(10)
}

pub(super) fn heat_map(data_set: DataSet, measure: Measure) -> Report {
    table(data_set, &[Dimension::Weekday, Dimension::HourOfDay], &[measure]).drawn_as(Chart::HeatMap)
}

impl Report {
    pub(super) fn drawn_as(self, chart: Chart) -> Self {
        Self { chart, ..self }
    }

    pub(super) fn compared(self) -> Self {
        Self { compares: true, ..self }
    }

    pub(super) fn with_fitting_step(self) -> Self {
        Self { fits_step: true, ..self }
    }

    pub(super) fn highest_first(self, measure: Measure) -> Self {
        Self { ranking: Some(Ranking { measure, rising: false, top: None }), ..self }
    }

    pub(super) fn lowest_first(self, measure: Measure) -> Self {
        Self { ranking: Some(Ranking { measure, rising: true, top: None }), ..self }
    }

    pub(super) fn top(self, rows: u16) -> Self {
        Self {
            ranking: self.ranking.map(|ranking| Ranking { top: NonZeroU16::new(rows), ..ranking }),
            ..self
        }
    }
}
