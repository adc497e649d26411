//! One query for everything that falls due by time, so that an idle instance asks the database little.

use crate::base::job_lanes::Lane;
use crate::base::limits::PAGE;
use crate::{Db, Result};

/// The work that was due at one moment.
#[derive(Debug, Clone, Default)]
pub struct DueWork {
    /// The lanes with a job that is due.
    pub lanes: Vec<Lane>,
    /// The kinds of leases that exist.
    pub leases: Vec<String>,
    /// The kinds of the leases that no instance holds.
    pub free_leases: Vec<String>,
    /// The earliest deadline of a flow's run, even if it is still to come.
    pub next_run_at: Option<i64>,
    /// Whether a snooze ends.
    pub has_snoozes: bool,
    /// Whether the search has words to index.
    pub has_words: bool,
    /// Whether a case has a warning, a deadline or a reminder.
    pub has_case_timers: bool,
    /// Whether a domain's deadlines are to be calculated anew.
    pub has_recalculations: bool,
    /// Whether a conversation of an earlier release has no case yet.
    pub lacks_cases: bool,
    /// Whether a change of many cases needs an instance.
    pub has_bulk_changes: bool,
    /// Whether a user is to get notices by e-mail.
    pub has_notices: bool,
    /// Whether group mappings are to be applied to a user.
    pub has_mappings: bool,
    /// Whether a planning job needs a worker.
    pub has_planning_jobs: bool,
    /// Whether a domain's changed configuration is to be recorded.
    pub has_configurations: bool,
    /// Whether a day is to be compared with its forecast and its schedule.
    pub has_adherence: bool,
    /// Whether the passages of articles may lack embeddings.
    pub has_embeddings: bool,
    /// How long the oldest timer of each kind, and the oldest planning job, has been due.
    pub late_ms: Vec<(Source, i64)>,
}

words! {
    /// The table in which work falls due.
    pub enum Source {
        Job = "job",
        Lease = "lease",
        Run = "run",
        Snooze = "snooze",
        Words = "words",
        CaseTimer = "case_timer",
        Recalculation = "recalculation",
        Backfill = "backfill",
        BulkChange = "bulk_change",
        Notice = "notice",
        Mapping = "mapping",
        PlanningJob = "planning_job",
        Configuration = "configuration",
        Adherence = "adherence",
        Embeddings = "embeddings",
    }
}

record! {
    /// The earliest time in a source. `name` is a job's lane or a lease's kind.
    pub struct Earliest { source: Source, name: String, at: Option<i64> }
}

fn sql() -> String {
    // The order makes it take the index, whatever the table held at the last ANALYZE.
    let of_lane = |lane: Lane| {
        let lane = lane.word();
        format!(
            "SELECT 'job', '{lane}', (SELECT due_at FROM job WHERE lane = '{lane}' ORDER BY due_at LIMIT 1)"
        )
    };
    let others = "SELECT 'run', '', MIN(due_at) FROM run WHERE due_at IS NOT NULL
        UNION ALL SELECT 'lease', kind, MIN(leased_until) FROM lease GROUP BY kind
        UNION ALL SELECT 'snooze', '', MIN(snoozed_until) FROM conversation WHERE snoozed_until IS NOT NULL
        UNION ALL SELECT 'case_timer', '', MIN(timer_at) FROM support_case WHERE timer_at IS NOT NULL
        UNION ALL SELECT 'bulk_change', '', MIN(due_at) FROM bulk_change WHERE due_at IS NOT NULL
        UNION ALL SELECT 'notice', '', MIN(due_at) FROM staff_notice
        UNION ALL SELECT 'mapping', '', MIN(due_at) FROM mapping_due
        UNION ALL SELECT 'planning_job', '', MIN(due_at) FROM planning_job WHERE due_at IS NOT NULL
        UNION ALL SELECT 'configuration', '', MIN(due_at) FROM configuration_due
        UNION ALL SELECT 'adherence', '', MIN(due_at) FROM adherence_due
        UNION ALL SELECT 'embeddings', '', MIN(due_at) FROM embedding_progress
        UNION ALL SELECT 'recalculation', '', 0 WHERE EXISTS (SELECT 1 FROM mark WHERE name LIKE 'recalculate deadlines %')
        UNION ALL SELECT 'backfill', '', 0 WHERE (SELECT MIN(id) FROM conversation WHERE case_id = '' AND case_id <> id) IS NOT NULL
        UNION ALL SELECT 'words', '', 0 WHERE (SELECT MAX(id) FROM conversation WHERE is_indexed = 0) IS NOT NULL
        UNION ALL SELECT 'words', '', 0 WHERE EXISTS (SELECT 1 FROM account WHERE reindex_below <> '')";
    format!("{others} UNION ALL {}", Lane::ALL.map(of_lane).join(" UNION ALL "))
}

/// The query for a page of ids whose `due_at` has come by `$1`. Their owners take turns, so that the many timers of one
/// account do not hold up those of another. `source` has the columns `id`, `owner` and `due_at`.
pub(crate) fn page_in_turns(source: &str) -> String {
    format!(
        "SELECT id FROM (SELECT id, due_at, ROW_NUMBER() OVER (PARTITION BY owner ORDER BY due_at) AS turn
            FROM ({source}) timer WHERE due_at <= $1) due
        ORDER BY turn, due_at LIMIT {PAGE}"
    )
}

/// Reads the work that is due now.
pub async fn read(db: &Db) -> Result<DueWork> {
    let (mut due, now) = (DueWork::default(), db.now());
    for Earliest { source, name, at } in db.all(&sql(), args![]).await? {
        let is_due = at.is_some_and(|at| at <= now);
        if matches!(source, Source::CaseTimer | Source::Snooze | Source::Run | Source::PlanningJob) {
            due.late_ms.push((source, at.map_or(0, |at| (now - at).max(0))));
        }
        match source {
            Source::Job => due.lanes.extend(Lane::from_word(&name).filter(|_| is_due)),
            Source::Lease => {
                due.free_leases.extend(is_due.then(|| name.clone()));
                due.leases.push(name);
            }
            Source::Run => due.next_run_at = at,
            Source::Snooze => due.has_snoozes = is_due,
            Source::Words => due.has_words = true,
            Source::CaseTimer => due.has_case_timers = is_due,
            Source::Recalculation => due.has_recalculations = true,
            Source::Backfill => due.lacks_cases = true,
            Source::BulkChange => due.has_bulk_changes = is_due,
            Source::Notice => due.has_notices = is_due,
            Source::Mapping => due.has_mappings = is_due,
            Source::PlanningJob => due.has_planning_jobs = is_due,
            Source::Configuration => due.has_configurations = is_due,
            Source::Adherence => due.has_adherence = is_due,
            Source::Embeddings => due.has_embeddings = is_due,
        }
    }
    Ok(due)
}

/// The domains and kinds of the planning jobs that wait or run.
pub async fn unfinished_planning_jobs(db: &Db) -> Result<Vec<(String, String)>> {
    db.all("SELECT DISTINCT domain, kind FROM planning_job WHERE due_at IS NOT NULL", args![]).await
}

#[cfg(test)]
mod tests {
    use super::page_in_turns;

    #[test]
    fn one_timer_does_not_wait_for_the_many_earlier_ones_of_another_owner() {
        let timers =
            "WITH RECURSIVE many (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM many WHERE id < 1500)
            SELECT id, 'north' AS owner, id AS due_at FROM many
            UNION ALL SELECT -1, 'south', 2000 UNION ALL SELECT -2, 'west', 2001";
        let database = rusqlite::Connection::open_in_memory().unwrap();
        let mut query = database.prepare(&page_in_turns(timers)).unwrap();
        let ids = query.query_map([2000], |row| row.get::<_, i64>(0)).unwrap();
        assert_eq!(Vec::from_iter(ids.take(3).map(Result::unwrap)), [1, -1, 2]);
    }
}
