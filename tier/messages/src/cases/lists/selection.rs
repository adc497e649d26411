//! The query for a list of cases, as a union of parts that have no case in common.

use crate::sql::{Statement, Value};

/// Its conditions are about the cases `k`.
pub(super) struct Selection {
    /// The conditions of all parts, with all parameters.
    common: Statement,
    parts: Vec<String>,
}

impl Selection {
    /// It has no case until it gets a part.
    pub(super) fn new(common: Statement) -> Self {
        Self { common, parts: Vec::new() }
    }

    /// Adds a condition for all parts.
    pub(super) fn require(&mut self, condition: &str, values: Vec<Value>) {
        self.common.push(&format!("AND {condition}"), values);
    }

    pub(super) fn add_part(&mut self, condition: &str, values: Vec<Value>) {
        let end = self.common.sql.len();
        self.common.push(condition, values);
        self.parts.push(self.common.sql.split_off(end));
    }

    /// For common conditions that have a better index than any part.
    pub(super) fn join_parts(&mut self) {
        if self.parts.len() > 1 {
            self.parts = vec![format!("({})", self.parts.join(" OR"))];
        }
    }

    /// The query for the ids of all parts. `ending` follows the conditions of each.
    fn union(&self, ending: &str) -> String {
        let select = |part: &str| {
            format!(
                "SELECT id FROM (SELECT k.id FROM support_case k WHERE {} AND {part} {ending}) part",
                self.common.sql
            )
        };
        if self.parts.is_empty() {
            return select("FALSE");
        }
        Vec::from_iter(self.parts.iter().map(|part| select(part))).join(" UNION ALL ")
    }

    /// The query for some columns of one page. `order` is a whole clause.
    pub(super) fn page(self, columns: &str, order: &str, limit: usize, offset: usize) -> Statement {
        // Sorting ids alone keeps the wide columns out of the sort.
        let ids = match self.parts.len() {
            ..=1 => self.union(&format!("{order} LIMIT {limit} OFFSET {offset}")),
            _ => format!(
                "SELECT k.id FROM support_case k WHERE k.id IN ({}) {order} LIMIT {limit} OFFSET {offset}",
                self.union(&format!("{order} LIMIT {}", limit + offset))
            ),
        };
        Statement::new(
            format!("SELECT {columns} FROM support_case k WHERE k.id IN ({ids}) {order}"),
            self.common.parameters,
        )
    }

    /// The query for its length, which stops at `max`.
    pub(super) fn count(self, max: Option<i64>) -> Statement {
        let limit = max.map(|max| format!("LIMIT {max}")).unwrap_or_default();
        Statement::new(
            format!("SELECT COUNT(*) FROM ({} {limit}) found", self.union("")),
            self.common.parameters,
        )
    }
}
