//! Values paired with the names of their columns, so that their order does not matter.

use super::value::Value;

/// Builds [`NamedValues`]: `values![id, made_at = tx.now()]`. A name alone takes the variable of that name.
#[macro_export]
macro_rules! values {
    (@value $name:ident) => { $crate::sql::Parameter::value(&$name) };
    (@value $name:ident $value:expr) => { $crate::sql::Parameter::value(&$value) };
    ($($name:ident $(= $value:expr)?),* $(,)?) => {
        $crate::sql::NamedValues::new(vec![$((stringify!($name), $crate::values!(@value $name $($value)?))),*])
    };
}

/// The columns that a statement writes or compares, each with its value.
#[must_use]
pub struct NamedValues {
    pub(crate) bound: Vec<(&'static str, Value)>,
    pub(crate) computed: Vec<(&'static str, String)>,
}

impl NamedValues {
    /// Usually called through [`values!`].
    pub fn new(bound: Vec<(&'static str, Value)>) -> Self {
        Self { bound, computed: Vec::new() }
    }

    /// Adds a column of bytes without copying them.
    pub fn with_blob(mut self, column: &'static str, bytes: Vec<u8>) -> Self {
        self.bound.push((column, Value::Blob(bytes)));
        self
    }

    /// Adds further columns.
    pub fn and(mut self, other: Self) -> Self {
        self.bound.extend(other.bound);
        self.computed.extend(other.computed);
        self
    }

    /// Leaves out columns, such as those of a record that another table stores.
    pub fn without(mut self, columns: &[&str]) -> Self {
        self.bound.retain(|(column, _)| !columns.contains(column));
        self
    }

    /// Adds a column that the database computes. The SQL expression refers to values as `$name`.
    pub fn computed(mut self, column: &'static str, expression: &str) -> Self {
        self.computed.push((column, expression.to_owned()));
        self
    }

    /// The list of its columns, and that of the SQL for their values.
    pub(crate) fn lists(&self) -> (String, String) {
        let (mut columns, mut expressions) = (String::with_capacity(256), String::with_capacity(256));
        let bound = self.bound.iter().map(|(column, _)| (*column, "$", *column));
        let computed = self.computed.iter().map(|(column, expression)| (*column, "", expression.as_str()));
        for (column, sign, expression) in bound.chain(computed) {
            let separator = if columns.is_empty() { "" } else { ", " };
            columns.extend([separator, column]);
            expressions.extend([separator, sign, expression]);
        }
        (columns, expressions)
    }

    /// Each column with the SQL that gives its value.
    pub(crate) fn expressions(&self) -> Vec<(&'static str, String)> {
        let bound = self.bound.iter().map(|(column, _)| (*column, ["$", column].concat()));
        bound.chain(self.computed.iter().cloned()).collect()
    }
}

/// A row of a table. [`record!`] implements it for `pub struct Name in "table"`.
pub trait Record {
    /// The table that stores it.
    fn table(&self) -> &'static str;
    /// All of its fields, by column name.
    fn values(&self) -> NamedValues;
}
