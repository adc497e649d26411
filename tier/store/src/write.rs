//! Inserts and updates that bind their values by column name.
//!
//! ```ignore
//! Write::insert("signature", values![staff = user.id, html])
//!     .on_conflict_update("staff", &["html"])
//!     .run(tx)
//!     .await?;
//! ```
//!
//! Fragments of SQL refer to values as `$name`. A statement's text depends on the names only, never on the values, so each
//! connection prepares it once.

use crate::sql::{Connection, FromRow, NamedValues, Record, Statement, Value};
use crate::{Error, Result, Tx};

/// An insert, upsert or update that is being built.
#[derive(Default)]
#[must_use = "a write does nothing until it is run"]
pub struct Write {
    /// The SQL before `SET`.
    head: String,
    assignments: Vec<String>,
    conditions: Vec<String>,
    returning: Option<String>,
    values: Vec<(&'static str, Value)>,
}

impl Write {
    /// Inserts one row.
    pub fn insert(table: &'static str, row: NamedValues) -> Self {
        let (columns, expressions) = lists(&row);
        let head = format!("INSERT INTO {table} ({columns}) VALUES ({expressions})");
        Self { head, values: row.bound, ..Self::default() }
    }

    /// Inserts the result of a `SELECT`. `source` is that query from its `FROM` or `WHERE` on.
    pub fn insert_select(table: &'static str, row: NamedValues, source: &'static str) -> Self {
        let (columns, expressions) = lists(&row);
        let head = format!("INSERT INTO {table} ({columns}) SELECT {expressions} {source}");
        Self { head, values: row.bound, ..Self::default() }
    }

    /// Inserts all fields of a record.
    pub fn insert_record(record: &dyn Record) -> Self {
        Self::insert(record.table(), record.values())
    }

    /// Changes the rows whose columns equal those of `key`.
    pub fn update(table: &'static str, key: NamedValues, changes: NamedValues) -> Self {
        let head = format!("UPDATE {table}");
        let assignments = equations(&changes);
        let conditions = equations(&key);
        Self { head, assignments, conditions, returning: None, values: key.bound }.bind(changes)
    }

    /// Stores some columns of a record in the row that its `key` columns identify.
    pub fn update_record(record: &dyn Record, key: &[&str], columns: &[&str]) -> Self {
        let mut values = record.values().bound;
        values.retain(|(name, _)| key.contains(name) || columns.contains(name));
        Self {
            head: format!("UPDATE {}", record.table()),
            assignments: equations_by_name(columns),
            conditions: equations_by_name(key),
            returning: None,
            values,
        }
    }

    /// Makes an insert do nothing if its row exists.
    pub fn on_conflict_ignore(mut self) -> Self {
        self.head.push_str(" ON CONFLICT DO NOTHING");
        self
    }

    /// Makes an insert an upsert: an existing row with the same `key` gets the new values of `columns`.
    pub fn on_conflict_update(mut self, key: &'static str, columns: &[&str]) -> Self {
        self.head.push_str(&format!(" ON CONFLICT ({key}) DO UPDATE"));
        self.assignments.extend(equations_by_name(columns));
        self
    }

    /// Adds an assignment in SQL to an update or upsert, such as `tries = tries + 1`.
    pub fn set(mut self, assignment: &'static str) -> Self {
        self.assignments.push(assignment.to_owned());
        self
    }

    /// Adds a condition that an existing row must meet to be changed.
    pub fn only_if(mut self, condition: &str) -> Self {
        self.conditions.push(format!("({condition})"));
        self
    }

    /// Adds values that only the fragments of SQL use.
    pub fn bind(mut self, values: NamedValues) -> Self {
        self.values.extend(values.bound);
        self
    }

    /// Returns these columns of each row that is written.
    pub fn returning(mut self, columns: &str) -> Self {
        self.returning = Some(columns.to_owned());
        self
    }

    /// Runs the statement as [`Tx::run`] does.
    pub async fn run(self, tx: &Tx) -> Result {
        let Statement { sql, parameters } = self.into_statement()?;
        tx.run(&sql, parameters).await
    }

    /// Runs the statement on a bare connection, as migrations and copies must.
    pub(crate) async fn run_on(self, connection: &dyn Connection) -> Result {
        let Statement { sql, parameters } = self.into_statement()?;
        connection.query(&sql, parameters).await.map(drop)
    }

    /// Runs a statement that has [`Self::returning`], and says whether it wrote a row.
    pub async fn any(self, tx: &Tx) -> Result<bool> {
        Ok(!self.rows(tx).await?.is_empty())
    }

    /// Runs a statement that has [`Self::returning`] and writes at most one row.
    pub async fn one<T: FromRow>(self, tx: &Tx) -> Result<Option<T>> {
        let row = self.rows(tx).await?.pop();
        row.map(|row| T::from_row(&mut row.into_iter())).transpose()
    }

    /// Runs a statement that has [`Self::returning`], and reads all of its rows.
    pub async fn all<T: FromRow>(self, tx: &Tx) -> Result<Vec<T>> {
        let rows = self.rows(tx).await?;
        rows.into_iter().map(|row| T::from_row(&mut row.into_iter())).collect()
    }

    async fn rows(self, tx: &Tx) -> Result<Vec<Vec<Value>>> {
        debug_assert!(self.returning.is_some(), "call `returning` first: {}", self.head);
        let Statement { sql, parameters } = self.into_statement()?;
        tx.query(&sql, parameters).await
    }

    /// The statement with numbered parameters. Fails unless each `$name` has exactly one value.
    pub fn into_statement(self) -> Result<Statement> {
        let mut sql = self.head;
        if !self.assignments.is_empty() {
            sql.extend([" SET ", &self.assignments.join(", ")]);
        }
        if !self.conditions.is_empty() {
            sql.extend([" WHERE ", &self.conditions.join(" AND ")]);
        }
        if let Some(columns) = &self.returning {
            sql.extend([" RETURNING ", columns]);
        }
        let (names, parameters): (Vec<_>, Vec<_>) = self.values.into_iter().unzip();
        Ok(Statement { sql: number_parameters(&sql, &names)?, parameters })
    }
}

/// The list of columns and the list of their expressions.
fn lists(row: &NamedValues) -> (String, String) {
    let (columns, expressions): (Vec<_>, Vec<_>) = row.expressions().into_iter().unzip();
    (columns.join(", "), expressions.join(", "))
}

fn equations(values: &NamedValues) -> Vec<String> {
    values.expressions().iter().map(|(column, expression)| format!("{column} = {expression}")).collect()
}

fn equations_by_name(columns: &[&str]) -> Vec<String> {
    columns.iter().map(|column| format!("{column} = ${column}")).collect()
}

/// Replaces each `$name` with its position in `names`, counted from 1.
fn number_parameters(sql: &str, names: &[&str]) -> Result<String> {
    let mut parts = sql.split('$');
    let mut numbered = String::with_capacity(sql.len());
    numbered.extend(parts.next());
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(part.len());
        let (name, rest) = part.split_at(end);
        let mut positions = (0..names.len()).filter(|position| names[*position] == name);
        let (Some(position), None) = (positions.next(), positions.next()) else {
            return Err(Error::Database(format!("${name} needs exactly one value in: {sql}")));
        };
        numbered.extend(["$", &(position + 1).to_string(), rest]);
    }
    Ok(numbered)
}
