//! Finds the unsolved cases that are in no [place](super::place), and puts them back into one.
//!
//! Cases whose owners have gone are looked for often. Each domain's other cases are all checked once an hour, by one
//! instance.

use crate::accounts::{cluster_config, domains};
use crate::base::ids::CaseId;
use crate::base::limits::PAGE;
use crate::cases::place::{Cause, Person};
use crate::cases::place_facts::Staffing;
use crate::cases::row::Case;
use crate::cases::state::UNSOLVED;
use crate::cases::{changes, history, locking, metrics, ownership, reopening, returning, undelivered};
use crate::content::message::{Draft, Kind};
use crate::conversations::activity;
use crate::sql::Value;
use crate::staff::absences;
use crate::{Error, Result, Store, Tx};
use channels::Channel;
use std::collections::BTreeMap;

const CHECKED_EVERY_MS: i64 = 3_600_000;
/// The start of the name of a domain's row in `mark`, which has the time of its last check.
const MARK: &str = "cases checked ";
/// The cases that are read at once.
const READ_MAX: usize = 5 * PAGE;
/// The most cases of owners who have gone that one round passes on.
const PASSED_ON_MAX: usize = 20 * PAGE;

/// The numbers of the cases that were in no place, with the causes.
pub type Findings = Vec<(i64, Cause)>;

/// Has a domain's cases checked at the next round.
pub(crate) async fn request(tx: &Tx, domain: &str) -> Result {
    tx.run("DELETE FROM mark WHERE name = $1", args![format!("{MARK}{domain}")]).await
}

/// The domains whose check is due.
pub async fn due_domains(store: &Store) -> Result<Vec<String>> {
    let sql = format!(
        "SELECT id FROM domain WHERE NOT EXISTS (SELECT 1 FROM mark WHERE name = '{MARK}' || domain.id AND made_at > $1)"
    );
    store.all(&sql, args![store.now() - CHECKED_EVERY_MS]).await
}

/// Takes the turn to check a domain. False if another instance has just taken it.
pub async fn claim(store: &Store, domain: &str) -> Result<bool> {
    let sql = "INSERT INTO mark (name, made_at) VALUES ($1, $2)
        ON CONFLICT (name) DO UPDATE SET made_at = excluded.made_at WHERE mark.made_at <= $3 RETURNING name";
    let tx = store.begin().await?;
    let is_ours =
        tx.any(sql, args![format!("{MARK}{domain}"), tx.now(), tx.now() - CHECKED_EVERY_MS]).await?;
    tx.commit().await.map(|()| is_ours)
}

/// Checks all unsolved cases of a domain.
pub async fn check_domain(store: &Store, domain: &str) -> Result<Findings> {
    let sql = format!("SELECT id FROM support_case WHERE domain = $1 AND {UNSOLVED}");
    check(store, domain, &store.all(&sql, args![domain]).await?).await
}

record! {
    /// A case at the desk of an agent who is signed out.
    pub struct Unattended { id: CaseId, domain: String, offline_since: i64, waits_since: Option<i64> }
}

/// Checks the cases whose owners are disabled, deleted, absent or away.
pub async fn check_owners(store: &Store) -> Result<Findings> {
    let is_listed = store.dialect.is_in("$1");
    let sql = format!(
        "SELECT id, domain FROM support_case WHERE {UNSOLVED} AND owner IN (
            SELECT agent FROM staff WHERE disabled = 1 AND agent <> ''
            UNION SELECT id FROM resource WHERE kind = 'agent' AND deleted = 1)
        UNION ALL SELECT id, domain FROM support_case
        WHERE {UNSOLVED} AND owner {is_listed} AND state = 'open' AND (reservation <> '' OR is_waiting = 0)
        LIMIT {PASSED_ON_MAX}"
    );
    let absent = Value::array(absences::absent_agents(store).await?);
    let mut suspects: Vec<(CaseId, String)> = store.all(&sql, vec![absent]).await?;

    let sql = format!(
        "SELECT c.case_id, c.domain, r.offline_since, {} FROM conversation c JOIN resource r ON r.id = c.owner
        WHERE c.owner <> '' AND c.stage = 'assigned' AND c.channel {is_listed} AND c.snoozed_until IS NULL
        AND r.offline_since IS NOT NULL",
        activity::column("waits_since")
    );
    for one in store.all::<Unattended>(&sql, vec![Value::array(Channel::WITH_INBOX)]).await? {
        let settings = domains::get(store, &one.domain).await?.settings.0.cases;
        let agent = Person { offline_since: Some(one.offline_since), ..Person::default() };
        if agent.is_away(one.waits_since, &settings, store.now()) {
            suspects.push((one.id, one.domain));
        }
    }

    let mut by_domain: BTreeMap<String, Vec<CaseId>> = BTreeMap::new();
    for (id, domain) in suspects {
        by_domain.entry(domain).or_default().push(id);
    }
    let mut findings = Vec::new();
    for (domain, ids) in by_domain {
        findings.extend(check(store, &domain, &ids).await?);
    }
    Ok(findings)
}

/// A case that cannot be put back does not hold up the others.
async fn check(store: &Store, domain: &str, ids: &[CaseId]) -> Result<Findings> {
    let (mut findings, mut outcome) = (Vec::new(), Ok(()));
    if ids.is_empty() {
        return Ok(findings);
    }
    let staffing = Staffing::of(store, domain).await?;
    for page in ids.chunks(READ_MAX) {
        let mut cases = locking::several(store, page).await?;
        cases.retain(|case| !case.state.is_finished());
        for (case, place) in cases.iter().zip(staffing.places(store, &cases).await?) {
            let cause = match place {
                Ok(_) => continue,
                // Only a person can say who is to do this work.
                Err(Cause::NoAgent) => Ok(Some(Cause::NoAgent)),
                Err(_) => put_back(store, &staffing, &case.id).await,
            };
            match cause {
                Ok(cause) => findings.extend(cause.map(|cause| (case.number, cause))),
                Err(Error::Unknown(_)) => {}
                Err(error) => outcome = Err(error),
            }
        }
    }
    report(domain, &findings);
    outcome.map(|()| findings)
}

fn report(domain: &str, findings: &Findings) {
    for cause in Cause::FAULTS {
        let numbers =
            Vec::from_iter(findings.iter().filter(|(_, own)| *own == cause).map(|(number, _)| *number));
        if let Some(first) = numbers.first() {
            metrics::count_misplaced(cause, numbers.len());
            tracing::warn!(
                domain,
                cause = cause.word(),
                count = numbers.len(),
                first,
                "cases were in no place"
            );
        }
    }
}

/// Returns the first cause. Its remedy may uncover another, as when the queue is deleted and the owner is absent too.
async fn put_back(store: &Store, staffing: &Staffing, id: &CaseId) -> Result<Option<Cause>> {
    let mut causes = Vec::new();
    while let Some(cause) = mend_one(store, staffing, id).await?.filter(|cause| !causes.contains(cause)) {
        causes.push(cause);
    }
    Ok(causes.first().copied())
}

/// Looks at a case again under its lock, because it may have been in the middle of a change.
async fn mend_one(store: &Store, staffing: &Staffing, id: &CaseId) -> Result<Option<Cause>> {
    let mut tx = store.begin().await?;
    let case = locking::lock(&tx, id).await?;
    let place = staffing.places(&tx, std::slice::from_ref(&case)).await?.pop();
    let Some(Err(cause)) = place.filter(|_| !case.state.is_finished()) else { return Ok(None) };
    remedy(&mut tx, case, cause).await?;
    tx.commit().await.map(|()| Some(cause))
}

async fn remedy(tx: &mut Tx, mut case: Case, cause: Cause) -> Result {
    let (former, owner_name) = (case.clone(), cluster_config::name(tx, &case.owner).await?);
    let open = locking::open_conversations(tx, &case).await?;
    match cause {
        Cause::NoAgent => return Ok(()),
        Cause::Unread => {
            return reopening::resume(tx, case, Draft::event(Kind::Event, "case_found", "", "")).await;
        }
        Cause::Undelivered => return undelivered::open(tx, case, "", "").await,
        Cause::NotListed => {
            case.is_waiting = true;
            history::add(tx, &case, "case_found", "", "").await?;
        }
        Cause::OwnerAway => {
            history::add(tx, &case, "case_owner_away", &owner_name, "").await?;
            ownership::release(tx, &mut case).await?;
        }
        Cause::OwnerLeft => {
            ownership::reassign(tx, &mut case, &open, "", &former.queue).await?;
            history::add(tx, &case, "case_owner_left", &owner_name, "").await?;
        }
        Cause::OwnerAbsent => {
            let Some(deputy) = absences::stand_in(tx, &case.owner).await? else { return Ok(()) };
            ownership::reassign(tx, &mut case, &open, &deputy, &former.queue).await?;
            returning::announce_stand_in(tx, &case, &owner_name).await?;
        }
        Cause::QueueDeleted => {
            let queue = returning::successor(tx, &case).await?;
            ownership::reassign(tx, &mut case, &open, &former.owner, &queue).await?;
            let names =
                (cluster_config::name(tx, &former.queue).await?, cluster_config::name(tx, &queue).await?);
            history::add(tx, &case, "case_queue_deleted", &names.0, &names.1).await?;
        }
    }
    changes::refresh(tx, &mut case).await?;
    let changed = [("owner", case.owner != former.owner), ("queue", case.queue != former.queue)];
    let changed =
        changed.into_iter().filter(|(_, has_changed)| *has_changed).map(|(name, _)| name.to_owned());
    changes::trigger_fields(tx, &case, changed.collect()).await
}
