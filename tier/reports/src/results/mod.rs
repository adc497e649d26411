//! Runs queries. They read only the aggregates, never the facts.

mod aggregation;
mod evaluation;
mod groups;
mod plan;
mod result;

pub use result::{Key, PreviousPeriod, QueryResult, Row};

use crate::aggregates::{self, Aggregate, FORMAT, GroupingSet};
use crate::names::Names;
use crate::selection::Selection;
use crate::timeline::Timeline;
use crate::{Language, Period, Query, Rights, throttle};
use aggregation::Aggregation;
use evaluation::{Evaluation, Figures};
use messages::fair_pool::{Pool, Shares};
use messages::reporting::facts::Fact;
use messages::{Db, Result, Store};
use plan::Read;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The most rows in a result. A year of quarter-hours fits.
pub const ROWS_MAX: usize = 40_000;
/// The target size of a batch of aggregates.
const BATCH_BYTES: usize = 1 << 20;
const BATCH_ROWS_MIN: usize = 32;
const BATCH_ROWS_MAX: usize = 2_048;

/// Limits the concurrent queries of a process, by account and domain. Further queries wait.
static QUERIES: Pool = Pool::new(Shares { total: 24, per_account: 12, per_destination: 12 });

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
    query.check()?;
    let sql = "SELECT account FROM domain WHERE id = $1";
    let account: String = store.one(sql, messages::args![rights.domain]).await?.unwrap_or_default();
    let _permit = QUERIES.take(&account, &rights.domain, 1).await;
    let prepared = PreparedQuery::prepare(store, rights, query, language, rows_max).await?;
    let previous_period = query.compares.then(|| query.period.previous());
    let time = previous_period.as_ref().unwrap_or(&query.period).range()?.start..query.period.range()?.end;
    let is_complete =
        prepared.as_of.is_some() && !aggregates::is_building(store, &rights.domain, &time).await?;

    let Figures { rows, totals, mut is_truncated } = prepared.figures(&query.period).await?;
    let mut previous = None;
    if let Some(period) = previous_period {
        let figures = prepared.figures(&period).await?;
        is_truncated |= figures.is_truncated;
        previous = Some(PreviousPeriod { period, rows: figures.rows, totals: figures.totals });
    }
    let Query { measures, groupings, period, .. } = query.clone();
    let as_of = prepared.as_of.unwrap_or(0);
    Ok(QueryResult { measures, groupings, period, rows, totals, previous, as_of, is_complete, is_truncated })
}

/// What a query's period and its previous period have in common.
struct PreparedQuery<'a> {
    db: &'a Db,
    domain: &'a str,
    query: &'a Query,
    rows_max: usize,
    as_of: Option<i64>,
    selections: BTreeMap<Fact, Arc<Selection>>,
    evaluation: Arc<Evaluation>,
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
        let as_of = aggregates::as_of(db, domain).await?;
        Ok(Self { db, domain, query, rows_max, as_of, selections, evaluation })
    }

    async fn figures(&self, period: &Period) -> Result<Figures> {
        let (query, period) = (self.query.clone(), period.clone());
        let (evaluation, rows_max) = (Arc::clone(&self.evaluation), self.rows_max);
        let mut aggregation = throttle::compute(move || {
            let timeline = Timeline::new(&period, &query.groupings, &query.filters)?;
            Ok(Aggregation::new(timeline, &query.groupings, &evaluation.formulas, rows_max))
        })
        .await?;
        for (fact, selection) in &self.selections {
            let dimensions = aggregation.needs(*fact, selection);
            for read in plan::plan(&aggregation.timeline, *fact, &dimensions, self.as_of.unwrap_or(0)) {
                aggregation = self.add(aggregation, read, selection).await?;
            }
        }
        let evaluation = Arc::clone(&self.evaluation);
        throttle::compute(move || Ok(evaluation.figures(&aggregation))).await
    }

    /// Reads and adds aggregates in batches, with a permit for each batch.
    async fn add(
        &self,
        mut aggregation: Aggregation,
        Read { set, mut time }: Read,
        selection: &Arc<Selection>,
    ) -> Result<Aggregation> {
        let spreads = if aggregation.needs_distributions(set.fact) { "spreads" } else { "NULL" };
        let sql = format!(
            "SELECT began_at, cells, {spreads} FROM fact_sum
            WHERE domain = $1 AND fact = $2 AND cut = $3 AND began_at >= $4 AND began_at < $5 AND format = {FORMAT}
            ORDER BY began_at LIMIT $6"
        );
        let mut limit = BATCH_ROWS_MIN;
        while !time.is_empty() {
            let _permit = throttle::permit().await;
            let row = args![self.domain, set.fact, set.number, time.start, time.end, limit as i64];
            let batch: Vec<Aggregate> = self.db.all(&sql, row).await?;
            let Some(last) = batch.last() else { break };
            time.start = if batch.len() < limit { time.end } else { last.began_at + set.level.ms() };
            let bytes: usize =
                batch.iter().map(|aggregate| aggregate.cells.len() + aggregate.spreads.len()).sum();
            limit = (BATCH_BYTES * batch.len() / bytes.max(1))
                .clamp(BATCH_ROWS_MIN, BATCH_ROWS_MAX)
                .min(limit * 4);
            let selection = Arc::clone(selection);
            let add_all = move || {
                batch
                    .iter()
                    .try_for_each(|aggregate| aggregation.add(aggregate, set, &selection))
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
    Ok(first.flatten().unwrap_or(i64::MAX))
}
