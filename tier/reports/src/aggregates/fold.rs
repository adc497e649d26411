//! Builds the rows of an hour from its minutes, those of a day from its hours, and those of a month from its days.

use super::grouping_set::{GroupingSet, Level};
use super::merger::{Merger, Rows};
use super::pending::Span;
use super::stored::{self, RowReader};
use super::table::Place;
use crate::calendar::Calendar;
use crate::throttle;
use messages::{Db, Result, Tx};
use std::ops::Range;

/// The new rows of a pending span.
pub(super) struct Fold {
    span: Span,
    time: Range<i64>,
    rows: Rows,
}

impl Fold {
    pub(super) async fn make(db: &Db, domain: &str, span: Span, calendar: &Calendar) -> Result<Self> {
        let Span { level, fact, .. } = span;
        let (time, sets) = (span.time(calendar)?, GroupingSet::all(fact, level));
        let sources: Vec<(GroupingSet, Vec<GroupingSet>)> = match level {
            Level::Hour | Level::Day => vec![(GroupingSet::full(fact), sets)],
            Level::Month => GroupingSet::all(fact, Level::Day)
                .into_iter()
                .zip(sets)
                .map(|(day, month)| (day, vec![month]))
                .collect(),
        };
        let mut rows = Vec::new();
        for (source, sets) in sources {
            let (mut reader, mut merger) = (RowReader::new(source, &time, true), Merger::new(sets));
            while reader.has_more() {
                let (batch, time, calendar) =
                    (reader.next(db, domain).await?, time.clone(), calendar.clone());
                merger = throttle::compute(move || {
                    merger.add_rows(&batch, source, |part| place_within(level, &time, &calendar, part))?;
                    Ok(merger)
                })
                .await?;
            }
            rows.extend(throttle::compute(move || merger.finish()).await?);
        }
        Ok(Self { span, time, rows })
    }

    pub(super) async fn store(self, tx: &Tx, domain: &str) -> Result {
        stored::delete(tx, domain, self.span.fact, self.span.level, &self.time).await?;
        stored::insert(tx, domain, self.rows).await
    }
}

/// The place in a span's row for a cell of one of its parts. An hour of UTC may be only partly within a day.
fn place_within(level: Level, time: &Range<i64>, calendar: &Calendar, part: Place) -> Option<Place> {
    let began_at = time.start;
    match level {
        Level::Hour => Some(Place::in_hour(part.time_in_hour())),
        Level::Day => {
            let at = part.time_in_hour();
            time.contains(&at).then(|| Place { began_at, position: calendar.hour_of_week(at) })
        }
        Level::Month => Some(Place { began_at, ..part }),
    }
}
