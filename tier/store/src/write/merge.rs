//! Merges the writes of several transactions into few statements for PostgreSQL, with an array for each value.
//!
//! Tables are written in the order of their names. Within a table, a write stays behind those that may concern the same
//! rows.

use super::{Action, Write, replace_names};
use crate::Result;
use crate::sql::{Statement, Value, unnest};
use std::collections::BTreeMap;

/// A write, and the position of its transaction in the batch.
struct Entry {
    transaction: usize,
    write: Write,
}

impl Write {
    fn scope(&self) -> Option<&(&'static str, Value)> {
        self.values.iter().find(|(name, _)| Some(*name) == self.scope)
    }

    fn has_form_of(&self, other: &Self) -> bool {
        let is_alike = |((name, value), (other_name, other_value)): (&(&str, Value), &(&str, Value))| {
            name == other_name && value.has_type_of(other_value)
        };
        self.values.len() == other.values.len()
            && self.values.iter().zip(&other.values).all(is_alike)
            && self.form == other.form
    }

    /// Whether it only adds a row, without looking at any other.
    fn is_plain_insert(&self) -> bool {
        matches!(&self.form.action, Action::Insert { expressions, .. } if !expressions.contains("SELECT"))
            && self.form.assignments.is_empty()
    }
}

impl Entry {
    fn must_follow(&self, earlier: &Self) -> bool {
        let may_share_rows = match (self.write.scope(), earlier.write.scope()) {
            (Some((column, value)), Some((earlier_column, earlier_value))) if column == earlier_column => {
                value == earlier_value
            }
            // Different transactions hold different threads.
            _ => self.transaction == earlier.transaction,
        };
        may_share_rows && !(self.write.is_plain_insert() && self.write.has_form_of(&earlier.write))
    }
}

/// The statements that have the same effect as each transaction's writes in their order.
pub(crate) fn merge(transactions: Vec<Vec<Write>>) -> Result<Vec<Statement>> {
    let mut tables: BTreeMap<&str, Vec<Vec<Entry>>> = BTreeMap::new();
    for (transaction, writes) in transactions.into_iter().enumerate() {
        for write in writes {
            add(tables.entry(write.table()).or_default(), Entry { transaction, write });
        }
    }
    tables.into_values().flatten().map(statement).collect()
}

/// Adds a write to the earliest group of its form that it may join.
fn add(groups: &mut Vec<Vec<Entry>>, entry: Entry) {
    let last_to_follow =
        groups.iter().rposition(|group| group.iter().any(|earlier| entry.must_follow(earlier)));
    let allowed = &mut groups[last_to_follow.map_or(0, |position| position + 1)..];
    match allowed.iter_mut().find(|group| group[0].write.has_form_of(&entry.write)) {
        Some(group) => group.push(entry),
        None => groups.push(vec![entry]),
    }
}

fn statement(group: Vec<Entry>) -> Result<Statement> {
    let mut writes = group.into_iter().map(|entry| entry.write);
    let first = writes.next().expect("a group starts with a write");
    if writes.len() == 0 {
        return first.into_statement();
    }
    let Write { form, values, .. } = first;
    let (names, mut arrays): (Vec<_>, Vec<_>) =
        values.into_iter().map(|(name, value)| (name, vec![value])).unzip();
    for write in writes {
        arrays.iter_mut().zip(write.values).for_each(|(array, (_, value))| array.push(value));
    }
    let (table, rows) = (form.table, unnest(1, names.len()));
    let of_batch = |sql: &str| replace_names(sql, &names, |_, number| format!("batch.value{number}"));
    // The parameters of `unnest` are added last, because they are not names.
    let sql = match &form.action {
        Action::Insert { columns, expressions, .. } => {
            let upsert = replace_names(&form.tail(""), &names, |name, _| format!("excluded.{name}"))?;
            format!("INSERT INTO {table} ({columns}) SELECT {} FROM {rows}{upsert}", of_batch(expressions)?)
        }
        Action::Update => format!("UPDATE {table}{}", of_batch(&form.tail(" FROM \0"))?.replace('\0', &rows)),
        Action::Delete => format!("DELETE FROM {table} USING {rows}{}", of_batch(&form.tail(""))?),
    };
    Ok(Statement { sql, parameters: arrays.into_iter().map(Value::Array).collect() })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn insert(id: &str) -> Write {
        Write::insert("offer", values![id]).within("id")
    }

    fn update(id: &str) -> Write {
        Write::update("offer", values![id], values![ended_at = 1])
    }

    /// Each statement as its first word and the ids in it.
    fn outline(transactions: Vec<Vec<Write>>) -> String {
        let describe = |Statement { sql, mut parameters }| {
            let ids = match parameters.swap_remove(0) {
                Value::Array(ids) => ids,
                id => vec![id],
            };
            let ids: String = ids.into_iter().filter_map(<String as crate::sql::Column>::read).collect();
            format!("{} {ids}", &sql[..6])
        };
        merge(transactions).unwrap().into_iter().map(describe).collect::<Vec<_>>().join(", ")
    }

    #[test]
    fn writes_share_a_statement_unless_their_order_matters() {
        let of_agent = || Write::update("offer", values![agent = "x"], values![ended_at = 2]);
        let other_table = Write::insert("message", values![id = "m"]);
        for (transactions, expected) in [
            (vec![vec![insert("a"), update("a"), insert("b"), update("b")]], "INSERT ab, UPDATE ab"),
            (vec![vec![update("a")], vec![insert("b"), update("b")]], "UPDATE a, INSERT b, UPDATE b"),
            (vec![vec![update("a"), update("a"), update("b")]], "UPDATE ab, UPDATE a"),
            (vec![vec![update("a")], vec![update("a")]], "UPDATE a, UPDATE a"),
            (vec![vec![update("a"), of_agent(), update("b")]], "UPDATE a, UPDATE x, UPDATE b"),
            (vec![vec![insert("a"), other_table, insert("a")]], "INSERT m, INSERT aa"),
        ] {
            assert_eq!(outline(transactions), expected);
        }
    }

    #[test]
    fn an_upsert_reads_its_new_values_from_the_refused_row() {
        let upsert =
            |id: &str| Write::insert("seen", values![id, number = 1]).on_conflict_update("id", &["number"]);
        assert_eq!(
            merge(vec![vec![upsert("a"), upsert("b")]]).unwrap()[0].sql,
            "INSERT INTO seen (id, number) SELECT batch.value1, batch.value2 \
            FROM unnest($1, $2) batch (value1, value2) ON CONFLICT (id) DO UPDATE SET number = excluded.number"
        );
    }
}
