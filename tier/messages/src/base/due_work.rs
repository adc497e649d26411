//! One query for everything that falls due by time, so that an idle instance asks the database little.

use crate::base::job_lanes::Lane;
use crate::{Db, Result};

/// The work that was due at one moment.
#[derive(Debug, Clone, Default)]
pub struct DueWork {
    /// The lanes with a job that is due.
    pub lanes: Vec<Lane>,
    /// The kinds of the leases that no instance holds.
    pub free_leases: Vec<String>,
    /// The earliest deadline of a flow's run, even if it is still to come.
    pub next_run_at: Option<i64>,
    /// Whether a conversation becomes idle.
    pub has_idle: bool,
    /// Whether a snooze ends.
    pub has_snoozes: bool,
    /// Whether the search has words to index.
    pub has_words: bool,
}

/// Reads the work that is due now.
pub async fn read(db: &Db) -> Result<DueWork> {
    // The order makes it take the index, whatever the table held at the last ANALYZE.
    let lane = |lane: Lane| {
        let due = format!("SELECT due_at FROM job WHERE lane = '{}' ORDER BY due_at LIMIT 1", lane.word());
        format!("SELECT '{}', 0 WHERE ({due}) <= $1", lane.word())
    };
    let mut selects = vec![
        "SELECT 'run', MIN(due_at) FROM run WHERE due_at IS NOT NULL".to_owned(),
        "SELECT DISTINCT 'lease ' || kind, 0 FROM lease WHERE leased_until < $1".to_owned(),
        "SELECT 'idle', 0 WHERE (SELECT MIN(idle_due) FROM conversation WHERE idle_due IS NOT NULL) <= $1".to_owned(),
        "SELECT 'snooze', 0 WHERE (SELECT MIN(snoozed_until) FROM conversation WHERE snoozed_until IS NOT NULL) <= $1".to_owned(),
        "SELECT 'words', 0 WHERE (SELECT MAX(id) FROM conversation WHERE is_indexed = 0) IS NOT NULL".to_owned(),
        "SELECT 'words', 0 WHERE EXISTS (SELECT 1 FROM account WHERE reindex_below <> '')".to_owned(),
    ];
    selects.extend(Lane::ALL.map(lane));
    let mut due = DueWork::default();
    for (name, at) in db.all::<(String, Option<i64>)>(&selects.join(" UNION ALL "), args![db.now()]).await? {
        match name.as_str() {
            "run" => due.next_run_at = at,
            "idle" => due.has_idle = true,
            "snooze" => due.has_snoozes = true,
            "words" => due.has_words = true,
            other => match other.strip_prefix("lease ") {
                Some(kind) => due.free_leases.push(kind.to_owned()),
                None => due.lanes.extend(Lane::from_word(other)),
            },
        }
    }
    Ok(due)
}
