//! Inserts, updates and deletes that bind their values by column name.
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

mod merge;

pub(crate) use merge::merge;

use crate::sql::{Connection, NamedValues, Record, Statement, Tables, Value};
use crate::{Error, Result};

#[derive(Debug, Clone, PartialEq, Eq)]
enum Action {
    /// `source` is the query that gives the rows, from its `FROM` or `WHERE` on.
    Insert {
        columns: String,
        expressions: String,
        source: Option<&'static str>,
    },
    Update,
    Delete,
}

/// A statement without its values. Writes of the same form can share one statement.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Form {
    table: &'static str,
    action: Action,
    /// The clause `ON CONFLICT`, up to its `SET`.
    on_conflict: String,
    assignments: Vec<String>,
    conditions: Vec<String>,
    returning: Option<String>,
}

/// An insert, upsert, update or delete that is being built.
#[derive(Clone)]
#[must_use = "a write does nothing until it is run"]
pub struct Write {
    form: Form,
    values: Vec<(&'static str, Value)>,
    /// The name of the value that tells which rows of the table it reads and changes.
    scope: Option<&'static str>,
    /// How many of the first values are the key of an update or delete.
    key_length: usize,
    pub(crate) affects_cache: bool,
}

impl Write {
    fn new(table: &'static str, action: Action, values: Vec<(&'static str, Value)>) -> Self {
        let form = Form {
            table,
            action,
            on_conflict: String::new(),
            assignments: Vec::new(),
            conditions: Vec::new(),
            returning: None,
        };
        Self { form, values, scope: None, key_length: 0, affects_cache: true }
    }

    fn insert_from(table: &'static str, row: NamedValues, source: Option<&'static str>) -> Self {
        let (columns, expressions) = row.lists();
        let action = Action::Insert { columns, expressions, source };
        Self::new(table, action, row.bound)
    }

    fn by_key(table: &'static str, action: Action, key: NamedValues) -> Self {
        let conditions = equations(&key);
        let mut write = Self::new(table, action, key.bound);
        write.form.conditions = conditions;
        write.key_length = write.values.len();
        write.scope = write.values.first().map(|(name, _)| *name);
        write
    }

    /// Inserts one row.
    pub fn insert(table: &'static str, row: NamedValues) -> Self {
        Self::insert_from(table, row, None)
    }

    /// Inserts the result of a `SELECT`. `source` is that query from its `FROM` or `WHERE` on.
    pub fn insert_select(table: &'static str, row: NamedValues, source: &'static str) -> Self {
        Self::insert_from(table, row, Some(source))
    }

    /// Inserts all fields of a record.
    pub fn insert_record(record: &dyn Record) -> Self {
        Self::insert(record.table(), record.values())
    }

    /// Changes the rows whose columns equal those of `key`.
    pub fn update(table: &'static str, key: NamedValues, changes: NamedValues) -> Self {
        let mut write = Self::by_key(table, Action::Update, key);
        write.form.assignments = equations(&changes);
        write.bind(changes)
    }

    /// Stores some columns of a record in the row that its `key` columns identify.
    pub fn update_record(record: &dyn Record, key: &[&str], columns: &[&str]) -> Self {
        let (key, mut changes): (Vec<_>, Vec<_>) =
            record.values().bound.into_iter().partition(|(name, _)| key.contains(name));
        changes.retain(|(name, _)| columns.contains(name));
        let mut write = Self::by_key(record.table(), Action::Update, NamedValues::new(key));
        write.form.assignments.push(assignments(columns.iter().copied()));
        write.bind(NamedValues::new(changes))
    }

    /// Deletes the rows whose columns equal those of `key`.
    pub fn delete(table: &'static str, key: NamedValues) -> Self {
        Self::by_key(table, Action::Delete, key)
    }

    /// Makes an insert do nothing if its row exists.
    pub fn on_conflict_ignore(mut self) -> Self {
        " ON CONFLICT DO NOTHING".clone_into(&mut self.form.on_conflict);
        self
    }

    /// Makes an insert an upsert: an existing row with the same `key` gets the new values of `columns`.
    pub fn on_conflict_update(mut self, key: &'static str, columns: &[&str]) -> Self {
        self.form.on_conflict = format!(" ON CONFLICT ({key}) DO UPDATE");
        self.form.assignments.extend(columns.iter().map(|column| format!("{column} = ${column}")));
        self.scope = key.split(',').next();
        self
    }

    /// Adds an assignment in SQL to an update or upsert, such as `tries = tries + 1`.
    pub fn set(mut self, assignment: &str) -> Self {
        self.form.assignments.push(assignment.to_owned());
        self
    }

    /// Adds further values to an update.
    pub fn set_all(mut self, changes: NamedValues) -> Self {
        self.form.assignments.push(assignments(changes.bound.iter().map(|(column, _)| *column)));
        self.bind(changes)
    }

    /// Adds a condition that an existing row must meet to be changed.
    pub fn only_if(mut self, condition: &str) -> Self {
        self.form.conditions.push(format!("({condition})"));
        self
    }

    /// Adds values that only the fragments of SQL use.
    pub fn bind(mut self, values: NamedValues) -> Self {
        self.values.extend(values.bound);
        self
    }

    /// Says that it reads and changes only those rows of its table that have its own value in this column. A batch may
    /// then reorder it with writes for other values. The default is the first column of its key.
    pub fn within(mut self, column: &'static str) -> Self {
        self.scope = Some(column);
        self
    }

    /// Says that it leaves no cache wrong, although its table is a cached one: no cache holds what it changes, or its
    /// caller changes the cached row too.
    pub fn uncached(mut self) -> Self {
        self.affects_cache = false;
        self
    }

    /// Returns these columns of each row that is written.
    pub fn returning(mut self, columns: &str) -> Self {
        self.form.returning = Some(columns.to_owned());
        self
    }

    pub(crate) fn table(&self) -> &'static str {
        self.form.table
    }

    /// The other tables that its fragments of SQL read.
    pub(crate) fn other_tables(&self) -> Vec<&str> {
        let Form { table, action, assignments, conditions, .. } = &self.form;
        let expressions =
            if let Action::Insert { expressions, .. } = action { Some(expressions) } else { None };
        let fragments = assignments.iter().chain(conditions).chain(expressions);
        let subqueries = fragments.filter(|fragment| fragment.contains("SELECT"));
        subqueries.flat_map(|sql| Tables::of(sql).all).filter(|other| other != table).collect()
    }

    /// The key of an update that has no other condition.
    pub(crate) fn key_of_update(&self) -> Option<&[(&'static str, Value)]> {
        let is_by_key = self.key_length > 0 && self.form.conditions.len() == self.key_length;
        (self.form.action == Action::Update && is_by_key).then(|| &self.values[..self.key_length])
    }

    pub(crate) fn returns_rows(&self) -> bool {
        self.form.returning.is_some()
    }

    /// Whether it can share a statement with other writes of its form.
    pub(crate) fn can_be_merged(&self) -> bool {
        let has_source = matches!(self.form.action, Action::Insert { source: Some(_), .. });
        self.form.returning.is_none() && !has_source
    }

    /// Runs the statement on a bare connection, as migrations and copies must.
    pub(crate) async fn run_on(self, connection: &dyn Connection) -> Result {
        let Statement { sql, parameters } = self.into_statement()?;
        connection.query(&sql, parameters).await.map(drop)
    }

    /// The statement with numbered parameters. Fails unless each `$name` has exactly one value.
    pub fn into_statement(self) -> Result<Statement> {
        let Form { table, action, .. } = &self.form;
        let head = match action {
            Action::Insert { columns, expressions, source: None } => {
                format!("INSERT INTO {table} ({columns}) VALUES ({expressions})")
            }
            Action::Insert { columns, expressions, source: Some(source) } => {
                format!("INSERT INTO {table} ({columns}) SELECT {expressions} {source}")
            }
            Action::Update => format!("UPDATE {table}"),
            Action::Delete => format!("DELETE FROM {table}"),
        };
        let (names, parameters): (Vec<_>, Vec<_>) = self.values.into_iter().unzip();
        let sql = replace_names(&(head + &self.form.tail("")), &names, |_, number| format!("${number}"))?;
        Ok(Statement { sql, parameters })
    }
}

impl Form {
    /// The SQL from `ON CONFLICT` or `SET` on. `source` comes before the conditions.
    fn tail(&self, source: &str) -> String {
        let mut sql = self.on_conflict.clone();
        if !self.assignments.is_empty() {
            sql.extend([" SET ", &self.assignments.join(", ")]);
        }
        sql.push_str(source);
        if !self.conditions.is_empty() {
            sql.extend([" WHERE ", &self.conditions.join(" AND ")]);
        }
        if let Some(columns) = &self.returning {
            sql.extend([" RETURNING ", columns]);
        }
        sql
    }
}

/// One text for many columns, since a batch copies and compares each of its writes' texts.
fn assignments<'a>(columns: impl Iterator<Item = &'a str>) -> String {
    let mut sql = String::with_capacity(256);
    for column in columns {
        sql.extend([if sql.is_empty() { "" } else { ", " }, column, " = $", column]);
    }
    sql
}

fn equations(values: &NamedValues) -> Vec<String> {
    values
        .expressions()
        .iter()
        .map(|(column, expression)| [column, " = ", expression.as_str()].concat())
        .collect()
}

/// Replaces each `$name`. The function gets the name and its position in `names`, counted from 1.
fn replace_names(sql: &str, names: &[&str], replacement: impl Fn(&str, usize) -> String) -> Result<String> {
    let mut parts = sql.split('$');
    let mut replaced = String::with_capacity(sql.len());
    replaced.extend(parts.next());
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(part.len());
        let (name, rest) = part.split_at(end);
        let mut positions = (0..names.len()).filter(|position| names[*position] == name);
        let (Some(position), None) = (positions.next(), positions.next()) else {
            return Err(Error::Database(format!("${name} needs exactly one value in: {sql}")));
        };
        replaced.extend([&replacement(name, position + 1), rest]);
    }
    Ok(replaced)
}
