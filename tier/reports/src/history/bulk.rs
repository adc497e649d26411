//! Inserts many rows with each SQL statement.

use messages::sql::Value;
use messages::{Result, Tx};

/// SQLite takes 32,766 parameters, and PostgreSQL 65,535.
const PARAMETERS_MAX: usize = 4_000;

/// A row of a table of facts, without its domain.
pub(super) trait Row {
    const TABLE: &'static str;
    const COLUMNS: &'static [&'static str];

    fn values(&self) -> impl IntoIterator<Item = Value>;
}

/// A [`Row`] whose fields are columns of the same names.
macro_rules! row {
    ($(#[$meta:meta])* pub struct $name:ident in $table:literal { $($field:ident: $type:ty),* $(,)? }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Default, PartialEq, Eq)]
        #[allow(missing_docs, reason = "the migrations describe the columns")]
        pub struct $name { $(pub $field: $type),* }

        impl $crate::history::bulk::Row for $name {
            const TABLE: &'static str = $table;
            const COLUMNS: &'static [&'static str] = &[$(stringify!($field)),*];

            fn values(&self) -> impl IntoIterator<Item = messages::sql::Value> {
                [$(messages::sql::Parameter::value(&self.$field)),*]
            }
        }
    };
}
pub(super) use row;

pub(super) async fn insert<R: Row + Sync>(tx: &Tx, domain: &str, mut rows: &[R]) -> Result {
    let (mut sql, mut sql_rows) = (String::new(), 0);
    while !rows.is_empty() {
        // Batch sizes are powers of two, so that the database needs only a few prepared statements.
        let count = 1 << rows.len().min(PARAMETERS_MAX / R::COLUMNS.len()).ilog2();
        if count != sql_rows {
            (sql, sql_rows) = (statement::<R>(count), count);
        }
        let (batch, rest) = rows.split_at(count);
        let mut parameters = vec![Value::Text(domain.to_owned())];
        for row in batch {
            parameters.extend(row.values());
        }
        tx.run(&sql, parameters).await?;
        rows = rest;
    }
    Ok(())
}

/// The domain is `$1`.
fn statement<R: Row>(rows: usize) -> String {
    let width = R::COLUMNS.len();
    let row = |index: usize| {
        let marks: Vec<String> =
            (0..width).map(|column| format!("${}", 2 + index * width + column)).collect();
        format!("($1, {})", marks.join(", "))
    };
    let values: Vec<String> = (0..rows).map(row).collect();
    format!("INSERT INTO {} (domain, {}) VALUES {}", R::TABLE, R::COLUMNS.join(", "), values.join(", "))
}
