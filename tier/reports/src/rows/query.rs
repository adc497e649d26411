//! Requests for a list, and its pages.

use super::Cell;
use crate::{Filter, Measure, Period, Time};
use serde::{Deserialize, Serialize};
use std::ops::Range;
use ts_rs::TS;

/// Rows of a page.
pub const LIMIT_MAX: usize = 1_000;
pub(super) const LIMIT_DEFAULT: usize = 100;

/// A request for a page of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, TS)]
#[ts(rename = "ReportRowQuery")]
pub struct RowQuery {
    /// The period.
    pub period: Period,
    /// The filters. Those of time take the id of an answer's key.
    #[serde(default)]
    pub filters: Vec<Filter>,
    /// Only the rows behind this figure. Period and filters are then about its facts, such as offers or ratings; the time of
    /// agents leads to the legs that they accepted.
    #[serde(default)]
    pub measure: Option<Measure>,
    /// The clock of that figure.
    #[serde(default)]
    pub time: Time,
    /// Whether the list runs backwards in time.
    #[serde(default)]
    #[ts(optional, as = "Option<bool>")]
    pub is_newest_first: bool,
    /// The `next` of the page before.
    #[serde(default)]
    pub cursor: Option<String>,
    /// Rows at most, up to 1,000; 100 by default.
    #[serde(default)]
    pub limit: Option<usize>,
    /// A narrower time within the period, in Unix milliseconds.
    #[serde(skip)]
    pub within: Option<Range<i64>>,
    /// Whether the columns with customers' data stay empty.
    #[serde(skip)]
    pub hides_customers: bool,
}

impl RowQuery {
    /// The first page of all rows of a period.
    #[must_use]
    pub fn new(period: Period) -> Self {
        Self {
            period,
            filters: Vec::new(),
            measure: None,
            time: Time::Calendar,
            is_newest_first: false,
            cursor: None,
            limit: None,
            within: None,
            hides_customers: false,
        }
    }
}

/// A row of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "ReportListRow")]
pub struct ListRow {
    /// The id of its conversation, while that is stored.
    pub conversation: Option<String>,
    /// A cell for each of the list's columns.
    pub cells: Vec<Cell>,
}

/// Some rows, in the order of time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, TS)]
#[ts(rename = "ReportPage")]
pub struct Page {
    /// The rows. The work for a page is bounded, so a rare figure can give few or none, and still a `next`.
    pub rows: Vec<ListRow>,
    /// The cursor of the next page; `None` at the end.
    pub next: Option<String>,
}
