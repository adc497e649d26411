//! Answers, from the sums alone.

mod aggregation;
mod evaluation;
mod groups;
mod plan;
mod result;

pub use result::{Answer, Former, Key, Row};

use crate::aggregates::{self, Cut, FORMAT, Sum};
use crate::names::Names;
use crate::selection::Selection;
use crate::timeline::Timeline;
use crate::{Language, Period, Question, Rights, throttle};
use aggregation::Fold;
use evaluation::{Evaluation, Figures};
use messages::fair_pool::{Pool, Shares};
use messages::reporting::facts::Fact;
use messages::{Db, Result, Store};
use plan::Read;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Rows of an answer: a year of quarter-hours fits.
pub const ROWS_MAX: usize = 40_000;
/// The sums that are read at once are about this large,
const PIECE_BYTES: usize = 1 << 20;
/// and between so many rows.
const PIECE_ROWS_MIN: usize = 32;
const PIECE_ROWS_MAX: usize = 2_048;

/// Questions that a process holds in memory, by account and domain. Others wait.
static QUESTIONS: Pool = Pool::new(Shares { total: 24, per_account: 12, per_destination: 12 });

/// Answers a question within a reader's rights. Keys are named in the language.
pub async fn answer(
    store: &Store,
    rights: &Rights,
    question: &Question,
    language: Language,
) -> Result<Answer> {
    answer_within(store, rights, question, language, ROWS_MAX).await
}

/// The same with another bound of rows.
pub async fn answer_within(
    store: &Store,
    rights: &Rights,
    question: &Question,
    language: Language,
    rows_max: usize,
) -> Result<Answer> {
    question.check()?;
    let sql = "SELECT account FROM domain WHERE id = $1";
    let account: String = store.one(sql, messages::args![rights.domain]).await?.unwrap_or_default();
    let _place = QUESTIONS.take(&account, &rights.domain, 1).await;
    let inquiry = Inquiry::prepare(store, rights, question, language, rows_max).await?;
    let former_period = question.compares.then(|| question.period.former());
    let time =
        former_period.as_ref().unwrap_or(&question.period).range()?.start..question.period.range()?.end;
    let is_complete =
        inquiry.as_of.is_some() && !aggregates::is_building(store, &rights.domain, &time).await?;

    let Figures { rows, totals, mut is_cut } = inquiry.figures(&question.period).await?;
    let mut former = None;
    if let Some(period) = former_period {
        let figures = inquiry.figures(&period).await?;
        is_cut |= figures.is_cut;
        former = Some(Former { period, rows: figures.rows, totals: figures.totals });
    }
    let Question { measures, groupings, period, .. } = question.clone();
    let as_of = inquiry.as_of.unwrap_or(0);
    Ok(Answer { measures, groupings, period, rows, totals, former, as_of, is_complete, is_cut })
}

/// All that a question's two periods share.
struct Inquiry<'a> {
    db: &'a Db,
    domain: &'a str,
    question: &'a Question,
    rows_max: usize,
    as_of: Option<i64>,
    selections: BTreeMap<Fact, Arc<Selection>>,
    evaluation: Arc<Evaluation>,
}

impl<'a> Inquiry<'a> {
    async fn prepare(
        db: &'a Db,
        rights: &'a Rights,
        question: &'a Question,
        language: Language,
        rows_max: usize,
    ) -> Result<Self> {
        let domain = &rights.domain;
        let (mut selections, mut known_since) = (BTreeMap::new(), BTreeMap::new());
        let facts: BTreeSet<Fact> = question.measures.iter().map(|measure| measure.fact()).collect();
        for fact in facts {
            let Some(selection) = Selection::of(db, fact, rights, &question.filters).await? else { continue };
            selections.insert(fact, Arc::new(selection));
            known_since.insert(fact, recorded_since(db, domain, fact).await?);
        }
        let formulas = question.measures.iter().map(|measure| measure.formula_in(question.time)).collect();
        let names = Names::read(db, domain, &question.groupings).await?;
        let evaluation = Arc::new(Evaluation { formulas, known_since, now: db.now(), names, language });
        let as_of = aggregates::as_of(db, domain).await?;
        Ok(Self { db, domain, question, rows_max, as_of, selections, evaluation })
    }

    async fn figures(&self, period: &Period) -> Result<Figures> {
        let (question, period) = (self.question.clone(), period.clone());
        let (evaluation, rows_max) = (Arc::clone(&self.evaluation), self.rows_max);
        let mut fold = throttle::compute(move || {
            let timeline = Timeline::new(&period, &question.groupings, &question.filters)?;
            Ok(Fold::new(timeline, &question.groupings, &evaluation.formulas, rows_max))
        })
        .await?;
        for (fact, selection) in &self.selections {
            let dimensions = fold.needs(*fact, selection);
            for read in plan::plan(&fold.timeline, *fact, &dimensions, self.as_of.unwrap_or(0)) {
                fold = self.add(fold, read, selection).await?;
            }
        }
        let evaluation = Arc::clone(&self.evaluation);
        throttle::compute(move || Ok(evaluation.figures(&fold))).await
    }

    /// Adds some rows of sums, a piece at a turn.
    async fn add(
        &self,
        mut fold: Fold,
        Read { cut, mut time }: Read,
        selection: &Arc<Selection>,
    ) -> Result<Fold> {
        let spreads = if fold.needs_spreads(cut.fact) { "spreads" } else { "NULL" };
        let sql = format!(
            "SELECT began_at, cells, {spreads} FROM fact_sum
            WHERE domain = $1 AND fact = $2 AND cut = $3 AND began_at >= $4 AND began_at < $5 AND format = {FORMAT}
            ORDER BY began_at LIMIT $6"
        );
        let mut limit = PIECE_ROWS_MIN;
        while !time.is_empty() {
            let _turn = throttle::turn().await;
            let row = args![self.domain, cut.fact, cut.number, time.start, time.end, limit as i64];
            let piece: Vec<Sum> = self.db.all(&sql, row).await?;
            let Some(last) = piece.last() else { break };
            time.start = if piece.len() < limit { time.end } else { last.began_at + cut.level.ms() };
            let bytes: usize = piece.iter().map(|sum| sum.cells.len() + sum.spreads.len()).sum();
            limit = (PIECE_BYTES * piece.len() / bytes.max(1))
                .clamp(PIECE_ROWS_MIN, PIECE_ROWS_MAX)
                .min(limit * 4);
            let selection = Arc::clone(selection);
            let add_all =
                move || piece.iter().try_for_each(|sum| fold.add(sum, cut, &selection)).map(|()| fold);
            fold = throttle::compute(add_all).await?;
        }
        Ok(fold)
    }
}

/// The time before which no fact of a kind means "not known", and not 0. Release 126654f and call logs have legs without
/// offers and presence.
async fn recorded_since(db: &Db, domain: &str, fact: Fact) -> Result<i64> {
    if !matches!(fact, Fact::Offer | Fact::Presence) {
        return Ok(i64::MIN);
    }
    let sql = "SELECT MIN(began_at) FROM fact_sum WHERE domain = $1 AND fact = $2 AND cut = $3";
    let first: Option<Option<i64>> = db.one(sql, args![domain, fact, Cut::whole(fact).number]).await?;
    Ok(first.flatten().unwrap_or(i64::MAX))
}
