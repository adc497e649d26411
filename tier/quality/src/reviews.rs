//! A review's row: its creation, its deletion, and its score in the reports.

use super::scorecards::Scorecard;
use super::scoring::{self, Answer};
use super::subjects::Subject;
use messages::base::limits;
use messages::conversations::threads::Thread;
use messages::quality::texts::lock_thread;
use messages::reporting::facts::quality_scores::{self, QualityScore};
use messages::sql::{Json, Statement, Value};
use messages::{ConversationId, Db, Error, Result, Tx, Write, new_id};

/// The most reviews of a domain that are still to do.
pub const TO_DO_MAX: usize = 20_000;

words! {
    /// How far a review has come.
    #[derive(ts_rs::TS)]
    #[ts(rename = "ReviewState")]
    pub enum State {
        /// Only its reviewer sees the draft.
        ToDo = "to_do",
        /// Its agent may acknowledge it or appeal.
        Submitted = "submitted",
        Acknowledged = "acknowledged",
        Appealed = "appealed",
        /// The appeal has left the score as it was.
        Upheld = "upheld",
        /// The appeal has led to other answers.
        Rescored = "rescored",
    }
}

record! {
    /// The review of one agent's work in one conversation.
    #[derive(ts_rs::TS)]
    pub struct Review in "review" {
        pub id: String,
        #[serde(skip)]
        pub domain: String,
        pub conversation: ConversationId,
        pub agent: String,
        pub queue: String,
        pub channel: String,
        pub touchpoint: String,
        /// The end of the conversation.
        pub ended_at: i64,
        pub scorecard: String,
        pub version: i64,
        pub reviewer: String,
        /// Empty for an ordinary review.
        pub calibration: String,
        /// The seed of the sample that drew it, if any.
        pub seed: String,
        pub state: State,
        /// A change must name the revision that it starts from.
        pub revision: i64,
        #[serde(skip)]
        pub answers: Json<Vec<Answer>>,
        /// In percent, once it is submitted.
        pub score: Option<i64>,
        pub is_passed: bool,
        pub has_critical_failure: bool,
        #[serde(skip)]
        pub first_answers: Json<Vec<Answer>>,
        /// The score that an appeal has replaced.
        pub first_score: Option<i64>,
        pub created_by: String,
        pub created_at: i64,
        pub submitted_at: Option<i64>,
        pub acknowledged_at: Option<i64>,
        pub appealed_at: Option<i64>,
        pub decided_at: Option<i64>,
        pub decided_by: String,
    }
}

/// What the new reviews of one request have in common.
#[derive(Debug, Clone, Copy)]
pub struct Assignment<'a> {
    /// Their domain.
    pub domain: &'a str,
    /// In its current version.
    pub scorecard: &'a Scorecard,
    /// The user who is to do them.
    pub reviewer: &'a str,
    /// The user who asks for them.
    pub created_by: &'a str,
    /// The seed of their sample; optional.
    pub seed: &'a str,
    /// Their calibration; optional.
    pub calibration: &'a str,
}

impl Review {
    pub(super) fn new(assignment: &Assignment<'_>, subject: Subject, created_at: i64) -> Self {
        let Subject { conversation, agent, queue, channel, touchpoint, ended_at } = subject;
        Self {
            id: new_id(),
            domain: assignment.domain.to_owned(),
            conversation,
            agent,
            queue,
            channel,
            touchpoint,
            ended_at,
            scorecard: assignment.scorecard.id.clone(),
            version: assignment.scorecard.version,
            reviewer: assignment.reviewer.to_owned(),
            calibration: assignment.calibration.to_owned(),
            seed: assignment.seed.to_owned(),
            revision: 1,
            created_by: assignment.created_by.to_owned(),
            created_at,
            ..Self::default()
        }
    }

    /// Whether it belongs to a calibration, and so reaches neither its agent nor the reports.
    #[must_use]
    pub fn is_calibration(&self) -> bool {
        !self.calibration.is_empty()
    }

    /// Takes complete answers, and the score that follows from them.
    pub(super) fn set_score(&mut self, scorecard: &Scorecard, answers: Vec<Answer>) -> Result {
        let score = scoring::score(&scorecard.questions, scorecard.pass_mark, &answers)?;
        self.answers = Json(answers);
        self.score = Some(score.percent);
        self.is_passed = score.is_passed;
        self.has_critical_failure = score.has_critical_failure;
        Ok(())
    }

    /// Replaces the answers after an appeal, and keeps the first ones.
    pub(super) fn rescore(&mut self, scorecard: &Scorecard, answers: Vec<Answer>) -> Result {
        self.first_answers = self.answers.clone();
        self.first_score = self.score;
        self.set_score(scorecard, answers)
    }
}

/// Locks a review and reads it again. Its thread, if it still has one, is locked first, as an erasure does.
pub async fn lock(tx: &Tx, review: &Review) -> Result<(Review, Option<Thread>)> {
    let thread = lock_thread(tx, &review.conversation).await?;
    let (columns, locking) = (Review::columns("r"), tx.dialect.locking("FOR UPDATE"));
    let sql = format!("SELECT {columns} FROM review r WHERE id = $1 {locking}");
    let review = tx.one(&sql, args![review.id]).await?.ok_or(Error::Unknown("review"))?;
    Ok((review, thread))
}

/// Refuses further reviews if too many would be waiting.
pub async fn check_room(db: &Db, domain: &str, added: usize) -> Result {
    let sql = "SELECT COUNT(*) FROM review WHERE domain = $1 AND state = 'to_do'";
    let waiting: i64 = db.one(sql, args![domain]).await?.unwrap_or(0);
    limits::count("reviews to do", waiting as usize + added, TO_DO_MAX)
}

/// Stores a new review. False if the same work has one already.
pub(super) async fn insert(tx: &Tx, review: &Review) -> Result<bool> {
    Write::insert_record(review).on_conflict_ignore().returning("id").any(tx).await
}

pub(super) fn already_reviewed() -> Error {
    Error::conflict(wording!(
        "review_exists",
        "this agent's work in this conversation has a review already: find it under Quality"
    ))
}

/// Creates a review that is to do, and returns its id.
pub async fn create(tx: &Tx, assignment: &Assignment<'_>, subject: Subject) -> Result<String> {
    let review = Review::new(assignment, subject, tx.now());
    if insert(tx, &review).await? { Ok(review.id) } else { Err(already_reviewed()) }
}

/// Creates the reviews of a sample, except for work that has got one since the draw.
pub async fn create_all(
    tx: &Tx,
    assignment: &Assignment<'_>,
    subjects: Vec<Subject>,
) -> Result<Vec<(String, Subject)>> {
    check_room(tx, assignment.domain, subjects.len()).await?;
    let mut created = Vec::new();
    for subject in subjects {
        let review = Review::new(assignment, subject.clone(), tx.now());
        if insert(tx, &review).await? {
            created.push((review.id, subject));
        }
    }
    Ok(created)
}

/// Brings the reports up to date with a review.
pub(super) async fn report(tx: &Tx, review: &Review) -> Result {
    let Some(percent) = review.score.filter(|_| !review.is_calibration()) else { return Ok(()) };
    let score = QualityScore {
        review: &review.id,
        domain: &review.domain,
        conversation: &review.conversation,
        agent: &review.agent,
        queue: &review.queue,
        channel: &review.channel,
        ended_at: review.ended_at,
        basis_points: percent * 100,
        is_passed: review.is_passed,
        has_critical_failure: review.has_critical_failure,
        is_appealed: review.appealed_at.is_some(),
        is_rescored: review.state == State::Rescored,
    };
    quality_scores::set(tx, &score).await
}

/// Deletes a locked review, with its texts and its score in the reports.
pub async fn delete(tx: &Tx, review: &Review) -> Result {
    if review.is_calibration() {
        return Err(Error::conflict(wording!(
            "review_of_calibration",
            "this review is part of a calibration: close or delete the calibration instead"
        )));
    }
    Write::delete("review_text", values![review = review.id]).run(tx).await?;
    Write::delete("review", values![id = review.id]).run(tx).await?;
    quality_scores::remove(tx, &review.conversation, &review.id).await
}

/// Some of a reviewer's reviews that are still to do, without those of calibrations.
#[derive(Debug, Clone, Copy)]
pub struct Unfinished<'a> {
    /// Their domain.
    pub domain: &'a str,
    /// The user who is to do them.
    pub reviewer: &'a str,
    /// Only those that this user asked for; optional.
    pub created_by: &'a str,
    /// The agent whose work is left out; optional.
    pub except_agent: &'a str,
}

/// Deletes them with their drafts, so that their work can be drawn again.
pub async fn delete_unfinished(tx: &Tx, which: Unfinished<'_>) -> Result {
    let mut delete = Statement::default();
    delete.push(
        "DELETE FROM review WHERE domain = ? AND reviewer = ? AND state = 'to_do' AND calibration = ''",
        args![which.domain, which.reviewer],
    );
    delete.filter("created_by = ?", which.created_by);
    delete.filter("agent <> ?", which.except_agent);
    delete.push("RETURNING id", args![]);
    let deleted: Vec<String> = tx.all(&delete.sql, delete.parameters).await?;
    let sql = format!("DELETE FROM review_text WHERE review {}", tx.dialect.is_in("$1"));
    tx.run_uncached(&sql, args![Value::array(&deleted)]).await
}
