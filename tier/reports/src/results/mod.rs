//! Runs queries. They read only the aggregates, never the facts.

mod aggregation;
mod comparison;
mod evaluation;
mod groups;
mod plan;
mod result;

pub use result::{Key, PartialInterval, PreviousPeriod, QueryResult, Row};

use crate::aggregates::{Aggregate, GroupingSet, Level, RowReader, State};
use crate::calendar::Calendar;
use crate::dictionary::Expression;
use crate::names::Names;
use crate::period::{HOUR_MS, QUARTER_MS, floor};
use crate::selection::Selection;
use crate::timeline::Timeline;
use crate::{Language, Measure, Period, Query, Rights, throttle};
use aggregation::Aggregation;
use evaluation::{Evaluation, Figures};
use messages::fair_pool::{Pool, Shares};
use messages::reporting::facts::{Fact, backlog_hours};
use messages::{Db, Result, Store};
use plan::{Folded, Read};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The most rows in a result. A year of quarter-hours fits.
pub const ROWS_MAX: usize = 40_000;

/// Limits the concurrent queries of a process, by account and domain. Further queries wait.
static QUERIES: Pool = Pool::new(Shares { total: 24, per_account: 12, per_destination: 12 });

/// The stored aggregates that a query has read.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[allow(missing_docs, reason = "a plain record")]
pub struct Cost {
    pub rows: usize,
    pub bytes: usize,
}

/// Runs a query within a reader's rights. The names in the result are in `language`.
pub async fn run_query(
    store: &Store,
    rights: &Rights,
    query: &Query,
    language: Language,
) -> Result<QueryResult> {
    run_query_within(store, rights, query, language, ROWS_MAX).await
}

/// Like [`run_query`], with another row limit.
#[store::boxed_future]
pub async fn run_query_within(
    store: &Store,
    rights: &Rights,
    query: &Query,
    language: Language,
    rows_max: usize,
) -> Result<QueryResult> {
    Ok(run(store, rights, query, language, rows_max).await?.0)
}

/// Runs a query only to count what it reads.
pub async fn cost_of_query(store: &Store, rights: &Rights, query: &Query) -> Result<Cost> {
    Ok(run(store, rights, query, Language::default(), ROWS_MAX).await?.1)
}

async fn run(
    store: &Store,
    rights: &Rights,
    query: &Query,
    language: Language,
    rows_max: usize,
) -> Result<(QueryResult, Cost)> {
    query.check()?;
    let domain = &rights.domain;
    let sql = "SELECT account FROM domain WHERE id = $1";
    let account: String = store.one(sql, messages::args![domain]).await?.unwrap_or_default();
    let _permit = QUERIES.take(&account, domain, 1).await;
    let previous_period = query.compares.then(|| query.period.previous());
    let time = previous_period.as_ref().unwrap_or(&query.period).range()?.start..query.period.range()?.end;
    let state = State::read(store, domain, &time).await?;
    let (as_of, is_complete) = state.as_ref().map_or((0, false), |state| (state.as_of, !state.is_building));
    let state = state.unwrap_or_default();
    let calendar = Calendar::named(&state.zone).ok();
    let folded = calendar.as_ref().map(|calendar| Folded { calendar, pending: &state.pending });

    let mut prepared = PreparedQuery::prepare(store, rights, query, language, rows_max).await?;
    let mut figures = prepared.figures_of_both(previous_period.as_ref(), folded).await?;
    if prepared.has_read_days && !state.has_kept_its_zone(store, domain).await? {
        figures = prepared.figures_of_both(previous_period.as_ref(), None).await?;
    }
    let (Figures { rows, totals, target, is_truncated, .. }, previous) = figures;
    let Query { measures, custom_measures, groupings, period, .. } = query.clone();
    let is_running = prepared.is_running;
    let result = QueryResult {
        measures,
        custom_measures,
        groupings,
        period,
        rows,
        totals,
        target,
        is_running,
        previous,
        as_of,
        is_complete,
        is_truncated,
    };
    Ok((result, prepared.cost))
}

/// What a query's period and its previous period have in common.
struct PreparedQuery<'a> {
    db: &'a Db,
    domain: &'a str,
    query: &'a Query,
    rows_max: usize,
    selections: BTreeMap<Fact, Arc<Selection>>,
    evaluation: Arc<Evaluation>,
    now: i64,
    /// Whether `now` is within the query's period.
    is_running: bool,
    cost: Cost,
    /// Whether it has relied on the zone of the days and months.
    has_read_days: bool,
}

impl<'a> PreparedQuery<'a> {
    async fn prepare(
        db: &'a Db,
        rights: &'a Rights,
        query: &'a Query,
        language: Language,
        rows_max: usize,
    ) -> Result<Self> {
        let domain = &rights.domain;
        let (mut selections, mut known_since) = (BTreeMap::new(), BTreeMap::new());
        let mut columns: Vec<Expression> = query.measures.iter().copied().map(Expression::Measure).collect();
        for custom in &query.custom_measures {
            columns.push(Expression::parse(custom, query.data_set)?);
        }
        let target = query.measures.contains(&Measure::ServiceLevel).then_some(Measure::ServiceTarget);
        let measures: BTreeSet<Measure> =
            columns.iter().flat_map(Expression::measures).chain(target).collect();
        let facts: BTreeSet<Fact> = measures.iter().map(|measure| measure.fact()).collect();
        for fact in facts {
            let Some(selection) = Selection::of(db, fact, rights, &query.filters).await? else { continue };
            selections.insert(fact, Arc::new(selection));
            known_since.insert(fact, recorded_since(db, domain, fact).await?);
        }
        let backlog_hours = match known_since.get(&Fact::Backlog) {
            Some(first) => backlog_hours::last_counted(db, domain).await?.map(|last| *first..=last),
            None => None,
        };
        let formulas = measures.iter().map(|measure| measure.formula_in(query.time)).collect();
        let names = Names::read(db, domain, &query.groupings).await?;
        let evaluation = Arc::new(Evaluation {
            columns,
            target,
            formulas,
            time: query.time,
            known_since,
            backlog_hours,
            names,
            language,
        });
        let now = db.now();
        Ok(Self {
            db,
            domain,
            query,
            rows_max,
            selections,
            evaluation,
            now,
            is_running: query.period.range()?.contains(&now),
            cost: Cost::default(),
            has_read_days: false,
        })
    }

    /// The figures of the query's period, and of the previous one.
    async fn figures_of_both(
        &mut self,
        previous: Option<&Period>,
        folded: Option<Folded<'_>>,
    ) -> Result<(Figures, Option<PreviousPeriod>)> {
        let mut present = self.figures(&self.query.period, None, folded).await?;
        let Some(period) = previous else { return Ok((present, None)) };
        let same_moment = self.query.period.same_moment_in(period, self.now)?;
        let stop = (self.is_running && period.range()?.contains(&same_moment)).then_some(same_moment);
        let Figures { rows, places, totals, is_truncated, .. } = self.figures(period, stop, folded).await?;
        present.is_truncated |= is_truncated;
        for (row, index) in present.rows.iter_mut().zip(comparison::counterparts(&present.places, &places)) {
            row.previous_row = index;
        }
        let until = stop.map(end_of_quarter_hour);
        Ok((present, Some(PreviousPeriod { period: period.clone(), until, rows, totals })))
    }

    /// With a `stop`, it counts the period as if that were the present moment.
    async fn figures(
        &mut self,
        period: &Period,
        stop: Option<i64>,
        folded: Option<Folded<'_>>,
    ) -> Result<Figures> {
        let (query, period) = (self.query.clone(), period.clone());
        let (evaluation, rows_max) = (Arc::clone(&self.evaluation), self.rows_max);
        let mut aggregation = throttle::compute(move || {
            let mut timeline = Timeline::new(&period, &query.groupings, &query.filters)?;
            if let Some(stop) = stop {
                timeline.stop_at(end_of_quarter_hour(stop));
            }
            Ok(Aggregation::new(timeline, &query.groupings, &evaluation.formulas, rows_max))
        })
        .await?;
        for (fact, selection) in self.selections.clone() {
            let dimensions = aggregation.needs(fact, &selection);
            for read in plan::plan(&aggregation.timeline, fact, &dimensions, folded)? {
                aggregation = self.add(aggregation, Arc::new(read), &selection).await?;
            }
        }
        let evaluation = Arc::clone(&self.evaluation);
        let now = stop.unwrap_or(self.now);
        throttle::compute(move || evaluation.figures(&aggregation, now)).await
    }

    /// Reads and adds aggregates in batches, with a permit for each batch.
    async fn add(
        &mut self,
        mut aggregation: Aggregation,
        read: Arc<Read>,
        selection: &Arc<Selection>,
    ) -> Result<Aggregation> {
        self.has_read_days |= read.set.level != Level::Hour;
        let mut reader = RowReader::new(read.set, &read.time, aggregation.needs_distributions(read.set.fact));
        while reader.has_more() {
            let _permit = throttle::permit().await;
            let batch = reader.next(self.db, self.domain).await?;
            if batch.is_empty() {
                continue;
            }
            self.cost.rows += batch.len();
            self.cost.bytes += batch.iter().map(Aggregate::bytes).sum::<usize>();
            let (read, selection) = (Arc::clone(&read), Arc::clone(selection));
            let add_all = move || {
                batch
                    .iter()
                    .try_for_each(|aggregate| aggregation.add(aggregate, &read, &selection))
                    .map(|()| aggregation)
            };
            aggregation = throttle::compute(add_all).await?;
        }
        Ok(aggregation)
    }
}

/// Aggregates cannot be cut within a quarter-hour.
fn end_of_quarter_hour(at: i64) -> i64 {
    floor(at, QUARTER_MS) + QUARTER_MS
}

/// Before this time, the absence of facts means "not known" rather than 0. Release 126654f and call logs have legs, but
/// no offers, presence or backlog, and a centre may start to plan at any time.
async fn recorded_since(db: &Db, domain: &str, fact: Fact) -> Result<i64> {
    if !matches!(fact, Fact::Offer | Fact::Presence | Fact::Backlog | Fact::Adherence | Fact::Forecast) {
        return Ok(i64::MIN);
    }
    let sql = "SELECT MIN(began_at) FROM fact_sum WHERE domain = $1 AND fact = $2 AND cut = $3";
    let first: Option<Option<i64>> = db.one(sql, args![domain, fact, GroupingSet::full(fact).number]).await?;
    Ok(first.flatten().map_or(i64::MAX, |at| floor(at, HOUR_MS)))
}
