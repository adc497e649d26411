//! The endpoints by which planners decide on swaps. The planner of either person can decline one, but approving
//! it changes the shifts of both.

use super::ChosenScheduleRequest;
use super::list::managed_people;
use crate::done;
use ::planning::schedule::{SwappedWeek, Violation};
use messages::organisation::rights::Right::ManagePlanning;
use messages::wording;
use web_base::Caller;
use web_base::api::{Nothing, answers};
use web_base::{Problem, Result};
use workforce::forecasts::calendar::Workspace;
use workforce::requests::swaps::{self, Swap};
use workforce::schedules::people::Member;

answers! {
    /// What a planner needs to know before approving a swap.
    #[serde(tag = "outcome", rename_all = "snake_case")]
    pub(crate) enum SwapReview {
        /// One of the two is disabled, or outside the planner's queues and teams.
        NotManaged,
        ShiftChanged,
        Checked { people: Vec<SwapEffects> },
    }

    pub(crate) struct SwapEffects {
        name: String,
        /// In the week, after the swap.
        paid_minutes: u32,
        violations: Vec<Violation>,
        /// The planner's queues that lose the shift which this person takes, because only the other serves them.
        queues_not_served: Vec<String>,
    }
}

impl SwapEffects {
    fn new(caller: &Caller, member: &Member, week: SwappedWeek, takes_from: Option<&Member>) -> Self {
        let area = caller.area(ManagePlanning);
        let mut queues_not_served = takes_from.map(|other| other.queues.clone()).unwrap_or_default();
        queues_not_served.retain(|queue| area.has_queue(queue) && !member.queues.contains(queue));
        Self {
            name: member.name.clone(),
            paid_minutes: week.shifts.iter().map(|shift| shift.paid_minutes()).sum(),
            violations: week.violations,
            queues_not_served,
        }
    }
}

/// A swap that involves somebody whom the caller manages.
struct VisibleSwap {
    swap: Swap,
    manages_both: bool,
}

async fn visible_swap(caller: &Caller, request: &ChosenScheduleRequest) -> Result<VisibleSwap> {
    let swap = swaps::get(caller.store(), &caller.domain.id, &request.id).await?;
    let mut managed = managed_people(caller).await?;
    managed.retain(|member| member.agent == swap.agent || member.agent == swap.colleague);
    if managed.is_empty() || swap.agent != request.agent {
        return Err(Problem::unknown("request"));
    }
    Ok(VisibleSwap { swap, manages_both: managed.len() == 2 })
}

pub(super) async fn review(caller: &Caller, request: ChosenScheduleRequest) -> Result<SwapReview> {
    let VisibleSwap { swap, manages_both } = visible_swap(caller, &request).await?;
    if !manages_both {
        return Ok(SwapReview::NotManaged);
    }
    let pair = swap.people(caller.store()).await?;
    let Some(checked) = swap.check(caller.store(), &Workspace::of(&caller.domain)?, &pair).await? else {
        return Ok(SwapReview::ShiftChanged);
    };
    let [agent, colleague] = &pair;
    let people = vec![
        SwapEffects::new(caller, agent, checked.weeks.first, swap.taken_shift.is_some().then_some(colleague)),
        SwapEffects::new(caller, colleague, checked.weeks.second, Some(agent)),
    ];
    Ok(SwapReview::Checked { people })
}

pub(super) async fn approve(caller: &Caller, request: ChosenScheduleRequest) -> Result<Nothing> {
    if !visible_swap(caller, &request).await?.manages_both {
        return Err(Problem::forbidden(wording!(
            "swap_not_managed",
            "one of these two people is disabled, or outside your queues and teams: ask a planner of both"
        )));
    }
    let tx = caller.store().begin().await?;
    let swap = swaps::lock(&tx, &caller.domain.id, &request.id).await?;
    swap.approve(&tx, &Workspace::of(&caller.domain)?, request.decision_by(caller)).await?;
    done(tx).await
}

pub(super) async fn decline(caller: &Caller, request: ChosenScheduleRequest) -> Result<Nothing> {
    visible_swap(caller, &request).await?;
    let tx = caller.store().begin().await?;
    let swap = swaps::lock(&tx, &caller.domain.id, &request.id).await?;
    swap.decline(&tx, request.decision_by(caller)).await?;
    done(tx).await
}
