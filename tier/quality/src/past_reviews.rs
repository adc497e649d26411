//! Adds reviews that were finished at an earlier time, as for the example's past.

use super::reviews::{self, Assignment, Review, State};
use super::scorecards::Scorecard;
use super::scoring::Answer;
use super::subjects::Subject;
use messages::quality::texts::{self, Texts};
use messages::{Result, Tx};

/// What became of a review after its submission.
#[derive(Debug, Clone, Default)]
pub enum Response {
    /// The agent has not responded.
    #[default]
    None,
    /// The agent has accepted it.
    Acknowledged,
    /// An appeal is waiting.
    Appealed,
    /// An appeal has left it as it was.
    Upheld,
    /// An appeal has led to these answers.
    Rescored(Vec<Answer>),
}

/// A submitted review.
#[derive(Debug, Clone, Default)]
pub struct PastReview {
    /// The work that it is about.
    pub subject: Subject,
    /// A user.
    pub reviewer: String,
    /// One for each question.
    pub answers: Vec<Answer>,
    /// They are dropped if the conversation is not stored.
    pub texts: Texts,
    /// The time of its submission.
    pub submitted_at: i64,
    /// What followed.
    pub response: Response,
    /// The time of that.
    pub responded_at: i64,
    /// The user who has decided its appeal, if any.
    pub decided_by: String,
}

/// Stores a past review with its score in the reports, and returns its id.
pub async fn add(tx: &Tx, domain: &str, scorecard: &Scorecard, past: PastReview) -> Result<String> {
    let reviewer = &past.reviewer;
    let assignment =
        Assignment { domain, scorecard, reviewer, created_by: reviewer, seed: "", calibration: "" };
    let mut review = Review::new(&assignment, past.subject, past.submitted_at);
    review.set_score(scorecard, past.answers)?;
    review.submitted_at = Some(past.submitted_at);
    review.state = match past.response {
        Response::None => State::Submitted,
        Response::Acknowledged => State::Acknowledged,
        Response::Appealed => State::Appealed,
        Response::Upheld => State::Upheld,
        Response::Rescored(answers) => {
            review.rescore(scorecard, answers)?;
            State::Rescored
        }
    };
    let is_decided = matches!(review.state, State::Upheld | State::Rescored);
    review.acknowledged_at = (review.state == State::Acknowledged).then_some(past.responded_at);
    review.appealed_at = (is_decided || review.state == State::Appealed).then_some(past.responded_at);
    if is_decided {
        review.decided_at = Some(past.responded_at);
        review.decided_by = past.decided_by;
    }
    if past.texts != Texts::default()
        && let Some(thread) = texts::lock_thread(tx, &review.conversation).await?
    {
        texts::write(tx, &thread, &review.conversation, &review.id, &past.texts).await?;
    }
    if !reviews::insert(tx, &review).await? {
        return Err(reviews::already_reviewed());
    }
    reviews::report(tx, &review).await?;
    Ok(review.id)
}
