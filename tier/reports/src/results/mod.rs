//! Runs queries. They read only the aggregates, never the facts.

mod aggregation;
mod evaluation;
mod groups;
mod plan;
mod result;

pub use result::{Key, PreviousPeriod, QueryResult, Row};

use crate::aggregates::{Aggregate, GroupingSet, Level, RowReader, State};
use crate::calendar::Calendar;
use crate::names::Names;
use crate::period::{HOUR_MS, floor};
use crate::selection::Selection;
use crate::timeline::Timeline;
use crate::{Language, Period, Query, Rights, throttle};
use aggregation::Aggregation;
use evaluation::{Evaluation, Figures};
use messages::fair_pool::{Pool, Shares};
use messages::reporting::facts::Fact;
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
    let (Figures { rows, totals, mut is_truncated }, previous) = figures;
    let previous = previous_period.zip(previous).map(|(period, figures)| {
        is_truncated |= figures.is_truncated;
        PreviousPeriod { period, rows: figures.rows, totals: figures.totals }
    });
    let Query { measures, groupings, period, .. } = query.clone();
    let result =
        QueryResult { measures, groupings, period, rows, totals, previous, as_of, is_complete, is_truncated };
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
        let facts: BTreeSet<Fact> = query.measures.iter().map(|measure| measure.fact()).collect();
        for fact in facts {
            let Some(selection) = Selection::of(db, fact, rights, &query.filters).await? else { continue };
            selections.insert(fact, Arc::new(selection));
            known_since.insert(fact, recorded_since(db, domain, fact).await?);
        }
        let formulas = query.measures.iter().map(|measure| measure.formula_in(query.time)).collect();
        let names = Names::read(db, domain, &query.groupings).await?;
        let evaluation = Arc::new(Evaluation { formulas, known_since, now: db.now(), names, language });
        Ok(Self {
            db,
            domain,
            query,
            rows_max,
            selections,
            evaluation,
            cost: Cost::default(),
            has_read_days: false,
        })
    }

    /// The figures of the query's period, and of the previous one.
    async fn figures_of_both(
        &mut self,
        previous: Option<&Period>,
        folded: Option<Folded<'_>>,
    ) -> Result<(Figures, Option<Figures>)> {
        let present = self.figures(&self.query.period, folded).await?;
        Ok(match previous {
            Some(period) => (present, Some(self.figures(period, folded).await?)),
            None => (present, None),
        })
    }

    async fn figures(&mut self, period: &Period, folded: Option<Folded<'_>>) -> Result<Figures> {
        let (query, period) = (self.query.clone(), period.clone());
        let (evaluation, rows_max) = (Arc::clone(&self.evaluation), self.rows_max);
        let mut aggregation = throttle::compute(move || {
            let timeline = Timeline::new(&period, &query.groupings, &query.filters)?;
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
        throttle::compute(move || Ok(evaluation.figures(&aggregation))).await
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

/// Before this time, the absence of facts means "not known" rather than 0. Release 126654f and call logs have legs, but
/// no offers or presence.
async fn recorded_since(db: &Db, domain: &str, fact: Fact) -> Result<i64> {
    if !matches!(fact, Fact::Offer | Fact::Presence) {
        return Ok(i64::MIN);
    }
    let sql = "SELECT MIN(began_at) FROM fact_sum WHERE domain = $1 AND fact = $2 AND cut = $3";
    let first: Option<Option<i64>> = db.one(sql, args![domain, fact, GroupingSet::full(fact).number]).await?;
    Ok(first.flatten().map_or(i64::MAX, |at| floor(at, HOUR_MS)))
}
