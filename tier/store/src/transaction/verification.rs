//! Verifies the assumptions of a batch, and takes its locks, in one round trip.
//!
//! A transaction that locks a row usually updates it too. That update runs here, on the condition that the row is as
//! assumed, and so takes the place of a query.

use super::Tx;
use super::assumptions::{Assumption, Kind};
use crate::sql::{Column, Dialect, NamedValues, Statement, Value};
use crate::{Result, Write};
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// The names under which an update binds the values of an assumption.
const ASSUMED: [&str; 3] = ["assumed1", "assumed2", "assumed3"];

/// What a planned transaction has assumed, and what it is to write.
pub(super) struct Plan<'a> {
    pub(super) assumptions: &'a [Assumption],
    pub(super) writes: &'a [Write],
}

/// Transactions are named by their positions in the batch.
pub(super) struct Verdict {
    /// Those that have assumed something wrong.
    pub(super) wrong: BTreeSet<usize>,
    /// The writes that have run, in order: each as its transaction and its own position there.
    pub(super) written: Vec<(usize, usize)>,
}

/// The statements of a verification, before they are merged.
#[derive(Default)]
struct Checks<'a> {
    /// Each returns its own index if it has found its row.
    updates: Vec<Write>,
    /// The transaction of each update, and its position there.
    origins: Vec<(usize, usize)>,
    queries: Vec<(usize, &'a Assumption)>,
}

impl<'a> Checks<'a> {
    fn add(&mut self, dialect: Dialect, position: usize, plan: &Plan<'a>) {
        let mut unchecked: Vec<&Assumption> = plan.assumptions.iter().collect();
        // An update must not pass an earlier write to its table.
        let mut blocked_tables = Vec::new();
        for (index, write) in plan.writes.iter().enumerate() {
            if blocked_tables.contains(&write.table()) {
                continue;
            }
            match unchecked.iter().position(|assumption| is_checked_by(assumption, write)) {
                Some(found) => {
                    let update = conditional(dialect, write, unchecked.swap_remove(found));
                    let own_index = values![own_index = self.updates.len() as i64];
                    self.updates.push(update.bind(own_index).returning("$own_index"));
                    self.origins.push((position, index));
                }
                None => blocked_tables.push(write.table()),
            }
        }
        self.queries.extend(unchecked.into_iter().map(|assumption| (position, assumption)));
    }
}

fn is_checked_by(assumption: &Assumption, write: &Write) -> bool {
    let Assumption { kind, table, columns, values, .. } = assumption;
    let is_assumed =
        |(column, value): &(&str, Value)| columns.iter().zip(values).any(|own| own == (column, value));
    *kind == Kind::LockedRow
        && *table == write.table()
        && values.len() <= ASSUMED.len()
        && write.key_of_update().is_some_and(|key| key.iter().all(is_assumed))
}

/// This never waits: a row that is locked counts as changed.
fn conditional(dialect: Dialect, update: &Write, assumption: &Assumption) -> Write {
    let select = assumption.select(|number| format!("${}", ASSUMED[number - 1]));
    let assumed = NamedValues::new(ASSUMED.into_iter().zip(assumption.values.iter().cloned()).collect());
    let locking = dialect.locking("FOR UPDATE SKIP LOCKED");
    update.clone().only_if(&format!("EXISTS ({select} {locking})")).bind(assumed)
}

pub(super) async fn run(tx: &Tx, plans: &[Plan<'_>]) -> Result<Verdict> {
    let mut wrong = rivals(plans);
    let mut checks = Checks::default();
    for (position, plan) in plans.iter().enumerate().filter(|(position, _)| !wrong.contains(position)) {
        checks.add(tx.dialect, position, plan);
    }
    let Checks { updates, origins, queries } = checks;
    // The working set of a batch is empty, and no cache needs to know of these statements.
    let db = tx.committed();
    let updated = match tx.dialect {
        Dialect::Sqlite => {
            for (position, assumption) in queries.into_iter().filter(|(_, one)| !one.table.is_empty()) {
                let select = assumption.select(|number| format!("${number}"));
                if db.any(&select, assumption.values.clone()).await? == (assumption.kind == Kind::NoRow) {
                    wrong.insert(position);
                }
            }
            numbers(
                db.query_many(updates.into_iter().map(Write::into_statement).collect::<Result<_>>()?).await?,
            )
        }
        Dialect::Postgres => {
            let mut statements =
                crate::write::merge(updates.into_iter().map(|update| vec![update]).collect())?;
            let update_count = statements.len();
            // Only a statement that starts after the locks were taken sees what their last holders wrote.
            let (locks, reads): (Vec<_>, Vec<_>) =
                queries.into_iter().partition(|(_, one)| one.kind <= Kind::LockedRow);
            let is_distributed = |table| tx.shared.distributed.iter().any(|other| other.name == table);
            let (distributed, reads): (Vec<_>, Vec<_>) =
                reads.into_iter().partition(|(_, one)| is_distributed(one.table));
            statements.extend(select_wrong(locks, Assumption::select_wrong));
            statements.extend(select_wrong(reads, Assumption::select_wrong));
            statements.extend(select_wrong(distributed, Assumption::select_wrong_on_workers));
            let mut results = db.query_many(statements).await?;
            wrong.extend(numbers(results.split_off(update_count)));
            numbers(results)
        }
    };
    let mut written = Vec::new();
    for (index, origin) in origins.into_iter().enumerate() {
        if updated.contains(&index) {
            written.push(origin);
        } else {
            wrong.insert(origin.0);
        }
    }
    Ok(Verdict { wrong, written })
}

/// All values of the rows of several statements.
fn numbers(results: Vec<Vec<Vec<Value>>>) -> BTreeSet<usize> {
    results.into_iter().flatten().flatten().filter_map(i64::read).map(|number| number as usize).collect()
}

/// The transactions that want a lock or a free key which an earlier one of the same batch has claimed.
fn rivals(plans: &[Plan<'_>]) -> BTreeSet<usize> {
    let mut claims = HashMap::new();
    let mut rivals = BTreeSet::new();
    for (position, plan) in plans.iter().enumerate() {
        for Assumption { kind, table, values, .. } in plan.assumptions {
            let is_claim = matches!(kind, Kind::ExclusiveLock | Kind::LockedRow | Kind::NoRow);
            if is_claim && *claims.entry((table, values)).or_insert(position) != position {
                rivals.insert(position);
            }
        }
    }
    rivals
}

/// PostgreSQL's query for the transactions that have assumed something wrong; `None` without assumptions.
fn select_wrong(
    assumptions: Vec<(usize, &Assumption)>,
    select: fn(&Assumption, usize) -> String,
) -> Option<Statement> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (position, one) in assumptions {
        groups.entry((one.kind, one.table, &one.columns, &one.conditions)).or_default().push((position, one));
    }
    let (mut selects, mut parameters) = (Vec::new(), Vec::new());
    for group in groups.into_values() {
        let (_, first) = group[0];
        selects.push(select(first, parameters.len() + 1));
        for column in 0..first.values.len() {
            parameters.push(Value::Array(group.iter().map(|(_, one)| one.values[column].clone()).collect()));
        }
        // The last array has the positions.
        parameters
            .push(Value::Array(group.iter().map(|(position, _)| Value::Int(*position as i64)).collect()));
    }
    (!selects.is_empty()).then(|| Statement { sql: selects.join(" UNION ALL "), parameters })
}
