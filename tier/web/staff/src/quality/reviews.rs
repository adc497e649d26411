//! The endpoints that list, open and delete reviews.

use super::access::{self, ReviewActions};
use crate::done;
use messages::base::limits::PAGE;
use messages::content::message::{self, Message};
use messages::conversations::{conversation, threads};
use messages::organisation::rights::Right;
use messages::quality::texts::{self, Texts};
use messages::staff::users;
use quality_reviews::lists::{self, Filter, ReviewCounts, ReviewPage, ReviewRow};
use quality_reviews::reviews::{self, State, Unfinished};
use quality_reviews::scorecards::{self, Scorecard};
use quality_reviews::scoring::Answer;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};
use web_base::audit;

requests! {
    pub struct ReviewsRequest {
        pub filter: Filter,
    }

    pub(crate) struct ReviewMessagesRequest {
        id: String,
        /// The number of the last message that the page has.
        after: i64,
    }

    pub(crate) struct UnfinishedReviews {
        reviewer: String,
    }
}

answers! {
    pub struct ReviewDetail {
        pub review: ReviewRow,
        /// In the review's version.
        pub scorecard: Scorecard,
        /// One for each question. Another reviewer's draft shows no answers and no texts.
        pub answers: Vec<Answer>,
        /// Those that an appeal has replaced, if any.
        first_answers: Vec<Answer>,
        pub texts: Texts,
        may: ReviewActions,
    }

    pub(crate) struct ReviewMessages {
        messages: Vec<Message>,
        has_more: bool,
    }
}

pub async fn list(caller: &Caller, ReviewsRequest { filter }: ReviewsRequest) -> Result<ReviewPage> {
    Ok(lists::page(caller.store(), &access::reader(caller), &filter).await?)
}

pub(crate) async fn counts(caller: &Caller, _: Nothing) -> Result<ReviewCounts> {
    Ok(lists::counts(caller.store(), &access::reader(caller)).await?)
}

pub(super) async fn describe(caller: &Caller, row: ReviewRow) -> Result<ReviewDetail> {
    let (store, review) = (caller.store(), &row.review);
    let scorecard = scorecards::version(store, &review.domain, &review.scorecard, review.version).await?;
    let (mut answers, texts) = if review.state == State::ToDo && !access::is_reviewer(caller, review) {
        (Vec::new(), Texts::default())
    } else {
        (review.answers.to_vec(), texts::read(store, &review.conversation, &review.id).await?)
    };
    answers.resize(scorecard.questions.len(), Answer::default());
    let first_answers = review.first_answers.to_vec();
    let may = access::actions(caller, review);
    Ok(ReviewDetail { review: row, scorecard, answers, first_answers, texts, may })
}

pub async fn get(caller: &Caller, Id { id }: Id) -> Result<ReviewDetail> {
    describe(caller, access::visible(caller, &id).await?).await
}

/// A page of the transcript, which is open to all who may see the review.
pub(crate) async fn messages(caller: &Caller, request: ReviewMessagesRequest) -> Result<ReviewMessages> {
    let store = caller.store();
    let review = access::visible(caller, &request.id).await?.review;
    let Some(conversation) = conversation::find(store, &review.conversation).await? else {
        return Ok(ReviewMessages { messages: Vec::new(), has_more: false });
    };
    audit::note_reading(caller, "conversations/read", &conversation.id).await?;
    let thread = threads::get(store, &conversation.thread).await?;
    let messages = message::after(store, &thread, caller.view_of(&conversation), request.after).await?;
    Ok(ReviewMessages { has_more: messages.len() == PAGE, messages })
}

pub(crate) async fn delete(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let seen = access::visible(caller, &id).await?.review;
    let tx = caller.store().begin().await?;
    // It may have been submitted in the meantime.
    let (review, _) = reviews::lock(&tx, &seen).await?;
    if !access::may_delete(caller, &review) {
        return Err(access::not_yours());
    }
    reviews::delete(&tx, &review).await?;
    done(tx).await
}

/// Deletes all that a reviewer has to do, as far as [`access::may_delete`] allows each.
pub(crate) async fn delete_unfinished(caller: &Caller, request: UnfinishedReviews) -> Result<Nothing> {
    let reviewer = users::get(caller.store(), &caller.user.account, &request.reviewer).await?;
    let which = Unfinished {
        domain: &caller.domain.id,
        reviewer: &reviewer.id,
        created_by: if caller.has(Right::ManageQuality) { "" } else { &caller.user.id },
        except_agent: &caller.user.agent,
    };
    let tx = caller.store().begin().await?;
    reviews::delete_unfinished(&tx, which).await?;
    done(tx).await
}
