//! Quality reviews.

use crate::call::Call;
use crate::paging::{Page, Paging, list_query};
use crate::values::{NoInput, Optional, Time, choices, non_empty, outputs};
use quality_reviews::lists::{Filter, ReviewRow};
use quality_reviews::reviews::State;
use web_base::Result;
use web_base::api::Id;
use web_staff::quality::reviews::{self as pages, ReviewDetail, ReviewsRequest};

choices! {
    /// `to_do`: it has no score yet. Its agent then acknowledges it or appeals. An appeal ends as `upheld`, with the same
    /// score, or as `rescored`.
    enum ReviewState { ToDo, Submitted, Acknowledged, Appealed, Upheld, Rescored }
}

outputs! {
    /// The review of one agent's work in one conversation.
    pub(crate) struct Review {
        id: String,
        state: ReviewState,
        agent_id: String,
        /// The id of the person who reviews.
        reviewer_id: String,
        /// `null` once the conversation is erased, and the review's texts with it.
        conversation_id: Option<String>,
        queue_id: Option<String>,
        scorecard_id: String,
        scorecard_name: String,
        /// In percent.
        score: Option<i64>,
        passed: Option<bool>,
        /// The score that an appeal has replaced.
        first_score: Option<i64>,
        conversation_ended_at: Time,
        created_at: Time,
        submitted_at: Option<Time>,
    }

    /// A review with what people have written in it. One that is still to do shows no points and no texts.
    pub(crate) struct ReviewDetails {
        review: Review,
        /// One for each question of the scorecard.
        answers: Vec<ReviewAnswer>,
        summary: Option<String>,
        /// The agent's reason for an appeal.
        appeal: Option<String>,
        /// The reason for the decision on it.
        decision: Option<String>,
    }

    struct ReviewAnswer {
        question: String,
        weight: i64,
        /// `null` if the question is unanswered or does not apply. Yes is 1, and no is 0.
        points: Option<i64>,
        points_max: i64,
        note: Option<String>,
    }
}

list_query! {
    pub(crate) struct ReviewsQuery {
        state: Optional<ReviewState>,
        /// Those of this agent's work.
        agent_id: Optional<String>,
        /// Those whose agent is a member of this team now.
        team_id: Optional<String>,
        /// Those of work in this queue.
        queue_id: Optional<String>,
        /// Those of this conversation.
        conversation_id: Optional<String>,
    }
}

impl ReviewState {
    fn of(state: State) -> Self {
        match state {
            State::ToDo => Self::ToDo,
            State::Submitted => Self::Submitted,
            State::Acknowledged => Self::Acknowledged,
            State::Appealed => Self::Appealed,
            State::Upheld => Self::Upheld,
            State::Rescored => Self::Rescored,
        }
    }

    fn stored(self) -> State {
        match self {
            Self::ToDo => State::ToDo,
            Self::Submitted => State::Submitted,
            Self::Acknowledged => State::Acknowledged,
            Self::Appealed => State::Appealed,
            Self::Upheld => State::Upheld,
            Self::Rescored => State::Rescored,
        }
    }
}

impl From<ReviewRow> for Review {
    fn from(ReviewRow { review, scorecard_name, has_conversation, .. }: ReviewRow) -> Self {
        Self {
            id: review.id,
            state: ReviewState::of(review.state),
            agent_id: review.agent,
            reviewer_id: review.reviewer,
            conversation_id: has_conversation.then(|| review.conversation.to_string()),
            queue_id: non_empty(&review.queue),
            scorecard_id: review.scorecard,
            scorecard_name,
            score: review.score,
            passed: review.score.map(|_| review.is_passed),
            first_score: review.first_score,
            conversation_ended_at: Time(review.ended_at),
            created_at: Time(review.created_at),
            submitted_at: review.submitted_at.map(Time),
        }
    }
}

pub(crate) async fn list(call: &Call, query: ReviewsQuery) -> Result<Page<Review>> {
    let paging = Paging::<String>::of(call, query.limit, query.cursor)?;
    let filter = Filter {
        state: query.state.0.map(ReviewState::stored),
        agent: query.agent_id.or_default(),
        team: query.team_id.or_default(),
        queue: query.queue_id.or_default(),
        conversation: query.conversation_id.or_default().into(),
        before: paging.after.clone().unwrap_or_default(),
        ..Filter::default()
    };
    let mut page = pages::list(&call.caller, ReviewsRequest { filter }).await?;
    let next = paging.cut(&mut page.rows, page.next.is_some(), |row| row.review.id.clone());
    Ok(paging.page(page.rows.into_iter().map(Review::from), next))
}

pub(crate) async fn get(call: &Call, _: NoInput) -> Result<ReviewDetails> {
    let ReviewDetail { review, scorecard, answers, texts, .. } =
        pages::get(&call.caller, Id { id: call.id().to_owned() }).await?;
    let answered = scorecard.questions.0.into_iter().zip(answers).enumerate();
    let answers = answered.map(|(position, (question, answer))| ReviewAnswer {
        question: question.text,
        weight: question.weight,
        points: answer.points,
        points_max: question.points_max,
        note: texts.notes.get(position).and_then(|note| non_empty(note)),
    });
    Ok(ReviewDetails {
        review: review.into(),
        answers: answers.collect(),
        summary: non_empty(&texts.summary),
        appeal: non_empty(&texts.appeal),
        decision: non_empty(&texts.decision),
    })
}
