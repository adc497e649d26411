//! Scans facts in time order for a page of a list. The cursor is a position in that order, so paging neither skips nor
//! repeats a fact.

use crate::dictionary::Formula;
use crate::facts::{FactRow, Source, Values};
use crate::selection::Selection;
use crate::{Dimension, throttle};
use messages::reporting::facts::Fact;
use messages::sql::{Parameter, Statement, Value, marks};
use messages::{DAY_MS, Db, Error, Result};
use std::ops::Range;

/// The batch size when facts are filtered in memory. Each statement also reads at most one day.
const FACTS_AT_ONCE: usize = 2_000;
const STATEMENTS_MAX: usize = 100;

/// A place among the facts of one kind.
#[derive(Debug, Clone, Default)]
pub(super) struct Cursor {
    pub(super) at: i64,
    pub(super) conversation: String,
    pub(super) rank: String,
}

impl Cursor {
    /// The place before all facts of a moment.
    fn before(at: i64) -> Self {
        Self { at, conversation: String::new(), rank: "0".to_owned() }
    }

    /// The end of the time that can have facts before this place.
    fn end_of_past(&self) -> i64 {
        if self.conversation.is_empty() { self.at } else { self.at.saturating_add(1) }
    }

    pub(super) fn read(text: &str) -> Result<Self> {
        let read = || {
            let (at, rest) = text.split_once('~')?;
            let (rank, conversation) = rest.split_once('~')?;
            Some(Self { at: at.parse().ok()?, conversation: conversation.to_owned(), rank: rank.to_owned() })
        };
        read().ok_or_else(wrong_cursor)
    }

    pub(super) fn text(&self) -> String {
        format!("{}~{}~{}", self.at, self.rank, self.conversation)
    }

    fn rank_in(&self, fact: Fact) -> Result<Value> {
        match fact {
            Fact::Offer | Fact::Solution | Fact::SlaResult | Fact::QualityScore => Ok(self.rank.value()),
            _ => self.rank.parse().map(Value::Int).map_err(|_| wrong_cursor()),
        }
    }
}

fn wrong_cursor() -> Error {
    Error::invalid(wording!(
        "report_cursor",
        "this cursor does not belong to this list: start again without one"
    ))
}

pub(super) struct ScannedFact {
    pub(super) place: Cursor,
    /// The number of its leg; 0 if it has none.
    pub(super) part: i64,
    fact: Fact,
    keys: Vec<String>,
    /// The columns that the fact's series values come from.
    pub(super) columns: Vec<Value>,
}

impl ScannedFact {
    fn new(fact: Fact, FactRow { at, conversation, rank, part, keys, columns }: FactRow) -> Self {
        let rank = match rank {
            Value::Int(number) => number.to_string(),
            Value::Text(text) => text,
            _ => String::new(),
        };
        Self { place: Cursor { at, conversation, rank }, part, fact, keys, columns }
    }

    /// Empty where its kind lacks the dimension.
    pub(super) fn key(&self, dimension: Dimension) -> &str {
        let position = Dimension::of(self.fact).iter().position(|own| *own == dimension);
        position.map_or("", |position| &self.keys[position])
    }
}

/// A search for facts.
pub(super) struct Scan<'a> {
    pub(super) domain: &'a str,
    pub(super) source: Source,
    pub(super) selection: Selection,
    /// The time ranges to scan, in order.
    pub(super) ranges: Vec<Range<i64>>,
    /// For a drill-down, the formula that the facts must contribute to.
    pub(super) formula: Option<Formula>,
    pub(super) is_newest_first: bool,
}

/// Some facts, and the place from which there may be more.
pub(super) struct Scanned {
    pub(super) facts: Vec<ScannedFact>,
    pub(super) next: Option<Cursor>,
}

impl Scan<'_> {
    pub(super) async fn run(&self, db: &Db, after: Option<Cursor>, limit: usize) -> Result<Scanned> {
        let is_filtered_in_memory = self.formula.is_some() || !self.is_filtered_by_sql();
        let at_once = if is_filtered_in_memory { FACTS_AT_ONCE } else { limit + 1 };
        let mut place =
            after.unwrap_or(Cursor::before(if self.is_newest_first { i64::MAX } else { i64::MIN }));
        let mut facts: Vec<ScannedFact> = Vec::new();
        for _ in 0..STATEMENTS_MAX {
            let _permit = throttle::permit().await;
            let time = match self.is_newest_first {
                true => self.time_before(db, place.end_of_past()).await?,
                false => self.time_from(db, place.at).await?,
            };
            let Some(time) = time else { return Ok(Scanned { facts, next: None }) };
            let select = self.select(&time, &place, at_once)?;
            let lines = FactRow::read(db, self.source, select).await?;
            let has_more = lines.len() == at_once;
            for line in lines {
                let found = ScannedFact::new(self.source.fact, line);
                place = found.place.clone();
                if !self.keeps(&found)? {
                    continue;
                }
                if facts.len() == limit {
                    return Ok(Scanned { next: facts.last().map(|last| last.place.clone()), facts });
                }
                facts.push(found);
            }
            if !has_more {
                place = Cursor::before(if self.is_newest_first { time.start } else { time.end });
            }
        }
        Ok(Scanned { facts, next: Some(place) })
    }

    /// The next range to scan forwards: at most one day, starting at the next fact.
    async fn time_from(&self, db: &Db, from: i64) -> Result<Option<Range<i64>>> {
        let range_from = |at: i64| self.ranges.iter().find(|range| at < range.end);
        let Some(range) = range_from(from) else { return Ok(None) };
        let (table, time) = (self.source.fact.word(), self.source.fact.time_column());
        let sql = format!("SELECT MIN({time}) FROM {table} WHERE domain = $1 AND {time} >= $2");
        let first: Option<Option<i64>> = db.one(&sql, args![self.domain, from.max(range.start)]).await?;
        Ok(first.flatten().and_then(|first| {
            let range = range_from(first)?;
            let start = first.max(range.start);
            Some(start..range.end.min(start + DAY_MS))
        }))
    }

    /// The next range to scan backwards: at most one day, ending with the last fact before `until`.
    async fn time_before(&self, db: &Db, until: i64) -> Result<Option<Range<i64>>> {
        let range_before = |at: i64| self.ranges.iter().rfind(|range| range.start < at);
        let Some(range) = range_before(until) else { return Ok(None) };
        let (table, time) = (self.source.fact.word(), self.source.fact.time_column());
        let sql = format!("SELECT MAX({time}) FROM {table} WHERE domain = $1 AND {time} < $2");
        let last: Option<Option<i64>> = db.one(&sql, args![self.domain, until.min(range.end)]).await?;
        Ok(last.flatten().and_then(|last| {
            let range = range_before(last + 1)?;
            let end = range.end.min(last + 1);
            Some(range.start.max(end - DAY_MS)..end)
        }))
    }

    fn select(&self, during: &Range<i64>, after: &Cursor, limit: usize) -> Result<Statement> {
        let source = &self.source;
        let time = source.time();
        let rank = source.rank;
        let (beyond, direction) = if self.is_newest_first { ("<", "DESC") } else { (">", "ASC") };
        let mut select = source.select(self.domain, during);
        let place = vec![after.at.value(), after.conversation.value(), after.rank_in(source.fact)?];
        select.push(&format!("AND ({time} {beyond} ? OR (f.conversation, {rank}) {beyond} (?, ?))"), place);
        for condition in
            self.selection.required.iter().filter(|condition| source.can_filter_by(condition.dimension))
        {
            let values: Vec<Value> = condition.values.iter().map(Parameter::value).collect();
            let (key, list) = (source.key(condition.dimension), marks(values.len()));
            let clause = if values.is_empty() {
                "1 = 0".to_owned()
            } else {
                format!("COALESCE({key}, '') IN ({list})")
            };
            select.push(&format!("AND {clause}"), values);
        }
        let order = format!("{time} {direction}, f.conversation {direction}, {rank} {direction}");
        select.push(&format!("ORDER BY {order} LIMIT ?"), args![limit as i64]);
        Ok(select)
    }

    fn is_filtered_by_sql(&self) -> bool {
        self.selection.alternatives.is_empty()
            && self.selection.dimensions().all(|dimension| self.source.can_filter_by(dimension))
    }

    fn keeps(&self, found: &ScannedFact) -> Result<bool> {
        if !self.selection.allows(|dimension| found.key(dimension)) {
            return Ok(false);
        }
        let Some(formula) = self.formula else { return Ok(true) };
        let mut values = Values::default();
        self.source.observe(&mut found.columns.clone().into_iter(), &mut values)?;
        let value = values.get(formula.subject());
        Ok(value.is_some_and(|value| value > 0 || !matches!(formula, Formula::Sum(_))))
    }
}
