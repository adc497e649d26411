//! Finds the tables that a statement names. It relies on our own style: keywords in capitals, and `JOIN` instead of a
//! comma.

/// What a statement does to which tables.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Tables<'a> {
    /// The tables that it reads or writes. Subqueries and functions may add words that name no table.
    pub all: Vec<&'a str>,
    /// The table that it inserts into, updates or deletes from.
    pub written: Option<&'a str>,
    /// Whether it locks rows or takes an advisory lock.
    pub takes_locks: bool,
}

impl<'a> Tables<'a> {
    /// Reads a statement.
    #[must_use]
    pub fn of(sql: &'a str) -> Self {
        let mut tables = Self::default();
        let (mut second_last, mut last) = ("", "");
        let words = sql.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '_');
        for word in words.filter(|word| !word.is_empty()) {
            match (second_last, last) {
                ("FOR" | "DO" | "KEY", "UPDATE") => {}
                (_, "UPDATE" | "INTO") | ("DELETE", "FROM") => {
                    tables.written = Some(word);
                    tables.all.push(word);
                }
                (_, "FROM" | "JOIN") => tables.all.push(word),
                _ => {}
            }
            let is_locking_clause = last == "FOR" && matches!(word, "UPDATE" | "SHARE" | "KEY" | "NO");
            tables.takes_locks |= is_locking_clause || word.starts_with("pg_advisory");
            (second_last, last) = (last, word);
        }
        tables
    }
}

#[cfg(test)]
mod tests {
    use super::Tables;

    #[test]
    fn reads_writes_and_locks_are_told_apart() {
        for (sql, all, written, takes_locks) in [
            ("SELECT thread FROM message m JOIN tag ON 1", vec!["message", "tag"], None, false),
            (
                "SELECT (SELECT 1 FROM contact) FROM thread FOR UPDATE OF t",
                vec!["contact", "thread"],
                None,
                true,
            ),
            (
                "INSERT INTO seen (a) VALUES (1) ON CONFLICT (a) DO UPDATE SET a = 2",
                vec!["seen"],
                Some("seen"),
                false,
            ),
            ("UPDATE leg SET a = (SELECT 1 FROM traffic)", vec!["leg", "traffic"], Some("leg"), false),
            (
                "DELETE FROM job WHERE id IN (SELECT id FROM run FOR KEY SHARE)",
                vec!["job", "run"],
                Some("job"),
                true,
            ),
            ("SELECT pg_advisory_xact_lock(1)", vec![], None, true),
        ] {
            assert_eq!(Tables::of(sql), Tables { all, written, takes_locks }, "{sql}");
        }
    }
}
