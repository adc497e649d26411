//! The result of a query.

use crate::{Dimension, Measure, Period};
use schemars::JsonSchema;
use serde::Serialize;
use ts_rs::TS;

/// A value of a dimension.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS, JsonSchema)]
#[ts(rename = "ReportKey")]
#[schemars(inline)]
pub struct Key {
    /// The value to use in filters. It is empty for data that has no value.
    pub id: String,
    /// Its name for people. A time reads `2026-10-25 02:15`, a day or week `2026-10-25`, a month `2026-10`.
    pub name: String,
}

/// The figures of one group.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportRow")]
pub struct Row {
    /// A key for each grouping.
    pub keys: Vec<Key>,
    /// A value for each measure. `None` means that it is not known, which differs from 0.
    pub values: Vec<Option<f64>>,
}

/// The same figures for the previous period.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportFormer")]
#[allow(missing_docs, reason = "a plain record")]
pub struct PreviousPeriod {
    pub period: Period,
    pub rows: Vec<Row>,
    pub totals: Vec<Option<f64>>,
}

/// The rows and totals of a query.
#[derive(Debug, Clone, PartialEq, Serialize, TS)]
#[ts(rename = "ReportAnswer")]
#[allow(missing_docs, reason = "a plain record")]
pub struct QueryResult {
    pub measures: Vec<Measure>,
    pub groupings: Vec<Dimension>,
    pub period: Period,
    /// Sorted by key: times chronologically, and others by name. When grouped only by time, every interval has a row;
    /// otherwise only groups with data do. Without groupings there are no rows.
    pub rows: Vec<Row>,
    /// Calculated from all facts, so an average is not the average of the rows.
    pub totals: Vec<Option<f64>>,
    /// The previous period, if the query compares.
    #[serde(rename = "former")]
    pub previous: Option<PreviousPeriod>,
    /// Every change that was stored before this time is counted. Unix milliseconds; 0 before the first aggregates.
    pub as_of: i64,
    /// False while aggregates of these days are still being built, as after an upgrade.
    pub is_complete: bool,
    /// Whether rows were left out because there are too many. The totals still include them.
    #[serde(rename = "is_cut")]
    pub is_truncated: bool,
}
