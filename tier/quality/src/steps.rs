//! The steps of a review: drafts, submission, the agent's response, and the decision on an appeal.

use super::metrics::{self, ReviewEvent};
use super::reviews::{self, Review, State};
use super::scorecards::{self, Scorecard};
use super::scoring::{self, Answer};
use messages::base::limits;
use messages::conversations::threads::Thread;
use messages::quality::texts::{self, Comment, Texts};
use messages::sql::{Json, Value};
use messages::{Error, Result, Tx, Write};

/// The most comments on messages in one review.
pub const COMMENTS_MAX: usize = 50;
/// The most characters of a note or a comment.
pub const NOTE_MAX: usize = 2_000;
/// The most characters of a summary, an appeal or a decision.
pub const STATEMENT_MAX: usize = 4_000;

const CHANGING: [&str; 13] = [
    "state",
    "revision",
    "answers",
    "score",
    "is_passed",
    "has_critical_failure",
    "first_answers",
    "first_score",
    "submitted_at",
    "acknowledged_at",
    "appealed_at",
    "decided_at",
    "decided_by",
];

/// What a reviewer has filled in.
#[derive(Debug, Clone, Default)]
pub struct Form {
    /// In the order of the questions.
    pub answers: Vec<Answer>,
    /// In the same order.
    pub notes: Vec<String>,
    /// Optional.
    pub summary: String,
    /// On messages of the conversation.
    pub comments: Vec<Comment>,
}

/// A change of a review.
#[derive(Debug, Clone)]
pub enum Step {
    /// The reviewer saves a draft.
    Save(Form),
    /// The reviewer finishes it.
    Submit(Form),
    /// The agent accepts it.
    Acknowledge,
    /// The agent disputes it.
    Appeal {
        /// Why.
        reason: String,
    },
    /// The appeal is decided.
    Decide {
        /// The user who decides.
        by: String,
        /// Other answers; without them, the review is upheld.
        answers: Option<Vec<Answer>>,
        /// Why.
        note: String,
    },
}

impl Step {
    fn starts_from(&self) -> State {
        match self {
            Self::Save(_) | Self::Submit(_) => State::ToDo,
            Self::Acknowledge | Self::Appeal { .. } => State::Submitted,
            Self::Decide { .. } => State::Appealed,
        }
    }
}

/// A review while it is being changed.
struct LockedReview {
    review: Review,
    scorecard: Scorecard,
    texts: Texts,
    /// Absent once the conversation is erased. No text is kept then.
    thread: Option<Thread>,
}

fn trimmed(what: &str, text: &str, max: usize) -> Result<String> {
    limits::length(what, text, max)?;
    Ok(text.trim().to_owned())
}

impl LockedReview {
    async fn read(tx: &Tx, review: &Review) -> Result<Self> {
        let (review, thread) = reviews::lock(tx, review).await?;
        let scorecard = scorecards::version(tx, &review.domain, &review.scorecard, review.version).await?;
        let texts = texts::read(tx, &review.conversation, &review.id).await?;
        Ok(Self { review, scorecard, texts, thread })
    }

    async fn fill_in(&mut self, tx: &Tx, form: Form) -> Result {
        // A review that was created during its conversation's erasure has outlived it.
        if self.thread.is_none() {
            return Err(Error::Unknown("conversation"));
        }
        let questions = &self.scorecard.questions;
        self.review.answers = Json(scoring::checked(questions, &form.answers)?);
        limits::count("notes", form.notes.len(), questions.len())?;
        self.texts.notes =
            form.notes.iter().map(|note| trimmed("note", note, NOTE_MAX)).collect::<Result<_>>()?;
        self.texts.summary = trimmed("summary", &form.summary, STATEMENT_MAX)?;
        self.texts.comments = self.checked_comments(tx, form.comments).await?;
        Ok(())
    }

    /// Those that are not empty, in the order of their messages, which must be of the review's conversation.
    async fn checked_comments(&self, tx: &Tx, mut comments: Vec<Comment>) -> Result<Vec<Comment>> {
        limits::count("comments", comments.len(), COMMENTS_MAX)?;
        for comment in &mut comments {
            comment.text = trimmed("comment", &comment.text, NOTE_MAX)?;
        }
        comments.retain(|comment| !comment.text.is_empty());
        comments.sort_by_key(|comment| comment.message);
        let Some(thread) = self.thread.as_ref().filter(|_| !comments.is_empty()) else {
            return Ok(Vec::new());
        };
        let sql = format!(
            "SELECT number FROM message WHERE thread = $1 AND conversation = $2 AND number {}",
            tx.dialect.is_in("$3")
        );
        let wanted = Value::array(comments.iter().map(|comment| comment.message));
        let found: Vec<i64> = tx.all(&sql, args![thread.id, self.review.conversation, wanted]).await?;
        if comments.iter().any(|comment| !found.contains(&comment.message)) {
            return Err(Error::Unknown("message"));
        }
        Ok(comments)
    }

    /// The reason for an appeal or a decision. It is required as long as it can be kept.
    fn checked_reason(&self, text: &str) -> Result<String> {
        let (what, reason) = ("reason", trimmed("reason", text, STATEMENT_MAX)?);
        if reason.is_empty() && self.thread.is_some() {
            return Err(Error::invalid(wording!("missing", "the {what} is missing", what)));
        }
        Ok(reason)
    }

    fn decide(&mut self, answers: Option<Vec<Answer>>) -> Result<ReviewEvent> {
        let Some(answers) = answers else {
            self.review.state = State::Upheld;
            return Ok(ReviewEvent::Upheld);
        };
        if answers == *self.review.answers {
            return Err(Error::invalid(wording!(
                "review_same_answers",
                "these are the review's own answers: change one, or uphold the review"
            )));
        }
        self.review.rescore(&self.scorecard, answers)?;
        self.review.state = State::Rescored;
        Ok(ReviewEvent::Rescored)
    }

    /// Returns what has happened, unless it is only a draft.
    async fn apply(&mut self, tx: &Tx, step: Step) -> Result<Option<ReviewEvent>> {
        let now = Some(tx.now());
        match step {
            Step::Save(form) => {
                self.fill_in(tx, form).await?;
                Ok(None)
            }
            Step::Submit(form) => {
                self.fill_in(tx, form).await?;
                let answers = self.review.answers.to_vec();
                self.review.set_score(&self.scorecard, answers)?;
                self.review.state = State::Submitted;
                self.review.submitted_at = now;
                Ok(Some(ReviewEvent::Submitted))
            }
            Step::Acknowledge => {
                self.review.state = State::Acknowledged;
                self.review.acknowledged_at = now;
                Ok(Some(ReviewEvent::Acknowledged))
            }
            Step::Appeal { reason } => {
                self.texts.appeal = self.checked_reason(&reason)?;
                self.review.state = State::Appealed;
                self.review.appealed_at = now;
                Ok(Some(ReviewEvent::Appealed))
            }
            Step::Decide { by, answers, note } => {
                self.texts.decision = self.checked_reason(&note)?;
                self.review.decided_by = by;
                self.review.decided_at = now;
                self.decide(answers).map(Some)
            }
        }
    }
}

/// Takes a step, unless the review has changed since the revision that its user has seen. The caller has checked that
/// the user may take it.
pub async fn take(tx: &Tx, review: &Review, revision: i64, step: Step) -> Result<Review> {
    let mut locked = LockedReview::read(tx, review).await?;
    if locked.review.state != step.starts_from() {
        return Err(Error::conflict(wording!(
            "review_wrong_state",
            "this review is at another step: open it again to see where it stands"
        )));
    }
    if locked.review.revision != revision {
        return Err(Error::conflict(wording!(
            "review_changed",
            "this review has changed since you opened it: open it again"
        )));
    }
    let event = locked.apply(tx, step).await?;
    let LockedReview { mut review, texts, thread, .. } = locked;
    review.revision += 1;
    Write::update_record(&review, &["id"], &CHANGING).run(tx).await?;
    if let Some(thread) = &thread {
        texts::write(tx, thread, &review.conversation, &review.id, &texts).await?;
    }
    if let Some(event) = event.filter(|_| !review.is_calibration()) {
        metrics::count(tx, event);
        reviews::report(tx, &review).await?;
    }
    Ok(review)
}
