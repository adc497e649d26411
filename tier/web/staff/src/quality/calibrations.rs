//! The endpoints for calibrations.

use super::access::{self, Reviewer};
use crate::done;
use messages::ConversationId;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use messages::quality::texts::{self, Texts};
use quality_reviews::calibrations::{self, CalibrationPage, CalibrationRow, Visible};
use quality_reviews::comparison::{self, QuestionSpread};
use quality_reviews::reviews::Review;
use quality_reviews::scorecards::{self, Scorecard};
use quality_reviews::scoring::Answer;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub(crate) struct CalibrationsRequest {
        /// `next` of the previous page.
        before: String,
    }

    pub(crate) struct NewCalibration {
        conversation: ConversationId,
        /// Without one, the last agent.
        agent: String,
        scorecard: String,
        reviewers: Vec<String>,
    }
}

answers! {
    /// One reviewer's part. It has a score, answers and texts only if it is submitted and revealed.
    #[derive(Default)]
    pub(crate) struct CalibrationEntry {
        review: String,
        reviewer: String,
        reviewer_name: String,
        is_submitted: bool,
        score: Option<i64>,
        answers: Vec<Answer>,
        texts: Texts,
    }

    pub(crate) struct CalibrationDetail {
        calibration: CalibrationRow,
        scorecard: Scorecard,
        /// Empty unless the caller takes part.
        own_review: String,
        /// Whether it is closed, or the caller has submitted a review in it.
        is_revealed: bool,
        entries: Vec<CalibrationEntry>,
        /// Empty until it is revealed.
        questions: Vec<QuestionSpread>,
        /// The highest score minus the lowest.
        score_spread: Option<i64>,
    }
}

fn visible(caller: &Caller) -> Visible<'_> {
    let participant = if caller.has(Right::ManageQuality) { "" } else { caller.user.id.as_str() };
    Visible { domain: &caller.domain.id, participant, own_agent: &caller.user.agent }
}

pub(crate) async fn list(caller: &Caller, request: CalibrationsRequest) -> Result<CalibrationPage> {
    Ok(calibrations::page(caller.store(), visible(caller), &request.before).await?)
}

pub(crate) async fn get(caller: &Caller, Id { id }: Id) -> Result<CalibrationDetail> {
    let store = caller.store();
    let row = calibrations::get(store, visible(caller), &id).await?;
    let calibration = &row.calibration;
    let scorecard =
        scorecards::version(store, &caller.domain.id, &calibration.scorecard, calibration.version).await?;
    let reviews = calibrations::reviews_of(store, &id).await?;
    let own = reviews.iter().map(|(review, _)| review).find(|review| review.reviewer == caller.user.id);
    let is_revealed = calibration.closed_at.is_some() || own.is_some_and(|own| own.score.is_some());

    let mut entries = Vec::new();
    let mut shown: Vec<&Review> = Vec::new();
    for (review, name) in &reviews {
        let mut entry = CalibrationEntry {
            review: review.id.clone(),
            reviewer: review.reviewer.clone(),
            reviewer_name: name.clone(),
            is_submitted: review.score.is_some(),
            ..CalibrationEntry::default()
        };
        if is_revealed && entry.is_submitted {
            entry.score = review.score;
            entry.answers = review.answers.to_vec();
            entry.texts = texts::read(store, &review.conversation, &review.id).await?;
            shown.push(review);
        }
        entries.push(entry);
    }
    let compared = if is_revealed { scorecard.questions.len() } else { 0 };
    Ok(CalibrationDetail {
        own_review: own.map(|own| own.id.clone()).unwrap_or_default(),
        questions: comparison::by_question(&shown, compared),
        score_spread: comparison::score_spread(&shown),
        calibration: row,
        scorecard,
        is_revealed,
        entries,
    })
}

/// Reviewers of different teams calibrate together, so the work need not be within their own queues and teams.
pub(crate) async fn create(caller: &Caller, request: NewCalibration) -> Result<Id> {
    let NewCalibration { conversation, agent, scorecard, mut reviewers } = request;
    reviewers.retain(|id| !id.is_empty());
    reviewers.sort();
    reviewers.dedup();
    calibrations::check_size(reviewers.len())?;
    let all_work = access::work_in(caller, &conversation).await?;
    let work = access::choose_work(&all_work, &agent, &Area::whole())?;
    if work.agent == caller.user.agent {
        return Err(access::not_yours());
    }
    for id in &reviewers {
        Reviewer::find(caller, id).await?.check_took_no_part(&all_work)?;
    }
    let tx = caller.store().begin().await?;
    let scorecard = scorecards::lock_for_reviews(&tx, &caller.domain.id, &scorecard).await?;
    let id =
        calibrations::create(&tx, &caller.domain.id, &scorecard, &work, &reviewers, &caller.user.id).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn close(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let row = calibrations::get(caller.store(), visible(caller), &id).await?;
    let tx = caller.store().begin().await?;
    calibrations::close(&tx, &row.calibration).await?;
    done(tx).await
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let row = calibrations::get(caller.store(), visible(caller), &id).await?;
    let tx = caller.store().begin().await?;
    calibrations::delete(&tx, &row.calibration).await?;
    done(tx).await
}
