//! The rule that keeps a statement fit for Citus: it uses either local tables, or distributed ones of one key.

use crate::sql::Tables;

/// The words after `FROM` and `JOIN` that name no table.
const NO_TABLES: [&str; 4] = ["SELECT", "VALUES", "unnest", "json_each"];

/// A table that Citus may spread over its workers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DistributedTable {
    /// Its name.
    pub name: &'static str,
    /// The column that decides a row's worker. Rows with the same key are on the same worker, in whichever table.
    pub key: &'static str,
}

/// What a statement does to distributed tables.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Reach {
    /// Whether its outcome depends on their rows. That of a plain insert does not.
    pub reads: bool,
    /// Whether it changes them.
    pub writes: bool,
}

/// What a statement does to distributed tables, or how it breaks the rule.
pub fn reach(distributed: &[DistributedTable], sql: &str) -> Result<Reach, String> {
    let Tables { mut all, written, .. } = Tables::of(sql);
    all.retain(|name| !NO_TABLES.contains(name));
    let find = |name: &str| distributed.iter().find(|table| table.name == name);
    let Some(DistributedTable { name, key }) = all.iter().find_map(|name| find(name)) else {
        return Ok(Reach::default());
    };
    if let Some(other) = all.iter().find(|other| find(other).is_none_or(|other| other.key != *key)) {
        return Err(format!("{name} and {other} may be on different servers: use a statement for each"));
    }
    if assigns(sql, key) {
        return Err(format!("a row of {name} cannot change its {key}: insert a new row, and delete it"));
    }
    let is_plain_insert = sql.starts_with("INSERT") && all.len() == 1;
    Ok(Reach { reads: !is_plain_insert, writes: written.is_some() })
}

/// Whether an update gives a column a new value.
fn assigns(sql: &str, column: &str) -> bool {
    let Some((_, rest)) = sql.split_once(" SET ") else { return false };
    let assignments = rest.split("WHERE").next().unwrap_or(rest);
    assignments.split(',').any(|one| one.split_once('=').is_some_and(|(name, _)| name.trim() == column))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLES: [DistributedTable; 3] = [
        DistributedTable { name: "message", key: "thread" },
        DistributedTable { name: "delivery", key: "thread" },
        DistributedTable { name: "word", key: "conversation" },
    ];

    #[test]
    fn a_statement_may_use_local_tables_or_distributed_ones_of_one_key() {
        for (sql, reads, writes) in [
            ("UPDATE thread SET thread = (SELECT 1 FROM contact)", false, false),
            ("SELECT 1 FROM message JOIN delivery USING (thread, number)", true, false),
            ("SELECT 1 FROM (SELECT 1 FROM unnest($1) batch JOIN word ON TRUE) found", true, false),
            ("INSERT INTO message SELECT * FROM unnest($1) batch", false, true),
            ("INSERT INTO word SELECT hash, $2 FROM word", true, true),
            ("UPDATE message SET conversation = $2 WHERE number = 1, thread = $1", true, true),
        ] {
            assert_eq!(reach(&TABLES, sql), Ok(Reach { reads, writes }), "{sql}");
        }
    }

    #[test]
    fn a_statement_that_citus_cannot_send_to_its_workers_is_refused() {
        for (sql, cause) in [
            ("SELECT (SELECT 1 FROM message) FROM conversation", "message and conversation"),
            ("DELETE FROM feed WHERE number IN (SELECT number FROM message)", "message and feed"),
            ("SELECT 1 FROM message JOIN word USING (conversation)", "message and word"),
            ("UPDATE word SET hash = 1, conversation = $2", "cannot change its conversation"),
        ] {
            assert!(reach(&TABLES, sql).unwrap_err().contains(cause), "{sql}");
        }
    }
}
