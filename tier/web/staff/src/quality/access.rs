//! The reviews that a caller may see and change, and the work that a user may review.

use messages::lists::conversation_lists::{self, Summary};
use messages::organisation::area::Area;
use messages::organisation::permissions::Permissions;
use messages::organisation::rights::Right;
use messages::staff::users::{self, User};
use messages::{ConversationId, wording};
use quality_reviews::lists::{self, Reader, ReviewRow};
use quality_reviews::reviews::{Review, State};
use quality_reviews::subjects::{self, Subject};
use web_base::Caller;
use web_base::api::answers;
use web_base::auth::access::{READING_RIGHTS, outside_area};
use web_base::{Problem, Result};

answers! {
    /// What the caller may do with a review now.
    pub(crate) struct ReviewActions {
        /// Save and submit it.
        pub(super) edit: bool,
        /// Acknowledge it or appeal.
        pub(super) respond: bool,
        pub(super) decide: bool,
        pub(super) delete: bool,
    }
}

/// Where the caller holds any of the rights to reviews.
fn visible_area(caller: &Caller) -> Area {
    let (mut area, appeals) = (caller.area(Right::ReviewQuality), caller.area(Right::DecideAppeals));
    if caller.has(Right::ManageQuality) || area.is_whole || appeals.is_whole {
        return Area::whole();
    }
    area.queues.extend(appeals.queues);
    area.teams.extend(appeals.teams);
    area.agents.extend(appeals.agents);
    area.agents.sort();
    area
}

pub(super) fn reader(caller: &Caller) -> Reader {
    Reader {
        domain: caller.domain.id.clone(),
        reviewer: if caller.has(Right::ReviewQuality) { caller.user.id.clone() } else { String::new() },
        agent: caller.user.agent.clone(),
        area: visible_area(caller),
        appeals_area: caller.area(Right::DecideAppeals),
    }
}

/// A review that the caller may see. Any other does not exist for the caller.
pub(super) async fn visible(caller: &Caller, id: &str) -> Result<ReviewRow> {
    let row = lists::row(caller.store(), &caller.domain.id, id).await?;
    if reader(caller).sees(&row.review) { Ok(row) } else { Err(Problem::unknown("review")) }
}

/// A conversation whose files and formatted messages the caller may open: as usual, or as part of a review's transcript.
pub(crate) async fn readable_or_reviewed(caller: &Caller, id: &ConversationId) -> Result<Summary> {
    caller.require_any(&READING_RIGHTS)?;
    let problem = match caller.readable(id).await {
        Ok(summary) => return Ok(summary),
        Err(problem) => problem,
    };
    if problem.is_transient() || !lists::sees_any_of(caller.store(), &reader(caller), id).await? {
        return Err(problem);
    }
    Ok(conversation_lists::summary(caller.store(), id).await?)
}

pub(super) fn is_reviewer(caller: &Caller, review: &Review) -> bool {
    review.reviewer == caller.user.id && caller.has(Right::ReviewQuality)
}

pub(super) fn check_may_decide(caller: &Caller, review: &Review) -> Result {
    if review.agent == caller.user.agent {
        return Err(Problem::forbidden(wording!(
            "review_own_appeal",
            "you cannot decide your own appeal: ask a colleague"
        )));
    }
    let is_within = caller.area(Right::DecideAppeals).has_work(&review.queue, &review.agent);
    is_within.then_some(()).ok_or_else(outside_area)
}

/// A reviewer may take back what is still to do. No user deletes a review of that user's own work.
pub(super) fn may_delete(caller: &Caller, review: &Review) -> bool {
    let is_own_request = review.state == State::ToDo
        && review.created_by == caller.user.id
        && caller.has(Right::ReviewQuality);
    review.agent != caller.user.agent && (is_own_request || caller.has(Right::ManageQuality))
}

pub(super) fn actions(caller: &Caller, review: &Review) -> ReviewActions {
    ReviewActions {
        edit: review.state == State::ToDo && is_reviewer(caller, review),
        respond: review.state == State::Submitted && caller.is(&review.agent),
        decide: review.state == State::Appealed && check_may_decide(caller, review).is_ok(),
        delete: !review.is_calibration() && may_delete(caller, review),
    }
}

pub(super) fn not_yours() -> Problem {
    Problem::forbidden(wording!("review_not_yours", "this step of the review is for another person to take"))
}

/// A user who may review, and where.
pub(super) struct Reviewer {
    pub(super) user: User,
    pub(super) area: Area,
}

impl Reviewer {
    /// One of the account's users; without an id, the caller.
    pub(super) async fn find(caller: &Caller, id: &str) -> Result<Self> {
        let id = if id.is_empty() { caller.user.id.as_str() } else { id };
        let user = users::get(caller.store(), &caller.user.account, id).await?;
        let area =
            Permissions::of(caller.store(), &user, &caller.domain.id).await?.area(Right::ReviewQuality);
        let reviewer = Self { user, area };
        if reviewer.user.disabled || reviewer.area.is_empty() {
            Err(reviewer.lacks_right())
        } else {
            Ok(reviewer)
        }
    }

    pub(super) fn lacks_right(&self) -> Problem {
        let name = &self.user.name;
        Problem::wrong(wording!(
            "reviewer_lacks_right",
            "{name} may not review this work: choose another reviewer, or ask an administrator",
            name
        ))
    }

    /// Refuses a conversation in which the reviewer was one of the agents.
    pub(super) fn check_took_no_part(&self, all_work: &[Subject]) -> Result {
        if all_work.iter().all(|work| work.agent != self.user.agent) {
            return Ok(());
        }
        let name = &self.user.name;
        Err(Problem::wrong(wording!(
            "review_own_conversation",
            "{name} took part in this conversation: choose another reviewer",
            name
        )))
    }
}

/// The work of every agent in an ended conversation, the last one first.
pub(super) async fn work_in(caller: &Caller, conversation: &ConversationId) -> Result<Vec<Subject>> {
    Ok(subjects::of_conversation(caller.store(), &caller.domain.id, conversation).await?)
}

/// The work of an agent within an area; without an agent, the last work within it.
pub(super) fn choose_work(all_work: &[Subject], agent: &str, area: &Area) -> Result<Subject> {
    let mut wanted = all_work.iter().filter(|work| agent.is_empty() || work.agent == agent).peekable();
    if wanted.peek().is_none() {
        return Err(Problem::wrong(wording!(
            "review_without_agent",
            "this conversation has no work of such an agent to review: choose another"
        )));
    }
    wanted.find(|work| area.has_work(&work.queue, &work.agent)).cloned().ok_or_else(outside_area)
}
