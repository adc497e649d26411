//! Scorecards and their versions.

use super::scoring::{POINTS_MAX, Question, WEIGHT_MAX, check_range};
use messages::base::limits;
use messages::base::name_comparison::require_unique;
use messages::base::signals::Topic;
use messages::sql::Json;
use messages::{Db, Error, Result, Tx, Write, new_id};

/// The most scorecards of a domain that are not archived.
pub const ACTIVE_MAX: usize = 50;
/// The most scorecards of a domain, with the archived ones.
pub const SCORECARDS_MAX: usize = 200;
/// The most versions of a scorecard.
pub const VERSIONS_MAX: usize = 200;
/// The most questions of a scorecard.
pub const QUESTIONS_MAX: usize = 50;

const SELECT: &str = "SELECT s.id, s.name, v.version, s.revision, s.is_archived, v.pass_mark, v.questions
    FROM scorecard s JOIN scorecard_version v ON v.scorecard = s.id WHERE s.domain = $1";

record! {
    /// A scorecard in one of its versions. A new one has no id.
    #[derive(serde::Deserialize, ts_rs::TS)]
    #[serde(default)]
    pub struct Scorecard {
        pub id: String,
        pub name: String,
        pub version: i64,
        /// A change must name the revision that it starts from.
        pub revision: i64,
        /// If so, no new review can use it.
        pub is_archived: bool,
        /// The lowest score that passes, in percent.
        pub pass_mark: i64,
        pub questions: Json<Vec<Question>>,
    }
}

/// A domain's scorecards in their current versions, by name.
pub async fn list(db: &Db, domain: &str) -> Result<Vec<Scorecard>> {
    db.all(&format!("{SELECT} AND v.version = s.version ORDER BY LOWER(s.name), s.id"), args![domain]).await
}

/// Whether a domain has any.
pub async fn exist(db: &Db, domain: &str) -> Result<bool> {
    db.any("SELECT id FROM scorecard WHERE domain = $1 LIMIT 1", args![domain]).await
}

/// A scorecard in its current version.
pub async fn get(db: &Db, domain: &str, id: &str) -> Result<Scorecard> {
    let sql = format!("{SELECT} AND s.id = $2 AND v.version = s.version");
    db.one(&sql, args![domain, id]).await?.ok_or(Error::Unknown("scorecard"))
}

/// A scorecard in the version that a review uses.
pub async fn version(db: &Db, domain: &str, id: &str, version: i64) -> Result<Scorecard> {
    let sql = format!("{SELECT} AND s.id = $2 AND v.version = $3");
    db.one(&sql, args![domain, id, version]).await?.ok_or(Error::Unknown("scorecard"))
}

/// Orders the changes of a domain's scorecards and the creation of its reviews.
async fn lock(tx: &Tx, domain: &str) -> Result {
    tx.exclusively(&format!("quality {domain}")).await
}

/// The current version for new reviews. It cannot change until the transaction ends.
pub async fn lock_for_reviews(tx: &Tx, domain: &str, id: &str) -> Result<Scorecard> {
    lock(tx, domain).await?;
    let scorecard = get(tx, domain, id).await?;
    if scorecard.is_archived {
        return Err(Error::conflict(wording!(
            "scorecard_archived",
            "this scorecard is archived: choose another, or restore it"
        )));
    }
    Ok(scorecard)
}

fn checked_question(question: &Question) -> Result<Question> {
    check_range("weight", question.weight, 0..=WEIGHT_MAX)?;
    check_range("top of the scale", question.points_max, 1..=POINTS_MAX)?;
    limits::length("guidance", &question.guidance, limits::VALUE_MAX)?;
    Ok(Question {
        section: limits::name("section", &question.section)?,
        text: limits::required("question", &question.text)?,
        guidance: question.guidance.trim().to_owned(),
        ..*question
    })
}

fn checked(scorecard: Scorecard) -> Result<Scorecard> {
    let name = limits::required("name", &scorecard.name)?;
    check_range("pass mark", scorecard.pass_mark, 0..=100)?;
    limits::count("questions", scorecard.questions.len(), QUESTIONS_MAX)?;
    let questions: Vec<Question> = scorecard.questions.iter().map(checked_question).collect::<Result<_>>()?;
    if questions.iter().all(|question| question.weight == 0) {
        return Err(Error::invalid(wording!(
            "scorecard_without_weight",
            "add at least one question with a weight above 0"
        )));
    }
    Ok(Scorecard { name, questions: Json(questions), ..scorecard })
}

async fn check_among_others(db: &Db, domain: &str, scorecard: &Scorecard) -> Result {
    let sql = "SELECT id, name, is_archived FROM scorecard WHERE domain = $1 AND id <> $2";
    let others: Vec<(String, (String, bool))> = db.all(sql, args![domain, scorecard.id]).await?;
    limits::count("scorecards", others.len() + 1, SCORECARDS_MAX)?;
    let active = others.iter().filter(|(_, (_, is_archived))| !is_archived).count();
    limits::count("scorecards", active + usize::from(!scorecard.is_archived), ACTIVE_MAX)?;
    let taken = wording!("scorecard_name_taken", "another scorecard has this name: choose another");
    require_unique(&scorecard.id, &scorecard.name, others.iter().map(|(id, (name, _))| (id, name)), taken)
}

/// Whether a review or a calibration uses this version of a scorecard, or a later one.
async fn is_used(db: &Db, domain: &str, id: &str, since_version: i64) -> Result<bool> {
    let sql = "SELECT id FROM review WHERE scorecard = $2 AND version >= $3
        UNION ALL SELECT id FROM calibration WHERE domain = $1 AND scorecard = $2 AND version >= $3 LIMIT 1";
    db.any(sql, args![domain, id, since_version]).await
}

/// The version that a change is stored as: a new one if it would alter what a review has used.
async fn next_version(db: &Db, domain: &str, changed: &Scorecard) -> Result<i64> {
    let stored = get(db, domain, &changed.id).await?;
    if stored.revision != changed.revision {
        return Err(Error::conflict(wording!(
            "scorecard_changed",
            "this scorecard has changed since you opened it: open it again"
        )));
    }
    let is_same = stored.pass_mark == changed.pass_mark && stored.questions == changed.questions;
    if is_same || !is_used(db, domain, &stored.id, stored.version).await? {
        return Ok(stored.version);
    }
    limits::count("versions", stored.version as usize + 1, VERSIONS_MAX)?;
    Ok(stored.version + 1)
}

/// Creates or changes a scorecard, and returns it as stored.
pub async fn save(tx: &Tx, domain: &str, scorecard: Scorecard) -> Result<Scorecard> {
    let mut scorecard = checked(scorecard)?;
    lock(tx, domain).await?;
    if scorecard.id.is_empty() {
        scorecard = Scorecard { id: new_id(), version: 1, revision: 1, ..scorecard };
        if !exist(tx, domain).await? {
            tx.wake(Topic::Directory(domain));
        }
    } else {
        scorecard.version = next_version(tx, domain, &scorecard).await?;
        scorecard.revision += 1;
    }
    check_among_others(tx, domain, &scorecard).await?;
    let Scorecard { id, name, version, revision, is_archived, pass_mark, questions } = &scorecard;
    Write::insert("scorecard", values![id, domain, name, version, revision, is_archived])
        .on_conflict_update("id", &["name", "version", "revision", "is_archived"])
        .run(tx)
        .await?;
    Write::insert("scorecard_version", values![scorecard = id, version, pass_mark, questions])
        .on_conflict_update("scorecard, version", &["pass_mark", "questions"])
        .run(tx)
        .await?;
    Ok(scorecard)
}

/// Deletes a scorecard that no review uses.
pub async fn delete(tx: &Tx, domain: &str, id: &str) -> Result {
    lock(tx, domain).await?;
    get(tx, domain, id).await?;
    if is_used(tx, domain, id, 1).await? {
        return Err(Error::conflict(wording!(
            "scorecard_in_use",
            "reviews use this scorecard: archive it instead"
        )));
    }
    Write::delete("scorecard_version", values![scorecard = id]).run(tx).await?;
    Write::delete("scorecard", values![id]).run(tx).await?;
    if !exist(tx, domain).await? {
        tx.wake(Topic::Directory(domain));
    }
    Ok(())
}
