//! Runs a report query as plain SQL over the facts, and checks the product's results against it.

use super::formulas::{Formula, Source, Term};
use super::statements::Selection;
use super::year::day_number;
use anyhow::{Context, Result, bail, ensure};
use reports::{Dimension, Measure};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use store::args;
use store::sql::{Database, Value};

/// The product rounds a percentile down by less than this.
const PERCENTILE_ERROR: f64 = 0.025;
const ROUNDING_ERROR: f64 = 1e-6;

/// The figures of a period, as the product gives them.
#[derive(Deserialize)]
pub struct Table {
    rows: Vec<Row>,
    totals: Vec<Option<f64>>,
}

#[derive(Deserialize)]
struct Row {
    keys: Vec<Key>,
    values: Vec<Option<f64>>,
}

#[derive(Deserialize)]
struct Key {
    id: String,
}

#[derive(Clone, Copy)]
struct Bin {
    value: i64,
    count: i64,
}

#[derive(Default)]
struct Group {
    terms: BTreeMap<Term, i64>,
    histograms: BTreeMap<&'static str, Vec<Bin>>,
}

impl Group {
    fn value(&self, formula: &Formula) -> Option<f64> {
        let number = |term| self.terms.get(term).map(|value| *value as f64);
        match formula {
            Formula::Whole(term) => number(term),
            Formula::Ratio(part, whole) => {
                Some(number(part).unwrap_or(0.0) / number(whole).filter(|it| *it > 0.0)?)
            }
            Formula::Percentile { of, percent } => {
                let bins = self.histograms.get(of)?;
                let wanted = bins.iter().map(|bin| bin.count).sum::<i64>() * percent;
                let mut passed = 0;
                let reaches = |bin: &&Bin| {
                    passed += bin.count;
                    passed * 100 >= wanted
                };
                bins.iter().find(reaches).map(|bin| bin.value as f64)
            }
        }
    }
}

/// The answer by plain SQL.
pub struct Plain<'a> {
    selection: Selection<'a>,
    measures: &'a [Measure],
    formulas: Vec<Formula>,
    groups: BTreeMap<Vec<String>, Group>,
}

impl<'a> Plain<'a> {
    /// With one statement for each table, and one for each expression that has percentiles.
    pub async fn ask(
        database: &dyn Database,
        selection: Selection<'a>,
        measures: &'a [Measure],
    ) -> Result<Self> {
        let formulas: Vec<_> = measures.iter().copied().map(Formula::of).collect::<Result<_>>()?;
        let mut terms = BTreeMap::<Source, BTreeSet<Term>>::new();
        let mut spreads = BTreeSet::new();
        for formula in &formulas {
            let mut add = |term: &Term| terms.entry(term.source).or_default().insert(term.clone());
            match formula {
                Formula::Whole(term) => add(term),
                Formula::Ratio(part, whole) => add(part) | add(whole),
                Formula::Percentile { of, .. } => spreads.insert(*of),
            };
        }
        let mut plain = Self { selection, measures, formulas, groups: BTreeMap::new() };
        for (source, terms) in terms {
            let aggregates: Vec<_> = terms.iter().map(|term| term.sql.as_str()).collect();
            for row in database.query(&selection.aggregates(source, &aggregates)?, args![]).await? {
                let (group, numbers) = plain.split(&row);
                group.terms.extend(
                    terms.iter().zip(numbers).filter_map(|(term, number)| Some((term.clone(), number?))),
                );
            }
        }
        for of in spreads {
            for row in database.query(&selection.histogram(of)?, args![]).await? {
                let (group, numbers) = plain.split(&row);
                if let [Some(value), Some(count)] = numbers[..] {
                    group.histograms.entry(of).or_default().push(Bin { value, count });
                }
            }
        }
        Ok(plain)
    }

    /// The group of a row, and the numbers after its keys.
    fn split(&mut self, row: &[Value]) -> (&mut Group, Vec<Option<i64>>) {
        let (keys, numbers) = row.split_at(self.selection.groupings.len());
        let keys = keys.iter().map(|key| if let Value::Text(id) = key { id.clone() } else { String::new() });
        let numbers = numbers.iter().map(|it| if let Value::Int(number) = it { Some(*number) } else { None });
        (self.groups.entry(keys.collect()).or_default(), numbers.collect())
    }

    /// Fails unless each of the product's figures is the plain one. Returns their number.
    pub fn check(&self, table: &Table) -> Result<usize> {
        if self.selection.groupings.is_empty() {
            self.check_row(&[], &table.totals)?;
            return Ok(self.measures.len());
        }
        let has_figure = |group: &Group| self.formulas.iter().any(|formula| group.value(formula) > Some(0.0));
        ensure!(!table.rows.is_empty() || !self.groups.values().any(has_figure), "the product has no rows");
        for Row { keys, values } in &table.rows {
            let ids =
                self.selection.groupings.iter().zip(keys).map(|(dimension, key)| plain_id(*dimension, key));
            self.check_row(&ids.collect::<Result<Vec<_>>>()?, values)?;
        }
        Ok(table.rows.len() * self.measures.len())
    }

    fn check_row(&self, keys: &[String], values: &[Option<f64>]) -> Result<()> {
        for ((measure, formula), given) in self.measures.iter().zip(&self.formulas).zip(values) {
            let plain = self.groups.get(keys).and_then(|group| group.value(formula));
            let error =
                if let Formula::Percentile { .. } = formula { PERCENTILE_ERROR } else { ROUNDING_ERROR };
            // SQL has no row for a group without facts, where the product counts 0.
            let (expected, found) = (plain.unwrap_or(0.0), given.unwrap_or(0.0));
            if (expected - found).abs() > expected * error {
                bail!("{} of {keys:?} is {given:?}, but {plain:?} by plain SQL", measure.word());
            }
        }
        Ok(())
    }
}

fn plain_id(dimension: Dimension, key: &Key) -> Result<String> {
    if !matches!(dimension, Dimension::Day | Dimension::Week | Dimension::Month) {
        return Ok(key.id.clone());
    }
    let (day, _) = key.id.split_once('T').context("a key of time has no day")?;
    Ok(day_number(day.parse()?).to_string())
}
