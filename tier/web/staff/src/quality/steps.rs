//! The endpoints for the steps of a review. Each checks who takes the step; the store checks the review's state.

use super::access;
use super::reviews::{ReviewDetail, describe};
use messages::quality::texts::Comment;
use quality_reviews::lists;
use quality_reviews::scoring::Answer;
use quality_reviews::steps::{self, Form, Step};
use web_base::Caller;
use web_base::Result;
use web_base::api::requests;

requests! {
    pub(crate) struct ReviewForm {
        id: String,
        revision: i64,
        /// In the order of the questions.
        answers: Vec<Answer>,
        /// In the same order.
        notes: Vec<String>,
        summary: String,
        comments: Vec<Comment>,
    }

    pub(crate) struct ReviewAcknowledgement {
        id: String,
        revision: i64,
    }

    pub(crate) struct ReviewAppeal {
        id: String,
        revision: i64,
        reason: String,
    }

    pub(crate) struct AppealDecision {
        id: String,
        revision: i64,
        /// Without them, the review is upheld.
        answers: Option<Vec<Answer>>,
        note: String,
    }
}

async fn take(caller: &Caller, id: &str, revision: i64, step: Step) -> Result<ReviewDetail> {
    let review = access::visible(caller, id).await?.review;
    match step {
        Step::Save(_) | Step::Submit(_) if access::is_reviewer(caller, &review) => {}
        Step::Acknowledge | Step::Appeal { .. } if caller.is(&review.agent) => {}
        Step::Decide { .. } => access::check_may_decide(caller, &review)?,
        _ => return Err(access::not_yours()),
    }
    let tx = caller.store().begin().await?;
    steps::take(&tx, &review, revision, step).await?;
    tx.commit().await?;
    describe(caller, lists::row(caller.store(), &caller.domain.id, id).await?).await
}

pub(crate) async fn save(caller: &Caller, form: ReviewForm) -> Result<ReviewDetail> {
    let ReviewForm { id, revision, answers, notes, summary, comments } = form;
    take(caller, &id, revision, Step::Save(Form { answers, notes, summary, comments })).await
}

pub(crate) async fn submit(caller: &Caller, form: ReviewForm) -> Result<ReviewDetail> {
    let ReviewForm { id, revision, answers, notes, summary, comments } = form;
    take(caller, &id, revision, Step::Submit(Form { answers, notes, summary, comments })).await
}

pub(crate) async fn acknowledge(caller: &Caller, request: ReviewAcknowledgement) -> Result<ReviewDetail> {
    take(caller, &request.id, request.revision, Step::Acknowledge).await
}

pub(crate) async fn appeal(caller: &Caller, appeal: ReviewAppeal) -> Result<ReviewDetail> {
    take(caller, &appeal.id, appeal.revision, Step::Appeal { reason: appeal.reason }).await
}

pub(crate) async fn decide(caller: &Caller, decision: AppealDecision) -> Result<ReviewDetail> {
    let AppealDecision { id, revision, answers, note } = decision;
    take(caller, &id, revision, Step::Decide { by: caller.user.id.clone(), answers, note }).await
}
