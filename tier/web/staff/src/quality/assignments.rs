//! The endpoints that give work to reviewers: samples, single conversations, and the choices that they offer.

use super::access::{self, Reviewer};
use messages::ConversationId;
use messages::accounts::cluster_config;
use messages::base::limits;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use messages::organisation::teams;
use messages::staff::users;
use quality_reviews::reviews::{self, Assignment};
use quality_reviews::samples::{self, Filter, Restrictions};
use quality_reviews::scorecards;
use quality_reviews::subjects::Subject;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub(crate) struct Sample {
        scorecard: String,
        filter: Filter,
        size: i64,
        /// Whether the size holds for each agent.
        is_per_agent: bool,
        /// Without one, the caller.
        reviewer: String,
        /// Without one, a new one is chosen.
        seed: String,
    }

    pub(crate) struct NewReview {
        conversation: ConversationId,
        /// Without one, the last agent whom the caller may review.
        agent: String,
        scorecard: String,
        /// Without one, the caller.
        reviewer: String,
    }

    pub(crate) struct ReviewedConversation {
        conversation: ConversationId,
    }
}

answers! {
    pub(crate) struct DrawnSample {
        seed: String,
        /// The number of those that it was drawn from.
        candidates: usize,
        drawn: Vec<Subject>,
        /// The ids of the new reviews, in the same order. A preview has none.
        reviews: Vec<String>,
    }

    pub(crate) struct NamedPerson {
        id: String,
        name: String,
    }
}

/// The users who may review in any part of the domain, by name.
pub(crate) async fn reviewers(caller: &Caller, _: Nothing) -> Result<Vec<NamedPerson>> {
    let organisation = caller.organisation().await?;
    let mut users = users::list(caller.store(), &caller.user.account).await?;
    users.retain(|user| {
        !user.disabled && organisation.grants(user).has(Right::ReviewQuality, &caller.domain.id)
    });
    users.sort_by_cached_key(|user| user.name.to_lowercase());
    Ok(users.into_iter().map(|user| NamedPerson { id: user.id, name: user.name }).collect())
}

/// The teams whose work the caller may see. A queue's work may be that of any team.
pub(crate) async fn teams(caller: &Caller, _: Nothing) -> Result<Vec<NamedPerson>> {
    let area = access::reader(caller).area;
    let mut teams = teams::list(caller.store(), &caller.domain.id).await?;
    teams.retain(|team| area.has_team(&team.id) || !area.queues.is_empty());
    Ok(teams.into_iter().map(|team| NamedPerson { id: team.id, name: team.name }).collect())
}

/// The agents of an ended conversation whose work the caller may have reviewed, the last one first.
pub(crate) async fn agents(caller: &Caller, request: ReviewedConversation) -> Result<Vec<NamedPerson>> {
    let area =
        if caller.has(Right::ManageQuality) { Area::whole() } else { caller.area(Right::ReviewQuality) };
    let mut agents = Vec::new();
    for Subject { agent, queue, .. } in access::work_in(caller, &request.conversation).await? {
        if area.has_work(&queue, &agent) {
            let name = cluster_config::name(caller.store(), &agent).await?;
            agents.push(NamedPerson { id: agent, name });
        }
    }
    Ok(agents)
}

async fn select(caller: &Caller, sample: &Sample, reviewer: &Reviewer) -> Result<DrawnSample> {
    let seed = limits::name("seed", &sample.seed)?;
    let seed = if seed.is_empty() { samples::new_seed() } else { seed };
    let areas = [caller.area(Right::ReviewQuality), reviewer.area.clone()];
    let restrictions = Restrictions { areas: &areas, reviewers_agent: &reviewer.user.agent };
    let mut found =
        samples::candidates(caller.store(), &caller.domain.id, &sample.filter, restrictions).await?;
    // No user chooses which of that user's own conversations are reviewed.
    found.retain(|work| work.agent != caller.user.agent);
    let candidates = found.len();
    let drawn = samples::draw(found, &seed, sample.size, sample.is_per_agent)?;
    Ok(DrawnSample { seed, candidates, drawn, reviews: Vec::new() })
}

/// What a sample would draw now.
pub(crate) async fn preview(caller: &Caller, sample: Sample) -> Result<DrawnSample> {
    select(caller, &sample, &Reviewer::find(caller, &sample.reviewer).await?).await
}

pub(crate) async fn draw(caller: &Caller, sample: Sample) -> Result<DrawnSample> {
    let reviewer = Reviewer::find(caller, &sample.reviewer).await?;
    let DrawnSample { seed, candidates, drawn, .. } = select(caller, &sample, &reviewer).await?;
    let tx = caller.store().begin().await?;
    let scorecard = scorecards::lock_for_reviews(&tx, &caller.domain.id, &sample.scorecard).await?;
    let assignment = Assignment {
        domain: &caller.domain.id,
        scorecard: &scorecard,
        reviewer: &reviewer.user.id,
        created_by: &caller.user.id,
        seed: &seed,
        calibration: "",
    };
    let (reviews, drawn) = reviews::create_all(&tx, &assignment, drawn).await?.into_iter().unzip();
    tx.commit().await?;
    Ok(DrawnSample { seed, candidates, drawn, reviews })
}

/// Creates the review of one conversation.
pub(crate) async fn add(caller: &Caller, request: NewReview) -> Result<Id> {
    let all_work = access::work_in(caller, &request.conversation).await?;
    let work = access::choose_work(&all_work, &request.agent, &caller.area(Right::ReviewQuality))?;
    let reviewer = Reviewer::find(caller, &request.reviewer).await?;
    reviewer.check_took_no_part(&all_work)?;
    if work.agent == caller.user.agent {
        return Err(access::not_yours());
    }
    if !reviewer.area.has_work(&work.queue, &work.agent) {
        return Err(reviewer.lacks_right());
    }
    let tx = caller.store().begin().await?;
    let scorecard = scorecards::lock_for_reviews(&tx, &caller.domain.id, &request.scorecard).await?;
    reviews::check_room(&tx, &caller.domain.id, 1).await?;
    let assignment = Assignment {
        domain: &caller.domain.id,
        scorecard: &scorecard,
        reviewer: &reviewer.user.id,
        created_by: &caller.user.id,
        seed: "",
        calibration: "",
    };
    let id = reviews::create(&tx, &assignment, work).await?;
    tx.commit().await?;
    Ok(Id { id })
}
