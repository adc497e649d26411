//! Reports over the message store's facts.
//!
//! A fact is observed as values of a few series (`facts`). [`sums`] keeps their counts, sums and histograms by hour and by day.
//! A [`Measure`] is a formula over those, and [`answer`] evaluates it for a [`Question`]. [`rows`] lists the facts themselves.

#[macro_use]
extern crate store;

mod answers;
mod dictionary;
pub mod exports;
mod facts;
pub mod history;
mod interner;
pub mod keys;
pub mod library;
mod names;
mod pace;
mod period;
mod question;
mod rights;
pub mod rows;
pub mod schedules;
mod selection;
pub mod sheets;
pub mod sums;
mod timeline;

pub use answers::{Answer, Former, Key, ROWS_MAX, Row, answer, answer_within};
pub use dictionary::{
    DataSet, DataSetEntry, Dictionary, Dimension, DimensionEntry, Good, Measure, MeasureEntry, SpanEntry,
    Unit, dictionary,
};
pub use messages::staff::people::Language;
pub use period::{DAYS_MAX, Day, Period, Span, time_zone};
pub use question::{Filter, GROUPINGS_MAX, Question, Time};
pub use rights::Rights;
