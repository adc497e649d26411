//! Reviews, publishes and rolls back the versions of a flow.

use super::drafts::{self, Draft};
use super::lines::{self, Lines};
use super::names::{Binding, Names};
use super::programs::{Compiled, compile};
use super::uses;
use crate::accounts::domains;
use crate::base::computing::{Work, compute};
use crate::content::pictures;
use crate::sql::Json;
use crate::voice::{prompts, spoken};
use crate::{Db, Error, Result, Store, Tx, Write, new_id};
use flows::check::{self, Kind, Note, OptOutLabel, Reference};
use flows::test_cases::Report;
use flows::{Flow, Problem};
use serde::Serialize;

/// Versions of a flow that are kept, beside older ones with live runs.
const VERSIONS_MAX: i64 = 100;

record! {
    /// A version.
    #[derive(ts_rs::TS)]
    #[ts(rename = "FlowVersion")]
    pub struct Version {
        pub number: i64,
        pub published_at: i64,
        pub published_by: String,
        /// Otherwise it is archived.
        pub is_published: bool,
        pub live_runs: i64,
    }
}

/// The errors of a flow, and the results of its cases.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
#[ts(rename = "FlowReview")]
pub struct Review {
    /// Its errors.
    pub problems: Vec<Problem>,
    /// If it serves calls, the steps that differ there.
    pub notes: Vec<Note>,
    /// The labels that would opt a customer out of SMS.
    pub opt_out_labels: Vec<OptOutLabel>,
    /// Its cases.
    pub tests: Report,
    /// The errors and the failed cases in English, for a program to print.
    pub sentences: Vec<String>,
    #[serde(skip)]
    bindings: Vec<Binding>,
    #[serde(skip)]
    is_spoken: bool,
}

/// The result of an attempt to publish.
#[derive(Debug, Clone, Serialize, ts_rs::TS)]
#[ts(rename = "FlowPublication")]
pub struct Publication {
    /// The checks.
    pub review: Review,
    /// The published version; none if they have failed.
    pub number: Option<i64>,
}

impl Review {
    fn has_passed(&self) -> bool {
        self.sentences.is_empty()
    }

    /// Records which prompts the flow plays, now that this version is its published one.
    async fn note_prompts(&self, tx: &Tx, domain: &str, flow: &str) -> Result {
        if self.is_spoken {
            lines::keep_prompts(tx, domain, flow).await
        } else {
            prompts::uses::replace(tx, domain, flow, &[]).await
        }
    }
}

/// Checks a flow against a workspace's names, and runs its cases. A version has bindings; a draft has none.
pub async fn review(db: &Db, domain: &str, names: &Names, flow: Flow, bound: Vec<Binding>) -> Result<Review> {
    let sql = "SELECT id FROM flow WHERE domain = $1 AND name = $2";
    let id: String = db.one(sql, args![domain, flow.name]).await?.unwrap_or_default();
    review_as(db, domain, names, &id, flow, bound).await
}

/// The review of a flow whose id is known. An archived version may have another name than its flow has now.
#[store::boxed_future]
async fn review_as(
    db: &Db,
    domain: &str,
    names: &Names,
    id: &str,
    flow: Flow,
    bound: Vec<Binding>,
) -> Result<Review> {
    let Compiled { program, account, .. } = compile(db, domain, flow, bound.clone()).await?;
    let (own_names, own_bound) = (names.clone(), bound.clone());
    let check = move || {
        let problems = check::problems(&program, &|reference| own_names.ids(reference, &own_bound).len());
        (problems, Report::of(&program), program)
    };
    let (mut problems, tests, program) = compute(&account, Work::Checks, check).await?;
    let bind = |reference: Reference| {
        let id = (*names.ids(&reference, &bound).first()?).to_owned();
        Some(Binding { kind: reference.kind, name: reference.name, id })
    };
    problems.extend(missing_pictures(db, domain, program.main()).await?);
    problems.extend(spoken::unknown_prompts(db, domain, program.main()).await?);
    let lines = Lines::of(db, domain, id, program.main()).await?;
    let mut notes = Vec::new();
    if lines.with_audio {
        notes.extend(spoken::notes(db, domain, program.main()).await?);
    }
    if lines.without_audio {
        let further: Vec<Note> =
            check::notes(program.main()).into_iter().filter(|note| !notes.contains(note)).collect();
        notes.extend(further);
    }
    Ok(Review {
        notes,
        is_spoken: lines.with_audio,
        opt_out_labels: check::opt_out_labels(program.main()),
        sentences: problems.iter().map(Problem::to_string).chain(tests.failures()).collect(),
        problems,
        tests,
        bindings: check::references(&program).into_iter().filter_map(bind).collect(),
    })
}

/// A flow that was imported from another installation comes without its pictures.
async fn missing_pictures(db: &Db, domain: &str, flow: &Flow) -> Result<Vec<Problem>> {
    if flow.pictures().count() == 0 {
        return Ok(Vec::new());
    }
    let account = domains::get(db, domain).await?.account;
    let stored = pictures::ids(db, &account).await?;
    let missing = flow.pictures().filter(|(_, picture)| !stored.iter().any(|id| id == picture));
    let mut problems: Vec<_> = missing
        .map(|(step, _)| Problem { step: step.name.clone(), fault: flows::Fault::UnknownPicture })
        .collect();
    problems.dedup();
    Ok(problems)
}

/// The flows that callers will hear once a version is published; for the number 0, the draft. These are the version and
/// its sub-flows, or none if it is not spoken or fails its review.
pub async fn to_be_spoken(
    db: &Db,
    domain: &str,
    names: &Names,
    flow: &str,
    number: i64,
) -> Result<Vec<Flow>> {
    let content = content(db, domain, flow, number).await?;
    let bound = if number == 0 { Vec::new() } else { stored(db, domain, flow, number).await?.bindings.0 };
    let review = review_as(db, domain, names, flow, content.clone(), bound).await?;
    if !review.is_spoken || !review.has_passed() {
        return Ok(Vec::new());
    }
    let called = review
        .bindings
        .into_iter()
        .filter(|binding| binding.kind == Kind::Flow)
        .map(|binding| binding.id)
        .collect();
    let sub_flows = lines::published_with_sub_flows(db, domain, called).await?;
    Ok(sub_flows.into_iter().map(|(_, sub_flow)| sub_flow).chain([content]).collect())
}

/// A flow's versions, the newest first.
pub async fn versions(db: &Db, flow: &str) -> Result<Vec<Version>> {
    let sql = "SELECT number, published_at, published_by, (SELECT COUNT(*) FROM flow WHERE flow.id = $1 AND published = v.id),
            (SELECT COUNT(*) FROM run WHERE version = v.id AND ended_at IS NULL)
        FROM flow_version v WHERE v.flow = $1 ORDER BY number DESC";
    db.all(sql, args![flow]).await
}

record! {
    pub struct Stored { id: String, content: Json<Flow>, bindings: Json<Vec<Binding>> }
}

async fn stored(db: &Db, domain: &str, flow: &str, number: i64) -> Result<Stored> {
    let sql = "SELECT id, content, bindings FROM flow_version
        WHERE flow = (SELECT id FROM flow WHERE domain = $1 AND id = $2) AND number = $3";
    db.one(sql, args![domain, flow, number]).await?.ok_or(Error::Unknown("version"))
}

/// The content of a version; for the number 0, of the draft.
pub async fn content(db: &Db, domain: &str, flow: &str, number: i64) -> Result<Flow> {
    match number {
        0 => Ok(drafts::get(db, domain, flow).await?.draft.0),
        _ => Ok(stored(db, domain, flow, number).await?.content.0),
    }
}

/// Makes the draft with a revision the next version, if it passes its review.
pub async fn publish(
    store: &Store,
    domain: &str,
    names: &Names,
    user: &str,
    flow: &str,
    revision: i64,
) -> Result<Publication> {
    let Draft { draft, revision: reviewed, .. } = drafts::get(store, domain, flow).await?;
    let review = review_as(store, domain, names, flow, draft.0.clone(), Vec::new()).await?;
    if !review.has_passed() {
        return Ok(Publication { review, number: None });
    }
    let tx = store.begin().await?;
    uses::lock(&tx, domain).await?;
    if [reviewed, drafts::get(&tx, domain, flow).await?.revision] != [revision; 2] {
        return Err(drafts::changed_meanwhile());
    }
    // A repeated call makes no further version.
    let sql = "SELECT number FROM flow_version
        WHERE id = (SELECT published FROM flow WHERE id = $1) AND content = $2 AND bindings = $3";
    let bindings = Json(&review.bindings);
    if let Some(number) = tx.one(sql, args![flow, draft, bindings]).await? {
        return Ok(Publication { review, number: Some(number) });
    }
    let id = new_id();
    let row = values![id, flow, content = draft, bindings, published_at = tx.now(), published_by = user]
        .computed("number", "COALESCE(MAX(number), 0) + 1");
    let insert =
        Write::insert_select("flow_version", row, "FROM flow_version WHERE flow = $flow").returning("number");
    let number: Option<i64> = insert.one(&tx).await?;
    tx.run("UPDATE flow SET published = $2 WHERE id = $1", args![flow, id]).await?;
    review.note_prompts(&tx, domain, flow).await?;
    let sql = "DELETE FROM flow_version WHERE flow = $1 AND number <= $2
        AND NOT EXISTS (SELECT 1 FROM run WHERE version = flow_version.id AND ended_at IS NULL)";
    tx.run(sql, args![flow, number.unwrap_or_default() - VERSIONS_MAX]).await?;
    tx.commit().await?;
    Ok(Publication { review, number })
}

/// Publishes an archived version again, if it still passes its review. The draft stays.
pub async fn go_back(
    store: &Store,
    domain: &str,
    names: &Names,
    flow: &str,
    number: i64,
) -> Result<Publication> {
    let Stored { id, content, bindings } = stored(store, domain, flow, number).await?;
    let review = review_as(store, domain, names, flow, content.0, bindings.0).await?;
    if !review.has_passed() {
        return Ok(Publication { review, number: None });
    }
    let tx = store.begin().await?;
    uses::lock(&tx, domain).await?;
    tx.run("UPDATE flow SET published = $2 WHERE id = $1", args![flow, id]).await?;
    review.note_prompts(&tx, domain, flow).await?;
    tx.commit().await?;
    Ok(Publication { review, number: Some(number) })
}
