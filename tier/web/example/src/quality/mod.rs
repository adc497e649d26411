//! The example's scorecard, and a review of each of its past conversations.

use super::company::{ACCOUNT, DOMAIN, TEAM_LEAD, VISITOR};
use messages::quality::texts::Texts;
use messages::staff::users;
use messages::{ConversationId, Tx};
use quality_reviews::past_reviews::{self, PastReview, Response};
use quality_reviews::reviews::{self, Assignment};
use quality_reviews::scorecards::{self, Scorecard};
use quality_reviews::scoring::Answer;
use quality_reviews::subjects::{self, Subject};
use web_base::{Problem, Result, Tier};

#[derive(serde::Deserialize)]
#[serde(rename_all = "snake_case")]
enum State {
    ToDo,
    Submitted,
    Acknowledged,
    Appealed,
}

/// An entry of `reviews.json`, which has the order of `past.json`.
#[derive(serde::Deserialize)]
struct Script {
    state: State,
    /// For each question of the scorecard.
    #[serde(default)]
    points: Vec<i64>,
    #[serde(default)]
    texts: Texts,
}

/// The IDs of two users. The team lead has submitted the reviews, so that the visitor can decide the appeal.
struct Reviewers {
    visitor: String,
    team_lead: String,
}

pub(super) async fn add_scorecard(tier: &Tier) -> Result<Scorecard> {
    let scorecard = serde_json::from_str(include_str!("scorecard.json")).map_err(Problem::invalid)?;
    let tx = tier.store.begin().await?;
    let scorecard = scorecards::save(&tx, DOMAIN, scorecard).await?;
    tx.commit().await?;
    Ok(scorecard)
}

pub(super) async fn add_reviews(tier: &Tier, scorecard: &Scorecard, past: &[ConversationId]) -> Result {
    let scripts: Vec<Script> =
        serde_json::from_str(include_str!("reviews.json")).map_err(Problem::invalid)?;
    let staff = users::list(&tier.store, ACCOUNT).await?;
    let user_of = |agent: &str| {
        let user = staff.iter().find(|user| user.agent == agent);
        user.map(|user| user.id.clone()).ok_or_else(|| Problem::unknown("user"))
    };
    let reviewers = Reviewers { visitor: user_of(VISITOR)?, team_lead: user_of(TEAM_LEAD)? };
    let tx = tier.store.begin().await?;
    for (script, conversation) in scripts.into_iter().zip(past) {
        let subject = subjects::of_conversation(&tx, DOMAIN, conversation).await?.pop();
        let subject = subject.ok_or_else(|| Problem::unknown("agent"))?;
        add_review(&tx, scorecard, &reviewers, subject, script).await?;
    }
    Ok(tx.commit().await?)
}

async fn add_review(
    tx: &Tx,
    scorecard: &Scorecard,
    reviewers: &Reviewers,
    subject: Subject,
    script: Script,
) -> Result {
    let response = match script.state {
        State::ToDo => return assign_to_visitor(tx, scorecard, reviewers, subject).await,
        State::Submitted => Response::None,
        State::Acknowledged => Response::Acknowledged,
        State::Appealed => Response::Appealed,
    };
    let review = PastReview {
        subject,
        reviewer: reviewers.team_lead.clone(),
        answers: script.points.into_iter().map(Answer::points).collect(),
        texts: script.texts,
        submitted_at: tx.now(),
        response,
        responded_at: tx.now(),
        ..PastReview::default()
    };
    past_reviews::add(tx, DOMAIN, scorecard, review).await?;
    Ok(())
}

async fn assign_to_visitor(
    tx: &Tx,
    scorecard: &Scorecard,
    reviewers: &Reviewers,
    subject: Subject,
) -> Result {
    let assignment = Assignment {
        domain: DOMAIN,
        scorecard,
        reviewer: &reviewers.visitor,
        created_by: &reviewers.team_lead,
        seed: "",
        calibration: "",
    };
    reviews::create(tx, &assignment, subject).await?;
    Ok(())
}
