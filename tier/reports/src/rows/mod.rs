//! The two lists, with a row for each leg or message. They read the facts themselves, a page at a time.

mod column;
mod customers;
mod leg_columns;
mod legs;
mod notes;
mod query;
mod scan;
mod traffic;

pub use column::{Cell, ColumnEntry, Kind};
pub use query::{LIMIT_MAX, ListRow, Page, RowQuery};

use crate::dictionary::{Formula, Series};
use crate::facts::Source;
use crate::names::Names;
use crate::selection::Selection;
use crate::throttle::{self, IdList};
use crate::timeline::Timeline;
use crate::{Dimension, Filter, Language, Rights};
use column::Column;
use customers::{Customer, Disclosure};
use messages::reporting::facts::Fact;
use messages::sql::{FromRow, Statement};
use messages::{Db, Error, Result, Store};
use query::LIMIT_DEFAULT;
use scan::{Cursor, Scan, Scanned, ScannedFact};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

words! {
    /// A report with a row for each leg or for each message.
    #[derive(ts_rs::TS, strum::VariantArray)]
    #[ts(rename = "ReportList")]
    pub enum List { Legs = "legs", Traffic = "traffic" }
}

impl List {
    /// The list's columns, in the order of a row's cells.
    #[must_use]
    pub fn columns(self, language: Language) -> Vec<ColumnEntry> {
        match self {
            Self::Legs => leg_columns::COLUMNS.iter().map(|column| column.entry(language)).collect(),
            Self::Traffic => traffic::COLUMNS.iter().map(|column| column.entry(language)).collect(),
        }
    }

    /// The positions of some columns among a row's cells. It rejects an unknown or repeated ID.
    pub(crate) fn positions_of(self, ids: &[String]) -> Result<Vec<usize>> {
        let columns = self.columns(Language::default());
        let mut positions = Vec::new();
        for id in ids {
            let position = columns.iter().position(|column| column.id == id.as_str());
            let Some(position) = position.filter(|position| !positions.contains(position)) else {
                let name = format!("{id:.40}");
                return Err(Error::invalid(wording!(
                    "report_column",
                    "the column '{name}' is repeated, or these rows do not have it: leave it out",
                    name
                )));
            };
            positions.push(position);
        }
        Ok(positions)
    }

    /// Rejects a query that is invalid for this list.
    pub fn check(self, query: &RowQuery) -> Result {
        query.period.check()?;
        Filter::check_all(&query.filters)?;
        store::validation::count("rows", query.limit.unwrap_or(0), LIMIT_MAX)?;
        let (fact, _) = self.subject(query);
        let has = |dimension: Dimension| dimension.is_time() || Dimension::of(fact).contains(&dimension);
        let foreign_dimension = filters_of(query).into_iter().find(|filter| !has(filter.dimension));
        let foreign_measure = query.measure.filter(|measure| self == Self::Traffic && measure.list() != self);
        let foreign = foreign_measure.map(|it| it.word()).or(foreign_dimension.map(|it| it.dimension.word()));
        foreign.map_or(Ok(()), |name| {
            Err(Error::invalid(wording!(
                "report_not_in_list",
                "these rows have no '{name}': leave it out",
                name
            )))
        })
    }

    /// The kind of fact to scan, and for a drill-down the formula that they must contribute to.
    fn subject(self, query: &RowQuery) -> (Fact, Option<Formula>) {
        match (query.measure, self) {
            (None, Self::Legs) => (Fact::Leg, None),
            (None, Self::Traffic) => (Fact::Traffic, None),
            (Some(measure), _) if matches!(measure.fact(), Fact::Backlog | Fact::Forecast) => {
                (Fact::Leg, None)
            }
            (Some(measure), _) if matches!(measure.fact(), Fact::Presence | Fact::Adherence) => {
                (Fact::Leg, Some(Formula::Count(Series::Answered)))
            }
            (Some(measure), _) => (measure.fact(), Some(measure.formula_in(query.time))),
        }
    }
}

/// A drill-down into agents' time lists legs, which cannot be filtered by status.
fn filters_of(query: &RowQuery) -> Vec<Filter> {
    let is_about_time = query.measure.is_some_and(|measure| measure.fact() == Fact::Presence);
    let applies = |filter: &&Filter| {
        !(filter.values.is_empty() || is_about_time && filter.dimension == Dimension::Presence)
    };
    query.filters.iter().filter(applies).cloned().collect()
}

/// Reads a page of a list within a reader's rights. `language` is used for names such as "Visitor #12".
pub async fn page(
    store: &Store,
    rights: &Rights,
    list: List,
    query: &RowQuery,
    language: Language,
) -> Result<Page> {
    list.check(query)?;
    let Scanned { facts, next } = scan(store, rights, list, query).await?;
    let conversations: Vec<String> = facts.iter().map(|found| found.place.conversation.clone()).collect();
    let disclosure = match rights.agent {
        _ if query.hides_customers => Disclosure::Nothing,
        Some(_) => Disclosure::Name,
        None => Disclosure::All,
    };
    let customers = customers::read(store, &conversations, disclosure, language).await?;
    let named = [Dimension::Queue, Dimension::Agent, Dimension::Touchpoint, Dimension::Flow, Dimension::Bot];
    let names = Arc::new(Names::read(store, &rights.domain, &named).await?);
    let rows = match list {
        List::Traffic => throttle::compute(move || traffic::rows(facts, &customers, &names)).await?,
        List::Legs => {
            let legs = legs::read(store, &conversations).await?;
            let notes =
                if query.hides_customers { HashMap::new() } else { notes::read(store, &customers).await? };
            let (sources, rights) =
                (legs::Sources { legs, customers, notes, names }, Selection::of_rights(rights));
            throttle::compute(move || Ok(leg_rows(&sources, &facts, &rights))).await?
        }
    };
    Ok(Page { rows, next: next.map(|cursor| cursor.text()) })
}

async fn scan(db: &Db, rights: &Rights, list: List, query: &RowQuery) -> Result<Scanned> {
    let (fact, formula) = list.subject(query);
    let after = query.cursor.as_deref().map(Cursor::read).transpose()?;
    let (period, filters) = (query.period.clone(), filters_of(query));
    let selection = Selection::of(db, fact, rights, &filters).await?;
    let Some((source, selection)) = Source::of(fact).zip(selection) else {
        return Ok(Scanned { facts: Vec::new(), next: None });
    };
    let mut ranges = match filters.iter().any(|filter| filter.dimension.is_time()) {
        true => throttle::compute(move || Ok(Timeline::new(&period, &[], &filters)?.ranges())).await?,
        false => vec![period.range()?],
    };
    if let Some(within) = &query.within {
        ranges.iter_mut().for_each(|it| *it = it.start.max(within.start)..it.end.min(within.end));
        ranges.retain(|range| !range.is_empty());
    }
    let RowQuery { is_newest_first, .. } = *query;
    let scan = Scan { domain: &rights.domain, source, selection, ranges, formula, is_newest_first };
    scan.run(db, after, query.limit.unwrap_or(LIMIT_DEFAULT).max(1)).await
}

fn leg_rows(sources: &legs::Sources, facts: &[ScannedFact], rights: &Selection) -> Vec<ListRow> {
    let row = |leg: &legs::LegRow| {
        list_row(leg, leg_columns::COLUMNS, &leg.own.details.conversation, leg.customer.as_ref())
    };
    sources.rows(facts, rights).iter().map(row).collect()
}

fn list_row<Subject>(
    subject: &Subject,
    columns: &[Column<Subject>],
    id: &str,
    stored: Option<&Customer>,
) -> ListRow {
    let cells = columns.iter().map(|column| (column.cell)(subject)).collect();
    ListRow { conversation: stored.map(|_| id.to_owned()), cells }
}

/// Runs `sql` followed by `IN (ids)`, in batches.
async fn select_in<T: FromRow>(db: &Db, sql: &str, ids: &[String]) -> Result<Vec<T>> {
    let distinct: Vec<&String> = ids.iter().collect::<BTreeSet<_>>().into_iter().collect();
    let mut rows = Vec::new();
    for IdList { marks, values } in throttle::id_lists(&distinct) {
        let mut select = Statement::default();
        select.push(&format!("{sql} IN {marks}"), values);
        let _permit = throttle::permit().await;
        rows.extend(db.all::<T>(&select.sql, select.parameters).await?);
    }
    Ok(rows)
}
